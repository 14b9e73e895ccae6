#pragma once
// An input file that reports how much of it has been read.

#include <filesystem>
#include <fstream>
#include <istream>
#include <utility>

#include "sim/work_progress.h"

namespace chokepoint::cli {

class ProgressFile : public std::istream {
 public:
  // Like std::ifstream, the stream fails if the file cannot be opened.
  ProgressFile(const std::filesystem::path& path, sim::OnProgress progress)
      : std::istream(nullptr) {
    std::error_code error;
    buffer_.size = std::filesystem::file_size(path, error);
    if (!error) buffer_.progress = std::move(progress);  // a pipe has no size
    if (buffer_.open(path, std::ios::in | std::ios::binary) != nullptr) rdbuf(&buffer_);
  }

 private:
  struct Buffer : std::filebuf {
    int_type underflow() override {
      report();
      return std::filebuf::underflow();
    }

    std::streamsize xsgetn(char* bytes, std::streamsize count) override {
      report();
      return std::filebuf::xsgetn(bytes, count);
    }

    void report() {
      constexpr std::uint64_t kMegabyte = 1'000'000;
      if (!progress) return;
      const auto position = static_cast<std::uint64_t>(seekoff(0, std::ios::cur));
      progress({.done = position / kMegabyte, .total = size / kMegabyte, .unit = "MB"});
    }

    std::uint64_t size = 0;
    sim::OnProgress progress;
  };

  Buffer buffer_;
};

}  // namespace chokepoint::cli
