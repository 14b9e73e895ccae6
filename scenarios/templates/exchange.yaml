# A small exchange. Its matching engine is in one zone, and two of five signers can move its funds.
# Try:  chokepoint run starter.yaml
#       chokepoint compare starter.yaml --against design-review
scenario: my-exchange
places: [cloud/zone-a, cloud/zone-b, cloud/zone-c]

components:
  edge: {type: cdn, hits: 0%, timeout: 5s, needs: gateway} # orders cannot be cached
  gateway:
    in: cloud # its replicas are spread over the three zones
    replicas: 6
    capacity: 100/s # each
    timeout: 2s
    needs: [ledger, engine: {only_for: trade}, node: {only_for: withdraw}]
  engine: {type: matching-engine, in: cloud/zone-a, capacity: 5000/s}
  ledger:
    type: database
    in: cloud/zone-b
    capacity: 1000/s
    standby: {in: cloud/zone-c, behind: 1s, takes: 30s}
    backup: 15min # its largest age
    restore: 2h
  node: {type: rpc}
  signers: {type: multisig, members: [key-1, key-2, key-3, key-4, key-5], quorum: 2}
  treasury: {funds: {amount: 50MUSD, released_by: signers}}

capabilities:
  trade: {needs: edge, title: trading}
  withdraw: {needs: [edge, treasury], title: withdrawing}

users:
  traders: {rate: 50/s, uses: {trade: 98%, withdraw: 2%}}

faults:
  zone-lost: {at: 20min, for: 2h, down: cloud/zone-a}

# Other designs. Write only the differences.
variants:
  safer:
    components:
      engine: {in: cloud, replicas: 3, quorum: majority}
      signers: {quorum: 3}
