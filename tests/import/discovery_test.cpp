// L2BEAT's discovery files. Addresses that begin with a or b are keys, those with c are contracts.
#include <gtest/gtest.h>

#include <string>

#include "tests/import/control_files.h"

namespace chokepoint::import {
namespace {

std::string old_file(const std::string& contracts, const std::string& abis = "",
                     const std::string& head = R"("name": "one", "blockNumber": 10)") {
  return "{" + head + R"(, "chain": "ethereum", "contracts": [)" + contracts +
         R"(], "eoas": ["#a1", "#a2", "#a3", "#b1", "#b2"], "abis": {)" + abis + "}}";
}

std::string new_file(const std::string& entries) {
  return R"({"name": "one", "timestamp": 1700000000, "configHash": "0x1", "entries": [
    {"address": "eth:#a1", "type": "EOA"}, {"address": "eth:#a2", "type": "EOA"},
    {"address": "eth:#a3", "type": "Reference", "targetType": "EOA"},)" +
         entries + "]}";
}

std::string bridge(const std::string& admin, const std::string& values = "") {
  return R"({"name": "L1Bridge", "address": "#c0", "values": {)" + values +
         R"(}, "upgradeability": {"type": "EIP1967 proxy", "admin": ")" + admin + R"("}})";
}

std::string safe(const std::string& address, const std::string& threshold,
                 const std::string& owners, const std::string& modules = "") {
  return R"(,{"name": "Council", "address": ")" + address +
         R"(", "upgradeability": {"type": "gnosis safe", "modules": [)" + modules +
         R"(]}, "values": {"getThreshold": )" + threshold + R"(, "getOwners": [)" + owners + "]}}";
}

std::string fixed(const std::string& name, const std::string& address, const std::string& values) {
  return R"(,{"name": ")" + name + R"(", "address": ")" + address +
         R"(", "upgradeability": {"type": "immutable"}, "values": {)" + values + "}}";
}

std::string role(const std::string& name, const std::string& members) {
  return "\"" + name + R"(": {"adminRole": "TIMELOCK_ADMIN_ROLE", "members": [)" + members + "]}";
}

