# yaml-language-server: $schema=../../schema/scenario.schema.json
#
# The empty DNS record of DynamoDB in us-east-1, and what each repair set off, 20 October 2025.
#
# The letters A, B, C, D, G and X grade the evidence, as defined in docs/evidence.md.
# Keys such as [AWS] cite the `sources` at the end.
#
# The sizes of all components are guesses, chosen so that the three phases appear.
scenario: dynamodb-dns-2025
title: One empty DNS record stops a region of AWS
incident: true
about: >-
  DynamoDB's DNS record is empty, and a region's hosts lose their leases. When the record is back, all hosts ask for new
  leases at once, and nobody is served in time. Once they are, the state of their network arrives late. Health checks
  fail by turns, and automatic failover removes healthy capacity.
start: 2025-10-20T06:48:00Z # A [AWS]: the record is empty
horizon: 15h

components:
  # Phase 1: a name without an address.
  dynamodb:
    title: DynamoDB
    type: dns
    one_of: dynamodb-servers
    ttl: 5s # G: seen for this endpoint
    negative_ttl: 15min # B [R53]; explains the recovery from 09:25 to 09:40 (A [AWS])
  dynamodb-servers: {replicas: 12, capacity: 2000/s} # G

  # Phase 2: the hosts' leases (A [AWS]). Numbers and times are G, their ratio is calibrated on 11:14 to 12:28.
  host-leases:
    title: the lease manager
    leases:
      holders: 100000
      new_lease: 120x # D: with the capacity that renewals leave, 23 new leases a second
      timeout: 5min
    capacity: 3000/s
    ttl: 10min # all had ended in the outage
    renew: 3min # B: a state check "every few minutes"
    needs: [dynamodb: {share: 90%}]
  # The network configuration of hosts that were started, stopped or moved; it is applied in order.
  network-state:
    type: queue
    queue: {catches_up: 2.1x} # D: what came in from 06:48 to 12:28 was done at 17:36 (A [AWS])
    needs: [host-leases: {share: 99%}]
  # New instances are refused without leases, and throttled until people lift the limits.
  unlimited-launches: {needs: [host-leases: {share: 99%}], halts_after: 0s, restarts: false, startup: 0s}

  # Phase 3: load balancers in three zones behind one name (A [AWS]; sizes G). One that answers some health checks
  # too late is removed by turns.
  nlb-a: &nlb {replicas: 10, capacity: 100/s, takes: 10ms, queue_limit: 50, startup: 0s}
  nlb-b: *nlb
  nlb-c: *nlb
  nlb:
    type: dns
    one_of: [nlb-a: 34%, nlb-b: 33%, nlb-c: 33%]
    ttl: 1min
    health_check: {every: 30s, misses: 2, timeout: 1s, hits: 2, hold: 4min} # G

  exchange: {replicas: 6, capacity: 500/s, needs: dynamodb} # a customer with a table in that region (C [AI])

capabilities:
  use-tables: {needs: dynamodb, title: the database service}
  launch: {title: launching servers, needs: [host-leases: {share: 99%}, dynamodb: {share: 90%}]}
  launch-freely: {needs: unlimited-launches, title: launching without limits}
  connect: {title: load balancing, needs: nlb}
  trade: {title: trading at an exchange, needs: exchange}

users: # G
  programs: {rate: 5000/s, uses: use-tables, patience: 3s}
  visitors: {rate: 2000/s, uses: connect, patience: 3s}
  traders: {rate: 300/s, uses: trade, patience: 5s, retries: {attempts: 1, backoff: 2s}}

faults:
  # One worker wrote an old plan over a new one, and the clean-up of another deleted it (A [AWS]).
  record-empty:
    title: An automatic clean-up empties DynamoDB's DNS record
    at: 0s
    down: dynamodb
  # Servers whose network configuration has not arrived fail their health checks (A [AWS]; the share is G).
  servers-without-network:
    title: New servers have no network yet, and load balancers fail their health checks
    when: {all: [{done: aws/restore-record}, {up: host-leases, share: 99%}]}
    until: {drained: network-state}
    share: 30%
    down: [nlb-a, nlb-b, nlb-c]
  # Checks of healthy nodes failed by turns (A [AWS]). Here they miss a timeout that users do not (G).
  checks-late:
    when: {started: servers-without-network}
    until: {done: servers-without-network}
    share: 25%
    slow: [nlb-a, nlb-b, nlb-c]
    by: 1500ms

teams:
  aws:
    watches: {down: dynamodb}
    detection: 23min # A [AWS]: first status post at 07:11
    runbook:
      find-empty-record: {takes: 27min} # A [AWS]: 07:38
      restore-record: {after: find-empty-record, takes: 107min, repair: dynamodb} # A [AWS]: 09:25
      try-remedies: {after: restore-record, takes: 109min} # A [AWS]: until 11:14
      throttle-leases: {after: try-remedies, throttle: host-leases, by: 23/s} # A [AWS]; the rate is D
      restart-lease-hosts: {after: throttle-leases, empty: host-leases} # A [AWS]
      relax-throttles: # A [AWS]: 18:23 to 20:50
        after: restart-lease-hosts
        when: {drained: network-state}
        takes: 194min # D: 17:36 to 20:50
        restart: unlimited-launches
  load-balancing:
    watches: {down: nlb, share: 1%}
    detection: 82min # D: 12:30 to 13:52
    runbook:
      stop-failover: {takes: 164min, pause: nlb} # D: 16:36
      start-failover: {after: stop-failover, when: {done: aws/relax-throttles}, takes: 19min, restart: nlb} # D: 21:09

