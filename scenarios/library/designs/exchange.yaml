# yaml-language-server: $schema=../../schema/scenario.schema.json
#
# One exchange, seven bad days, and the designs that people propose against them. The base is the design that most
# incidents of this library hit. Each variant is one remedy alone, or another bad day. Seven remedies are switches, and
# `all-of-them` shows what those achieve together.
# To rank the seven:  chokepoint compare exchange --against design-review
#
# The bad days are as long as the incidents (docs/evidence.md explains the grades): no trading for 481 min (A), a name
# without an address for 157 min (A), an oversized file for 190 min (A), a verifier deceived for 80 min (A), two of five
# signers phished (A). A zone that is cut off and the loss of a whole cloud are ours (G).
#
# Prices are for one modest workload, from the middle of one practitioner's monthly prices (teamaws.com, C): warm
# standby 800-1,500 USD, active in two places 2,000-5,000 USD. Prices of grade G are guesses.
scenario: exchange-designs
title: One exchange has a bad week
about: >-
  A made-up exchange has its matching engine in one zone, its front end behind one CDN, a bridge that reads
  the blockchain through one RPC provider, and a treasury that two of five signers can open. On each of seven days
  something else breaks. The loss of funds counts the week's two thefts, and not the fees of failed trades. Two more
  bad days, a flaw in the code and users' phished keys, are not part of that week.
horizon: 8d

places:
  cloud-a/zone-1: {}
  cloud-a/zone-2: {}
  cloud-a/zone-3: {}
  cloud-b/zone-1: {latency: 2ms}
  cloud-b/zone-2: {latency: 2ms}
  cloud-c/zone-1: {latency: 2ms}
  own: {level: region}
  own/hall-1: {}
  own/hall-2: {}
  own/hall-3: {}

types:
  store: {type: database, capacity: 500/s, backup: 15min, restore: 2h} # G

components:
  www: {type: dns, one_of: proxy-1, ttl: 1min}
  proxy-1: {type: cdn, hits: 0%, shed_above: 500ms, replicas: 10, capacity: 200/s, takes: 1ms, timeout: 5s, needs: [rules-1, api]}
  rules-1: {type: config}
  api: {type: dns, one_of: front, ttl: 1min}
  front: {in: cloud-a, replicas: 9, capacity: 100/s, timeout: 2s, needs: [certificate, table, engine]}
  certificate: {type: certificate, ttl: 90d, renew: 60d}
  table: {type: dns, one_of: table-a, ttl: 5s}
  table-a: {type: store, in: [cloud-a/zone-2, cloud-a/zone-3], replicas: 6}
  engine:
    type: matching-engine
    in: cloud-a/zone-1
    replicas: 5
    spread: pack
    quorum: majority
    capacity: 5000/s
    startup: 1min
    software: order-book

  # Money: a treasury, and a bridge whose only verifier asks one provider.
  signers: {type: multisig, members: [one, two, three, four, five], quorum: 2}
  treasury:
    funds:
      amount: 309MUSD
      released_by: signers
      honest: {payouts: {amount: 200kUSD, every: 30min}, large: {amount: 20MUSD, every: 24h}} # G
  nodes: {type: rpc, members: [main], quorum: 1}
  verifiers: {members: [first: {needs: nodes}], quorum: 1}
  bridge: {type: bridge, funds: {amount: 393MUSD, released_by: verifiers}}

  blockchain: {type: external}
  user-wallets: {funds: {amount: 1MUSD}} # G: hardly any user keeps their own keys

capabilities:
  # 4.9 USD: 7bnUSD of activity in 481 min (C) at a fee of 0.2 % (G) is 29 kUSD a minute, over 6,000 requests (G).
  trade: {needs: www, value: 4.9USD, title: trading}
  withdraw: {needs: treasury, title: withdrawing}
  bridge-out: {needs: [bridge, nodes], title: the bridge}
  use-own-wallet: {needs: [user-wallets, blockchain], title: a self-custody wallet}

users:
  traders: {rate: 100/s, uses: trade, retries: {attempts: 1, backoff: 5s}} # G
  movers: {rate: 2/min, uses: [withdraw, bridge-out]} # G

