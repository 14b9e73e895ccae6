# By Little's law, a healthy replica holds about 10 calls. `least_conn` gives no more to a replica
# whose calls hang for 1 s, so that one gets about 10 of 200 requests per second. Round robin gives it half.
scenario: least-conn-sees-the-network
horizon: 5min
places: [a, b, c, far]
types: {service: {health_check: {disabled: true}}}
components:
  least: {in: [a, b], replicas: 2, takes: 45ms, balance: least_conn, timeout: 1s, needs: db}
  in-turn: {in: [a, b], replicas: 2, takes: 45ms, timeout: 1s, needs: db}
  db: {in: c, replicas: 1}
  proxy: {in: b, replicas: 1, timeout: 1s, needs: spread}
  spread: {in: [b, far], replicas: 2, takes: 50ms, balance: least_conn}
capabilities: {cut: least, blind: in-turn, distant: proxy}
users: {people: {rate: 600/s, uses: [cut, blind, distant]}}
faults:
  partition: {at: 0s, cut_off: a, towards: c}
  delay: {at: 0s, slow: far, by: 2s}
expect:
  avoids-the-cut: {success_ratio: cut, is: 93%..96%}
  round-robin-does-not: {success_ratio: blind, is: 48%..52%}
  avoids-the-slow-zone: {success_ratio: distant, is: 93%..96%}