expect:
  repaired-by-people:
    from: {down: dynamodb}
    until: {done: aws/restore-record}
    is: 155min..159min
    basis: given
    grade: A
    source: "[AWS] 06:48 to 09:25"
  remembered:
    from: {done: aws/restore-record}
    until: {up: dynamodb}
    is: 13min..17min # resolvers remember that there was no answer
    basis: calibrated # `negative_ttl` was chosen as the explanation
    grade: A
    source: "[AWS] clients recovered from 09:25 to 09:40 as cached answers expired"
    falsified_by: [components.dynamodb.negative_ttl=2min]
  every-lease-ends:
    lowest_level: host-leases
    is: 0%
    basis: calibrated
    grade: A
    source: "[AWS] leases timed out in the outage"
    falsified_by: [components.host-leases.ttl=4h]
  congestive-collapse:
    work_in_vain: host-leases
    is: 30%.. # hosts give up and ask again before it is their turn
    basis: calibrated # by the guessed timeout and work of a lease
    grade: A
    source: "[AWS] work took so long that leases timed out before it was done"
    falsified_by: [components.host-leases.leases.timeout=3h, components.host-leases.leases.new_lease=3x]
  leases-back:
    from: {done: aws/restart-lease-hosts}
    until: {up: host-leases, share: 99%}
    is: 69min..79min
    basis: calibrated
    grade: A
    source: "[AWS] 11:14 to 12:28"
  no-launches:
    recovery_time: launch
    is: 330min..350min
    basis: calibrated
    grade: A
    source: "[AWS] 06:48 to 12:28"
  network-state-late:
    from: {done: aws/restart-lease-hosts}
    until: {drained: network-state}
    is: 362min..402min
    basis: calibrated
    grade: A
    source: "[AWS] 11:14 to 17:36"
  launches-normal:
    recovery_time: launch-freely
    is: 827min..857min
    basis: calibrated
    grade: A
    source: "[AWS] 06:48 to 20:50"
  each-repair-starts-the-next:
    order:
      - {down: dynamodb}
      - {down: host-leases}
      - {done: aws/restore-record}
      - {up: host-leases, share: 99%}
      - {degraded: nlb}
      - {done: load-balancing/stop-failover}
    grade: A
    source: "[AWS] three phases, each after the repair of the one before"
    falsified_by: [components.host-leases.ttl=4h]
  failover-takes-healthy-capacity:
    outage: connect
    is: 1min.. # three zones have room for all requests, two have not
    basis: calibrated
    grade: A
    source: "[AWS] automatic failover took healthy capacity out of service"
    falsified_by: [components.nlb.health_check.takes_out=10%, components.network-state.queue.catches_up=100x]
  errors-end-with-failover:
    never: {all: [{done: load-balancing/stop-failover}, {down: connect}], for: 5min}
    grade: A
    source: "[AWS] 16:36 failover disabled, capacity back"
    falsified_by: [users.visitors.rate=9000/s]
  exchange-stops-with-its-table:
    recovery_time: trade
    is: 90min..270min
    grade: C
    source: "[AI] about three hours of trading disrupted"
    falsified_by: [components.exchange.needs=null]

variants:
  throttle-at-0925: # new leases are let in no faster than they can be served, from the start
    title: a limit on new leases of hosts
    components: {host-leases: {leases: {admit: 23/s}}}
    expect:
      congestive-collapse:
        is: ..5%
        basis: predicted
        source: counterfactual
        grade: D
        falsified_by: [components.host-leases.leases.admit=null]
      leases-back:
        from: {done: aws/restore-record}
        is: 55min..95min
        basis: predicted
        grade: D
        source: "counterfactual: done by about 10:40"
        falsified_by: [components.host-leases.leases.admit=10/s]
      no-launches: {is: 212min..252min, grade: D, source: "counterfactual: 06:48 to 10:40"}
      network-state-late: # the backlog is smaller, too
        from: {done: aws/restore-record}
        is: 255min..315min
        basis: predicted
        grade: D
        source: "counterfactual: 225 min of backlog, delivered at 2.1 times its inflow"
        falsified_by: [components.network-state.queue.catches_up=1.5x]
      launches-normal: {is: 606min..666min, grade: D, source: counterfactual}

  nlb-velocity-cap: # health checks may remove a tenth of the capacity, less than any one zone
    title: a limit on what health checks remove
    components: {nlb: {health_check: {takes_out: 10%}}}
    expect:
      failover-takes-healthy-capacity:
        is: 0s
        basis: predicted
        grade: D
        source: "counterfactual: the operator's own remedy"
        falsified_by: [components.nlb.health_check.takes_out=100%]

  second-region: # the exchange runs in another region as well, behind a name with health checks
    title: an exchange in a second region
    components:
      dynamodb-west: {replicas: 12, capacity: 2000/s}
      exchange-west: {replicas: 6, capacity: 500/s, needs: dynamodb-west}
      exchange-name: {type: dns, one_of: [exchange, exchange-west], ttl: 1min}
    capabilities: {trade: {needs: exchange-name}}
    expect:
      exchange-stops-with-its-table:
        outage: trade
        is: ..4min
        grade: C
        source: "a tenant that did so saw no change in its error rate"
        falsified_by: [components.exchange-name.one_of=exchange, components.exchange-name.ttl=1h]

switches:
  region: {variant: second-region, about: Its name has health checks.}
  throttle: {variant: throttle-at-0925, about: Hosts are let in no faster than they can be served.}
  cap: {variant: nlb-velocity-cap, about: They cannot take a whole zone out of use.}

sources:
  aws:
    title: "AWS: Summary of the Amazon DynamoDB Service Disruption in us-east-1"
    url: https://aws.amazon.com/message/101925/
  ai: "aissential.tech"
  r53:
    title: "The manual of Route 53: a zone's SOA record has a ttl of 900 s, which bounds negative answers"
    url: https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/SOA-NSrecords.html
