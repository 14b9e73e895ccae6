#include "agents/app.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <vector>

#include "agents/commands/apply.h"
#include "agents/commands/emergency.h"
#include "agents/commands/enrol.h"
#include "agents/commands/enrol_start.h"
#include "agents/commands/lab.h"
#include "agents/commands/start.h"
#include "agents/core/core.h"
#include "agents/guardian/descriptors.h"
#include "agents/local/check_config.h"
#include "agents/local/preflight.h"
#include "base/daemon/log.h"
#include "scenarios/loader/load_message.h"
#include "scenarios/loader/trusted_file.h"

namespace chokepoint::agents {
namespace {

namespace fs = std::filesystem;

struct Arguments {
  std::string config = kDefaultConfig;
  std::vector<std::string> faults;
  std::string id;
  std::string node;
  bool is_dry_run = false;
  bool stops_watching = false;
};

Exit report_all(const Errors& errors) {
  fmt::print(stderr, "{}", format_errors(errors));
  return exit_of(errors.front().code);
}

// Reads the configuration and lets `work` use it, or says why it is not usable.
template <class Work>
Exit with_config(const Arguments& arguments, Work work) {
  v1::AgentConfig config;
  const Errors errors = load_message(arguments.config, config, "begin with 'agent: its-name'");
  if (!errors.empty()) return report_all(errors);
  if (const Status trusted = check_trusted(arguments.config); !trusted)
    return report(trusted.error());
  resolve_paths(config, arguments.config);
  if (const Status usable = check_config(config); !usable) return report(usable.error());
  return work(config, fs::absolute(arguments.config).string());
}

Exit apply(const Arguments& arguments) {
  std::vector<v1::PrimitiveFault> faults;
  for (const std::string& path : arguments.faults) {
    const Errors errors = load_message(path, faults.emplace_back(), "begin with 'duration: 1min'");
    if (!errors.empty()) return report_all(errors);
  }
  return with_config(arguments, [&](const v1::AgentConfig& config, const std::string& path) {
    Result<Connection> agent = Connection::open(config, path);
    return agent ? apply(*agent, faults, arguments.is_dry_run) : report(agent.error());
  });
}

// Without --config, the command is about every journal of this host.
template <class Work>
Exit with_journals(const CLI::App& command, const Arguments& arguments, Work work) {
  if (command.count("--config") == 0) return work(JournalChoice{});
  return with_config(arguments, [&](const v1::AgentConfig& config, const std::string& path) {
    return work(JournalChoice{.config = config, .config_path = path});
  });
}

// Names have no dots, and those of nodes may have some.
std::string name_on(std::string node, const std::string& agent) {
  std::ranges::replace(node, '.', '-');
  return agent + "/" + node;
}

// Until a signal ends it.
Exit run(const Arguments& arguments) {
  return with_config(arguments, [&](v1::AgentConfig config, const std::string& path) {
    if (!arguments.node.empty()) config.set_agent(name_on(arguments.node, config.agent()));
    if (!config.has_controller()) {
      return report({.code = Code::invalid_input,
                     .message = "the agent's configuration names no controller",
                     .hint = "add 'controller: {address: ...}', or use 'apply'"});
    }
    constexpr int kSeconds = 20;  // for an agent that ends, or that 'apply' has started
    Status started = start_agent(config, path, Life::service);
    for (int i = 0; i < kSeconds && started.error().code == Code::conflict; ++i) {
      const auto other = Connection::find(config.state());
      if (!other && other.error().code == Code::timed_out) (void)end_owners(config.state());
      ::sleep(1);
      started = start_agent(config, path, Life::service);
    }
    return report(started.error());
  });
}

// Started by the guardian, with everything that it needs in open descriptors.
Exit serve(const std::string& mode) {
  for (const int given : {kFolder, kGuardian, kConfig, kListener, kProgram}) {
    ::fcntl(given, F_SETFD, FD_CLOEXEC);
  }
  Setup setup{.config = {}, .journal = Journal(Descriptor(kFolder)), .kept = {}};
  ::lseek(kConfig, 0, SEEK_SET);
  if (!setup.config.ParseFromFileDescriptor(kConfig)) return Exit::invalid;
  std::error_code error;
  setup.config.set_state(fs::read_symlink(fmt::format("/proc/self/fd/{}", kFolder), error));
  log_to_standard_error("chokepoint-agent");
  return run_core(std::move(setup), {.version = CHOKEPOINT_VERSION,
                                     .guardian = Descriptor(kGuardian),
                                     .listener = Descriptor(kListener),
                                     .is_temporary = mode == "temporary"});
}

Exit show_preflight() {
  bool all = true;
  for (const Capability& capability : preflight()) {
    fmt::print("{:<18} {:<4} {}\n", capability.fault, capability.works ? "yes" : "no",
               capability.remark);
    all = all && capability.works;
  }
  return all ? Exit::met : Exit::missed;
}

void add_enrol_options(CLI::App& command, EnrolArguments& arguments) {
  const auto repeatable = [&](const char* name, std::vector<std::string>& values, const char* form,
                              const std::string& about) {
    command.add_option(name, values, about + "; repeatable")
        ->type_name(form)
        ->allow_extra_args(false);
  };
  command.add_option("BUNDLE", arguments.bundle, "File from `chokepoint init --host`")->required();
  command.add_flag("--yes", arguments.is_confirmed, "Allow the targets without asking");
  repeatable("--target", arguments.targets, "COMPONENT=CHOICE",
             "Process or container of a component, by name or port");
  repeatable("--file", arguments.additions.files, "COMPONENT=PATH",
             "File of a configuration component");
  repeatable("--reload", arguments.additions.reloads, "COMPONENT=READER[:SIGNAL]",
             "Component that reloads this file on a signal (HUP)");
  repeatable("--calls", arguments.additions.calls, "COMPONENT=HOST:PORT",
             "Address of a remote component that this host calls");
  repeatable("--http", arguments.additions.http, "COMPONENT",
             "Allow HTTP faults on this component's port");
  repeatable("--stale", arguments.additions.stale, "COMPONENT",
             "Allow stale answers there too, for 'lying'");
  command
      .add_option("--interface", arguments.interface,
                  "Interface to cut off when this host's place is lost, or 'none' (the only one)")
      ->type_name("NAME");
  repeatable("--peers", arguments.peers, "NETWORK", "Cut off only this network");
  command.add_flag("--no-discovery", arguments.hides_programs,
                   "Do not show the controller which programs run here, and whom they call");
  command.add_option("--state", arguments.state, "Folder of the journal (/var/lib/chokepoint)")
      ->type_name("FOLDER");
  command.add_flag("--replace", arguments.replaces,
                   "Replace an existing configuration, and keep a copy");
  command.add_flag("--no-start", arguments.only_writes,
                   "Write the files, and do not start the agent");
}

}  // namespace

int main_of(int argc, char** argv) {
  if (argc == 4 && std::string_view(argv[1]) == "core") return static_cast<int>(serve(argv[3]));
  CLI::App app(
      "Injects faults on this host and reverts them, even after a crash. Changes nothing that its\n"
      "configuration does not name.",
      "chokepoint-agent");
  app.set_version_flag("--version", "chokepoint-agent " CHOKEPOINT_VERSION);
  app.set_help_all_flag("--help-all", "Print the help of all commands and exit");
  app.footer(
      "Exit codes: 0 done and verified, 1 a fault is not supported (preflight), 2 invalid input\n"
      "or refused, 3 ended early, 4 a fault may still be active, 130 interrupted and reverted.");
  app.require_subcommand(1);
  Arguments arguments;
  const auto add = [&](const std::string& name, const std::string& about) {
    CLI::App* command = app.add_subcommand(name, about);
    command->add_option("--config", arguments.config, "Configuration of the agent")
        ->capture_default_str();
    return command;
  };
  EnrolArguments enrolment;
  CLI::App* enrol_command =
      add("enrol", "Find the targets of this host, write the configuration, and start the agent");
  add_enrol_options(*enrol_command, enrolment);
  CLI::App* apply_command =
      add("apply", "Inject faults one after the other, and revert each after its duration");
  apply_command->add_option("FAULT", arguments.faults, "YAML files, each with a fault")->required();
  apply_command->add_flag("--dry-run", arguments.is_dry_run, "Show the planned changes only");
  CLI::App* revert_command = add("revert", "Revert all faults on this host");
  revert_command->add_option("--id", arguments.id,
                             "Revert only the fault with this ID, from `status`");
  revert_command->add_flag("--stop-watching", arguments.stops_watching,
                           "Stop waiting for commands whose fault has not appeared");
  CLI::App* status_command = add("status", "Verify and list the active faults on this host");
  for (CLI::App* command : {revert_command, status_command}) {
    command->get_option("--config")
        ->description("Only the faults of this configuration")
        ->default_str("");
  }
  CLI::App* run_command = add("run", "Connect to the controller, and carry out its commands");
  run_command->add_option("--node", arguments.node,
                          "Kubernetes node; the name of the agent becomes AGENT/NODE");
  CLI::App* preflight_command =
      app.add_subcommand("preflight", "Test which faults this host supports");
  CLI::App* lab_command = app.add_subcommand(
      "lab", "Open a shell in which faults on files and packets work without root");
  lab_command->prefix_command();  // all that follows is the command to run there

  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    const int code = app.exit(error);
    return code == 0 ? 0 : static_cast<int>(Exit::invalid);
  }
  enrolment.config = arguments.config;
  if (*enrol_command) return static_cast<int>(enrol(enrolment));
  if (*apply_command) return static_cast<int>(apply(arguments));
  if (*revert_command) {
    return static_cast<int>(with_journals(*revert_command, arguments, [&](const auto& choice) {
      return revert_faults(choice, arguments.id, arguments.stops_watching);
    }));
  }
  if (*status_command)
    return static_cast<int>(with_journals(*status_command, arguments, list_faults));
  if (*run_command) return static_cast<int>(run(arguments));
  if (*lab_command) return static_cast<int>(enter_lab(lab_command->remaining()));
  if (*preflight_command) return static_cast<int>(show_preflight());
  return static_cast<int>(Exit::invalid);
}

}  // namespace chokepoint::agents
