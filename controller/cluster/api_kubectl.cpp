// The API of a cluster, through the kubectl and the context of the controller's user.
#include <fmt/format.h>
#include <sys/mman.h>
#include <unistd.h>

#include <utility>
#include <vector>

#include "controller/cluster/kube_api.h"
#include "controller/probes/command_run.h"
#include "controller/probes/known_secrets.h"

namespace chokepoint::controller {
namespace {

constexpr double kKubectlTimeout = 8;  // seconds; a plug-in may have to fetch a token
constexpr std::size_t kLargestOutput = 256 << 20;

class Kubectl final : public KubeApi {
 public:
  Status for_each(const ObjectName& objects, const ListFilter& filter,
                  const Visit& visit) override {
    std::vector<std::string> options = {"--output=json"};
    if (objects.space.empty() && objects.kind != "nodes") options.emplace_back("--all-namespaces");
    if (!filter.labels.empty()) options.push_back("--selector=" + filter.labels);
    if (!filter.fields.empty()) options.push_back("--field-selector=" + filter.fields);
    const Result<std::string> all = run("get", objects, options);
    const Result<std::string> read = all ? read_list_page(*all, objects.kind, visit) : all.error();
    return read ? Status(Ok{}) : read.error();
  }

  Status create(const ObjectName& objects, const Json& object) override {
    const std::string text = object.dump(-1, ' ', false, Json::error_handler_t::replace);
    const Descriptor file(::memfd_create("object", MFD_CLOEXEC));
    if (std::cmp_not_equal(::write(file.number(), text.data(), text.size()), text.size()))
      return Error{.code = Code::unavailable, .message = "cannot pass an object to kubectl"};
    const auto said = run("create", {.kind = "", .space = objects.space},
                          {fmt::format("--filename=/proc/{}/fd/{}", ::getpid(), file.number())});
    return said ? Status(Ok{}) : said.error();
  }

  Result<Json> get(const ObjectName& object) override {
    return parsed(run("get", object, {"--output=json"}));
  }

  Status patch(const ObjectName& object, const Json& changes) override {
    const auto said = run("patch", object, {"--type=merge", "--patch=" + changes.dump()});
    return said ? Status(Ok{}) : said.error();
  }

  Status delete_pod(const ObjectName& pod, const std::string& /*uid*/, bool at_once) override {
    const auto said = run(
        "delete", pod,
        {at_once ? "--grace-period=1" : "--grace-period=-1", "--wait=false", "--ignore-not-found"});
    return said ? Status(Ok{}) : said.error();
  }

  Result<bool> evict_pod(const ObjectName& /*pod*/, const std::string& /*uid*/) override {
    return Error{.code = Code::denied, .message = "only a controller in the cluster evicts pods"};
  }

 private:
  static Result<std::string> run(const std::string& verb, const ObjectName& object,
                                 const std::vector<std::string>& options) {
    std::vector<std::string> words = {"/usr/bin/env", "kubectl", verb};
    if (!object.kind.empty()) words.push_back(object.kind);
    if (!object.space.empty()) words.push_back("--namespace=" + object.space);
    words.insert(words.end(), options.begin(), options.end());
    if (!object.name.empty()) words.insert(words.end(), {"--", object.name});
    const Deadline deadline(kKubectlTimeout);
    CommandRun::Outcome outcome =
        CommandRun(std::move(words),
                   {.separates_errors = true, .keeps_output = true, .most_output = kLargestOutput})
            .run(deadline);
    if (outcome.has_ended && outcome.exit_code == 0) return std::move(outcome.output);
    return Error{
        .code = Code::unavailable,
        .message = "kubectl: " + (outcome.last_error.empty() ? describe(outcome, deadline)
                                                             : without_secrets(outcome.last_error)),
        .hint = "the controller needs a kubectl that reaches the cluster of the agents"};
  }

  static Result<Json> parsed(const Result<std::string>& output) {
    if (!output) return output.error();
    Json value = Json::parse(*output, nullptr, false);
    if (value.is_object()) return Result<Json>(std::move(value));
    return Error{.code = Code::unavailable, .message = "kubectl prints no JSON"};
  }
};

}  // namespace

Result<std::unique_ptr<KubeApi>> api_of_kubectl() {
  return std::unique_ptr<KubeApi>(std::make_unique<Kubectl>());
}

}  // namespace chokepoint::controller
