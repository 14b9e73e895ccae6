# yaml-language-server: $schema=../../schema/scenario.schema.json
#
# The drain of Drift Protocol through its council's multisig, 1 April 2026.
#
# The letters A, B, C, D, G and X grade the evidence, as defined in docs/evidence.md.
# Keys such as [RS] cite the `sources` at the end.
#
# The stolen amount and its time are given. The model shows only which rule would have stopped the theft.
scenario: drift-multisig-2026
title: Deceived signers hand Drift to attackers
incident: true
about: >-
  Attackers deceive two of five signers, who approve their proposal days before it is used. Approvals by durable nonce
  never expire, and the council has no timelock. One second after the first transaction the attackers own the
  protocol. Twenty seconds later its limits are gone, and after twelve minutes so is the money. People notice after
  two hours. The amount is that of our main source; others count 285 million USD.
start: 2026-03-30T00:00:00Z
horizon: 72h

components:
  council:
    title: the council
    members: [a, b, c, d, e]
    quorum: 2 # A [BS]: 2 of 5; no `approvals_last`: durable nonces stay good until they are used
    timelock: 0s # A [BS]: none since 27 March
  protocol:
    title: the protocol
    funds:
      amount: 309MUSD # X: 309 on the day [4P], "about 550" in other counts
      released_by: council
      # Withdraw guards of this family existed; their caps are G (10-25 % of the assets a day).
      limits:
        per_window: {amount: 62MUSD, window: 24h}
        lifted_in: 20s # A [RS]: five guards raised 21 s after the first transaction, by the same power

capabilities:
  withdraw: {title: withdrawing, needs: protocol}
users:
  depositors: {rate: 1/min, uses: withdraw} # G

faults:
  # The attackers held enough approvals under the new council on 30 March (A [BS]).
  signers-misled:
    title: Attackers deceive signers, and keep their approvals
    at: 12h
    lying: [council/b, council/d]
  drain:
    title: The attackers try to withdraw the funds with those approvals
    at: 2026-04-01T16:05:18Z # A [RS]
    robbed: protocol
    how:
      takeover: 1s # A [RS]: proposal and execution four slots apart
      collateral_market: 500USD # C [RS]: about what could be sold of the token borrowed against
      withdrawals:
        - {after: 42s, amount: 159.3MUSD} # A [RS], [LO]: the JLP block at 16:06
        - {after: 62s, parts: 30, over: 11min, amount: 136.4MUSD} # A [BS]: 31 withdrawals in about 12 min

teams:
  # First public warning 115-125 min after, deposits and withdrawals suspended after about 175 min (B [BZ]).
  team:
    watches: {robbed: protocol}
    detection: 118min
    runbook:
      warn: {}
      suspend: {after: warn, takes: 57min, pause: protocol}
  # People who watch the proposals need as long to notice and to agree (D: the same two hours, then one).
  watchers:
    watches: {pending: council}
    detection: 2h
    runbook:
      cancel: {takes: 1h, pause: council}

expect:
  takeover:
    from: {started: drain}
    until: {deceived: council}
    is: ..2s
    basis: given # no timelock, and enough old approvals
    grade: A
    source: "[RS] 16:05:18 to 16:05:19"
    falsified_by: [components.council.timelock=24h, components.council.quorum.approvals_last=90s]
  loss:
    funds_lost: protocol
    is: 285.7MUSD..305.7MUSD
    basis: given # the withdrawals are inputs; the model only shows that nothing stops them
    grade: A
    source: "[RS] 295,706,374.93 USD; 285.3 in other counts"
    falsified_by: [components.protocol.funds.limits.lifted_in=30min, components.council.quorum=3]
  half-of-the-loss:
    half_lost_within: protocol
    is: ..3min
    basis: given # the withdrawals are the attackers' own
    grade: A
    source: "[RS] [LO] more than half in the first transfer"
  all-of-the-loss:
    all_lost_within: protocol
    is: 9min..15min
    basis: given
    grade: B
    source: "[BS] 31 withdrawals in about 12 minutes"
  nobody-in-time:
    order: [{robbed: protocol, share: 95%}, {done: team/warn}, {paused: protocol}]
    basis: given # people are ten times slower than the drain
    grade: B
    source: "[BZ] warning after 115-125 min, suspension after 175 min"
    falsified_by: [teams.team.detection=1min]
  never-cancelled:
    orders_cancelled: council
    is: 0
    basis: predicted # without a timelock there is nothing to see in time
    grade: A
    source: "[BS]"
    falsified_by: [components.council.timelock=24h]