const std::string kCouncil = safe("#c5", "2", R"("#a1", "#a2", "#a3")");

TEST(Discovery, FollowsAProxyAdminToNestedMultisigsWithSharedSigners) {
  const Control control(old_file(
      bridge("#c1", R"("guardian": "#b2")") + fixed("ProxyAdmin", "#c1", R"("owner": "#c2")") +
      safe("#c2", "2", R"("#c5", "#c6")") + kCouncil + safe("#c6", "1", R"("#a1", "#b1")")));
  EXPECT_EQ(control.controllers("l1-bridge"), "2(2(a1 a2 a3) 1(a1 b1))");
  EXPECT_EQ(control.pausers("l1-bridge"), "1(b2)");
  EXPECT_TRUE(control.scenario().capabilities().empty());
  EXPECT_NE(control.text().find("each address is taken for a separate person"), std::string::npos);
}

TEST(Discovery, AsksForTheSharedModuleIfNoContractSeemsToHoldFunds) {
  const Control control(old_file(
      R"({"name": "Committee", "address": "#c0", "upgradeability": {"type": "EIP1967 proxy", "admin": "#a1"}})",
      "", R"("name": "one", "sharedModules": ["shared-bridge"])"));
  EXPECT_NE(control.text().find("Add the discovered.json of shared-bridge"), std::string::npos);
  EXPECT_NE(control.text().find("if_wrong: either"), std::string::npos);
}

TEST(Discovery, ATimelockNeedsAProposerAndAnExecutorOrItsAdmin) {
  const auto timelock = [](const std::string& executors, const std::string& admins) {
    return Control(old_file(bridge("#c1") + kCouncil +
                            fixed("Timelock", "#c1",
                                  R"("getMinDelay": 3600, "accessControl": {)" +
                                      role("PROPOSER_ROLE", R"("#c5")") + "," +
                                      role("EXECUTOR_ROLE", executors) + "," +
                                      role("CANCELLER_ROLE", R"("#b2")") + "," +
                                      role("TIMELOCK_ADMIN_ROLE", admins) + "}")));
  };
  const Control open = timelock(R"("#00")", R"("#c1")");
  EXPECT_EQ(open.controllers("l1-bridge"), "1(2(a1 a2 a3))+3600s");
  EXPECT_EQ(open.formulas(open.scenario().components().at("timelock").cancelled_by()), "1(b2)");
  EXPECT_EQ(timelock(R"("#b1")", "").controllers("l1-bridge"), "1(2(2(a1 a2 a3) b1))+3600s");
  EXPECT_EQ(timelock(R"("#c5")", R"("#b1")").controllers("l1-bridge"), "1(2(a1 a2 a3) b1)+3600s");
}

TEST(Discovery, ReadsTheDelaysOfAProxyAndOfCompoundsTimelock) {
  const Control control(old_file(
      R"({"name": "Vault", "address": "#c0", "upgradeability":
          {"type": "StarkWare proxy", "upgradeDelay": 60, "proxyGovernance": ["#b1", "#c1"]}})" +
      fixed("Timelock", "#c1", R"("admin": "#c5", "delay": "120", "GRACE_PERIOD": 5)") + kCouncil));
  EXPECT_EQ(control.controllers("vault"), "1(b1 1(2(a1 a2 a3))+120s)+60s");
}

TEST(Discovery, WhatCannotBeResolvedIsUnknown) {
  EXPECT_EQ(Control(old_file(bridge("#d1"))).controllers("l1-bridge"), "?");
  EXPECT_EQ(Control(old_file(bridge("#00"))).controllers("l1-bridge"), "?");
  EXPECT_EQ(Control(old_file(bridge("#c1") + fixed("Dao", "#c1", R"("owner": "#a1")")))
                .controllers("l1-bridge"),
            "?");
  EXPECT_EQ(Control(old_file(bridge("#c1") + safe("#c1", "2", R"("#a1", "#d1")")))
                .controllers("l1-bridge"),
            "2(a1 ?)");
  EXPECT_EQ(Control(old_file(bridge("#c1") + fixed("ProxyAdmin", "#c1", R"("owner": "#c1")")))
                .controllers("l1-bridge"),
            "?");
  EXPECT_EQ(Control(old_file(bridge("#a1") + fixed("Escrow", "#c1", ""))).controllers("escrow"),
            "?");
}

TEST(Discovery, AModuleIsAnotherWayUnlessItsFunctionsAreLimited) {
  const auto with_module = [](const std::string& values, const std::string& function) {
    return Control(old_file(bridge("#c1") + safe("#c1", "2", R"("#a1", "#a2")", R"("#c2")") +
                                fixed("Module", "#c2", values),
                            R"("#c2": ["function )" + function + R"( payable"])"));
  };
  EXPECT_EQ(with_module("", "executeProposal(bytes)").controllers("l1-bridge"), "2(a1 a2)!");
  EXPECT_EQ(with_module("", "setOwner(address)").controllers("l1-bridge"), "2(a1 a2)!");
  EXPECT_EQ(with_module("", "pause()").controllers("l1-bridge"), "2(a1 a2)");
  EXPECT_EQ(with_module(R"("owner": "#b1")", "execute(bytes)").controllers("l1-bridge"),
            "1(2(a1 a2) b1)");
  const auto with_role = [&](const std::string& function) {
    return with_module(R"("roles": {"roles": {"1": {"members": {"#b1": true},
        "targets": {"#c0": {"clearance": "Function"}}, "functions": {"#c0": {")" +
                           function + R"(": {"options": "None"}}}}}})",
                       "execTransactionFromModule(bytes)");
  };
  EXPECT_EQ(with_role("pause()").controllers("l1-bridge"), "2(a1 a2)");
  EXPECT_EQ(with_role("pause()").pausers("l1-bridge"), "1(b1)");
  EXPECT_EQ(with_role("upgradeTo(address)").controllers("l1-bridge"), "2(a1 a2)!");
}

TEST(Discovery, OtherFilesDescribePlainAddressesAndTheLaterOneCounts) {
  const std::string later = R"("name": "two", "blockNumber": 20)";
  const std::string other = fixed("Other", "#c9", "").substr(1);
  EXPECT_EQ(Control(old_file(bridge("#b1")),
                    old_file(other + safe("#b1", "2", R"("#a1", "#a2")"), "", later))
                .controllers("one-l1-bridge"),
            "2(a1 a2)");
  const std::string first = old_file(bridge("#c5") + kCouncil);
  const std::string second =
      old_file(other + safe("#c5", "3", R"("#a1", "#a2", "#a3")"), "", later);
  EXPECT_EQ(Control(first, second).controllers("one-l1-bridge"), "3(a1 a2 a3)");
  EXPECT_EQ(Control(second, first).controllers("one-l1-bridge"), "3(a1 a2 a3)");
}

TEST(Discovery, ValidatorsApproveReleases) {
  const std::string validators = fixed(
      "Validators", "#c2", R"("validatorList": ["#d1", "#d2", "#d3"], "requiredSignatures": 2)");
  EXPECT_EQ(Control(old_file(bridge("#a1", R"("validatorContract": "#c2")") + validators))
                .approvers("l1-bridge"),
            "2(d1 d2 d3)");
  const Control indirect(old_file(bridge("#a1", R"("bridgeContract": "#c1")") + validators +
                                  fixed("Relay", "#c1", R"("validatorContract": "#c2")")));
  EXPECT_NE(indirect.question_about("l1-bridge").find("released_by: validators"),
            std::string::npos);
}

TEST(Discovery, FollowsThePermissionsOfTheNewFormat) {
  const auto with = [](const std::string& more) {
    return Control(new_file(R"(
      {"name": "Portal", "address": "eth:#c0", "type": "Contract", "proxyType": "EIP1967 proxy",
       "values": {"$admin": "eth:#c1"}},
      {"name": "Handler", "address": "eth:#c1", "type": "Contract", "proxyType": "immutable",
       "directlyReceivedPermissions": [{"permission": "upgrade", "from": "eth:#c0"}]},
      {"name": "Team Multisig", "address": "eth:#c5", "type": "Contract", "proxyType": "gnosis safe",
       "values": {"$threshold": 2, "$members": ["eth:#a1", "eth:#a2", "eth:#a3"]},
       "receivedPermissions": [{"permission": "upgrade", "from": "eth:#c0", "via": [{"address": "eth:#c1"}]}],
       "directlyReceivedPermissions": [{"permission": "act", "from": "eth:#c1", )" +
                            more + "}]}"));
  };
  EXPECT_EQ(with(R"("delay": 600)").controllers("portal"), "1(2(a1 a2 a3))+600s");
  const Control conditional = with(R"("condition": "in an emergency")");
  EXPECT_EQ(conditional.controllers("portal"), "?");
  EXPECT_NE(conditional.question_about("handler-delegate").find("team-multisig"),
            std::string::npos);
}

TEST(Discovery, AnOwnerOnAnotherChainIsNoKey) {
  const auto owned_by = [](const std::string& admin) {
    return Control(new_file(R"(
      {"name": "L2Bridge", "address": "oeth:#c0", "type": "Contract", "proxyType": "EIP1967 proxy",
       "values": {"$admin": "oeth:)" +
                            admin + R"("}}, {"address": "oeth:)" + admin + R"(", "type": "EOA"},
      {"name": "Owner", "address": "eth:#cf", "type": "Contract", "proxyType": "gnosis safe",
       "values": {"$threshold": 2, "$members": ["eth:#a1", "eth:#a2"]}})"))
        .controllers("l2-bridge");
  };
  EXPECT_EQ(owned_by("0xe0e0cfcfcfcfcfcfcfcfcfcfcfcfcfcfcfcfe0e0"), "2(a1 a2)");  // its alias
  EXPECT_EQ(owned_by("#cf"), "?");
  EXPECT_EQ(owned_by("#b1"), "?");
}

TEST(Discovery, NamesTheProjectThatDescribesAReference) {
  const Control control(new_file(R"(
      {"name": "Portal", "address": "eth:#c0", "type": "Contract", "proxyType": "EIP1967 proxy",
       "values": {"$admin": "eth:#c1"}},
      {"address": "eth:#c1", "type": "Reference", "targetType": "Contract", "targetProject": "shared"})"));
  EXPECT_EQ(control.question_about("address-0xc1c1c1c1"), "Add the discovered.json of shared.");
}

TEST(Discovery, ContractsThatAllControlEachOtherEndAsUnknown) {
  std::string owners = R"("#a1")";
  for (int i = 10; i < 30; ++i) owners += ", \"#" + std::to_string(i) + "\"";
  std::string contracts = bridge("#10");
  for (int i = 10; i < 30; ++i) contracts += safe("#" + std::to_string(i), "1", owners);
  EXPECT_NE(Control(old_file(contracts)).text().find("too many contracts control each other"),
            std::string::npos);
}

TEST(Discovery, ImportingAgainKeepsWhatTheUserAdded) {
  const auto draft = [](const std::string& contracts) {
    return draft_from({with_addresses(old_file(contracts))});
  };
  std::string text = update("", draft(bridge("#c5", R"("guardian": "#b1")") + kCouncil)).text;
  text.insert(text.find("  l1-bridge:"), "  key-0xa1a1a1a1: {needs: alice}\n  alice: {}\n");
  text.insert(text.find("      controlled_by:"), "      amount: 5MUSD\n");
  text = update(text, draft(bridge("#c5") + safe("#c5", "1", R"("#a1", "#a2")"))).text;
  const LoadResult loaded = load_scenario_text(text, "draft.yaml", {});
  ASSERT_TRUE(loaded.errors.empty()) << format_errors(loaded.errors);
  const auto& components = loaded.scenario.components();
  EXPECT_EQ(components.at("key-0xa1a1a1a1").needs(0).name(), "alice");
  EXPECT_EQ(components.at("l1-bridge").funds().amount(), 5e6);
  EXPECT_TRUE(components.at("l1-bridge").funds().paused_by().empty());
  EXPECT_EQ(components.at("council").quorum().need().value(), 1);
}

TEST(Discovery, RefusesBrokenFiles) {
  EXPECT_EQ(import_error(old_file(bridge("#c5") + safe("#c5", "3", R"("#a1", "#a2")"))),
            "0: the threshold of the Safe Council must be a whole number from 1 to 2");
  EXPECT_EQ(import_error(old_file(bridge("#c5") + safe("#c5", "1", R"("#a1", "0x12")"))),
            "0: the owners of the Safe Council must be a list of addresses");
  EXPECT_EQ(import_error(old_file(bridge("#c5") + R"(,{"name": "Lost"})")),
            "0: entry 2 of 'contracts' needs an address of 40 hexadecimal digits");
  EXPECT_NE(import_error(new_file(R"({"address": "eth:#c0", "receivedPermissions":
                                      [{"permission": "act", "from": "eth:#c0", "delay": "n/a"}]})"))
                .find("must be a number of seconds"),
            std::string::npos);
  EXPECT_EQ(import_error(R"({"configHash": "0x1", "entries": {}})"), "0: 'entries' must be a list");
  EXPECT_NE(import_error(old_file(bridge("#c5")).substr(0, 150)).find("not valid JSON"),
            std::string::npos);
}

}  // namespace
}  // namespace chokepoint::import
