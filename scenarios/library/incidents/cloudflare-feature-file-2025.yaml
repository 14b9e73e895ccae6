# yaml-language-server: $schema=../../schema/scenario.schema.json
#
# The oversized feature file in Cloudflare's network, and the sites behind it, 18 November 2025.
#
# The letters A, B, C, D, G and X grade the evidence, as defined in docs/evidence.md.
# Keys such as [CFB] cite the `sources` at the end.
#
# The file usually lists about 60 features, and its readers accept 200 (A [TE]). The bad ones had more than 200.
#
# The first bad file is given, and later ones are drawn. The share of requests that failed was not published.
scenario: cloudflare-feature-file-2025
title: One oversized file stops the sites behind Cloudflare
incident: true
about: >-
  After a change of permissions, some database replicas write a feature file that is too large for its readers. A new
  file goes out everywhere every five minutes, so errors come and go until all files are bad. Exchanges, explorers and
  the operator's own tools behind the proxy fail. The blockchains go on.
start: 2025-11-18T11:05:00Z # A [CFB]: the change is deployed
horizon: 7h

components:
  bot-features:
    title: the file of bot rules
    type: config
    rollout: {every: 5min, over: 10s..60s} # A [VO] [TE]; "rapidly", G
  # The new proxy fails without a good file. The old one goes on, and gives every visitor a score of 0 (A [CFB]).
  new-proxy: {title: Cloudflare's proxy, replicas: 40, capacity: 2000/s, takes: 1ms, needs: bot-features} # G
  old-proxy: {replicas: 20, capacity: 2000/s, takes: 1ms, needs: [bot-features: {optional: true}]} # G

  # Products of the operator behind its own proxy (A [CFB]).
  key-value-store: {replicas: 10, capacity: 2000/s, needs: new-proxy} # G
  dashboard: {capacity: 40/s, takes: 100ms, queue_limit: 200, needs: key-value-store} # G
  remaining-services: {replicas: 10}

  # Customers of the new proxy (C [KX]), and one of the old.
  exchange-front-end: {needs: new-proxy}
  explorer: {needs: new-proxy}
  analytics: {needs: new-proxy}
  forum: {needs: old-proxy} # without rules against bots; customers with such rules refused real visitors (A [CFB])
  blockchain: {} # it needs no proxy

capabilities:
  use-exchange: {title: an exchange's site, needs: exchange-front-end, featured: true}
  look-up: {title: a block explorer, needs: explorer}
  analyse: {needs: analytics, title: an analytics site}
  read-forum: {needs: forum, title: a forum}
  recognise-bots: {needs: [old-proxy, bot-features], title: recognising bots}
  log-in: {title: the dashboard, needs: dashboard}
  store-values: {needs: key-value-store, title: the key-value store}
  use-all-services: {needs: [new-proxy, remaining-services: {share: 100%}], title: the full service} # as the operator's status page counts them
  produce-blocks: {needs: blockchain, title: the blockchain}

users: # G
  traders: {rate: 500/s, uses: {use-exchange: 60%, look-up: 30%, analyse: 10%}, retries: {attempts: 1, backoff: 5s}}
  readers: {rate: 300/s, uses: read-forum}
  programs: {rate: 1000/s, uses: store-values, patience: 2s}
  administrators: {rate: 20/s, uses: log-in, patience: 5s, retries: {attempts: 3, backoff: 10s, jitter: 50%}}

faults:
  # Given: the first bad file is that of 11:20 (A [CFB]; its detailed timeline says 11:28).
  first-bad-file:
    title: A file of rules against bots doubles in size, and is released
    at: 15min
    for: 5min
    bad_version: bot-features
  # More and more database replicas get the change, until every file is bad from 13:00 on (A [CFB]; the end is G).
  permissions-change:
    title: More and more of the new files are bad
    at: 20min
    spreads_over: 95min
    bad_version: bot-features
  services-in-a-bad-state: {when: {down: new-proxy}, share: 30%, down: remaining-services} # A [CFB]; the share is G
  # Everybody logs in again, and those who fail retry (A [CFB]: from 14:40; how many is G).
  login-surge:
    title: Everybody logs in to the dashboard again
    when: # ten minutes after the end of a full outage, however the team ends it
      all: [{started: services-in-a-bad-state}, {done: cloudflare/find-file}, {up: new-proxy, for: 10min}]
    for: 2h
    busy: administrators
    by: 5x

teams:
  cloudflare:
    watches: {down: new-proxy, share: 1%}
    detection: 11min # A [CFB] [GP]: errors from 11:20, the automatic test fails at 11:31
    runbook:
      suspect-attack: {takes: 4min} # A [CFB]: errors came and went, and the status page failed by coincidence
      bypass-proxy: {after: suspect-attack, takes: 89min, bypass: key-value-store/new-proxy} # A [CFB]: 13:04
      find-file: {after: suspect-attack, takes: 122min} # D: 11:35 to 13:37
      publish-good-file: {after: find-file, takes: 53min, repair: bot-features} # D: 13:37 to 14:30
      restart-services: {after: publish-good-file, takes: 156min, repair: services-in-a-bad-state} # D: until 17:06
      add-capacity: # A [CFB]: 15:30
        after: find-file
        when: {all: [{started: login-surge}, {down: log-in}]}
        takes: 48min
        scale: dashboard
        by: 6

expect:
  onset:
    until: {down: new-proxy}
    is: 11min..27min
    basis: given
    grade: A
    source: "[GP] [IL] 15 min in the summary, 23 min in the timeline"
  comes-and-goes:
    outages: use-exchange
    is: 2.. # good and bad files take turns, before all are bad
    grade: A
    source: "[CFB] [VO] errors rose and fell with each new file"
    falsified_by: [faults.permissions-change.spreads_over=0s]
  main-impact:
    recovery_time: use-exchange
    is: 180min..200min
    basis: given # detection, diagnosis and repair are the operator's own times
    grade: A
    source: "[CFB] 11:20 to 14:30"
  everything-back:
    recovery_time: use-all-services
    is: 336min..356min
    basis: given
    grade: A
    source: "[CFB] 11:20 to 17:06"
  old-proxy-answers-wrongly:
    outage: recognise-bots
    is: 1h..
    basis: given
    grade: A
    source: "[CFB] customers of the old proxy saw no errors, and every score was 0"
    falsified_by: [components.bot-features.rollout.keeps_old=true]
  old-proxy-stays-up:
    never: {down: read-forum}
    basis: given
    grade: A
    source: "[CFB]"
    falsified_by: [components.old-proxy.needs=bot-features]
  blockchains-go-on:
    never: {down: produce-blocks}
    basis: given
    grade: C
    source: "[KX] chains kept producing blocks"
    falsified_by: [components.blockchain.needs=new-proxy]
  own-tools-first:
    from: {done: cloudflare/bypass-proxy}
    until: {all: [{up: store-values}, {down: use-exchange}]}
    is: ..1min # what avoids the proxy works again before the bad file is found
    basis: given
    grade: A
    source: "[CFB] 13:05 impact reduced; dashboard from 13:10"
    falsified_by: [teams.cloudflare.runbook.bypass-proxy.takes=4h]
  log-in-fails-again:
    from: {started: login-surge}
    until: {down: log-in}
    is: ..5min
    basis: calibrated # by the size of the surge
    grade: A
    source: "[CFB] 14:40 to 15:30: backlog of logins and retries"
    falsified_by: [components.dashboard.capacity=400/s]
  capacity-helps:
    from: {done: cloudflare/add-capacity}
    until: {up: log-in}
    is: ..10min # although the surge goes on
    basis: calibrated # by the added capacity
    grade: A
    source: "[CFB] ended by raising the control plane's concurrency"
    falsified_by: [faults.login-surge.by=50x]

variants:
  # Readers that cannot use a new file keep the old one. But then a good change may go unused without notice.
  last-known-good:
    title: proxies that keep the last good file
    components: {bot-features: {rollout: {keeps_old: true}}}
    expect:
      {onset: null, comes-and-goes: null, main-impact: null, everything-back: null, old-proxy-answers-wrongly: null,
       old-proxy-stays-up: null, blockchains-go-on: null, own-tools-first: null, log-in-fails-again: null,
       capacity-helps: null,
       nothing-happens: {outage: use-exchange, is: 0s, source: counterfactual, grade: D,
                         falsified_by: [components.bot-features.rollout.keeps_old=false]}}

  # One edge in a hundred gets each file four minutes before the others. So every change takes four minutes longer.
  canary:
    title: a canary rollout of each file
    components: {bot-features: {rollout: {canary: {share: 1%, watch: 4min}}}}
    expect:
      {onset: null, comes-and-goes: null, main-impact: null, everything-back: null, old-proxy-answers-wrongly: null,
       old-proxy-stays-up: null, blockchains-go-on: null, own-tools-first: null, log-in-fails-again: null,
       capacity-helps: null,
       no-login-storm: {outage: log-in, is: 0s, source: "counterfactual: nobody was logged out", grade: D,
                        falsified_by: [components.bot-features.rollout.canary=null]},
       one-in-a-hundred: {lowest_level: new-proxy, is: 98.9%.., source: counterfactual, grade: D,
                          falsified_by: [components.bot-features.rollout.canary.share=5%]}}

  # A switch that turns the module off everywhere, used as soon as people know the cause.
  kill-switch:
    title: a kill switch for the bot rules
    teams: {cloudflare: {runbook: {switch-off: {after: find-file, takes: 1min, bypass: new-proxy/bot-features}}}}
    expect:
      main-impact: {is: 127min..147min, basis: calibrated, source: "counterfactual: 13:37 instead of 14:30", grade: D}

  # The exchange leaves the proxy by a change of its DNS record, and gives up protection to be available (B [TE]).
  second-cdn:
    title: an exchange that can bypass the CDN
    teams:
      exchange:
        watches: {down: exchange-front-end, for: 1min}
        runbook: {leave-proxy: {takes: 5min, bypass: exchange-front-end/new-proxy}} # the TTL: G 60-300 s
    expect:
      comes-and-goes: null
      own-tools-first: null
      main-impact: null
      exchange-leaves:
        outage: use-exchange
        is: ..10min # detection and TTL, unless a good file comes first
        source: "[TE] tenants bypassed the proxy"
        grade: D
        falsified_by: [teams.exchange.runbook.leave-proxy.takes=3h]

switches:
  last-good: {variant: last-known-good, about: A good change may then go unused without notice.}
  canary: {variant: canary, about: Every change takes longer.}
  kill-switch: {variant: kill-switch, about: People use it once they know the cause.}
  leave: {variant: second-cdn, about: It gives up its protection meanwhile.}

sources:
  cfb:
    title: "Cloudflare: Cloudflare outage on November 18, 2025"
    url: https://blog.cloudflare.com/18-november-2025-outage/
  vo:
    title: "vonng.com: an annotated translation of Cloudflare's account"
    url: https://vonng.com/en/cloud/cf-ck-down
  il:
    title: "ilert: a post-mortem"
    url: https://www.ilert.com/postmortems/cloudflare-global-outage-nov-2025
  gp:
    title: "getpanto.ai: a timeline"
    url: https://www.getpanto.ai/blog/cloudflare-outage
  te:
    title: "ThousandEyes: Cloudflare Outage Analysis"
    url: https://www.thousandeyes.com/blog/cloudflare-outage-analysis-november-18-2025
  kx: "news.kxz.solutions: a list of crypto front ends that were down"
