// The deployment configurations of Hyperlane's warp routes.
#include <gtest/gtest.h>

#include <string>

#include "tests/import/control_files.h"

namespace chokepoint::import {
namespace {

std::string route_with(const std::string& module, const std::string& more = "") {
  return "ethereum:\n  type: collateral\n  owner: '#e1'\n  interchainSecurityModule: " + module +
         "\nbase: {type: synthetic, owner: '#e2'}\n" + more;
}

std::string approvers_with(const std::string& module, const std::string& more = "") {
  return Control(route_with(module, more)).approvers("ethereum-collateral");
}

std::string validators(const std::string& threshold, const std::string& addresses) {
  return "{type: messageIdMultisigIsm, threshold: " + threshold + ", validators: [" + addresses +
         "]}";
}

std::string aggregation(const std::string& threshold, const std::string& modules) {
  return "{type: staticAggregationIsm, threshold: " + threshold + ", modules: [" + modules + "]}";
}

const std::string kTwoOfThree = validators("2", "'#a1', '#a2', '#a3'");
const std::string kOneOfTwo = validators("1", "'#b1', '#b2'");

TEST(WarpRoute, ValidatorsApproveAndOwnersAreUnknown) {
  const Control control(route_with(kTwoOfThree));
  EXPECT_EQ(control.approvers("ethereum-collateral"), "2(a1 a2 a3)");
  EXPECT_EQ(control.approvers("base-synthetic"), "?");
  EXPECT_EQ(control.funds("ethereum-collateral").controlled_by(0), "owner-0xe1e1e1e1");
  EXPECT_EQ(control.scenario().origins().at("ethereum-collateral").line(), 2);
}

TEST(WarpRoute, AnotherChainOfTheRouteCanTakeTheFunds) {
  EXPECT_EQ(Control(route_with(kTwoOfThree)).controllers("base-synthetic"),
            "? or 1(2(a1 a2 a3) ?)");
}

TEST(WarpRoute, TheSameValidatorsCountOnceInAnyOrderAndCase) {
  const std::string again =
      "{type: merkleRootMultisigIsm, threshold: 2, validators: [#A3, #a1, #a2]}";
  EXPECT_EQ(approvers_with(aggregation("1", kTwoOfThree + ", " + again)), "2(a1 a2 a3)");
  EXPECT_EQ(approvers_with(aggregation("2", kTwoOfThree + ", " + again + ", " + kOneOfTwo)),
            "2(2(a1 a2 a3) 1(2(a1 a2 a3)) 1(b1 b2))");
}

TEST(WarpRoute, ModulesThatVerifyNothingAddNoKey) {
  const std::string pausable = "{type: pausableIsm, owner: '#e3', paused: false}";
  const Control control(route_with(aggregation("2", kTwoOfThree + ", " + pausable)));
  EXPECT_EQ(control.approvers("ethereum-collateral"), "2(a1 a2 a3)");
  EXPECT_EQ(control.funds("ethereum-collateral").paused_by(0), "owner-0xe3e3e3e3");
  EXPECT_EQ(approvers_with(aggregation("1", kTwoOfThree + ", " + pausable)), "1(anyone)");
  EXPECT_EQ(
      approvers_with(aggregation("1", kTwoOfThree + ", {type: trustedRelayerIsm, relayer: '#b1'}")),
      "1(2(a1 a2 a3) b1)");
}

TEST(WarpRoute, DefaultAndUnfamiliarModulesAreUnknown) {
  for (const char* module : {"null", "'#00'", "'#c1'", "{type: ccipIsm}",
                             "{type: defaultFallbackRoutingIsm, owner: '#e1', domains: {}}"})
    EXPECT_EQ(approvers_with(module), "?") << module;
}

TEST(WarpRoute, EachOriginMustPassItsOwnModules) {
  const auto routing = [](const std::string& base, const std::string& other) {
    return "{type: domainRoutingIsm, owner: '#e1', domains: {base: " + base + ", mode: " + other +
           ", unused: " + validators("1", "'#d1'") + "}}";
  };
  const std::string strict = validators("2", "'#c1', '#c2'");
  EXPECT_EQ(approvers_with(aggregation("2", routing(kOneOfTwo, kTwoOfThree) + ", " +
                                                routing(strict, kOneOfTwo)),
                           "mode: {type: synthetic, owner: '#e2'}\n"),
            "1(2(1(b1 b2) 2(c1 c2)) 2(2(a1 a2 a3) 1(b1 b2)))");
}

TEST(WarpRoute, ThievesChooseTheAmountAndOwnersChooseTheRouting) {
  EXPECT_EQ(approvers_with("{type: amountRoutingIsm, threshold: 5000, lowerIsm: " + kOneOfTwo +
                           ", upperIsm: " + kTwoOfThree + "}"),
            "1(1(b1 b2) 2(a1 a2 a3))");
  EXPECT_EQ(approvers_with("{type: domainRoutingIsm, owner: '#e9', domains: {8453: " + kTwoOfThree +
                           "}}"),
            "1(1(2(a1 a2 a3) ?) ?)");
}

TEST(WarpRoute, ADiscoveryFileResolvesAnOwner) {
  const Control control(route_with(kTwoOfThree),
                        R"({"name": "team", "eoas": ["#b1", "#b2"], "contracts": [
      {"name": "Team", "address": "#e1", "values": {"getThreshold": 2, "getOwners": ["#b1", "#b2"]}}]})");
  EXPECT_EQ(control.controllers("file-1-ethereum-collateral"), "2(b1 b2) or 1(? ?)");
}

TEST(WarpRoute, RefusesBrokenFilesWithTheirLine) {
  EXPECT_EQ(
      import_error(route_with(validators("3", "'#a1', '#a2'"))),
      "4: ethereum.interchainSecurityModule.threshold must be a whole number from 1 to 2, the "
      "number of validators");
  EXPECT_EQ(import_error(route_with(aggregation("1", validators("1", "'#a1', 0x12")))),
            "4: ethereum.interchainSecurityModule.modules.0.validators.1 must be an address");
  EXPECT_EQ(import_error(route_with("{threshold: 1}")),
            "4: ethereum.interchainSecurityModule needs a type");
  EXPECT_EQ(import_error(route_with(kOneOfTwo, "mode: {owner: '#e2'}\n")),
            "1: mode.type is missing");
  EXPECT_NE(import_error("tokens:\n  - addressOrDenom: '#c1'\n").find("token list"),
            std::string::npos);
}

}  // namespace
}  // namespace chokepoint::import
