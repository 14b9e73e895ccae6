#include "import/repository/tool.h"

#include <fmt/format.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>

#include <array>
#include <cerrno>
#include <cstdlib>
#include <fstream>
#include <mutex>
#include <system_error>

#include "base/landlock.h"
#include "base/subprocess.h"
#include "import/files/border.h"

namespace chokepoint::import::repository {
namespace {

constexpr rlim_t kMaxToolMemory = rlim_t{4} << 30U;
constexpr std::size_t kMaxCopiedBytes = std::size_t{256} << 20U;

// Makes socket(2) fail for this process and its children. It needs no privileges.
bool forbid_sockets() {
  std::array<sock_filter, 4> steps = {{
      {BPF_LD | BPF_W | BPF_ABS, 0, 0, offsetof(seccomp_data, nr)},
      {BPF_JMP | BPF_JEQ | BPF_K, 0, 1, SYS_socket},
      {BPF_RET | BPF_K, 0, 0, SECCOMP_RET_ERRNO | EACCES},
      {BPF_RET | BPF_K, 0, 0, SECCOMP_RET_ALLOW},
  }};
  const sock_fprog filter{.len = steps.size(), .filter = steps.data()};
  return ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
         ::prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) == 0;
}

bool confine_tool(const ReadLimit& reading) {
  const rlimit memory{kMaxToolMemory, kMaxToolMemory};
  ::setrlimit(RLIMIT_DATA, &memory);
  return reading.enforce() && forbid_sockets();
}

// Why a tool was stopped; empty if it was not.
std::string reason_for_stop(SubprocessResult::End end, std::chrono::milliseconds limit) {
  using End = SubprocessResult::End;
  if (end == End::too_much_output)
    return fmt::format("it printed more than {} MB", kMaxToolOutput >> 20U);
  if (end == End::timed_out)
    return fmt::format("it took more than {:g} seconds", static_cast<double>(limit.count()) / 1e3);
  return end == End::interrupted ? "it was interrupted" : "";
}

// What a tool needs to start: itself, interpreters and libraries.
std::vector<std::filesystem::path> software_for(const std::filesystem::path& program) {
  return {program,
          real_path(program).parent_path().parent_path() / "lib",
          "/bin",
          "/lib",
          "/lib64",
          "/usr/bin",
          "/usr/lib",
          "/usr/lib64",
          "/usr/libexec",
          "/usr/local/bin",
          "/usr/local/lib",
          "/usr/share/zoneinfo",
          "/nix/store",
          "/gnu/store",
          "/home/linuxbrew/.linuxbrew",
          "/etc/ld.so.cache",
          "/dev/null",
          "/dev/urandom"};
}

}  // namespace

Sandbox::Sandbox() {
  std::error_code error;
  const std::filesystem::path parent = std::filesystem::temp_directory_path(error);
  std::string name = (std::filesystem::canonical(parent, error) / "chokepoint-XXXXXX").string();
  if (error || ::mkdtemp(name.data()) == nullptr) {
    failure_ = "no temporary folder can be created; check TMPDIR";
    return;
  }
  folder_ = name;
  std::filesystem::create_directory(folder_ / ".home", error);
}

Sandbox::~Sandbox() {
  if (folder_.empty()) return;
  run_unlimited([this] {
    std::error_code ignored;
    std::filesystem::remove_all(folder_, ignored);
  });
}

std::filesystem::path Sandbox::place_of(const std::filesystem::path& path) const {
  return folder_ / ("/" / path).lexically_normal().relative_path();
}

void Sandbox::write(const std::filesystem::path& path, std::string_view content) {
  if (!failure_.empty()) return;
  std::error_code ignored;
  std::filesystem::create_directories(place_of(path).parent_path(), ignored);
  written_[place_of(path)] = content;
  std::ofstream file(place_of(path), std::ios::binary);
  if (!(file << content << std::flush)) failure_ = "a temporary file cannot be written";
}

void Sandbox::copy(const std::filesystem::path& source, const std::filesystem::path& path) {
  if (!failure_.empty()) return;
  const Result<std::string> bytes = read_bytes(source, kMaxCopiedBytes);
  if (bytes) return write(path, *bytes);
  failure_ =
      fmt::format("{} cannot be copied: {}", source.filename().string(), bytes.error().message);
}

Result<std::string> Sandbox::run(const std::filesystem::path& program,
                                 const std::vector<std::string>& arguments,
                                 std::chrono::milliseconds limit) {
  // A child inherits the limit of the import's thread, under which the tool could not start.
  Result<std::string> output = std::string();
  run_unlimited([&] { output = run_here(program, arguments, limit); });
  return output;
}

Result<std::string> Sandbox::render(const std::filesystem::path& program,
                                    const std::vector<std::string>& arguments) {
  constexpr std::size_t kMostRememberedBytes = std::size_t{64} << 20U;
  static std::mutex mutex;
  static std::map<std::string, std::string> outputs;  // by all that the program gets
  static std::size_t bytes = 0;
  // The copies of two revisions differ only in the folder above all their files.
  std::filesystem::path top = written_.empty() ? folder_ : written_.begin()->first.parent_path();
  while (!written_.empty() && !is_below(written_.rbegin()->first, top)) top = top.parent_path();
  std::string key = program;
  const auto add = [&](const std::string& text) {
    key += fmt::format(" {}:{}", text.size(), text);
  };
  for (const std::string& word : arguments)
    add(is_below(word, top) ? word.substr(top.native().size()) : word);
  for (const auto& [place, content] : written_) {
    add(place.lexically_relative(top));
    add(content);
  }
  if (const std::scoped_lock lock(mutex); failure_.empty() && outputs.contains(key))
    return outputs.at(key);
  Result<std::string> output = run(program, arguments);
  const std::scoped_lock lock(mutex);
  if (output && bytes + key.size() + output->size() <= kMostRememberedBytes) {
    bytes += key.size() + output->size();
    outputs.emplace(std::move(key), *output);
  }
  return output;
}

Result<std::string> Sandbox::run_here(const std::filesystem::path& program,
                                      const std::vector<std::string>& arguments,
                                      std::chrono::milliseconds limit) {
  if (!failure_.empty()) return Error{.code = Code::unavailable, .message = failure_};
  std::vector<std::string> words = {program.string()};
  words.insert(words.end(), arguments.begin(), arguments.end());
  const std::string home = (folder_ / ".home").string();
  const std::vector<std::string> environment = {"HOME=" + home, "TMPDIR=" + home,
                                                "KUBECONFIG=/dev/null", "HELM_NO_PLUGINS=1",
                                                "PATH=/usr/bin:/bin"};
  std::vector<std::filesystem::path> readable = software_for(program);
  readable.push_back(folder_);
  const ReadLimit reading(readable);
  Result<SubprocessResult> run =
      run_subprocess({.words = words,
                      .environment = environment,
                      .folder = folder_,
                      .is_detached = true,
                      .confine = [&] { return confine_tool(reading); }},
                     {.time_limit = limit, .most_output = kMaxToolOutput});
  errors_ = run ? run->errors : "";
  if (!run) return Error{.message = "it cannot be started"};
  if (run->has_succeeded) return std::move(run->output);
  const std::string stopped = reason_for_stop(run->end, limit);
  return stopped.empty() ? Error{} : Error{.code = Code::timed_out, .message = stopped};
}

}  // namespace chokepoint::import::repository
