# The data of fields_test.cpp, which gives the component `it` each field beside each feature.
scenario:
  scenario: fields
  horizon: 6min
  places: {zone-a: {racks: 3}, zone-b: {racks: 1}, zone-c: {racks: 1}}
  components:
    front: {in: zone-c, needs: {it: {}}}
    it: {}
    store: {in: zone-c, takes: 20ms}
    other: {in: zone-c, takes: 20ms, software: runtime}
    left: {in: zone-c}
    right: {in: zone-c}
  capabilities: {work: {needs: {front: {}}}, rest: other}
  users: {people: {rate: 4/s, uses: work}}

features:
  nothing: {}
  one_of: {one_of: [left, right]}
  proxy: {one_of: [left, right], replicas: 2}
  resolver: {one_of: [left, right], type: dns}
  resolver-with-replicas: {one_of: [left, right], ttl: 30s, replicas: 2}
  members: {members: [left, right, ann], quorum: majority}
  external: {type: external}
  not-called: {called: false}
  queue: {type: queue, replicas: 3, needs: {store: {}}}
  cache: {type: cache, hits: 50%, needs: {store: {}}}
  quorum: {replicas: 3, quorum: majority}
  standby: {standby: {in: zone-b}}
  writes: {writes: 50%}
  shards: {replicas: 3, shard_size: 1}
  cells: {one_of: [left, right], shard_size: 1}
  funds: {funds: 1MUSD}
  lending: {lending: {supplied: 1MUSD}}
  leases: {leases: 100, capacity: 50/s, ttl: 20s, renew: 10s}

# Parts of scenarios, in which fields matter.
troubles:
  crash: {faults: {crash: {at: 30s, for: 2min, down: it}}}
  cut: {faults: {cut: {at: 30s, for: 2min, cut_off: it}}}
  total: {faults: {total: {at: 30s, for: 1min, down: [it, zone-b]}}}
  first: {faults: {first: {at: 30s, for: 3min, down: it/0}}}
  late-cut: {faults: {late-cut: {at: 4min, for: 90s, cut_off: it/0}}}
  half: {faults: {half: {at: 30s, for: 2min, down: it, share: 50%}}}
  one-hangs: {faults: {one-hangs: {at: 212s, slow: it/1, by: 20s}}}
  errors: {faults: {errors: {at: 30s, for: 30s, failing: it}}}
  one-fails: {faults: {one-fails: {at: 5s, failing: [it/0, store/0]}}}
  hard-work: {components: {it: {takes: 200ms}}}
  zone: {faults: {zone: {at: 30s, for: 2min, down: zone-a}}}
  racks: {faults: {racks: {at: 30s, for: 2min, down: zone-a, share: 30%}}}
  node: {faults: {node: {at: 30s, for: 2min, node_down: it}}}
  rush: {faults: {rush: {at: 30s, for: 2min, busy: people, by: 8x}}}
  urgent:
    capabilities: {urgent: {needs: {front: {}}, priority: 1}}
    users: {hurried: {rate: 1/s, uses: urgent}}
  release: {faults: {release: {at: 30s, for: 2min, bad_version: it}}}
  runtime: {faults: {bug: {at: 30s, for: 2min, down: runtime}}}
  left: {faults: {left-down: {at: 30s, for: 2min, down: left}}}
  lies: {faults: {lies: {at: 30s, for: 2min, lying: [left, right]}}}
  rebuild:
    faults: {crash: {at: 30s, down: [it, zone-b]}}
    teams: {ops: {watches: {started: crash}, detection: 10s, runbook: {new: {rebuild: it}}}}
  flush: {faults: {flush: {at: 30s, empty: it}}}
  destruction: {faults: {destruction: {at: 30s, destroyed: it}}}
  theft: {faults: {theft: {at: 30s, robbed: it}}}
  store:
    faults:
      wrong: {at: 20s, for: 30s, failing: store, share: 60%}
      late: {at: 1min, for: 30s, slow: store, by: 500ms}
      lost: {at: 2min, for: 1min, down: store}
  slow-store: {faults: {slow-store: {at: 30s, for: 3min, slow: store, by: 1500ms}}}
  late-store: {faults: {late-store: {at: 4min, for: 2min, down: store}}}
  flaky-store: {faults: {flaky-store: {at: 3min, for: 3min, failing: store, share: 80%}}}
  small-store: {components: {store: {capacity: 1/s}}}
  receiver: {components: {it: {needs: {store: {}}}}}
  one-place: {components: {it: {in: zone-c}}}
  far:
    places: {zone-d: {racks: 1}}
    components: {front: {in: zone-d}}
    faults: {far: {at: 4min, for: 1min, slow: [zone-c, zone-d], by: 100ms}}
  bad-times:
    faults:
      errors: {at: 20s, for: 30s, failing: it, share: 60%}
      late: {at: 1min, for: 30s, slow: it, by: 500ms}
      crash: {at: 2min, for: 100s, down: it}

