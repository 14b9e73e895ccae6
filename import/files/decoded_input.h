#pragma once
// Unpacks gzip and decodes the text while a file is read.

#include <istream>
#include <memory>
#include <streambuf>
#include <string>
#include <string_view>

#include "base/encoding.h"

namespace chokepoint::import {

// It can seek within the head, also when the source is a pipe.
class DecodedInput : public std::streambuf {
 public:
  explicit DecodedInput(std::istream& source);
  ~DecodedInput() override;
  DecodedInput(const DecodedInput&) = delete;
  DecodedInput& operator=(const DecodedInput&) = delete;

  // The first megabyte or more, for recognizing the format.
  std::string_view head() const { return head_; }
  // Why the text ended early; empty if it did not.
  const std::string& error() const { return error_; }

 private:
  class Inflater;

  int_type underflow() override;
  pos_type seekoff(off_type offset, std::ios::seekdir from, std::ios::openmode mode) override;
  pos_type seekpos(pos_type position, std::ios::openmode mode) override;

  // Each returns the next chunk, or nothing at the end.
  std::string read_raw();
  std::string read_inflated();
  std::string read_text();

  std::istream& source_;
  std::unique_ptr<Inflater> inflater_;
  TextDecoder decoder_{Decoding::lenient};
  std::string head_;
  std::string chunk_;
  std::string error_;
};

}  // namespace chokepoint::import
