#pragma once
// Where a command reads and writes: `out` is the result, `err` is progress and errors. Commands get
// one of these instead of the process's own streams, so that a test can look at what they print.

#include <cstddef>
#include <cstdio>
#include <string>
#include <string_view>

#include "base/result.h"
#include "cli/render/paint.h"

namespace chokepoint::import::repository {
struct Options;
}

namespace chokepoint::cli {

struct Io {
  std::FILE* in = stdin;
  std::FILE* out = stdout;
  std::FILE* err = stderr;
  const import::repository::Options* repository = nullptr;  // what to read of folders; may be null
};

// What a line that is drawn again begins with.
inline constexpr const char* kClearLine = "\r\x1b[K";

// True for a terminal that a person looks at.
bool is_terminal(std::FILE* stream);

struct TerminalSize {
  std::size_t rows = 24;
  std::size_t columns = 80;
};

// The default if the stream does not tell it.
TerminalSize terminal_size(std::FILE* stream);

// Whether it is a terminal whose cursor can be moved.
bool can_redraw(std::FILE* stream);

// Whether unfinished rows may be drawn above the progress line. Not if the output goes into a pipe,
// because a pager may share the terminal.
inline bool shows_rows_so_far(const Io& io) { return can_redraw(io.err) && is_terminal(io.out); }

// Colour is for terminals only, and never with NO_COLOR set (https://no-color.org) or TERM=dumb.
Colour colour_for(std::FILE* stream);

// A terminal narrows the lines to its own width.
Screen screen_for(std::FILE* stream);

// Writes all of `text`, with its control characters and commands for CI logs escaped, and flushes.
// Error (Code::unavailable): the stream is full, closed or broken.
Status print(std::FILE* stream, std::string_view text);
// The same without escaping, for commands to a CI log whose arguments are already encoded.
Status print_log_commands(std::FILE* stream, std::string_view safe);

// The stream that the path of an output stands for, such as "-" or /dev/stderr. Null for a file.
std::FILE* standard_stream_at(const std::string& path, const Io& io);

// Everything up to the end of the stream. Error (Code::unavailable): it cannot be read.
Result<std::string> read_all(std::FILE* stream);

}  // namespace chokepoint::cli
