# A token bridge. Its only verifier believes one RPC provider, and a multisig can replace its code.
# Try:  chokepoint run starter.yaml
#       chokepoint compare starter.yaml --against design-review
scenario: my-bridge

components:
  provider-a: {type: rpc}
  verifiers: # they confirm deposits on the other chain
    members: [first: {needs: provider-a}]
    quorum: 1
  admins: {type: multisig, members: [key-1, key-2, key-3, key-4, key-5], quorum: 3}
  escrow:
    type: bridge
    funds: {amount: 100MUSD, released_by: verifiers, controlled_by: admins}

capabilities:
  transfer: {needs: escrow, title: bridging}

users:
  holders: {rate: 1/s, uses: transfer}

faults:
  provider-lies: {at: 20min, for: 1h, lying: provider-a}
  forged-message: {at: 25min, robbed: escrow}

# Other designs. Write only the differences.
variants:
  three-verifiers: # two must agree, and each asks another provider
    components:
      provider-b: {type: rpc}
      provider-c: {type: rpc}
      verifiers:
        members: {second: {needs: provider-b}, third: {needs: provider-c}}
        quorum: 2
