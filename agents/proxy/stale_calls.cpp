#include "agents/proxy/stale_calls.h"

#include <fnmatch.h>

#include <algorithm>
#include <array>
#include <functional>

namespace chokepoint::proxy {
namespace {

constexpr std::size_t kMostSkipped = 16;
constexpr std::size_t kLongestMethod = 100;  // bytes

// A name does not show that a method only reads: `getnewaddress` makes an address.
constexpr std::array kKnownReads = {
    // Ethereum, and the chains that copy its names
    "*_blockNumber", "*_getBlock*", "*_getHeader*", "*_getBalance", "*_getTransaction*",
    "*_getStorage*", "*_getCode", "*_getLogs", "*_getProof", "*_chainId", "*_syncing", "*_gasPrice",
    "*_estimateGas", "eth_call", "eth_getUncle*", "eth_feeHistory", "eth_maxPriorityFeePerGas",
    "eth_blobBaseFee", "net_peerCount", "optimism_syncStatus",
    // Bitcoin and Solana
    "getBlock*", "getBestBlockHash", "getChainTips", "getDifficulty", "getBalance*",
    "getTransaction*", "getRawTransaction", "getTxOut*", "getMempool*", "getRawMempool",
    "getReceivedBy*", "listUnspent", "listTransactions", "listSinceBlock", "estimateSmartFee",
    "getSlot*", "getEpochInfo", "getLatestBlockhash", "getAccountInfo", "getMultipleAccounts",
    "getProgramAccounts", "getTokenAccount*", "getTokenSupply", "getSignatureStatuses",
    "getSignaturesForAddress", "getHealth",
    // CometBFT, NEAR and the XRP Ledger
    "status", "block", "block_results", "blockchain", "abci_info", "abci_query", "validators", "tx",
    "tx_search", "gas_price", "ledger", "ledger_current", "ledger_closed", "account_info",
    "account_tx", "server_info",
    // Substrate, Starknet, Sui, Stellar and Monero
    "chain_get*", "state_get*", "starknet_get*", "starknet_call", "starknet_blockHashAndNumber",
    "sui_get*", "suix_get*", "getLatestLedger", "getLedger*", "get_block*", "get_info",
    // Plain names of values
    "balance", "get_balance", "height", "getHeight", "get_height", "blockNumber", "price",
    "getPrice", "get_price"};

// These submit something, or keep a state for their caller.
constexpr std::array kKnownWrites = {"send*",
                                     "*_send*",
                                     "submit*",
                                     "*_submit*",
                                     "broadcast*",
                                     "*_sign*",
                                     "*subscribe*",
                                     "eth_new*Filter",
                                     "eth_getFilterChanges",
                                     "eth_uninstallFilter",
                                     "personal_*",
                                     "getNewAddress",
                                     "getRawChangeAddress",
                                     "requestAirdrop"};

template <class Patterns>
bool matches(const Patterns& patterns, const std::string& method) {
  return std::ranges::any_of(patterns, [&](const std::string& pattern) {
    return ::fnmatch(pattern.c_str(), method.c_str(), FNM_CASEFOLD) == 0;
  });
}

std::string hash_text(std::string_view text) {
  return std::to_string(std::hash<std::string_view>()(text));
}

}  // namespace

std::optional<std::string> StaleCalls::instead_of(const std::string& method,
                                                  const std::string& call,
                                                  std::string_view result) {
  // A pattern among the host's reads, such as zks_*, does not reach a write that is known by name.
  const auto lists = [&](const auto& names) { return std::ranges::contains(names, method); };
  const bool is_named_write = lists(writes_) || matches(kKnownWrites, method);
  if (matches(kKnownReads, method) || lists(reads_) ||
      (matches(reads_, method) && !is_named_write)) {
    std::optional<FirstAnswers::Answer> first = results_.instead_of(call, {std::string(result)});
    return first ? std::optional(std::move(first->text)) : std::nullopt;
  }
  if (skipped_.size() >= kMostSkipped || is_named_write || matches(writes_, method))
    return std::nullopt;
  if (hashes_.instead_of(hash_text(call), {hash_text(result)}))
    skipped_.insert(method.size() <= kLongestMethod ? method : "(a long name)");
  return std::nullopt;
}

}  // namespace chokepoint::proxy
