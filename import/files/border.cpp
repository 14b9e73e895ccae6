#include "import/files/border.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <sstream>
#include <system_error>
#include <utility>

namespace chokepoint::import {
namespace {

namespace fs = std::filesystem;

thread_local Border* g_border = nullptr;
thread_local std::function<bool(const fs::path&)> g_omits;

// A file that reports how much of it has been read.
class ProgressFile : public std::istream {
 public:
  ProgressFile(const fs::path& path, OnBytesRead progress) : std::istream(nullptr) {
    std::error_code error;
    if (progress) buffer_.size = fs::file_size(path, error);
    if (!error) buffer_.progress = std::move(progress);  // a pipe has no size
    if (buffer_.open(path, std::ios::in | std::ios::binary) != nullptr) rdbuf(&buffer_);
  }

 private:
  struct Buffer : std::filebuf {
    std::uint64_t size = 0;
    OnBytesRead progress;

   protected:
    int_type underflow() override {
      report();
      return std::filebuf::underflow();
    }

    std::streamsize xsgetn(char* bytes, std::streamsize count) override {
      report();
      return std::filebuf::xsgetn(bytes, count);
    }

    void report() {
      if (progress) progress(static_cast<std::uint64_t>(seekoff(0, std::ios::cur)), size);
    }
  };

