#include "import/passes/nginx_config.h"

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <deque>
#include <map>
#include <string_view>
#include <utility>

#include "import/names/words.h"
#include "scenarios/model/quantity.h"

namespace chokepoint::import::passes {
namespace {

using Directive = std::vector<std::string>;  // its name, and then its arguments

struct NginxBlock {
  Directive head = {};
  const NginxBlock* parent = nullptr;
  std::vector<Directive> directives = {};

  bool is(std::string_view name) const { return !head.empty() && head.front() == name; }

  const Directive* find(const std::string& name) const {
    const auto found =
        std::ranges::find_if(directives, [&](const Directive& one) { return one.front() == name; });
    return found == directives.end() ? nullptr : &*found;
  }
};

// Removes a word or a quoted text from the beginning of `text`. Braces belong to `${name}`.
std::string take_nginx_word(std::string_view& text) {
  const bool is_quoted = text.front() == '"' || text.front() == '\'';
  const std::string_view ends = is_quoted ? text.substr(0, 1) : " \t\r\n;{";
  const std::size_t begin = is_quoted ? 1 : 0;
  std::size_t end = begin;
  while (end < text.size() && !ends.contains(text[end]))
    end += text[end] == '\\' || text.substr(end, 2) == "${" ? 2 : 1;
  std::string word(text.substr(begin, end - begin));
  text.remove_prefix(std::min(end + begin, text.size()));
  return word;
}

std::optional<int> nginx_count(std::string_view text) {
  int count = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), count);
  if (error != std::errc() || end != text.data() + text.size() || count < 0) return std::nullopt;
  return count;
}

// 30, 500ms or 1m30s.
std::optional<double> nginx_seconds(const std::string& text) {
  constexpr double kLongest = 86'400;
  const Result<Number> length =
      parse_quantity(nginx_count(text) ? text + "s" : text, v1::UNIT_DURATION);
  if (!length || length->value <= 0) return std::nullopt;
  return std::min(length->value, kLongest);
}

// The host of http://app:8080/path or app:8080.
std::string nginx_host(std::string_view address) {
  if (const std::size_t scheme = address.find("://"); scheme != std::string_view::npos)
    address.remove_prefix(scheme + 3);
  if (address.starts_with('[')) return std::string(address.substr(1, address.find(']') - 1));
  return std::string(address.substr(0, address.find_first_of(":/$")));
}

UpstreamServer upstream_server(const Directive& line) {
  UpstreamServer server{.host = nginx_host(line[1])};
  for (const std::string& parameter : line) {
    const std::string value = parameter.substr(parameter.find('=') + 1);
    if (parameter.starts_with("max_fails=")) server.max_fails = nginx_count(value).value_or(0);
    if (parameter.starts_with("fail_timeout="))
      server.fail_timeout = nginx_seconds(value).value_or(0);
  }
  if (server.fail_timeout == 0) server.max_fails = 0;
  return server;
}

// All files of one nginx. Their top levels and `http` blocks form one block, as `include` does.
class NginxConfig {
 public:
  void add_file(std::string_view text) {
    constexpr std::size_t kMaxDepth = 32;
    std::vector<NginxBlock*> open = {&blocks_.front()};
    Directive line;
    while (!text.empty() && open.size() < kMaxDepth) {
      const char next = text.front();
      if (next == '#') {
        text.remove_prefix(std::min(text.find('\n'), text.size()));
        continue;
      }
      if (std::string_view(" \t\r\n;{}").find(next) == std::string_view::npos) {
        line.push_back(take_nginx_word(text));
        continue;
      }
      text.remove_prefix(1);
      if (next == ';' && !line.empty()) {
        open.back()->directives.push_back(std::exchange(line, {}));
      } else if (next == '{') {
        open.push_back(add_block(std::exchange(line, {}), open.back()));
      } else if (next == '}') {
        line.clear();
        if (open.size() > 1) open.pop_back();
      }
    }
  }

