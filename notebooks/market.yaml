scenario: market
title: Six venues and their providers
about: An invented market for the lesson market.ipynb. All names and rates are made up.

places: [cloud-a, cloud-b, own-hall]

types:
  service: {capacity: 100/s}

components:
  cdn: {type: external} # delivers web pages
  rpc-one: {type: external, in: cloud-a} # connects venues to a blockchain
  rpc: {members: [rpc-one], quorum: 1} # the answer of one member is enough

  broker: {in: cloud-a, needs: cdn}
  exchange: {in: cloud-a, needs: cdn}
  swap: {in: cloud-b, needs: [cdn, rpc]}
  lender: {in: cloud-b, needs: [cdn, rpc]}
  wallet: {in: own-hall, needs: rpc}
  bank: {in: own-hall}

capabilities: # one for each venue
  buy-shares: {needs: broker}
  buy-coins: {needs: exchange}
  swap-tokens: {needs: swap}
  borrow: {needs: lender}
  send-tokens: {needs: wallet}
  pay: {needs: bank}

faults:
  cloud-a-fails: {every: 1y, for: 6h, down: cloud-a}
  rpc-one-fails: {every: 0.25y, for: 1h, down: rpc-one}

variants:
  same-cloud:
    components:
      rpc-two: {type: external, in: cloud-a}
      rpc: {members: [rpc-one, rpc-two]}
    faults:
      rpc-two-fails: {every: 0.25y, for: 1h, down: rpc-two}
  other-cloud:
    places: [cloud-a, cloud-b, cloud-c, own-hall]
    components:
      rpc-two: {type: external, in: cloud-c}
      rpc: {members: [rpc-one, rpc-two]}
    faults:
      rpc-two-fails: {every: 0.25y, for: 1h, down: rpc-two}
      cloud-c-fails: {every: 1y, for: 6h, down: cloud-c}