  Buffer buffer_;
};

fs::path whole_path(const fs::path& path) {
  std::error_code ignored;
  return fs::absolute(path.empty() ? "." : path, ignored);
}

Error not_opened(const fs::path& path, Code code, std::string message, std::string hint = {}) {
  return {.code = code,
          .message = std::move(message),
          .where = chokepoint::Span{.file = path.string()},
          .hint = std::move(hint)};
}

}  // namespace

Border::Border(const std::vector<fs::path>& readable, const Replacements* replacements)
    : outer_(std::exchange(g_border, this)),
      replacements_(replacements == nullptr && outer_ != nullptr ? outer_->replacements_
                                                                 : replacements) {
  for (const fs::path& path : readable) {
    roots_.push_back(real_path(path));
    if (std::error_code ignored; !fs::is_directory(path, ignored)) files_.insert(whole_path(path));
  }
}

Border::~Border() { g_border = outer_; }

std::set<fs::path> Border::take_refused() { return std::exchange(refused_, {}); }

ListingFilter::ListingFilter(std::function<bool(const fs::path&)> omits) {
  g_omits = std::move(omits);
}

ListingFilter::~ListingFilter() { g_omits = nullptr; }

bool is_inside(const fs::path& path) {
  if (g_border == nullptr) return false;
  const fs::path real = real_path(path);
  return std::ranges::any_of(g_border->roots_, [&](const fs::path& root) {
    if (!is_below(real, root)) return false;
    const std::string rest = "/" + real.native().substr(root.native().size()) + "/";
    return !rest.contains("/.git/");
  });
}

bool admits(const fs::path& path) {
  if (is_inside(path)) return true;
  if (path.filename() == ".git") return false;  // each checkout lists it, and it is no gap
  if (std::error_code ignored; g_border != nullptr && fs::exists(path, ignored))
    g_border->refused_.insert(path);
  return false;
}

bool is_named_file(const fs::path& path) {
  return g_border != nullptr && g_border->files_.contains(whole_path(path));
}

const std::string* replacement_of(const fs::path& path) {
  const Replacements* all = g_border == nullptr ? nullptr : g_border->replacements_;
  if (all == nullptr || all->empty()) return nullptr;
  const auto found = all->find(real_path(path));
  return found == all->end() ? nullptr : &found->second;
}

Result<std::unique_ptr<std::istream>> open_file(const fs::path& path, OnBytesRead progress) {
  std::error_code error;
  const fs::file_status status = fs::status(path, error);
  if (status.type() == fs::file_type::not_found)
    return not_opened(path, Code::not_found, "no such file");
  const bool is_named = is_named_file(path);
  // Unlike real_path(), this fails if it cannot follow every link.
  const fs::path real = is_named ? path : fs::canonical(path, error);
  if (error) return not_opened(path, Code::unavailable, "cannot be read: " + error.message());
  if (!is_named && !admits(path)) return not_opened(path, Code::denied, kOutside, kAllowOutside);
  if (fs::is_directory(status))
    return not_opened(path, Code::unavailable, "is a folder, not a file");
  if (!is_named && !fs::is_regular_file(status))
    return not_opened(path, Code::unavailable, "is no regular file");
  if (const std::string* text = replacement_of(path))
    return std::unique_ptr<std::istream>(std::make_unique<std::istringstream>(*text));
  std::unique_ptr<std::istream> file = std::make_unique<ProgressFile>(real, std::move(progress));
  if (*file) return file;
  return not_opened(path, Code::unavailable,
                    fmt::format("cannot be read: {}", std::strerror(errno)));
}

Result<std::string> read_bytes(const fs::path& path, std::size_t most_bytes) {
  const Result<std::unique_ptr<std::istream>> opened = open_file(path);
  if (!opened) return opened.error();
  std::istream& file = **opened;
  std::string bytes;
  for (std::array<char, 16384> chunk{}; file && bytes.size() <= most_bytes;) {
    file.read(chunk.data(), chunk.size());
    bytes.append(chunk.data(), static_cast<std::size_t>(file.gcount()));
  }
  if (file.bad()) return not_opened(path, Code::unavailable, "cannot be read");
  if (bytes.size() > most_bytes) return not_opened(path, Code::invalid_input, "it is too large");
  return bytes;
}

Result<std::vector<fs::path>> list_entries(const fs::path& folder) {
  if (!admits(folder)) return not_opened(folder, Code::denied, kOutside, kAllowOutside);
  std::vector<fs::path> entries;
  std::error_code error;
  for (fs::directory_iterator entry(folder, error), end; !error && entry != end;
       entry.increment(error)) {
    entries.push_back(entry->path());
  }
  if (error) return not_opened(folder, Code::unavailable, "cannot be read: " + error.message());
  if (g_omits) {
    const fs::path real = real_path(folder);
    std::erase_if(entries, [&](const fs::path& entry) { return g_omits(real / entry.filename()); });
  }
  std::ranges::sort(entries);
  return entries;
}

std::vector<fs::path> entries_of(const fs::path& folder) {
  Result<std::vector<fs::path>> entries = list_entries(folder);
  return entries ? *std::move(entries) : std::vector<fs::path>();
}

bool is_file(const fs::path& path) {
  std::error_code ignored;
  return fs::is_regular_file(path, ignored) && admits(path);
}

bool is_folder(const fs::path& path) {
  std::error_code ignored;
  return fs::is_directory(path, ignored) && admits(path);
}

bool is_link(const fs::path& path) {
  std::error_code ignored;
  return fs::is_symlink(path, ignored);
}

fs::path real_path(const fs::path& path) {
  const fs::path whole = whole_path(path);
  std::error_code error;
  fs::path real = fs::canonical(whole, error);
  if (!error) return real;
  // The first pass turns missing/../link into the link, but does not follow it.
  real = fs::weakly_canonical(whole, error);
  if (!error) real = fs::weakly_canonical(real, error);
  if (error) real = whole.lexically_normal();
  return real.has_filename() ? real : real.parent_path();
}

bool is_below(const fs::path& path, const fs::path& folder) {
  const std::string& start = folder.native();
  return path.native().starts_with(start) &&
         (path.native().size() == start.size() || start.ends_with('/') ||
          path.native()[start.size()] == '/');
}

fs::path checkout_of(const fs::path& folder) {
  for (fs::path one = folder; one.has_relative_path(); one = one.parent_path()) {
    if (std::error_code ignored; fs::exists(one / ".git", ignored)) return one;
  }
  return {};
}

fs::path top_of(const fs::path& folder) {
  if (fs::path checkout = checkout_of(folder); !checkout.empty()) return checkout;
  const fs::path working = real_path(".");
  return working.has_relative_path() && is_below(folder, working) ? working : folder;
}

bool git_configuration_has(const fs::path& checkout, const std::string& text) {
  constexpr std::size_t kConfigurationBytes = std::size_t{1} << 20U;
  const Border git({checkout / ".git"});
  const Result<std::string> content = read_bytes(checkout / ".git/config", kConfigurationBytes);
  return content && content->contains(text);
}

}  // namespace chokepoint::import
