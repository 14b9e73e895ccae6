// Values that only an apply, an account or the user knows.
#include <gmock/gmock.h>

#include <string>

#include "tests/import/terraform/read_source.h"

namespace chokepoint::import::terraform {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Key;

ReadSource in_ireland(const std::string& source, SourceFolder::Files files = {},
                      const Variables& variables = {}) {
  files["main.tf"] = "provider \"aws\" { region = \"eu-west-1\" }\n" + source;
  return ReadSource(files, variables);
}

TEST(UnknownValues, DecideOnlyWhatDependsOnThem) {
  const std::vector<std::pair<std::string, std::string>> cases = {
      {"var.x && false", "false"},
      {"var.x || false", "?"},
      {"var.x ? 1 : 1", "1"},
      {"var.x ? 1 : 2", "?"},
      {"(var.x ? {a = 1, b = 1} : {a = 1, b = 2}).a", "1"},
      {"{a = 1, b = 2}[var.x]", "?"},
      {"lookup({a = 1}, var.x, 2)", "?"},
      {"try(var.x.a, 1)", "?"},
      {"can(regex(\"a\", var.x))", "?"},
      {"var.x == \"\"", "?"},
      {"a_b.other.id != \"\" && a_b.other.id != null", "true"},
      {"length(compact([a_b.other.id, \"\"]))", "1"},
      {"length(compact([var.x]))", "?"},
      {"length([for one in [1, 2] : one if var.x])", "?"},
      {"length(flatten([var.x]))", "?"},
      {"length([var.x, var.x])", "2"},
      {"contains([var.x, 1], 1)", "true"},
      {"contains([var.x], 1)", "?"},
      {"coalesce(var.x, 1)", "?"},
      {"jsondecode(jsonencode({a = var.x, b = 2})).b", "2"},
      {"terraform.workspace", "?"},
      {"provider::aws::arn_parse(\"a\").region", "?"},
      {"[][0]", "?"},
  };
  for (const auto& [expression, value] : cases) {
    const ReadSource read = in_ireland(
        "variable \"x\" {}\nresource \"a_b\" \"other\" {}\n"
        "resource \"a_b\" \"c\" { v = " +
        expression + " }");
    EXPECT_EQ(read.value("a_b.c", "v"), value) << expression;
  }
}

TEST(UnknownValues, KeepTheirReferences) {
  const ReadSource read =
      in_ireland(R"(
    variable "stage" {}
    resource "aws_db_instance" "db" {}
    resource "aws_sqs_queue" "queue" {}
    resource "aws_dynamodb_table" "table" { name = "orders-${var.stage}" }
    resource "aws_s3_bucket" "bucket" { bucket = "shop-photos" }
    resource "aws_s3_bucket" "other-bucket" { bucket = "other-${var.stage}" }
    locals { db = lower(format("postgres://%s/%s", aws_db_instance.db.endpoint, var.stage)) }
    resource "aws_instance" "web" {
      user_data = base64gzip(templatefile("boot.sh", { db = local.db, queue = aws_sqs_queue.queue, stage = var.stage }))
    })",
                 {{"boot.sh", "DB=${db}\nQ=${queue.url}\nT=orders-${stage}\nB=shop-photos\n"}});
  EXPECT_THAT(read.component("web").calls,
              ElementsAre(Key("bucket"), Key("db"), Key("queue"), Key("table")));
  EXPECT_THAT(read.questions(v1::TOPIC_PLACEMENT), IsEmpty());
  EXPECT_THAT(read.questions(v1::TOPIC_REPLICAS), IsEmpty());
}

TEST(UnknownValues, AskForTheVariableThatDecidesRedundancy) {
  const std::string source = R"(
    variable "ha" { type = bool }
    variable "size" {}
    resource "aws_db_instance" "db" {
      multi_az = var.ha
      instance_class = var.size
    })";
  EXPECT_THAT(
      in_ireland(source).questions(v1::TOPIC_REPLICAS),
      ElementsAre("the source does not show the number or redundancy of aws_db_instance.db, "
                  "because the variable ha has no value [db] the variable ha has no value: add "
                  "--var ha=VALUE"));
  const SourceFolder::Files files = {{"prod.tfvars", "ha = true"}};
  EXPECT_THAT(in_ireland(source, files).questions(v1::TOPIC_REPLICAS),
              ElementsAre(HasSubstr("add --var-file prod.tfvars")));
  EXPECT_THAT(in_ireland(source, files).questions(v1::TOPIC_UNREAD),
              ElementsAre(HasSubstr("prod.tfvars")));
  const ReadSource given = in_ireland(source, files, {{true, "prod.tfvars"}});
  EXPECT_THAT(given.questions(v1::TOPIC_REPLICAS), IsEmpty());
  EXPECT_THAT(given.questions(v1::TOPIC_UNREAD), IsEmpty());
  EXPECT_THAT(given.component("db").fields, Contains(Key("standby")));
}

