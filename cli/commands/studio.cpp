#include "cli/commands/studio.h"

#include <fmt/format.h>

#include <boost/algorithm/string/trim.hpp>
#include <csignal>
#include <filesystem>

#include "base/atomic_file.h"
#include "base/escape.h"
#include "cli/files/scenario_source.h"
#include "cli/files/system_files.h"
#include "cli/studio/answers.h"
#include "cli/studio/file.h"
#include "cli/studio/server.h"
#include "cli/terminal/fail.h"

namespace chokepoint::cli {

namespace {

// Ctrl-C is how a studio ends, and no failure. Threads that start later inherit the mask.
sigset_t block_ending_signals() {
  sigset_t signals;
  sigemptyset(&signals);
  for (const int number : {SIGINT, SIGTERM, SIGHUP}) sigaddset(&signals, number);
  pthread_sigmask(SIG_BLOCK, &signals, nullptr);
  return signals;
}

// The same however the path is spelt.
std::string origin_of(const std::string& imported, const Io& io) {
  std::error_code ignored;
  const std::string path = std::filesystem::proximate(imported, ignored);
  return boost::trim_right_copy(
      fmt::format("{} {}", escape_line(path), repository_flags(repository_options(io))));
}

}  // namespace

Exit studio(const StudioArguments& arguments, const Io& io) {
  StudioSource source = studio_source(arguments.file);
  std::error_code ignored;
  const bool is_folder = std::filesystem::is_directory(arguments.file, ignored);
  if (source.built_in.empty() && (is_folder || is_importable(arguments.file))) {
    const ScenarioSource imported(arguments.file, io);
    const LoadResult loaded = imported.load({});
    if (!loaded.errors.empty()) return fail(io, loaded.errors.front());
    // Docker would prefer a new compose.yaml to compose.yml.
    source =
        draft_source(loaded.scenario.scenario(), imported.draft(), origin_of(arguments.file, io));
  }
  const Result<v1::StudioFile> file = open_file(source);
  if (!file) return fail(io, file.error());
  if (const Status own = check_is_scenario(source.path, file->text()); !own)
    return fail(io, own.error());
  Result<Workers> workers =
      Workers::start([name = file->name()](const std::string& request, const Workers::Send& send) {
        return answer_to(request, name, send);
      });
  if (!workers) return fail(io, workers.error());
  Result<StudioServer> server = StudioServer::start(source, arguments.port, *std::move(workers));
  if (!server) return fail(io, server.error());
  std::string line =
      fmt::format("{}  (open it in a browser; Ctrl-C ends the studio)\n", server->address());
  if (!source.built_in.empty()) {
    line += fmt::format("Saving creates {} in this folder.\n", source.path.string());
  } else if (source.path != arguments.file) {
    line += fmt::format("Continuing with {} in this folder. Rename it to start anew.\n",
                        source.path.string());
  }
  if (const Status writable = check_not_read_only(source.path); !writable) {
    line += fmt::format("{} is read-only, so saving will fail; {}\n", source.path.string(),
                        writable.error().hint);
  }
  const sigset_t ending = block_ending_signals();
  server->serve();
  if (Status printed = print(io.out, line); !printed) return fail(io, printed.error());
  int received = 0;
  sigwait(&ending, &received);
  return Exit::met;
}

}  // namespace chokepoint::cli