variants:
  timelock-24h: # C: 24-72 h are recommended for such proposals
    title: a long timelock
    components: {council: {timelock: 24h}}
    expect: &cancelled
      takeover: null
      loss: null
      half-of-the-loss: null
      all-of-the-loss: null
      nobody-in-time: null
      never-cancelled: null
      nothing-lost:
        funds_lost: protocol
        is: 0USD
        basis: predicted # somebody looks at the proposals within a day
        grade: D
        source: "counterfactual: detection in about 2 h is far less than the timelock"
        falsified_by: [components.council.timelock=2h]

  timelock-4h: # the margin is one hour
    title: a short timelock
    components: {council: {timelock: 4h}}
    expect: *cancelled

  three-of-five: # the same two signatures; the least that the SEAL framework asks for is half of them
    title: one more signature
    components: {council: {quorum: 3}}
    expect: &not-approved
      takeover: null
      loss: null
      half-of-the-loss: null
      all-of-the-loss: null
      nobody-in-time: null
      never-cancelled: null
      nothing-lost:
        funds_lost: protocol
        is: 0USD
        basis: predicted
        grade: D
        source: "counterfactual: two of five are not enough"
        falsified_by: ["faults.signers-misled.lying=[council/a, council/b, council/c, council/d]"]

  four-of-five:
    title: two more signatures
    components: {council: {quorum: 4}}
    expect: *not-approved

  expiring-approvals: # A: an ordinary signature is good for about 150 blocks, 60-90 s
    title: approvals that expire
    components: {council: {quorum: {approvals_last: 90s}}}
    expect:
      takeover: null
      loss: null
      half-of-the-loss: null
      all-of-the-loss: null
      nobody-in-time: null
      never-cancelled: null
      nothing-lost:
        funds_lost: protocol
        is: 0USD
        basis: predicted
        grade: D
        source: "counterfactual: both signatures would have been needed within 90 s"
        falsified_by: [faults.signers-misled.at=64h5m]

  guard-separation: # somebody else decides on the limits
    title: limits that the signers cannot lift
    components: {protocol: {funds: {limits: {lifted_in: null}}}}
    expect:
      half-of-the-loss: null
      all-of-the-loss: null
      nobody-in-time: null
      loss:
        is: 61MUSD..63MUSD
        basis: predicted
        grade: D
        source: "counterfactual: a fifth of the assets in the first 24 hours"
        falsified_by: [components.protocol.funds.limits.lifted_in=20s]

  oracle-sanity: # loans up to ten times of what the collateral sells for; the power that was taken lifts this too
    title: loans limited by what the collateral sells for
    components: {protocol: {funds: {limits: {collateral_depth: 10x}}}}

  oracle-sanity-elsewhere: # the same, out of reach of the council
    title: such loans, and limits that the signers cannot lift
    components: {protocol: {funds: {limits: {collateral_depth: 10x, lifted_in: null}}}}
    expect:
      half-of-the-loss: null
      all-of-the-loss: null
      nobody-in-time: null
      loss:
        is: 4kUSD..6kUSD
        basis: predicted
        grade: D
        source: "counterfactual: ten times 500 USD"
        falsified_by: [components.protocol.funds.limits.collateral_depth=null]

  bounty: # does not reach this: phished signers are out of scope (B)
    title: a bug bounty
    components: {protocol: {funds: {bounty: {share: 10%, found_in: 1d}}}}
    expect:
      nothing-reported:
        bounty_paid: protocol
        is: 0USD
        basis: given # by what a bounty is for
        grade: C
        source: "fensory.com: social engineering and infrastructure are out of scope"

  outflow-breaker: # not enough alone: more than half leaves in one transfer
    title: a breaker for large outflows
    components: {protocol: {funds: {breaker: {share: 5%, window: 1min, reaction: 30s}}}}
    expect:
      half-of-the-loss: null
      all-of-the-loss: null
      nobody-in-time: null
      loss:
        is: 159MUSD..180MUSD
        basis: predicted
        grade: D
        source: "counterfactual: the first block, and what leaves in 30 s"
        falsified_by: [components.protocol.funds.breaker.reaction=10min, components.protocol.funds.breaker.share=100%]

switches:
  timelock: {variant: timelock-24h, about: People can cancel a proposal while it waits.}
  expiry: expiring-approvals
  fixed-limits: {variant: guard-separation, about: Somebody else decides on them.}
  collateral: {variant: oracle-sanity, about: "The signers can lift this limit, too."}
  breaker: {variant: outflow-breaker, about: It cannot stop the first transfer.}

sources:
  rs:
    title: "Drift Protocol Postmortem, which cites drift.trade of 16 April 2026"
    url: https://github.com/RealSpap/onchain-postmortems
  bs:
    title: "BlockSec: Multisig Governance Compromise via Durable Nonce Exploitation"
    url: https://blocksec.com/blog/drift-protocol-incident-multisig-governance-compromise-via-durable-nonce-exploitation
  4p:
    title: "Four Pillars: Reflections on the Drift Protocol Exploit"
    url: https://4pillars.io/en/issues/reflections-on-the-drift-protocol-exploit
  lo: "loricaapi.com: a case study"
  bz:
    title: "blockzeit.com: Circle under fire"
    url: https://blockzeit.com/circle-under-fire-for-poor-handling-of-230m-usdc-linked-to-drift-exploit/
