#include "agents/commands/emergency.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <list>
#include <utility>
#include <vector>

#include "agents/commands/apply.h"
#include "agents/commands/connection.h"
#include "agents/commands/enrol_start.h"
#include "agents/commands/start.h"
#include "agents/core/outcome.h"
#include "agents/core/work.h"
#include "agents/faults/command_revert.h"
#include "agents/faults/touched.h"
#include "agents/journal/registry.h"
#include "agents/local/check_config.h"
#include "base/escape.h"
#include "scenarios/loader/load_message.h"
#include "scenarios/loader/trusted_file.h"

namespace chokepoint::agents {
namespace {

namespace fs = std::filesystem;

// It allows no target, which a revert does not need.
v1::AgentConfig bare_config() {
  v1::AgentConfig config;
  (void)load_message_text("agent: local\n", "the default configuration", config, "");
  return config;
}

std::vector<fs::path> own_folders() {
  std::vector<fs::path> folders = {bare_config().state()};
  v1::AgentConfig usual;
  if (load_message(kDefaultConfig, usual, "").empty() && check_trusted(kDefaultConfig)) {
    resolve_paths(usual, kDefaultConfig);
    folders.emplace_back(usual.state());
  }
  std::erase_if(folders, [](const fs::path& folder) {
    struct stat status = {};
    return ::stat(folder.c_str(), &status) != 0 || status.st_uid != ::geteuid();
  });
  for (const RegisteredJournal& journal : registered_journals()) {
    if (journal.owner == ::geteuid()) folders.push_back(journal.folder);
  }
  return folders;
}

// `gameday run --local` starts its agent from a copy of the configuration, with its own journal.
std::vector<fs::path> configured_folders(const v1::AgentConfig& config, const fs::path& path) {
  std::vector<fs::path> folders = folders_of(config, path);
  folders.push_back(path.parent_path() / "local/journal");
  return folders;
}

// Those that exist, each once.
std::vector<fs::path> chosen_folders(const JournalChoice& choice) {
  std::vector<fs::path> folders;
  for (const fs::path& path :
       choice.config ? configured_folders(*choice.config, choice.config_path) : own_folders()) {
    std::error_code error;
    const fs::path folder = fs::canonical(path, error);
    if (error == std::errc::no_such_file_or_directory) continue;
    if (!std::ranges::contains(folders, folder)) folders.push_back(error ? path : folder);
  }
  return folders;
}

Result<std::vector<v1::StandingFault>> faults_in(const fs::path& folder) {
  Result<std::optional<Connection>> found = Connection::find(folder);
  if (!found && found.error().code != Code::timed_out) return found.error();
  // A running agent knows more counts than its journal.
  if (std::optional<Connection> agent = found ? *std::move(found) : std::nullopt) {
    v1::ToAgent command;
    command.mutable_look();
    const Result<v1::OrderOutcome> outcome = agent->ask(command);
    if (outcome && status_of(*outcome))
      return std::vector(outcome->standing().begin(), outcome->standing().end());
  }
  const Result<Journal> journal = Journal::open(folder);
  if (!journal) return journal.error();
  return look_at_all(*journal);
}

struct OrderedRevert {
  fs::path folder;
  Connection agent;
  std::string order;
};

// An agent starts for an empty journal too, because it removes what a killed one has half written.
Result<OrderedRevert> order_revert(const fs::path& folder, const JournalChoice& choice,
                                   const std::string& id, bool stops_watching) {
  const Result<Journal> journal = Journal::open(folder);
  if (!journal) return journal.error();
  for (const v1::JournalEntry& entry : journal->entries()) {
    if (stops_watching && entry.undo().has_undo_command() && (id.empty() || id == entry.id()))
      stop_watching(entry.undo().undo_command());
  }
  v1::AgentConfig config = choice.config.value_or(bare_config());
  config.set_state(folder);
  Result<Connection> agent = Connection::open(config, choice.config_path);
  if (!agent) return agent.error();
  v1::ToAgent command;
  command.mutable_revert()->set_id(id);
  std::string order = agent->send(command);
  return OrderedRevert{.folder = folder, .agent = *std::move(agent), .order = std::move(order)};
}

Status await_revert(OrderedRevert& revert) {
  const Result<v1::OrderOutcome> outcome =
      revert.agent.await(revert.order, [](const v1::OrderOutcome& news) {
        fmt::print(stderr, "{}\n", escape_line(news.message()));
      });
  if (!outcome) return outcome.error();
  const Status reverted = status_of(*outcome);
  if (reverted && !outcome->message().empty()) fmt::print("{}\n", escape_line(outcome->message()));
  return reverted;
}

// Whether a journal has entries, or this user cannot tell.
bool may_have_faults(const fs::path& folder) {
  Descriptor opened(::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  return !opened.is_open() || !Journal(std::move(opened)).entries().empty();
}

// Errors about the journals that the command has left out.
Errors unread_journals(const JournalChoice& choice, std::vector<fs::path> known) {
  Errors errors;
  for (const RegisteredJournal& journal : registered_journals()) {
    std::error_code ignored;
    const bool is_own = journal.owner == ::geteuid();
    const auto is_it = [&](const fs::path& folder) {
      return folder == journal.folder || fs::equivalent(folder, journal.folder, ignored);
    };
    if (std::ranges::any_of(known, is_it) || (choice.config && !is_own) ||
        !may_have_faults(journal.folder))
      continue;
    known.push_back(journal.folder);
    errors.push_back(
        {.code = Code::denied,
         .message = fmt::format("the journal {} may have faults, and belongs to another {}",
                                journal.folder.string(), is_own ? "configuration" : "user"),
         .hint = is_own ? "omit --config to include it"
                 : journal.owner == 0
                     ? "repeat this command with sudo"
                     : fmt::format("repeat this command with: sudo -u '#{}'", journal.owner)});
  }
  return errors;
}

// A fault that may be active outweighs any other error.
Exit worse_exit(Exit one, Exit other) {
  return one == Exit::met || other == Exit::not_reverted ? other : one;
}

Exit print_faults(const JournalChoice& choice, Exit exit) {
  const std::vector<fs::path> folders = chosen_folders(choice);
  bool is_clean = exit == Exit::met;
  for (const fs::path& folder : folders) {
    const Result<std::vector<v1::StandingFault>> faults = faults_in(folder);
    is_clean = is_clean && faults && faults->empty();
    if (!faults) {
      exit = worse_exit(exit, report(faults.error()));
      continue;
    }
    for (const v1::StandingFault& fault : *faults) {
      fmt::print("{}  {}  {}{}\n", fault.id(), escape_line(fault.object()),
                 text_of(seen_in(fault.seen())),
                 fault.has_touched() ? "  touched " + text_of(fault.touched()) : "");
    }
  }
  const Errors unread = unread_journals(choice, folders);
  const bool is_complete = unread.empty() || choice.config;
  if (is_clean) fmt::print("no active faults{}\n", is_complete ? "" : " in the journals read");
  std::fflush(stdout);
  for (const Error& error : unread) {
    const Exit refused = report(error);
    if (!choice.config && folders.empty()) exit = worse_exit(exit, refused);  // as without sudo
  }
  return exit;
}

}  // namespace

Exit list_faults(const JournalChoice& choice) { return print_faults(choice, Exit::met); }

Exit revert_faults(const JournalChoice& choice, const std::string& id, bool stops_watching) {
  Exit exit = Exit::met;
  // A second round is for agents that were ending when they got their order.
  std::vector<fs::path> folders = chosen_folders(choice);
  for (const bool is_last : {false, true}) {
    // All get their order first, because one revert can take minutes.
    std::list<OrderedRevert> reverts;
    for (const fs::path& folder : std::exchange(folders, {})) {
      if (auto ordered = order_revert(folder, choice, id, stops_watching)) {
        reverts.push_back(*std::move(ordered));
      } else {
        exit = worse_exit(exit, report(ordered.error()));
      }
    }
    for (OrderedRevert& revert : reverts) {
      const Status reverted = await_revert(revert);
      if (!reverted && revert.agent.is_closed() && !is_last) {
        folders.push_back(revert.folder);
      } else if (!reverted) {
        exit = worse_exit(exit, report(reverted.error()));
      }
    }
  }
  return print_faults(choice, exit);
}

}  // namespace chokepoint::agents
