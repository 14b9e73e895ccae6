# viem calls each failing provider four times: 72,000 calls for 18,000 requests, within 3 %.
scenario: fallback-client-repeats-its-list
horizon: 35min
components:
  gateway: {needs: {client: {timeout: 1min, retries: {attempts: 3, backoff: 150ms}}}}
  client: {needs: {rpc: {timeout: 10s, retries: {attempts: 1, next_replica: true}}}}
  rpc: {one_of: [first, second], health_check: {disabled: true}}
  first: {type: rpc}
  second: {type: rpc}
capabilities: {balance: gateway}
users: {people: {rate: 10/s, uses: balance, patience: 5s}}
faults: {both: {at: 1min, for: 30min, failing: [first, second]}}
expect:
  calls: {arrived: second, is: 69840..74160}
