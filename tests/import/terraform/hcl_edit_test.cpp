// The expected texts are as `tofu fmt` writes them.
#include "import/patch/hcl_edit.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace chokepoint::import {
namespace {

std::string hcl_with(const std::string& text, std::uint32_t line, std::uint32_t column,
                     std::vector<std::string> keys, const std::string& value) {
  const Result<std::string> edited =
      with_hcl_value(text, {Slot::Format::hcl, "main.tf", line, column, std::move(keys)}, value);
  return edited ? *edited : "error: " + edited.error().message;
}

TEST(HclEdit, ReplacesALiteralAndKeepsAllElse) {
  EXPECT_EQ(hcl_with("\xEF\xBB\xBFn = \"é\" == x ? 3 : 1\r\n", 1, 20, {}, "2"),
            "\xEF\xBB\xBFn = \"é\" == x ? 3 : 2\r\n");
  EXPECT_EQ(hcl_with("n = \"1\"", 1, 5, {}, "2"), "n = \"2\"");
  EXPECT_EQ(hcl_with("a = true # x\nb = 1    # y\n", 1, 5, {}, "false"),
            "a = false # x\nb = 1     # y\n");
}

TEST(HclEdit, AlignsANewArgument) {
  const std::string block = "module \"a\" {\r\n  engine_name = 1\r\n  tags = {\r\n  }\r\n}\r\n";
  EXPECT_EQ(
      hcl_with(block, 1, 1, {"multi_az"}, "true"),
      "module \"a\" {\r\n  engine_name = 1\r\n  multi_az    = true\r\n  tags = {\r\n  }\r\n}\r\n");
  EXPECT_EQ(hcl_with("a = 1", 0, 0, {"tasks"}, "2"), "a = 1\n\ntasks = 2\n");
  EXPECT_EQ(hcl_with("", 0, 0, {"tasks"}, "2"), "tasks = 2\n");
  EXPECT_EQ(hcl_with("m {\n  a   = 1\n  abc = <<E\nx\nE\n}\n", 1, 1, {"b"}, "2"),
            "m {\n  b = 2\n\n  a   = 1\n  abc = <<E\nx\nE\n}\n");
}

TEST(HclEdit, OpensABlockOnOneLine) {
  EXPECT_EQ(hcl_with("m \"a\" {}\n", 1, 1, {"b"}, "2"), "m \"a\" {\n  b = 2\n}\n");
  EXPECT_EQ(hcl_with("m { a = 1 } # c\n", 1, 1, {"b"}, "2"), "m {\n  a = 1\n\n  b = 2\n} # c\n");
}

TEST(HclEdit, SetsAnInputOfTerragrunt) {
  const std::vector<std::string> keys = {"inputs", "n"};
  EXPECT_EQ(hcl_with("a = 1\n", 0, 0, keys, "2"), "a = 1\n\ninputs = {\n  n = 2\n}\n");
  EXPECT_EQ(hcl_with("inputs = { n = 1 }\n", 0, 0, keys, "2"), "inputs = { n = 2 }\n");
  EXPECT_EQ(hcl_with("inputs = merge(x, {\n  ab = 1\n})\n", 0, 0, keys, "2"),
            "inputs = merge(x, {\n  ab = 1\n  n  = 2\n})\n");
}

TEST(HclEdit, RefusesASlotThatDoesNotFit) {
  const std::string refused = "error: no value can be written here";
  EXPECT_EQ(hcl_with("a = b\n", 1, 5, {}, "2"), refused);
  EXPECT_EQ(hcl_with("a = 1\n", 7, 5, {}, "2"), refused);
  EXPECT_EQ(hcl_with("a = 1\n", 1, 1, {"b"}, "2"), refused);
  EXPECT_EQ(hcl_with("a = local.b\n", 0, 0, {"a"}, "2"), refused);
}

}  // namespace
}  // namespace chokepoint::import