# For each field: a value, the trouble in which it matters, and other fields that it needs.
component:
  type: {value: cache, in: crash}
  in: {value: zone-a, in: [zone, left]}
  one_place: {value: true, in: zone, with: {in: [zone-a, zone-b], replicas: 2}}
  replicas: {value: 1, in: first}
  singleton: {is_read_by: the remedies and releases}
  load: {value: 10%, in: rush, with: {replicas: 2..20, capacity: 10/s, startup: 5s}}
  autoscaler: {value: 15s, in: rush, with: {replicas: 2..20, capacity: 10/s, startup: 5s}}
  spread: {value: pack, in: racks, with: {in: zone-a, replicas: 3}}
  scheduling: {value: {node: node-7}, in: node}
  startup: {value: 20s, in: total}
  restarts: {value: false, in: total}
  restart_backoff: {value: 1min, in: [rush, hard-work], with: {crashes_above: 2}}
  data: {value: 1TB, in: rebuild, with: {in: zone-a}}
  backup: {value: 1h, in: rebuild}
  no_backup: {value: true, in: rebuild}
  restore: {value: 30s, in: destruction}
  rollout: {value: 90s, in: release}
  software: {value: runtime, in: runtime}
  price: {is_read_by: the comparison of designs}
  risks: {is_read_by: the risk register}
  external: {is_read_by: game days and the search}
  service: {is_read_by: run --outage}
  title: {is_read_by: stories}
  role: {is_read_by: bad days}
  takes: {value: 2s}
  capacity: {value: 6/s, in: rush}
  threads: {value: 1, in: [rush, hard-work]}
  backlog: {value: 1, in: [rush, hard-work], with: {threads: 1}}
  max_connections: {value: 1, in: [rush, hard-work]}
  crashes_above: {value: 2, in: [rush, hard-work]}
  balance: {value: least_conn, in: [half, rush], with: {replicas: 5, fail_open: false}}
  rate_limit: {value: 2/s, in: rush}
  queue_limit: {value: 1, in: rush, with: {capacity: 6/s}}
  shed_above: {value: 100ms, in: rush, with: {capacity: 6/s}}
  prioritizes: {value: false, in: [rush, urgent], with: {capacity: 6/s, external: false}}
  health_check: {value: {every: 1min}, in: [half, left, late-cut, one-hangs]}
  ejects: {value: {after: 1, for: 2min}, in: errors}
  called: {value: false}
  needs: {value: {other: {}}, in: runtime}
  timeout: {value: 200ms, in: store, with: &calls {needs: {store: {}}}}
  deadline: {value: 100ms, in: hard-work}
  retries: {value: 2, in: store, with: *calls}
  breaker: {value: {at_least: 5}, in: store, with: *calls}
  halts_after: {value: 5s, in: errors}
  standby: {value: {in: zone-c, takes: 5s}, in: crash}
  standbys: {value: {far: {in: zone-c, takes: 5s}}, in: total}
  quorum: {value: 100%, in: [first, left]}
  writes: {value: 90%, in: first, with: {replicas: 2}}
  idempotent: {is_read_by: the count of duplicates}
  one_of: {value: [other, right], in: [left, runtime]}
  shard_size: {value: 1, in: [first, left]}
  members: {value: [other], in: runtime, with: {quorum: 1}}
  timelock: {value: 1min, in: lies}
  cancelled_by: {is_read_by: teams}
  ttl: {value: 100s, in: [crash, left, late-store]}
  renew: {value: 5s, in: [crash, left], with: {ttl: 1min}}
  negative_ttl: {value: 2min, in: [crash, store], with: {ttl: 20s}}
  hits: {value: 80%, in: store, with: *calls}
  hits_for: {value: [rest], in: store, with: {hits: 80%, needs: {store: {}}}}
  warm_up: {value: 10s, in: [flush, store], with: &cache {hits: 80%, ttl: 30s, needs: {store: {}}}}
  fail_open: {value: true, in: crash}
  bypass_after: {value: 2s, in: cut, with: {fail_open: true}}
  coalesce: {value: true, in: [rush, store], with: {hits: 80%, ttl: 1s, warm_up: 1s, needs: {store: {}}}}
  stale_if_error: {value: 5min, in: store, with: *cache}
  stale_while_revalidate: {value: 5min, in: store, with: *cache}
  errors_drop_stale: {value: true, in: flaky-store, with: {hits: 80%, ttl: 10s, stale_while_revalidate: 5min, needs: {store: {}}}}
  cancel_on_abort: {value: true, in: slow-store, with: {hits: 80%, ttl: 30s, timeout: 5s, needs: {store: {}}}}
  queue: {value: {full_after: 10s}, in: [store, receiver]}
  funds: {value: 2MUSD, in: theft}
  lending: {value: {supplied: 2MUSD}, in: theft}
  leases: {value: 200, in: crash, with: {capacity: 50/s, ttl: 20s, renew: 10s}}

# The same for the fields of a need: of `it`, of its caller, and of a capability.
need:
  only_for: {value: rest}
  optional: {value: true}
  verified: {is_read_by: signers}
  timeout: {value: 100ms, in: hard-work}
  retries: {value: 2}
  breaker: {value: {at_least: 5}}
  calls: {value: 30%, in: small-store}
  parallel: {value: true, with: {calls: 3x}}
  connect_timeout: {value: 100ms, in: far}
  connections: {value: 1, in: one-fails}
  pool: {value: {size: 1, timeout: 0s}, in: hard-work}
  locality: {value: same_host, in: [one-fails, one-place]}
  hedge: {value: 1ms}
  leaves_after: {value: never, in: first}
  returns_after: {value: 30s, in: first, with: {leaves_after: never}}
  ttl: {value: 100s}
  share: {value: 10%, in: flaky-store}
  within: {value: 10s}
