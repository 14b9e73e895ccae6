#include "cli/terminal/io.h"

#include <fmt/format.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>

#include "base/log_commands.h"

namespace chokepoint::cli {
namespace {

bool is_set(const char* variable) {
  const char* value = std::getenv(variable);
  return value != nullptr && *value != '\0';
}

}  // namespace

bool is_terminal(std::FILE* stream) {
  const int descriptor = fileno(stream);
  return descriptor >= 0 && isatty(descriptor) == 1;
}

TerminalSize terminal_size(std::FILE* stream) {
  winsize size{};
  const bool is_known = ioctl(fileno(stream), TIOCGWINSZ, &size) == 0 && size.ws_col > 0;
  return is_known ? TerminalSize{size.ws_row, size.ws_col} : TerminalSize();
}

bool can_redraw(std::FILE* stream) {
  const char* terminal = std::getenv("TERM");
  return is_terminal(stream) && (terminal == nullptr || std::string_view(terminal) != "dumb");
}

Screen screen_for(std::FILE* stream) {
  constexpr std::size_t kNarrowest = 60;
  const std::size_t columns = is_terminal(stream) ? terminal_size(stream).columns : kLineWidth;
  return {colour_for(stream), std::clamp(columns, kNarrowest, kLineWidth)};
}

Colour colour_for(std::FILE* stream) {
  return can_redraw(stream) && !is_set("NO_COLOR") ? Colour::always : Colour::never;
}

Status print(std::FILE* stream, std::string_view text) {
  return print_log_commands(stream,
                            escape_log_commands(escape_unpainted(text, colour_for(stream))));
}

Status print_log_commands(std::FILE* stream, std::string_view safe) {
  const bool is_written = std::fwrite(safe.data(), 1, safe.size(), stream) == safe.size();
  if (is_written && std::fflush(stream) == 0) return Ok{};
  return Error{.code = Code::unavailable,
               .message = fmt::format("cannot write the result to standard output: {}",
                                      std::strerror(errno)),
               .hint = "free some space, or send the output somewhere else"};
}

std::FILE* standard_stream_at(const std::string& path, const Io& io) {
  if (path == "-" || path == "/dev/stdout") return io.out;
  struct stat named = {};
  if (::stat(path.c_str(), &named) != 0) return nullptr;
  for (std::FILE* stream : {io.out, io.err}) {
    struct stat opened = {};
    if (::fstat(fileno(stream), &opened) == 0 && opened.st_dev == named.st_dev &&
        opened.st_ino == named.st_ino)
      return stream;
  }
  return nullptr;
}

Result<std::string> read_all(std::FILE* stream) {
  std::string text;
  std::array<char, 65536> chunk{};
  while (const std::size_t count = std::fread(chunk.data(), 1, chunk.size(), stream)) {
    text.append(chunk.data(), count);
  }
  if (std::ferror(stream) == 0) return text;
  return Error{.code = Code::unavailable,
               .message = fmt::format("cannot read standard input: {}", std::strerror(errno))};
}

}  // namespace chokepoint::cli
