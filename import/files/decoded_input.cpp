#include "import/files/decoded_input.h"

#include <zlib.h>

#include <cstddef>
#include <iterator>
#include <utility>

namespace chokepoint::import {
namespace {

constexpr std::size_t kChunkBytes = 1 << 16;
constexpr std::size_t kHeadBytes = 1 << 20;

}  // namespace

// Reads gzip members that follow one another, as `cat a.gz b.gz` writes them.
class DecodedInput::Inflater {
 public:
  Inflater() { status_ = inflateInit2(&stream_, MAX_WBITS + 16); }  // 16: gzip header
  ~Inflater() { inflateEnd(&stream_); }
  Inflater(const Inflater&) = delete;
  Inflater& operator=(const Inflater&) = delete;

  bool needs_input() const { return stream_.avail_in == 0; }
  bool is_complete() const { return status_ == Z_STREAM_END; }
  bool has_failed() const { return status_ != Z_OK && status_ != Z_STREAM_END; }

  void feed(std::string bytes) {
    input_ = std::move(bytes);
    stream_.next_in = reinterpret_cast<Bytef*>(input_.data());
    stream_.avail_in = static_cast<uInt>(input_.size());
  }

  std::string read() {
    if (is_complete()) inflateReset(&stream_);
    std::string output(kChunkBytes, '\0');
    stream_.next_out = reinterpret_cast<Bytef*>(output.data());
    stream_.avail_out = kChunkBytes;
    status_ = inflate(&stream_, Z_NO_FLUSH);
    output.resize(kChunkBytes - stream_.avail_out);
    return output;
  }

 private:
  z_stream stream_ = {};
  std::string input_;
  int status_ = Z_OK;
};

DecodedInput::DecodedInput(std::istream& source) : source_(source) {
  std::string bytes = read_raw();
  if (bytes.starts_with("\x1F\x8B")) {
    inflater_ = std::make_unique<Inflater>();
    inflater_->feed(std::move(bytes));
    bytes = read_inflated();
  }
  head_ = decoder_.decode(std::move(bytes), /*is_last=*/false);
  while (head_.size() < kHeadBytes) {
    const std::string more = read_text();
    if (more.empty()) break;
    head_ += more;
  }
  setg(head_.data(), head_.data(), head_.data() + head_.size());
}

DecodedInput::~DecodedInput() = default;

std::string DecodedInput::read_raw() {
  std::string bytes(kChunkBytes, '\0');
  source_.read(bytes.data(), kChunkBytes);
  bytes.resize(static_cast<std::size_t>(source_.gcount()));
  if (source_.bad()) error_ = "it cannot be read";
  return bytes;
}

std::string DecodedInput::read_inflated() {
  if (!inflater_) return read_raw();
  std::string bytes;
  while (bytes.size() < kChunkBytes && !inflater_->has_failed()) {
    if (inflater_->needs_input()) inflater_->feed(read_raw());
    if (inflater_->needs_input() && inflater_->is_complete()) break;
    bytes += inflater_->read();
  }
  if (inflater_->has_failed()) error_ = "the gzip data is damaged or cut off";
  return bytes;
}

std::string DecodedInput::read_text() {
  std::string text;
  for (bool is_last = false; text.empty() && !is_last;) {
    std::string bytes = read_inflated();
    is_last = bytes.empty();
    text = decoder_.decode(std::move(bytes), is_last);
  }
  if (text.empty() && decoder_.is_cut_off() && error_.empty())
    error_ = "the UTF-16 text is cut off";
  return text;
}

DecodedInput::int_type DecodedInput::underflow() {
  std::string text = read_text();
  if (text.empty()) return traits_type::eof();
  chunk_ = std::move(text);
  setg(chunk_.data(), chunk_.data(), chunk_.data() + chunk_.size());
  return traits_type::to_int_type(chunk_.front());
}

DecodedInput::pos_type DecodedInput::seekoff(off_type offset, std::ios::seekdir from,
                                             std::ios::openmode mode) {
  if (from == std::ios::end) return -1;
  return seekpos(from == std::ios::cur ? gptr() - eback() + offset : offset, mode);
}

DecodedInput::pos_type DecodedInput::seekpos(pos_type position, std::ios::openmode /*mode*/) {
  const off_type offset = position;
  if (!chunk_.empty() || offset < 0 || offset > std::ssize(head_)) return -1;
  setg(eback(), eback() + offset, egptr());
  return position;
}

}  // namespace chokepoint::import
