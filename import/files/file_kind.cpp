#include "import/files/file_kind.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <boost/algorithm/string/case_conv.hpp>
#include <cstddef>

#include "base/encoding.h"
#include "base/shell.h"
#include "import/control/collector.h"
#include "scenarios/loader/document.h"
#include "scenarios/loader/redact.h"

namespace chokepoint::import {
namespace {

constexpr std::size_t kSignatureBytes = 8192;

struct ForeignFormat {
  std::string_view what;
  std::string_view names;       // extensions and file names, separated by '|'
  std::string_view signatures;  // texts near the beginning, separated by '|'; '^' is the first byte
  std::string_view hint;        // with {file} and {folder}
};

constexpr std::string_view kViaCollector =
    "send the traces to an OpenTelemetry collector, and import what its file exporter writes with "
    "`format: json`";
constexpr std::string_view kAsArrows =
    "write its calls as arrows (web -> database), Mermaid or PlantUML";
constexpr std::string_view kKustomizations = "kustomization.yaml|kustomization.yml|Kustomization";

constexpr auto kForeignFormats = std::to_array<ForeignFormat>({
    {"Terraform source code", ".tf|.tofu|.tfvars",
     "^resource \"|\nresource \"|^terraform {|^provider \"|^module \"",
     "name its folder or its .tf file; it cannot be read from a pipe or an upload"},
    {"Terragrunt source code", "terragrunt.hcl", "",
     "name its folder; it cannot be read from a pipe or an upload"},
    {"the log of a Terraform command", "",
     "\"terraform.ui\"|\"tofu.ui\"|Terraform will perform|Terraform used the selected",
     "run `terraform plan -out=plan` and `terraform show -json plan > plan.json`, and import that"},
    {"a Helm chart", "Chart.yaml", "",
     "run `helm template {folder} > rendered.yaml` with your values and import that"},
    {"a Helmfile", "helmfile.yaml|helmfile.yaml.gotmpl", "",
     "run `helmfile -f {file} template > rendered.yaml` and import that"},
    {"a Kustomize folder", kKustomizations, "",
     "run `kubectl kustomize {folder} > rendered.yaml` and import that"},
    {"a CDK app", "cdk.json", "", "run `cdk synth` in {folder} and import the folder cdk.out"},
    {"a Serverless Framework service", "serverless.yml|serverless.yaml", "",
     "run `serverless package` and import .serverless/cloudformation-template-update-stack.json"},
    {"Jsonnet", ".jsonnet", "", "run `jsonnet {file} > rendered.json` and import that"},
    {"a Pulumi project or stack", "Pulumi.yaml", "\"urn:pulumi:", kAsArrows},
    {"an Azure template (Bicep or ARM)", ".bicep", "deploymentTemplate.json",
     "run `aztfexport resource-group NAME` and import the terraform.tfstate that it writes"},
    {"a Nomad job", ".nomad", "^job \"", kAsArrows},
    {"a Structurizr workspace", "workspace.dsl", "^workspace {|^workspace \"",
     "run `structurizr-cli export -workspace {file} -format plantuml/c4plantuml` and import the "
     "container view"},
    {"a draw.io diagram", ".drawio", "<mxfile|<mxGraphModel", kAsArrows},
    {"an Excalidraw drawing", ".excalidraw", "", kAsArrows},
    {"a Visio drawing", ".vsdx", "", kAsArrows},
    {"a D2 diagram", ".d2", "", kAsArrows},
    {"a kind of diagram that is not read", "",
     "^@start|^architecture-beta|^block-beta|^classDiagram|^erDiagram|^stateDiagram",
     "draw the calls as a flowchart, a sequence diagram or a C4 diagram"},
    {"a picture or a PDF", "", "^\x89PNG|^\xFF\xD8\xFF|^GIF8|^%PDF|^<svg|\n<svg", kAsArrows},
    {"a web page", "", "^<!DOCTYPE html|^<!doctype html|^<html",
     "check the address and the login of the command that saved it"},
    {"a saved Terraform plan or another zip archive", "", "^PK\x03\x04",
     "run `terraform show -json {file} > plan.json` and import that, or `unzip {file}` and import "
     "the folder"},
    {"a tar archive", ".tar|.tgz", "",
     "run `tar -xf {file}` and import the folder; for a chart, run `helm template {file}`"},
    {"compressed with zstd", "", "^\x28\xB5\x2F\xFD", "run `zstd -d {file}` first"},
    {"compressed with xz", "", "^\3757zXZ", "run `xz -dk {file}` first"},
    {"compressed with bzip2", "", "^BZh", "run `bzip2 -dk {file}` first"},
    {"OTLP in binary protobuf", "", "\x0Cservice.name", kViaCollector},
    {"an export of AWS X-Ray", "",
     "\"Segments\"|\"TraceSummaries\"|\"subsegments\"|\"ReferenceId\"", kViaCollector},
    {"a Tempo search result, which only lists traces", "", "\"rootServiceName\"",
     "save /api/v2/traces/ID for each traceID into a folder, and import the folder"},
    {"in version 1 of Zipkin's format", "", "\"binaryAnnotations\"",
     "export the traces from /api/v2/traces"},
    {"a list of spans from Datadog or a console exporter", "", "\"span_id\"", kViaCollector},
    {"a page of Prometheus metrics", "", "^# HELP |^# TYPE ",
     "import the reply of /api/v1/query_range to a query for call rates, as in "
     "docs/reference/import.md"},
    {"a Prometheus reply without labels for both ends of a call", "", "\"resultType\"",
     "group the query by (client, server) or by (source_workload, destination_workload)"},
    {"the token list of a Hyperlane warp route, without its owners and validators", "",
     "addressOrDenom",
     "import the route's -deploy.yaml, or the file that `hyperlane warp read` writes"},
    {"a table of kubectl", "", "^NAME  |^NAMESPACE  ", "run kubectl again with `-o json`"},
    {"a Git LFS pointer", "", "^version https://git-lfs", "run `git lfs pull` first"},
});

template <class Predicate>
bool any_alternative(std::string_view list, const Predicate& matches) {
  while (!list.empty()) {
    const std::string_view one = list.substr(0, list.find('|'));
    if (matches(one)) return true;
    list.remove_prefix(std::min(one.size() + 1, list.size()));
  }
  return false;
}

bool has_file_name(const std::filesystem::path& path, std::string_view names) {
  const std::string extension = extension_of(path);
  const std::string name = path.filename().string();
  return any_alternative(names,
                         [&](std::string_view one) { return one == extension || one == name; });
}

bool has_signature(std::string_view head, std::string_view signatures) {
  return any_alternative(signatures, [&](std::string_view one) {
    return one.starts_with('^') ? head.starts_with(one.substr(1)) : head.contains(one);
  });
}

// The head of a file is decoded, so the bytes of a binary signature must be too.
std::string decoded_signatures(const ForeignFormat& format) {
  return decode_text(std::string(format.signatures), Decoding::lenient);
}

// A scenario or a result in JSON.
bool is_own_json(std::string_view head) {
  return has_signature(head, "\"scenario\"") &&
         has_signature(head, R"("components"|"capabilities"|"runs_planned"|"replays")") &&
         !has_signature(head, "\"apiVersion\"|\"terraform_version\"");
}

}  // namespace

std::string extension_of(const std::filesystem::path& path) {
  std::string extension = (path.extension() == ".gz" ? path.stem() : path).extension().string();
  boost::to_lower(extension);
  return extension;
}

bool has_known_extension(const std::filesystem::path& path) {
  return has_file_name(path,
                       ".yaml|.yml|.json|.jsonl|.ndjson|.tfstate|.tfplan|.template|.md|.markdown|."
                       "mmd|.mermaid|.dot|.gv|.puml|.plantuml|.pu|.txt|.calls|.zst") ||
         has_template_extension(path) || has_unreadable_name(path);
}

bool has_template_extension(const std::filesystem::path& path) {
  return has_file_name(path, ".tmpl|.tpl|.j2|.jinja|.envsubst|.erb");
}

bool has_unreadable_name(const std::filesystem::path& path) {
  return std::ranges::any_of(kForeignFormats, [&](const ForeignFormat& format) {
    return has_file_name(path, format.names);
  });
}

std::optional<Error> unreadable_format(const std::filesystem::path& path, std::string_view head) {
  const bool is_named = has_unreadable_name(path);
  for (const ForeignFormat& format : kForeignFormats) {
    if (is_named ? !has_file_name(path, format.names)
                 : !has_signature(head.substr(0, kSignatureBytes), decoded_signatures(format)))
      continue;
    const std::string file = shell_quoted(path.string());
    const std::string folder =
        shell_quoted(path.has_parent_path() ? path.parent_path().string() : ".");
    return Error{.message = fmt::format("it is {}", format.what),
                 .hint = fmt::format(fmt::runtime(format.hint), fmt::arg("file", file),
                                     fmt::arg("folder", folder))};
  }
  return std::nullopt;
}

bool is_deployment_format(const std::filesystem::path& path, std::string_view head) {
  return has_file_name(path,
                       ".tf|.tofu|terragrunt.hcl|helmfile.yaml|helmfile.yaml.gotmpl|cdk.json|"
                       "serverless.yml|serverless.yaml|.jsonnet|Pulumi.yaml|.bicep|.nomad") ||
         has_signature(head.substr(0, kSignatureBytes), "\"urn:pulumi:|deploymentTemplate.json");
}

bool is_kustomization(const std::filesystem::path& path) {
  return has_file_name(path, kKustomizations);
}

bool has_importable_keys(std::string_view head) {
  // UTF-16 without a byte order mark is not read, but must not pass for an unrelated file.
  if (head.contains('\0')) {
    std::string without_zeros(head);
    std::erase(without_zeros, '\0');
    return has_importable_keys(without_zeros);
  }
  const auto has = [&](std::string_view signatures) { return has_signature(head, signatures); };
  return (has("apiVersion") && has("kind:|\"kind\"")) ||
         (has("^services:|\nservices:|\"services\"") &&
          has("image:|build:|extends:|depends_on:|\"image\"|\"build\"")) ||
         (has("^include:|\ninclude:") && has("compose")) || (has("Resources") && has("AWS::")) ||
         (has("\"parent\"") && has("\"child\"")) || control::has_control_keys(head) ||
         has(R"("terraform_version"|"root_module"|"resourceSpans"|"resource_spans"|"traceId"|"traceID"|"resultType"|"watched_s")");
}

bool has_scenario_keys(std::string_view head) {
  // A page of Markdown may quote a scenario, or have such keys in its front matter.
  if (!has_signature(head, "scenario|components") || has_signature(head, "^```|\n```|\n~~~")) {
    return false;
  }
  const Source source("", head, 0);
  Problems ignored;
  const NodePtr root = parse_document(source, ignored);
  const auto has_key = [&](std::string_view key) {
    return root != nullptr ? root->find(key) != nullptr
                           : has_signature(head, fmt::format("^{0}:|\n{0}:", key));
  };
  // Kustomize and Pulumi have `components` too.
  return has_key("scenario") ||
         (has_key("components") && any_alternative("capabilities|faults|horizon", has_key));
}

bool is_own_file(const std::filesystem::path& path, std::string_view head) {
  if (!has_unreadable_name(path) && !has_file_name(path, ".md|.markdown"))
    return is_chokepoint_yaml(head) || is_own_json(head);
  // The name suggests another format, so the content must leave no doubt.
  const std::size_t first = head.find_first_not_of(" \t\r\n[");
  const bool is_json = first != std::string_view::npos && head[first] == '{';
  return (is_json && is_own_json(head)) || has_scenario_keys(head);
}

}  // namespace chokepoint::import
