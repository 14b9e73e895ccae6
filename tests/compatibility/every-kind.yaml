# A scenario of version 0.1 with what its library does not use. Each variant has one kind of fault.
scenario: every-kind
horizon: 1h
places:
  eu/a: {racks: 5, cooling: {heating: 2degC/min, trip: 40degC}}
  eu/b: {racks: 4, uplink: {latency: 1ms}}
components:
  shop: # shares its name with a capability, users and a team
    service:
      replicas: 4
      at: [eu/a, eu/b]
      workers: 10
      concurrency_limit: 500
      service_time: {exponential: 10ms}
      calls: {store: {timeout: 500ms, retry: 1}, tips: {optional: true, timeout: 50ms}}
    needs: tips-index
    health_check:
  tips: {service: {replicas: 1, at: eu/b, cache: {hit_ratio: 90%}, calls: {tips-index: {}}}}
  tips-index: {service: {replicas: 1, at: eu/b}}
  store:
    quorum: {members: 3, at: eu/a, election_timeout: {uniform: {from: 1s, to: 2s}}}
    standby: {at: eu/b, behind: 5s}
  events: {log: {brokers: 4, at: [eu/a, eu/b], partitions: 8, replication: 2, control_plane: {}}}
  ledger:
    chain:
      validators: {big: {stake: 60%, at: eu/b, client: ledger}, store: {stake: 40%, at: eu/b}}
      restart: 5min
  keys: {authority: {threshold: 2, signers: {ann: {}, bob: {}, cy: {}}}}
  safe: {vault: {assets: 1MUSD, authority: keys}}
  hosts: {leases: {holders: 50, length: 10min, renewed_every: 5min, capacity: 1/s}}
capabilities:
  launch: {needs: hosts}
  shop: {needs: [shop, store]}
  browse: {needs: shop}
  audit: {needs: [{component: events, at_least: 100%}]}
  settle: {needs: ledger}
  withdraw: {needs: safe}
users:
  shop: {rate: 20/s, uses: {shop: 50%, browse: 50%}}
faults:
  hit: {at: 5min, delay: 5min, duration: 30min, crash: {component: store, members: 2}}
operators:
  shop:
    watches: {capability: shop, is: down, lasting: 1min}
    runbook:
      promote: {takes: 2min, promote: {component: store}}
      return: {after: promote, when: {fault: hit, is: reverted}, fail_back: {component: store}}
variants:
  minority: {faults: {hit: {crash: {members: 1}}}}
  in-place: {faults: {hit: {crash: {members: null, place: eu/a}}}}
  uncalled-need: {faults: {hit: {crash: {component: tips-index, members: null}}}}
  optional-call: {faults: {hit: {crash: {component: tips, members: null}}}}
  no-health-check:
    components: {shop: {health_check: null}}
    faults: {hit: {crash: {component: shop, members: 3}}}
  health-check: {faults: {hit: {crash: {component: shop, members: 3}}}}
  absent: {faults: {away: {at: 0s, duration: 25min, people_absent: {operators: shop}}}}
  not-ready: {faults: {stale: {at: 0s, standby_not_ready: {component: store}}}}
  automatic: {components: {store: {standby: {automatic: true}, health_check: {}}}}
  hot: {faults: {hit: {cooling_loss: {place: eu/a}}}}
  slow: {faults: {hit: {slowdown: {component: shop, to: 50%}}}}
  quiet: {faults: {hit: {demand_surge: {users: shop, factor: 50%}}}}
  flush: {faults: {hit: {cache_flush: {component: tips}}}}
  bug: {faults: {hit: {client_bug: {client: ledger}}}}
  delayed:
    faults:
      echo: {when: {component: store, is: down}, delay: 20min, duration: 10min, client_bug: {client: ledger}}
  stall:
    faults:
      hit: {crash: {component: events, members: 1}}
      stall: {at: 0s, control_plane_stall: {component: events}}
    operators:
      shop:
        watches: {component: events, is: stalled}
        runbook:
          promote: {takes: 17min, resume: {component: events}}
          return: {when: {component: events, lag_below: 1min}}
  no-renewals: {faults: {hit: {control_plane_stall: {component: hosts}}}}
  phished:
    faults:
      hit: {compromise: {component: keys, takes: 10min, chance: 0%, common_cause: 100%}}
      theft: {at: 1min, theft: {component: safe, calls: [{}]}}
  random:
    faults: {hit: {random_failures: {component: shop, time_to_failure: {exponential: 100h}, repair: 1min}}}
