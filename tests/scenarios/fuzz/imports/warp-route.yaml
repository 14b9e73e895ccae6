ethereum:
  type: collateral
  owner: "0xe1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1"
  proxyAdmin: {owner: "0xe2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2"}
  interchainSecurityModule:
    type: staticAggregationIsm
    threshold: 2
    modules:
      - {type: pausableIsm, owner: "0xe3e3e3e3e3e3e3e3e3e3e3e3e3e3e3e3e3e3e3e3"}
      - type: defaultFallbackRoutingIsm
        owner: "0xe3e3e3e3e3e3e3e3e3e3e3e3e3e3e3e3e3e3e3e3"
        domains:
          base: {type: messageIdMultisigIsm, threshold: 2, validators: ["0xa1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1", "0xa2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2", "0xa3a3a3a3a3a3a3a3a3a3a3a3a3a3a3a3a3a3a3a3"]}
base:
  type: synthetic
  owner: "0xe1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1"
  interchainSecurityModule:
    type: amountRoutingIsm
    lowerIsm: {type: trustedRelayerIsm, relayer: "0xa1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1"}
    upperIsm: "0x0000000000000000000000000000000000000000"