faults:
  hall-dark: {title: The engine's zone goes dark, at: 1d, for: 481min, down: cloud-a/zone-1}
  name-empty: {title: A database loses its DNS name, at: 2d, for: 157min, down: table}
  file-too-large: {title: A bad file reaches the CDN, at: 3d, for: 190min, bad_version: rules-1}
  provider-lies: {title: An RPC provider lies to the bridge, at: 4d, for: 80min, lying: nodes/main, towards: verifiers}
  forged-message:
    at: 97h
    robbed: bridge
    how: {withdrawals: [{amount: 292MUSD}, {after: 51min, amount: 100MUSD}]}
  phished: {title: Two signers are phished, at: 5d, lying: [signers/one, signers/two]}
  drained: {at: 121h, robbed: treasury, how: {withdrawals: [{parts: 31, over: 11min}]}}
  cut-off: {title: The engine's zone is cut off, at: 6d, for: 2h, cut_off: cloud-a/zone-1}
  cloud-dark: {title: The whole cloud fails, at: 7d, for: 3h, down: cloud-a}

teams:
  bridge-team: # 46 min from the release to the pause (A)
    watches: {robbed: bridge, share: 10%}
    detection: 25min
    runbook: {gather: {takes: 21min, pause: bridge}}

expect:
  trade:
    outage: trade
    is: 18h.. # the hall, the name, the file, the cut and the cloud, one after the other
    grade: D
    source: "sum of the incidents' lengths"
    falsified_by: [faults.hall-dark=null]
  bridge:
    funds_lost: bridge
    is: 290MUSD..
    grade: D
    source: "one verifier, one provider"
    falsified_by: [components.verifiers.members.first.needs=null, faults.provider-lies=null]
  treasury:
    funds_lost: treasury
    is: 300MUSD..
    grade: D
    source: "two signatures of five, no timelock"
    falsified_by: [components.signers.quorum=3]

variants:
  three-zones: # five engine nodes in three zones of one cloud
    title: an engine in three zones
    components: {engine: {in: cloud-a}}
    expect: {trade: {is: 8h..9h30min, falsified_by: [faults.cloud-dark=null]}}

  multi-cloud: # engine nodes in three clouds, and a second front end with a table of its own
    title: multi-cloud
    components:
      engine:
        in: &three-clouds [cloud-a/zone-1, cloud-b/zone-1, cloud-c/zone-1, cloud-a/zone-2, cloud-b/zone-2]
        price: &active {per_year: 42kUSD, grade: D, source: "active in two places, for one modest workload"}
      table-b: {type: store, in: cloud-b, replicas: 6, price: *active}
      front-b: {in: cloud-b, replicas: 9, capacity: 100/s, timeout: 2s, needs: [certificate, table-b, engine], price: *active}
      api: {one_of: [front, front-b]}
    expect: # the file remains, and the minutes until health checks have moved the name
      trade: {is: 3h..4h, falsified_by: [faults.file-too-large=null, components.api.one_of=front]}

  standby: # a copy in another cloud, five seconds behind, takes over by itself; people fail back after an hour
    title: a standby in another cloud
    components:
      engine:
        standby: {in: cloud-b/zone-1, behind: 5s}
        price: &warm {per_year: 13.8kUSD, grade: D, source: "warm standby, for one modest workload"}
    teams: &fail-back
      engine-team:
        watches: {promoted: engine}
        runbook: {back: {when: {up: cloud-a/zone-1, for: 30min}, takes: 30min, fail_back: engine}}
    expect:
      trade: {is: 8h..10h, falsified_by: [components.engine.standby.automatic=false]}
      nothing-twice:
        split_brain: engine
        is: 0s # an engine that is only cut off is kept from writing
        grade: D
        source: "fencing"
        falsified_by: [components.engine.standby.fenced=false]

  standby-unfenced: # the same, but nobody switches the old engine off when it is only cut off
    title: a standby without fencing
    components: {engine: {standby: {in: cloud-b/zone-1, behind: 5s, fenced: false}, price: *warm}}
    teams: *fail-back
    expect:
      trade: {is: 8h..10h, falsified_by: [components.engine.standby.automatic=false]}
      two-engines:
        split_brain: engine
        is: 2h..2h15min # three times, from its return until people fail back
        grade: D
        source: "twice an hour less its startup, and after the cut 13 min to catch up with two hours of writes"
        falsified_by: [components.engine.standby.fenced=true, faults.cut-off=null]

  standby-never-tried: # it is there and paid for, but its copy does not start
    title: a standby that does not start
    components: {engine: {standby: {in: cloud-b/zone-1, behind: 5s}, price: *warm}}
    faults: {copy-damaged: {at: 0s, down: engine/standby}}
    expect: {trade: {falsified_by: [faults.copy-damaged=null]}}

  two-clouds: # three engine nodes in one cloud, two in the other: one too many in the first
    title: two clouds
    components:
      engine: {in: [cloud-a/zone-1, cloud-b/zone-1, cloud-a/zone-2, cloud-b/zone-2, cloud-a/zone-3]}
      table-b: {type: store, in: cloud-b, replicas: 6}
      front-b: {in: cloud-b, replicas: 9, capacity: 100/s, timeout: 2s, needs: [certificate, table-b, engine]}
      api: {one_of: [front, front-b]}
    expect: {trade: {is: 6h..7h, falsified_by: [faults.cloud-dark=null]}}

  core-on-premises: # engine and data in three halls of our own; the front end stays in the cloud
    title: fully on-premises core
    components:
      engine: {in: own, price: {per_year: 300kUSD, grade: G, source: "three halls, their links and their staff"}}
      table-a: {in: own}
      front: {needs: [certificate, table-a, engine]}
    expect: {trade: {is: 6h..7h, falsified_by: [faults.cloud-dark=null]}}

  several-proxy-networks: # health checks move the name to the other one
    title: a second CDN
    components:
      proxy-2: {type: cdn, hits: 0%, shed_above: 500ms, replicas: 10, capacity: 200/s, takes: 1ms, timeout: 5s, needs: [rules-2, api]}
      rules-2: {type: config}
      www: {one_of: [proxy-1, proxy-2]}
    expect: {trade: {is: 15h..17h, falsified_by: [components.www.one_of=proxy-1]}}

  distributed-front-end: # pages from thirty slower hosts in four clouds and halls, and three RPC providers
    title: decentralised RPC and front end
    components:
      hosts: &hosts
        in: [cloud-a, cloud-b, cloud-c, own]
        replicas: 30
        capacity: 50/s
        takes: 100ms
        timeout: 5s
        needs: api
        price: *active
      www: {one_of: hosts}
      nodes: &three-providers
        members: [main, second, third]
        quorum: 2
        price: {per_year: 24kUSD, grade: G, source: "two more providers at 1,000 USD a month"}
    expect:
      trade: {is: 15h..17h, falsified_by: ["components.hosts.needs=[rules-1, api]"]}
      bridge: {is: 0USD, falsified_by: [components.nodes.quorum=1]}

  many-providers: # two of three providers must agree
    title: three RPC providers
    components: {nodes: *three-providers}
    expect: {bridge: {is: 0USD, falsified_by: ["faults.provider-lies.lying=[nodes/main, nodes/second]"]}}

  verified-bridge: # a second verifier that asks others
    title: decentralised bridge verifiers
    components:
      other-nodes: &other-provider
        type: rpc
        members: [elsewhere]
        quorum: 1
        price: {per_year: 54kUSD, grade: G, source: "one more active workload, and its provider"}
      verifiers: {members: {second: {needs: other-nodes}}, quorum: 2}
    expect: {bridge: {is: 0USD, falsified_by: [components.verifiers.quorum=1]}}

  strict-multisig: # four of seven
    title: strict multisig
    components:
      signers:
        members: [one, two, three, four, five, six, seven]
        quorum: 4
        price: &two-signers {per_year: 20kUSD, grade: G, source: "the time and devices of two more signers"}
    expect: {treasury: {is: 0USD, falsified_by: [components.signers.quorum=2]}}

  timelock-and-guardian: # still two of five, but a day to see and cancel proposals; honest ones wait as long
    title: a timelock
    components: {signers: {timelock: 24h}}
    teams:
      treasury-team: # three hours to notice a proposal and cancel it (B: 175 min)
        watches: {pending: signers}
        detection: 175min
        runbook: {strike-off: {pause: signers}}
    expect: {treasury: {is: 0USD, falsified_by: [teams.treasury-team=null, components.signers.timelock=1h]}}

  withdrawal-limits: # a fifth of the treasury a day, for everybody, and nobody can lift it
    title: withdrawal limits
    components: {treasury: {funds: {limits: {per_window: {amount: 62MUSD, window: 24h}}}}}
    expect:
      treasury: {is: ..62MUSD, falsified_by: [components.treasury.funds.limits.lifted_in=20s]}
      owners-wait:
        honest_blocked: treasury
        is: 15MUSD.. # three large payouts in a day do not fit, nor does one on the day of the theft
        grade: D
        source: "large payouts come at random, one a day on average"
        falsified_by: [components.treasury.funds.honest.large=null]

  outflow-breaker: # pauses when 5 % leaves within a minute; people look for an hour and open it again
    title: a pause after large withdrawals
    components: {treasury: {funds: {breaker: {share: 5%, window: 1min}}}}
    teams:
      breaker-team:
        watches: {paused: treasury}
        detection: 10min
        runbook: {look: {takes: 50min, restart: treasury}}
    expect:
      treasury: {is: ..60MUSD, falsified_by: [components.treasury.funds.breaker.share=100%]}
      owners-wait:
        outage: withdraw
        is: 3h.. # a large payout looks like a theft
        grade: D
        source: "20 MUSD are more than 5 %"
        falsified_by: [components.treasury.funds.honest=null]

  bug-bounty: # as in the scenario `bounty`, white hats are three times as fast as attackers (G)
    title: bug bounty
    components:
      bridge: &with-bounty
        funds: {bounty: {share: 10%, found_in: 56h, fixed_in: 1d}}
        price: {per_year: 30kUSD, grade: G, source: "running the programme, without its payouts"}

  own-wallets: # 14 % keep their own keys (B: 11 to 15 % of the supply is not on exchanges), and use them
    title: self-custody
    components: # their coins are not in the treasury, but their wallets need an RPC provider
      treasury: {funds: {amount: 266MUSD}}
      user-wallets: {funds: {amount: 44MUSD}}
      wallet-rpc: &wallet-rpc
        type: rpc
        needs: blockchain
        price: {per_year: 0USD, grade: D, source: "users keep the keys themselves"}
    capabilities: &through-rpc {use-own-wallet: {needs: [user-wallets, wallet-rpc]}}
    users: {traders: {elsewhere: {capability: use-own-wallet, share: 14%}}}
    expect: {treasury: {is: 255MUSD..270MUSD}}

  own-wallets-taught: # twice as many (G)
    title: twice as much self-custody
    components: {treasury: {funds: {amount: 222MUSD}}, user-wallets: {funds: {amount: 88MUSD}}, wallet-rpc: *wallet-rpc}
    capabilities: *through-rpc
    users: {traders: {elsewhere: {capability: use-own-wallet, share: 28%}}}
    expect: {treasury: {is: 212MUSD..226MUSD}}

  all-of-them: # the seven switches below
    title: all seven remedies
    components:
      engine: {in: *three-clouds, price: *active, standby: {in: own/hall-1, behind: 5s}}
      table-b: {type: store, in: cloud-b, replicas: 6, price: *active}
      front-b: {in: cloud-b, replicas: 9, capacity: 100/s, timeout: 2s, needs: [certificate, table-b, engine], price: *active}
      api: {one_of: [front, front-b]}
      front: {in: [cloud-a, own/hall-1], replicas: 12}
      table-own: {type: store, in: own/hall-1, replicas: 3, price: *active}
      table: {one_of: [table-a, table-own]}
      hosts: *hosts
      www: {one_of: hosts}
      nodes: *three-providers
      signers: {members: [one, two, three, four, five, six, seven], quorum: 4, price: *two-signers}
      other-nodes: *other-provider
      verifiers: {members: {second: {needs: other-nodes}}, quorum: 2}
      bridge: *with-bounty
      treasury: {funds: {amount: 266MUSD}}
      user-wallets: {funds: {amount: 44MUSD}}
      wallet-rpc: *wallet-rpc
    teams: *fail-back
    capabilities: *through-rpc
    users: {traders: {elsewhere: {capability: use-own-wallet, share: 14%}}}
    expect:
      trade: {is: ..30min, falsified_by: ["components.hosts.needs=[rules-1, api]", components.api.one_of=front]}
      # Two remedies protect it, so no single change undoes them.
      bridge: {is: 0USD, basis: calibrated, falsified_by: null}
      treasury: {is: 0USD, falsified_by: [components.signers.quorum=2]}

  flaw-in-the-code: # an eighth bad day, in a week without the others
    title: a flaw in the bridge's code
    faults:
      hall-dark: null
      name-empty: null
      file-too-large: null
      provider-lies: null
      forged-message: null
      phished: null
      drained: null
      cut-off: null
      cloud-dark: null
      flaw: {title: "In another week, attackers find a flaw", at: 0s, robbed: bridge, by: 100MUSD, how: {found_in: 7d}} # G
    expect:
      trade: null
      treasury: null
      bridge: {is: 100MUSD, basis: given, grade: G, source: "what the flaw puts at risk", falsified_by: null}

  keys-phished: # a ninth bad day: no multisig protects the keys that users keep
    title: a theft of users' own keys
    horizon: 2h
    faults:
      hall-dark: null
      name-empty: null
      file-too-large: null
      provider-lies: null
      forged-message: null
      phished: null
      drained: null
      cut-off: null
      cloud-dark: null
      phishing:
        title: In another week, users' own keys are phished
        at: 1h
        robbed: user-wallets
        how: {withdrawals: [{share: 5%}]} # G
    expect: {trade: null, treasury: null, bridge: null}

  cancels-first: # to see it without the priority, add --set capabilities.cancel.priority=0
    title: cancels before new orders in a sell-off
    horizon: 1h
    components: {front: {shed_above: 200ms}}
    capabilities: {cancel: {needs: www, priority: 1, title: cancelling}}
    users: {makers: {rate: 20/s, uses: cancel, patience: 1s}} # G
    faults:
      hall-dark: null
      name-empty: null
      file-too-large: null
      provider-lies: null
      forged-message: null
      phished: null
      drained: null
      cut-off: null
      cloud-dark: null
      # Its size is a guess (G). One twice as large overloads the CDN, which ignores priorities.
      sell-off: {title: "In another week, a sell-off floods the exchange", at: 10min, for: 10min, busy: [traders, makers], by: 10x}
    expect:
      trade: null
      treasury: null
      bridge: null
      cancels:
        success_ratio: cancel
        is: 99.9%..
        grade: D
        source: "200 cancels a second fit into the front end's 900, but 1,200 requests do not"
        falsified_by: [components.front.prioritizes=false]

# What `compare` ranks: the base and each switch. --variant names any other design.
designs: [base, multi-cloud, hall, distributed, strict-multisig, verified-bridge, bug-bounty, own-wallets]

switches:
  clouds: {variant: multi-cloud, about: "The engine runs in three clouds, and the front end in two."}
  hall:
    title: on-premises
    about: The exchange's data centre hosts a standby engine and part of the front end. The price omits the building.
    change:
      components:
        engine: {standby: {in: own/hall-1, behind: 5s}}
        front: {in: [cloud-a, own/hall-1], replicas: 12}
        table-own: {type: store, in: own/hall-1, replicas: 3, price: *active}
        table: {one_of: [table-a, table-own]}
      teams: *fail-back
  distributed:
    title: decentralised RPC and front end
    about: Thirty slower hosts serve the pages, and two of three RPC providers must agree.
    change: {components: {hosts: *hosts, www: {one_of: hosts}, nodes: *three-providers}}
  multisig: {variant: strict-multisig, about: "Four of seven must sign, instead of two of five."}
  verifiers: {variant: verified-bridge, about: "A second verifier must agree, and asks another provider."}
  bounty: {variant: bug-bounty, about: "It pays a tenth of the funds at risk for each report. White hats are not always first."}
  wallets: {variant: own-wallets, about: "14 % of the users keep their own keys, and trade through an RPC provider. Nobody guards those keys for them."}
