// Facts keep the lines at which their values are written, and a patch can change them there.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <functional>
#include <iterator>
#include <map>
#include <random>
#include <sstream>
#include <string>
#include <vector>

#include "import/cloud/cloud.h"
#include "import/patch/hcl_edit.h"
#include "import/patch/yaml_edit.h"
#include "tests/import/terraform/source_folder.h"
#include "tests/paths.h"

namespace chokepoint::import::terraform {
namespace {

using testing::ElementsAre;

std::string content_of(const std::filesystem::path& path) {
  std::ifstream file(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

// A root module, or a template.
Facts facts_at(const std::filesystem::path& path) {
  if (std::filesystem::is_directory(path)) {
    Result<Facts> facts = read_root(path, {});
    EXPECT_TRUE(facts) << facts.error().message;
    return facts ? *facts : Facts();
  }
  cloud::Collector collector;
  std::istringstream input(content_of(path));
  EXPECT_TRUE(read_records(input, [&](Record record) {
    record.file = path.string();
    record.is_on_disk = true;
    collector.add(record);
  }));
  Facts facts;
  collector.merge_into(facts);
  return facts;
}

std::map<std::string, Lines> lines_by_field(const Component& component) {
  std::map<std::string, Lines> all = component.omitted;
  for (const auto& [field, fact] : component.fields) all[field] = fact.lines;
  for (const auto& [callee, call] : component.calls) all["needs." + callee] = call.seen.lines;
  return all;
}

void expect_line_in_file(const Line& line) {
  std::istringstream file(content_of(line.file));
  std::string written;
  for (std::uint32_t i = 0; i < line.line; ++i) ASSERT_TRUE(std::getline(file, written));
  EXPECT_THAT(written, testing::ContainsRegex("[a-zA-Z]"));
  if (line.is_default) return;
  EXPECT_THAT(written, testing::HasSubstr(line.setting));
  EXPECT_THAT(written, testing::HasSubstr(line.value));
}

// What a change of its lines must alter. More gateways are more components.
std::string state_of(const Facts& facts, const std::string& name, const std::string& field) {
  const auto component = facts.components.find(name);
  if (component == facts.components.end()) return "no component";
  const auto fact = component->second.fields.find(field);
  if (fact != component->second.fields.end()) return fact->second.value.yaml();
  return field == "standby" ? "none" : std::to_string(facts.components.size());
}

// Raises the numbers, and flips the first line if it is a switch. Returns the former files.
SourceFolder::Files change_values(Lines lines, int step) {
  const Line first = lines.front();
  std::ranges::sort(lines, std::greater(), [](const Line& line) { return line.slot.line; });
  SourceFolder::Files former;
  for (const Line& line : lines) {
    const bool is_switch = line.value == "true" || line.value == "false";
    if (line.slot.file.empty() || line.value.empty() || (is_switch && line != first)) continue;
    const std::string value = !is_switch             ? std::to_string(std::stoi(line.value) + step)
                              : line.value == "true" ? "false"
                                                     : "true";
    const std::string text = content_of(line.slot.file);
    former.try_emplace(line.slot.file, text);
    const auto edit = line.slot.format == Slot::Format::hcl ? with_hcl_value : with_yaml_value;
    const Result<std::string> edited = edit(text, line.slot, value);
    EXPECT_TRUE(edited);
    if (edited) std::ofstream(line.slot.file, std::ios::binary) << *edited;
  }
  return former;
}

// Returns the number of facts that it changed.
int expect_true_lines(const std::filesystem::path& path) {
  std::mt19937 random(1);
  const Facts facts = facts_at(path);
  int changed = 0;
  for (const auto& [name, component] : facts.components) {
    for (const auto& [field, lines] : lines_by_field(component)) {
      SCOPED_TRACE(fmt::format("{} of {} in {}", field, name, path.string()));
      EXPECT_LE(lines.size(), 3U);
      EXPECT_TRUE(!lines.empty() || !field.starts_with("needs."));
      for (const Line& line : lines) expect_line_in_file(line);
      if ((field != "replicas" && field != "standby") || lines.empty()) continue;
      // More copies than one standby are not modelled.
      if (field == "standby" && component.fields.contains(field) && lines.front().value != "true")
        continue;
      const SourceFolder::Files former = change_values(lines, 1 + static_cast<int>(random() % 2));
      if (former.empty()) continue;
      EXPECT_NE(state_of(facts_at(path), name, field), state_of(facts, name, field));
      for (const auto& [file, text] : former) std::ofstream(file, std::ios::binary) << text;
      ++changed;
    }
  }
  return changed;
}

// "FILE:LINE SETTING=VALUE", with "?" for a default, and then "> FILE KEYS" for an insertion.
std::vector<std::string> shown_lines(const SourceFolder& folder, const Facts& facts,
                                     const std::string& name, const std::string& field) {
  const auto local = [&](const std::filesystem::path& file) {
    return file.lexically_relative(folder.path()).string();
  };
  std::vector<std::string> all;
  std::map<std::string, Lines> fields = lines_by_field(facts.components.at(name));
  for (const Line& line : fields[field]) {
    std::string text = fmt::format("{}:{} {}{}={}", local(line.file), line.line, line.setting,
                                   line.is_default ? "?" : "", line.value);
    if (!line.slot.keys.empty()) text += " > " + local(line.slot.file);
    for (const std::string& key : line.slot.keys) text += " " + key;
    all.push_back(text);
  }
  return all;
}

SourceFolder::Files layered_shop() {
  return {{"terraform.tfvars", "stage = \"dev\"\nsizes = {\n  cache = 1\n}\n"},
          {"main.tf", R"(variable "stage" {}
variable "sizes" { type = map(number) }
variable "tasks" { default = 2 }
module "vpc" {
  source             = "terraform-aws-modules/vpc/aws"
  azs                = ["eu-west-1a", "eu-west-1b"]
  private_subnets    = ["10.0.1.0/24", "10.0.2.0/24"]
  public_subnets     = ["10.0.3.0/24", "10.0.4.0/24"]
  enable_nat_gateway = true
  single_nat_gateway = true
}
module "orders" { source = "./aurora" }
module "ledger" {
  source = "terraform-aws-modules/rds/aws"
}
resource "aws_db_instance" "audit" {}
resource "aws_elasticache_cluster" "cache" { num_cache_nodes = lookup(var.sizes, "cache", 5) }
resource "aws_elasticache_replication_group" "sessions" {
  engine = "redis"
}
resource "aws_instance" "worker" { count = var.stage == "prod" ? 3 : 1 }
resource "aws_ecs_task_definition" "api" {
  container_definitions = jsonencode([{
    environment = [
      { name = "DB_HOST", value = module.orders.host },
    ]
  }])
}
resource "aws_ecs_service" "api" {
  task_definition = aws_ecs_task_definition.api.arn
  desired_count   = max(var.tasks, 1)
  network_configuration {
    subnets          = module.vpc.private_subnets
    assign_public_ip = false
  }
}
)"},
          {"aurora/main.tf", R"(variable "instances" {
  default = 1
}
resource "aws_rds_cluster" "this" {}
resource "aws_rds_cluster_instance" "this" {
  for_each           = { for i in range(1, var.instances + 1) : i => {} }
  cluster_identifier = aws_rds_cluster.this.id
}
output "host" { value = aws_rds_cluster.this.endpoint }
)"}};
}

constexpr const char* kTemplateWithParameters = R"(Parameters:
  Tasks:
    Type: Number
    Default: 2
Resources:
  Api:
    Type: AWS::ECS::Service
    Properties:
      DesiredCount: !Ref Tasks
      TaskDefinition: !Ref Task
  Task:
    Type: AWS::ECS::TaskDefinition
    Properties:
      ContainerDefinitions:
        - Environment:
            - Name: DB_HOST
              Value: !GetAtt Orders.Endpoint.Address
  Orders:
    Type: AWS::RDS::DBInstance
    Properties:
      MultiAZ: false
  Audit:
    Type: AWS::RDS::DBInstance
)";

TEST(TerraformLines, LeadToWhereEachValueIsWritten) {
  const SourceFolder folder(layered_shop());
  const Facts facts = facts_at(folder.path());
  const auto lines = [&](const char* name, const char* field) {
    return shown_lines(folder, facts, name, field);
  };
  EXPECT_THAT(lines("api", "replicas"), ElementsAre("main.tf:3 default=2 > terraform.tfvars tasks",
                                                    "main.tf:31 desired_count="));
  EXPECT_THAT(lines("api", "in"), ElementsAre("main.tf:7 private_subnets=", "main.tf:33 subnets="));
  EXPECT_THAT(lines("api", "needs.orders-db"), ElementsAre("main.tf:25 DB_HOST="));
  EXPECT_THAT(lines("api", "needs.vpc-nat"), ElementsAre("main.tf:34 assign_public_ip=false"));
  EXPECT_THAT(lines("vpc-nat", "replicas"), ElementsAre("main.tf:10 single_nat_gateway=true"));
  EXPECT_THAT(lines("orders-db", "standby"),
              ElementsAre("aurora/main.tf:2 default=1 > main.tf instances"));
  EXPECT_THAT(lines("ledger-db", "standby"),
              ElementsAre("main.tf:13 multi_az?=false > main.tf multi_az"));
  EXPECT_THAT(lines("audit-db", "standby"),
              ElementsAre("main.tf:16 multi_az?=false > main.tf multi_az"));
  EXPECT_THAT(lines("cache", "replicas"),
              ElementsAre("terraform.tfvars:3 cache=1", "main.tf:17 num_cache_nodes="));
  EXPECT_THAT(lines("worker", "replicas"),
              ElementsAre("terraform.tfvars:1 stage=", "main.tf:21 count=1"));
}

TEST(TerraformLines, OfTerragruntAreChangedInTheUnit) {
  const SourceFolder folder(
      {{"common.hcl", "inputs = {\n  nodes = 1\n}\n"},
       {"prod/terragrunt.hcl",
        "include { path = \"../common.hcl\" }\nterraform { source = \"../module\" }\n"},
       {"module/main.tf", R"(variable "nodes" {}
variable "multi_az" { default = false }
resource "aws_elasticache_cluster" "cache" { num_cache_nodes = var.nodes }
resource "aws_db_instance" "db" { multi_az = var.multi_az })"}});
  const Facts facts = facts_at(folder.path() / "prod");
  EXPECT_EQ(shown_lines(folder, facts, "prod-cache", "replicas").at(0),
            "common.hcl:2 nodes=1 > prod/terragrunt.hcl inputs nodes");
  EXPECT_EQ(shown_lines(folder, facts, "prod-db", "standby").at(0),
            "module/main.tf:2 default=false > prod/terragrunt.hcl inputs multi_az");
  EXPECT_EQ(expect_true_lines(folder.path() / "prod"), 2);
}

TEST(TerraformLines, AreNeverInADownloadedModule) {
  const SourceFolder folder({{"main.tf", "module \"db\" {\n  source = \"team/db/aws\"\n}\n"},
                             {".terraform/modules/modules.json",
                              R"({"Modules": [{"Key": "db", "Dir": ".terraform/modules/db"}]})"},
                             {".terraform/modules/db/main.tf", R"(variable "ha" { default = false }
resource "aws_db_instance" "this" { multi_az = var.ha })"}});
  EXPECT_THAT(shown_lines(folder, facts_at(folder.path()), "db", "standby"),
              ElementsAre("main.tf:1 ha?=false > main.tf ha"));
}

TEST(TerraformLines, QuoteNoSecret) {
  const SourceFolder folder(SourceFolder::Files{{"main.tf", R"(variable "pin" {
  default   = "4711"
  sensitive = true
}
resource "aws_db_instance" "db" {
  password = 1234
  username = var.pin
})"}});
  const Result<Evaluated> evaluated = evaluate_roots({folder.path()}, {});
  ASSERT_TRUE(evaluated);
  ASSERT_EQ(evaluated->resources.at(0).values("password|username").size(), 2U);
  for (const cloud::Attribute& attribute : evaluated->resources.at(0).attributes) {
    if (attribute.key == "multi_az") continue;
    EXPECT_FALSE(attribute.lines.empty());
    EXPECT_THAT(attribute.lines, testing::Each(testing::Field(&Line::value, "")));
  }
}

TEST(TemplateLines, LeadToPropertiesAndParameters) {
  const SourceFolder folder(SourceFolder::Files{{"t.yaml", kTemplateWithParameters}});
  const Facts facts = facts_at(folder.path() / "t.yaml");
  EXPECT_THAT(shown_lines(folder, facts, "api", "replicas"),
              ElementsAre("t.yaml:4 Default=2", "t.yaml:9 DesiredCount="));
  EXPECT_THAT(shown_lines(folder, facts, "api", "needs.orders-db"),
              ElementsAre("t.yaml:16 DB_HOST="));
  EXPECT_THAT(shown_lines(folder, facts, "orders-db", "standby"),
              ElementsAre("t.yaml:21 MultiAZ=false"));
  EXPECT_THAT(shown_lines(folder, facts, "audit-db", "standby"),
              ElementsAre("t.yaml:22 MultiAZ?=false"));
}

TEST(LawOfLines, EachIsInItsFileAndChangesItsFact) {
  const auto count = [](const SourceFolder::Files& files, const std::string& file = ".") {
    const SourceFolder folder(files);
    return expect_true_lines(folder.path() / file);
  };
  const auto fixture = [](const char* path) { return content_of(source_path(path)); };
  EXPECT_EQ(count(layered_shop()), 8);
  EXPECT_EQ(count({{"t.yaml", kTemplateWithParameters}}, "t.yaml"), 2);
  EXPECT_GT(count({{"main.tf", fixture("scenarios/cloud/shop/main.tf")}}), 0);
  count({{"main.tf", fixture("tests/import/terraform/corpus/service.tf")}});
  count({{"main.tf.json", fixture("tests/import/terraform/corpus/service.tf.json")}});
  count({{"t.yaml", fixture("tests/scenarios/fuzz/imports/cloud-template.yaml")}}, "t.yaml");
}

TEST(GuessedCounts, AreAssumedAndAskedAbout) {
  const SourceFolder folder(SourceFolder::Files{{"main.tf", R"(variable "size" {}
resource "aws_ecs_service" "omits" {}
resource "aws_instance" "open" { count = var.size }
resource "aws_autoscaling_group" "group" {
  desired_capacity = var.size
  min_size         = 1
}
resource "aws_opensearch_domain" "search" {})"}});
  const Facts facts = facts_at(folder.path());
  for (const std::string name : {"omits", "open", "group"}) {
    EXPECT_EQ(facts.components.at(name).fields.at("replicas").witness, Witness::assumed) << name;
    EXPECT_TRUE(std::ranges::any_of(facts.assumptions, [&](const Assumption& one) {
      return one.topic == v1::TOPIC_REPLICAS && one.about == std::vector{name} &&
             one.if_wrong != v1::IF_WRONG_WORSE;
    })) << name;
  }
  const Fact& documented = facts.components.at("search").fields.at("replicas");
  EXPECT_EQ(documented.witness, Witness::configured);
  EXPECT_TRUE(documented.lines.at(0).is_default);
}

TEST(DnsName, WithoutAHealthCheckIsAChoiceThatNeverSwitches) {
  const SourceFolder folder(SourceFolder::Files{{"main.tf", R"(
resource "aws_db_instance" "one" {}
resource "aws_db_instance" "other" {}
resource "aws_route53_record" "reads" {
  count   = 2
  name    = "reads.shop.internal"
  type    = "CNAME"
  records = [[aws_db_instance.one.address, aws_db_instance.other.address][count.index]]
  weighted_routing_policy { weight = 1 + 2 * count.index }
})"}});
  const Fields fields = facts_at(folder.path()).components.at("reads-dns").fields;
  EXPECT_EQ(fields.at("one_of").value.yaml(), "{one-db: 25%, other-db: 75%}");
  EXPECT_EQ(fields.at("health_check").value.yaml(), "{disabled: true}");
  EXPECT_EQ(fields.at("health_check").lines.at(0).setting, "health_check_id");
}

TEST(DnsName, SharesEvenlyIfAWeightIsUnknown) {
  const SourceFolder folder(SourceFolder::Files{{"main.tf", R"(
variable "weight" {}
resource "aws_db_instance" "one" {}
resource "aws_db_instance" "other" {}
resource "aws_route53_record" "reads" {
  count   = 2
  name    = "reads.shop.internal"
  type    = "CNAME"
  records = [[aws_db_instance.one.address, aws_db_instance.other.address][count.index]]
  weighted_routing_policy { weight = [200, var.weight][count.index] }
})"}});
  const Fact choice = facts_at(folder.path()).components.at("reads-dns").fields.at("one_of");
  EXPECT_EQ(choice.value, "{one-db: 50%, other-db: 50%}");
  EXPECT_EQ(choice.witness, Witness::assumed);
}

}  // namespace
}  // namespace chokepoint::import::terraform
