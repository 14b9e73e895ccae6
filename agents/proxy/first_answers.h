#pragma once
// The first answer to each request, which a stale service keeps giving.

#include <cstddef>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>

namespace chokepoint::proxy {

class FirstAnswers {
 public:
  struct Answer {
    std::string text;
    std::string validators = {};  // the header lines that identify this text
  };

  // The first answer to this request, if it differs from `answer`. Once the memory is full, new
  // requests get their true answers.
  std::optional<Answer> instead_of(const std::string& request, Answer answer) {
    constexpr std::size_t kMostBytes = std::size_t{32} << 20U;
    constexpr std::size_t kBytesPerEntry = 128;
    if (const auto first = answers_.find(request); first != answers_.end())
      return first->second.text == answer.text ? std::nullopt : std::optional(first->second);
    const std::size_t size =
        kBytesPerEntry + request.size() + answer.text.size() + answer.validators.size();
    if (bytes_ + size > kMostBytes) return std::nullopt;
    bytes_ += size;
    answers_.emplace(request, std::move(answer));
    return std::nullopt;
  }

 private:
  std::unordered_map<std::string, Answer> answers_;
  std::size_t bytes_ = 0;
};

}  // namespace chokepoint::proxy