  std::vector<NginxPass> passes() const {
    std::vector<NginxPass> found;
    for (const bool wants_root : {true, false}) {
      for (const NginxBlock& block : blocks_) {
        if ((block.is("location") && block.head.back() == "/") != wants_root || is_stream(block))
          continue;
        for (const std::string module : {"proxy", "fastcgi", "uwsgi", "scgi", "grpc"}) {
          const Directive* pass = block.find(module + "_pass");
          if (pass != nullptr && pass->size() > 1)
            found.push_back(read_pass(block, module, nginx_host(pass->back())));
        }
      }
    }
    return found;
  }

 private:
  NginxBlock* add_block(Directive head, NginxBlock* parent) {
    if (head == Directive{"http"}) return parent;
    NginxBlock& block = blocks_.emplace_back(NginxBlock{std::move(head), parent});
    if (block.is("upstream") && !is_stream(block))
      upstreams_.try_emplace(block.head.back(), &block);
    return &block;
  }

  // Such a proxy sees connections, not requests. Only there is a pass outside of any `location`.
  static bool is_stream(const NginxBlock& block) {
    return block.is("server") || (block.parent != nullptr && block.parent->is("stream"));
  }

  static const Directive* inherited(const NginxBlock& block, const std::string& name) {
    const Directive* own = block.find(name);
    return own != nullptr || block.parent == nullptr ? own : inherited(*block.parent, name);
  }

  // Whether a `server` or `location` includes a file that is not one of those that come with nginx.
  static bool includes_own_file(const NginxBlock& block) {
    const auto is_own = [](const Directive& one) {
      return one.front() == "include" &&
             !words::has_word(one.back(), {"params", "mime", "fastcgi", "ssl", "tls"});
    };
    return block.parent != nullptr &&
           (std::ranges::any_of(block.directives, is_own) || includes_own_file(*block.parent));
  }

  NginxPass read_pass(const NginxBlock& block, const std::string& module,
                      const std::string& target) const {
    constexpr double kDefaultReadTimeout = 60;
    const auto value = [&](const char* name) {
      const Directive* found = inherited(block, module + name);
      return found == nullptr ? std::string() : found->back();
    };
    NginxPass pass;
    if (const auto upstream = upstreams_.find(target); upstream != upstreams_.end()) {
      for (const Directive& line : upstream->second->directives) {
        if (line.front() == "server" && line.size() > 1 && !std::ranges::contains(line, "down"))
          pass.servers.push_back(upstream_server(line));
      }
      pass.has_least_conn = upstream->second->find("least_conn") != nullptr;
    } else {
      pass.servers.push_back({.host = target});
    }
    pass.read_timeout = nginx_seconds(value("_read_timeout"));
    if (value("_read_timeout").empty() && !includes_own_file(block))
      pass.read_timeout = kDefaultReadTimeout;
    pass.connect_timeout = nginx_seconds(value("_connect_timeout"));
    const Directive* conditions = inherited(block, module + "_next_upstream");
    const auto names = [&](const char* condition) {
      return conditions != nullptr && std::ranges::contains(*conditions, condition);
    };
    const int servers = static_cast<int>(pass.servers.size());
    const int tries = nginx_count(value("_next_upstream_tries")).value_or(0);
    if (!names("off")) pass.retries = (tries > 0 ? std::min(tries, servers) : servers) - 1;
    pass.retry_limit = nginx_seconds(value("_next_upstream_timeout")).value_or(0);
    pass.counts_errors = names("http_500") && !names("off");
    pass.repeats_posts = names("non_idempotent");
    return pass;
  }

  std::deque<NginxBlock> blocks_ = std::deque<NginxBlock>(1);
  std::map<std::string, const NginxBlock*> upstreams_;
};

}  // namespace

std::vector<NginxPass> nginx_passes(const std::vector<Setting>& settings) {
  const auto has_pass = [](const Setting& one) { return one.value.contains("_pass"); };
  if (std::ranges::none_of(settings, has_pass)) return {};
  NginxConfig config;
  for (const Setting& setting : settings) config.add_file(setting.value);
  return config.passes();
}

}  // namespace chokepoint::import::passes
