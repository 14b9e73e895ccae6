# Built-in component types. A type sets defaults for the fields of a component.
types:
  service: {}
  database: {replicas: 1, threads: 100, backlog: 0} # a server without a pooler; both numbers have plausible ranges
  cache: {replicas: 1, hits: 95%, fail_open: true, ttl: 1h}
  queue: {queue: {}}
  external: {external: true, replicas: 1, startup: 0s, shed_above: 500ms} # a service of another company, with a rate limit
  cdn: {external: true, replicas: 1, startup: 0s, hits: 90%, ttl: 1h} # a cache of another company, which users cannot bypass
  certificate: {called: false, replicas: 1, startup: 0s}
  dns: {replicas: 1, startup: 0s, ttl: 5min}
  config: {called: false, replicas: 1, startup: 0s, rollout: 1min} # a file that other components load
  matching-engine: {role: matching-engine, replicas: 1, takes: 1ms, startup: 5min} # one order book, which replays its log to start; add a standby or a quorum
  rpc: {role: rpc, external: true, replicas: 1, startup: 0s, takes: 50ms, shed_above: 500ms} # a provider's blockchain nodes, with a rate limit
  bridge: {role: bridge, startup: 0s} # a contract with 'funds', which its verifiers release
  multisig: {role: multisig, quorum: majority} # its 'members' hold the keys
