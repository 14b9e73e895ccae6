#pragma once
// A request and its response, without a connection.

#include <map>
#include <string>
#include <vector>

#include "controller/identity/caller.h"

namespace chokepoint::controller {

struct Request {
  std::string method = {};  // GET
  std::string path = {};    // without a query
  // By name in lower case. Values of one name are in order.
  std::multimap<std::string, std::string> headers = {};
  std::string body = {};
  Caller caller = {};

  // The first value; empty if there is none. `name` is in lower case, as below.
  std::string header(const std::string& name) const {
    const auto found = headers.find(name);
    return found == headers.end() ? "" : found->second;
  }
  bool has_header(const std::string& name) const { return headers.contains(name); }
};

struct Response {
  int status = 200;
  std::string type = "text/plain; charset=utf-8";
  std::string content = {};
  std::vector<std::pair<std::string, std::string>> headers = {};
};

}  // namespace chokepoint::controller
