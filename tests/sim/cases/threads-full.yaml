scenario: threads-full
# While payment is slow, each purchase holds a thread for 20 s. 1,985 threads are wanted, and there are 1,200: by Erlang's loss
# formula, 60 % of the requests are admitted.
horizon: 20min
places: [out]
components:
  web: {replicas: 24, takes: 50ms, capacity: 160/s, threads: 50, backlog: 0, needs: [payment: {timeout: 60s, only_for: buy}]}
  payment: {in: out, takes: 400ms}
capabilities: {browse: web, buy: web}
users: {shoppers: {rate: 3000/s, uses: {browse: 97%, buy: 3%}}}
faults: {payment-slow: {at: 2min, for: 10min, slow: out, by: 10s}}
expect: {share: {success_ratio: browse, is: 79%..82%}}