TEST(UnknownValues, OfCountsLeaveNothingOut) {
  const ReadSource read = in_ireland(R"(
    variable "on" {}
    variable "names" {}
    resource "aws_instance" "web" { count = var.on ? 3 : 0 }
    resource "aws_db_instance" "db" { for_each = toset(var.names) }
    resource "aws_iam_role" "role" { for_each = toset(var.names) })");
  EXPECT_EQ(read.field("web", "replicas"), "3");
  EXPECT_THAT(read.questions(v1::TOPIC_REPLICAS),
              Contains(HasSubstr("of aws_db_instance.db, aws_instance.web, because "
                                 "the variables names, on have no values"))
                  .Times(2));
}

TEST(UnknownValues, OfSubnetsProveNoSingleZone) {
  const std::string fleet =
      "\nresource \"aws_autoscaling_group\" \"web\" { vpc_zone_identifier = local.ids }\n"
      "resource \"aws_sqs_queue\" \"queue\" {}";
  const std::vector<std::pair<std::string, std::string>> cases = {
      {"variable \"ids\" {}\nlocals { ids = var.ids }", "add --var ids=VALUE"},
      {"data \"aws_subnets\" \"all\" {}\nlocals { ids = data.aws_subnets.all.ids }", "show -json"},
      {"module \"vpc\" { source = \"a/vpc/aws\" }\nlocals { ids = module.vpc.ids }", "TOP get`"},
      {"locals { ids = local.typo }", "main.tf line 2 (there is no such attribute"},
      {"variable \"n\" {}\nresource \"aws_subnet\" \"a\" { count = var.n }\nlocals { ids = "
       "aws_subnet.a[*].id }",
       "add --var n=VALUE"},
  };
  for (const auto& [source, step] : cases) {
    const ReadSource read = in_ireland(source + fleet);
    EXPECT_EQ(read.field("web", "one_place"), "absent") << source;
    EXPECT_EQ(read.component("web").fields.at("in").witness, Witness::assumed) << source;
    EXPECT_THAT(read.questions(v1::TOPIC_PLACEMENT),
                Contains(testing::AllOf(HasSubstr("[web]"), HasSubstr(step))));
  }
}

TEST(UnknownValues, OfASubnetConcernItsUsers) {
  const ReadSource read = in_ireland(R"(
    variable "zone" {}
    resource "aws_subnet" "a" { availability_zone = var.zone }
    resource "aws_instance" "web" { subnet_id = aws_subnet.a.id }
    resource "aws_instance" "other" { availability_zone = "eu-west-1b" })");
  EXPECT_THAT(read.questions(v1::TOPIC_PLACEMENT),
              ElementsAre(HasSubstr("[web] the variable zone has no value: add --var zone=VALUE")));
}

TEST(UnknownValues, OfLookupsAreThoseOfTheResourceThatTheyFind) {
  const ReadSource read = in_ireland(R"(
    resource "aws_subnet" "all" {
      for_each = toset(["a", "b"])
      availability_zone = "eu-west-1${each.key}"
      tags = { Name = "private-${each.key}" }
    }
    data "aws_subnet" "found" {
      filter {
        name = "tag:Name"
        values = ["private-b"]
      }
    }
    resource "aws_instance" "web" { subnet_id = data.aws_subnet.found.id })");
  EXPECT_EQ(read.field("web", "in"), "aws/eu-west-1/eu-west-1b");
  EXPECT_THAT(read.questions(v1::TOPIC_PLACEMENT), IsEmpty());
}

TEST(UnknownValues, OfMissingModulesAreUnreadParts) {
  const ReadSource read = in_ireland(R"(
    module "cache" { source = "git::https://me:badger@example.com/cache.git" }
    module "off" {
      source = "a/b/aws"
      count = 0
    }
    resource "aws_instance" "web" {}
    resource "aws_db_instance" "db" {})");
  EXPECT_THAT(
      read.questions(v1::TOPIC_UNREAD),
      ElementsAre(testing::StartsWith(
          "the cache module.cache is not on disk, so its resources were not read; see main.tf")));
  EXPECT_THAT(read.draft(), testing::Not(HasSubstr("badger")));
}

}  // namespace
}  // namespace chokepoint::import::terraform
