# The ids that version 0.4 gives to findings, with a design for each kind of id. Never change an id here.
# A design is merged into `common`. `fingerprints` are the ids that SARIF has too.
common:
  scenario: shop
  places: [eu/a, eu/b, eu/c]
  capabilities: {buy: web}
  users: {people: {rate: 5/s, uses: buy}}
cases:
  single parts:
    design:
      components:
        web: {in: eu, needs: [db, tax, registry: {only_for: startup}]}
        db: {type: database, in: eu/a, no_backup: true}
        tax: {type: external}
        registry: {}
      faults: {both: {every: 1y, for: 10min, down: [web/0, tax]}}
    ids: ["component:db", "component:tax", "data", "fault:both", "gray", "inherent:eu", "inherent:web", "place:eu/a",
          "start:registry"]
    fingerprints: ["component:db", "component:tax", "fault:both", "place:eu/a", "start:registry"]
  stores without a stated backup:
    design:
      components:
        web: {in: eu, needs: [db, logs, orders]}
        db: {type: database, in: eu/a}
        logs: {type: database, in: eu/a, backup: 1h}
        orders: {type: database, in: eu/a, backup: 24h}
    ids: ["component:db", "component:logs", "component:orders", "data", "data/db", "data/orders", "gray", "inherent:eu",
          "inherent:web", "place:eu/a"]
    fingerprints: ["component:db", "component:logs", "component:orders", "place:eu/a"]
  providers of an imported design:
    design:
      components: {web: {in: eu, needs: [payment, files]}, payment: {type: external}, files: {in: eu, service: aws/s3}}
      origins: {web: {file: main.tf, line: 1, type: terraform/aws_instance}}
    ids: ["data", "gray", "inherent:eu", "inherent:files", "inherent:web", "service:payment"]
    fingerprints: ["service:payment"]
  shared parts:
    design:
      components:
        web: {in: eu, needs: [api, consul], software: runtime}
        api: {in: eu, needs: consul, software: runtime}
        consul: {in: eu, replicas: 3, quorum: majority}
    ids: ["gray", "gray:consul", "inherent:api", "inherent:eu", "inherent:web", "shared:consul", "software:runtime"]
    fingerprints: ["shared:consul", "software:runtime"]
  an optional need with a long timeout:
    design:
      components:
        web: {in: eu, needs: [tips: {optional: true, timeout: 30s}]}
        tips: {in: eu, health_check: {disabled: true}}
    ids: ["cascade:tips", "gray", "inherent:eu", "inherent:web", "place:eu/a"]
    fingerprints: ["cascade:tips", "place:eu/a"]
  default timeouts:
    design:
      components: {web: {in: eu, needs: [tips: {optional: true}]}, tips: {in: eu, health_check: {disabled: true}}}
    ids: ["gray", "inherent:eu", "inherent:web", "timeouts"]
    fingerprints: []
  slow zones:
    design:
      components:
        web: {in: eu, needs: [api: {calls: 5x}]}
        api: {in: eu, replicas: 3}
    ids: ["gray", "gray:api", "gray:zones", "inherent:api", "inherent:eu", "inherent:web"]
    fingerprints: []
  endless waits:
    design:
      components:
        web: {in: eu, threads: 20, takes: 10ms, needs: [api: {only_for: buy, timeout: 1h}]}
        api: {in: eu}
      capabilities: {buy: web, browse: web}
      users: {people: {rate: 5/s, uses: buy}, visitors: {rate: 5/s, uses: browse}}
    ids: ["component:api", "component:web", "endless-waits", "gray", "inherent:api", "inherent:eu", "inherent:web", "place:eu/a"]
    fingerprints: ["component:api", "component:web", "endless-waits", "place:eu/a"]
  data without a backup:
    design:
      components: {web: {in: eu, needs: db}, db: {type: database, in: eu/a, no_backup: true}}
      capabilities: {buy: {needs: web, slo: {target: 99%, rpo: 1h}}}
    ids: ["component:db", "data:db", "gray", "inherent:eu", "inherent:web", "place:eu/a"]
    fingerprints: ["component:db", "data:db", "place:eu/a"]
  surges:
    design:
      components: {web: {in: eu, replicas: 3, capacity: 2/s}}
    ids: ["component:web", "gray", "inherent:eu", "inherent:web", "place:eu/a", "surge:people"]
    fingerprints: ["component:web", "place:eu/a", "surge:people"]
  joint surges:
    design:
      components: {web: {in: eu, replicas: 3, capacity: 5.6/s}}
      users: {people: {rate: 5/s, uses: buy}, partners: {rate: 5/s, uses: buy}}
    ids: ["gray", "inherent:eu", "inherent:web", "surge"]
    fingerprints: ["surge"]
  too slow although nothing fails:
    design:
      components: {web: {in: eu, takes: 300ms}}
      capabilities: {buy: {needs: web, slo: {target: 99%, p95: 200ms}}}
    ids: ["gray", "inherent:eu", "inherent:web", "nothing"]
    fingerprints: ["nothing"]
  gray failures:
    design:
      components:
        web: {in: eu, needs: [db, api], threads: 5, timeout: 1s}
        api: {in: eu, replicas: 3}
        db: {type: database, in: eu/a, standby: eu/b}
      users: {people: {rate: 50/s, uses: buy}}
    ids: ["component:db", "data", "gray", "gray:db", "gray:web", "inherent:api", "inherent:eu", "inherent:web", "place:eu/a"]
    fingerprints: ["component:db", "place:eu/a"]
  nodes:
    design:
      components:
        web: {in: eu/b, replicas: 3, startup: 5min, scheduling: {moves_after: 6min}, needs: [api, jobs, mail]}
        api: {in: eu/a, replicas: 2, scheduling: {node: node-7}}
        jobs: {in: eu, replicas: 3, scheduling: {apart: true, disruption_budget: 0}}
        mail: {in: eu, replicas: 3, startup: 5min, scheduling: {apart: true, disruption_budget: 1}, rollout: {max_unavailable: 100%, max_surge: 0}}
    ids: ["drain:jobs", "drain:web", "gray", "inherent:api", "inherent:eu", "inherent:jobs", "inherent:mail", "inherent:web",
          "node:node-7", "place:eu/a", "place:eu/b", "shared-node:web", "update:mail"]
    fingerprints: ["drain:jobs", "node:node-7", "place:eu/a", "place:eu/b", "update:mail"]
  funds:
    design:
      components:
        web: {in: eu}
        board: {quorum: 1, members: [ann, bob]}
        vault: {funds: {amount: 1MUSD, released_by: board}}
        other-board: {quorum: 2, members: [eve, joe, kim]}
        reserve: {funds: {amount: 1MUSD, released_by: other-board}}
    ids: ["exploit:reserve", "exploit:vault", "gray", "inherent:eu", "inherent:web", "theft:board", "theft:other-board"]
    fingerprints: ["exploit:reserve", "exploit:vault", "theft:board", "theft:other-board"]
  a council behind another:
    design:
      components:
        web: {in: eu}
        page: {}
        signers: {quorum: 2, members: [ann: {needs: page}, bob: {needs: page}, eve]}
        board: {quorum: 1, members: [signers]}
        vault: {funds: {amount: 1MUSD, released_by: board}}
    ids: ["exploit:vault", "gray", "inherent:eu", "inherent:web", "theft:signers"]
    fingerprints: ["exploit:vault", "theft:signers"]
  a verifier that trusts its nodes:
    design:
      components:
        web: {in: eu}
        nodes: {members: [one, two, three], quorum: {need: 3, shrinks: true}}
        verifiers: {members: [only: {needs: nodes}], quorum: 1}
        adapter: {funds: {amount: 1MUSD, released_by: verifiers}}
    ids: ["exploit:adapter", "gray", "inherent:eu", "inherent:web", "theft:verifiers"]
    fingerprints: ["exploit:adapter", "theft:verifiers"]
  two thefts from one council:
    design:
      components:
        web: {in: eu}
        board: {quorum: 2, members: [ann, bob, eve]}
        guards: {quorum: 1, members: [joe]}
        both: {quorum: 2, members: [board, guards]}
        vault: {funds: {amount: 1MUSD, released_by: board}}
        reserve: {funds: {amount: 1MUSD, released_by: both}}
    ids: ["exploit:reserve", "exploit:vault", "gray", "inherent:eu", "inherent:web", "theft:board", "theft:board:2"]
    fingerprints: ["exploit:reserve", "exploit:vault", "theft:board", "theft:board:2"]
  lost protections:
    baseline:
      components:
        web: {in: eu, replicas: 6, needs: db, rollout: {over: 10min, canary: {share: 1%, watch: 1min}}}
        db: {type: database, in: eu/a, backup: 5min}
    design:
      components: {web: {in: eu, replicas: 6, needs: db}, db: {type: database, in: eu/a}}
    ids: ["backup:db", "component:db", "data", "gray", "inherent:eu", "inherent:web", "place:eu/a", "release:web"]
    fingerprints: ["backup:db", "component:db", "place:eu/a", "release:web"]
  a workload without replicas:
    file: shop.yaml
    baseline: |
      {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 2, template: {metadata: {labels: {app: web}}, spec: {containers: [{image: web}]}}}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer, selector: {app: web}}}
      ---
      {apiVersion: apps/v1, kind: Deployment, metadata: {name: admin}, spec: {template: {spec: {containers: [{image: admin}]}}}}
    design: |
      {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 0, template: {metadata: {labels: {app: web}}, spec: {containers: [{image: web}]}}}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer, selector: {app: web}}}
      ---
      {apiVersion: apps/v1, kind: Deployment, metadata: {name: admin}, spec: {template: {spec: {containers: [{image: admin}]}}}}
    ids: ["component:admin", "place:zone-1", "stopped:web"]
    fingerprints: ["component:admin", "place:zone-1", "stopped:web"]
  a balancer without targets:
    file: main.tf
    baseline: |
      resource "aws_elb" "front" {
        availability_zones = ["eu-west-1a", "eu-west-1b"]
        instances          = [aws_instance.web.id]
      }
      resource "aws_instance" "web" { availability_zone = "eu-west-1a" }
    design: |
      resource "aws_elb" "front" { availability_zones = ["eu-west-1a", "eu-west-1b"] }
      resource "aws_instance" "web" { availability_zone = "eu-west-1a" }
    ids: ["component:web", "gray", "inherent:aws/eu-west-1", "inherent:front-lb", "place:aws/eu-west-1/eu-west-1a",
          "targets:front-lb"]
    fingerprints: ["component:web", "place:aws/eu-west-1/eu-west-1a", "targets:front-lb"]
