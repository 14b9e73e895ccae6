# yaml-language-server: $schema=../../schema/scenario.schema.json
#
# The theft from Bybit's cold wallet through the page on which its signers approved transfers, 21 February 2025.
#
# The letters A, B, C, D, G and X grade the evidence, as defined in docs/evidence.md.
# Keys such as [BY] cite the `sources` at the end.
# We read the opening of each page, and the forensic reports only in these retellings.
#
# The stolen amount and its time are given. The model shows only which rule would have stopped the theft.
scenario: bybit-signing-page-2025
title: One forged web page empties a wallet of Bybit
incident: true
about: >-
  Three of six signers must approve each transfer from a cold wallet. All of them read the transfer on one web page, which
  another company serves from a storage bucket. Attackers replace a script in that bucket. Two days later the page shows
  a routine transfer, and three signers approve a change of the wallet's code. No key is stolen.
start: 2025-02-19T15:00:00Z
horizon: 96h

components:
  # The attackers reached it through the machine of a developer of Safe{Wallet}, on 4 February (B [FI]; the date is C [MS]).
  bucket: {title: the script bucket, type: external}
  signing-page: {title: the signing page, type: external, needs: bucket} # A [CR] [FI]: its scripts came from that bucket
  signers:
    title: the group of signers
    # Their hardware wallets did not show the transfer in a readable form (C [HT]). That the three who did not sign
    # would have used the same page is G.
    members:
      - a: {needs: signing-page}
      - b: {needs: signing-page}
      - c: {needs: signing-page}
      - d: {needs: signing-page}
      - e: {needs: signing-page}
      - f: {needs: signing-page}
    quorum: 3 # C [HT]: 3 of 6; B [SH]: three signed
  cold-wallet:
    title: the cold wallet
    funds:
      amount: 1.46bnUSD # X: [BY] states 1.46, and its four items add up to 1.44; others say 1.4 to 1.5
      released_by: signers

capabilities:
  refill: # the warm wallet; customers could still withdraw from other wallets (A [BY])
    title: refilling the warm wallet
    needs: cold-wallet
users:
  treasury: {rate: 1/min, uses: refill} # G

faults:
  # Replaced at 15:29:25 (B [CR]), and put back about two minutes after the attackers' transaction (B [FI]).
  # It changed nothing for other wallets (A [CR] [FI]), so the page kept working.
  script-replaced:
    title: Attackers replace a script of the page on which all signers read transfers
    at: 2025-02-19T15:29:25Z
    for: 46h46min
    lying: bucket
    towards: signing-page
  drain:
    title: The page shows a routine transfer, but asks to change the wallet's code
    at: 2025-02-21T14:13:35Z # A [BY] [CR]
    robbed: cold-wallet
    how:
      withdrawals: [{after: 156s}] # C [BD]: the ether left at 14:16:11; that the tokens left with it is G

teams:
  # It acts only in the variant with a timelock. Bybit announced the theft 91 min after it (D [BY]); the hour is G.
  watchers:
    watches: {pending: signers}
    detection: 91min
    runbook:
      cancel: {takes: 1h, pause: signers}

expect:
  loss:
    funds_lost: cold-wallet
    is: 1.4bnUSD..1.5bnUSD
    basis: given # the amount is an input; the model shows that one false script is enough
    grade: A
    source: "[BY] 401,347 ETH and three kinds of staked ether"
    falsified_by: [faults.script-replaced=null, components.signing-page.needs.bucket.verified=true]

variants:
  five-of-six: # more signers read the same page
    title: more signatures
    components: {signers: {quorum: 5}}

  verified-script: # the signers run a copy of the page whose hash they have checked
    title: a checked copy of the page
    components: {signing-page: {needs: {bucket: {verified: true}}}}
    expect:
      loss:
        is: 0USD
        basis: predicted
        grade: D
        source: "counterfactual: the false script never runs"
        falsified_by: [components.signing-page.needs.bucket.verified=false]

  four-verify: # four signers check the transfer on a second device, so the page deceives only two
    title: a second device for most signers
    components:
      signers:
        members: {a: {verified: true}, b: {verified: true}, c: {verified: true}, d: {verified: true}}
    expect:
      loss:
        is: 0USD
        basis: predicted
        grade: D
        source: "counterfactual: two of six are not enough"
        falsified_by: [components.signers.members.d.verified=false]

  timelock-24h: # regular refills wait as long
    title: a timelock
    components: {signers: {timelock: 24h}}
    expect:
      loss:
        is: 0USD
        basis: predicted
        grade: D
        source: "counterfactual: somebody reads the pending change on the chain, not on the page"
        falsified_by: [teams.watchers=null, components.signers.timelock=2h]

switches:
  signatures: {variant: five-of-six, about: The further signers read the same page.}
  checked-page: {variant: verified-script, about: The signers compare the hash of its scripts.}
  second-device: {variant: four-verify, about: They check each transfer on it.}
  timelock: {variant: timelock-24h, about: Regular refills wait as long.}

sources:
  by:
    title: "learn.bybit.com: Bybit Security Incident: Timeline of Events and FAQs"
    url: https://learn.bybit.com/en/this-week-in-bybit/bybit-security-incident-timeline
  cr:
    title: "crypto.ro, on the preliminary forensic reports"
    url: https://crypto.ro/en/news/bybit-1-5b-hack-preliminary-conclusions-and-fbi-report-attack-began-on-february-19-via-safe-app/
  fi:
    title: "Followin, on both parties' statements"
    url: https://followin.io/en/feed/16551675
  ht: "hextrust.com: The Bybit Crypto Hack - An Analysis by Hex Trust"
  sh:
    title: "SINOHOPE, at Odaily"
    url: https://odaily.news/en/post/5201988
  ms: "multisight.app: Bybit incident explained"
  bd:
    title: "Block Defenders"
    url: https://blockdefenders.com/?p=423
