# yaml-language-server: $schema=scenario.schema.json
# What a blockchain costs and buys: Fig. 5 of Feng et al. 2022, a city in two networks, and one compromised site.
# Close calls get many replications, and the rest a few. feng2022.yaml is the full study.
name: overview
description: Two-layer blockchain against FLchain, BlockFL and a central server
environment: feng2022         # the paper's setting, with 30 % attackers and one malfunctioning site: Fig. 5a
episodes: 10
replications: 4
learning:
  validation-samples: 10      # clean samples per site for the update check; 50 would train a good model by themselves

network:
  mec-nodes: 3
  devices-per-mec: 10

attacks:
  malicious-fraction: 0.3
  malfunctioning-mec-nodes: 1

compare:
  designs: []                 # the figures of the paper, in place of a plain comparison
  accuracy-schemes: [vanilla-ideal, two-layer, flchain, blockfl-bft]
  delay-replications: 0       # the studies below replace the built-in curves of delay
  warm-up: 2                  # in the city, nobody has a reputation at first

  trade-off:                  # the rows of the table
    Two-layer: {scheme: two-layer}
    FLchain: {scheme: flchain}
    Two-layer robust: {scheme: two-layer-robust, replications: 2}
    FLchain robust: {scheme: flchain-robust, replications: 2}
    BlockFL (PoW): {scheme: blockfl, replications: 2}
    Central robust: {scheme: central-robust, replications: 2}

  studies:
    public 5G:                # the columns of the table
      environment: public-5g
      episodes: 3
      replications: 5
      network: {mec-nodes: 100, devices-per-mec: 20}
      learning: {parameters: 1663370, operations: 12273152}
      attacks: {malfunctioning-mec-nodes: 0}
      compare: {defence: same}
    multicast:
      environment: metro-5g
      episodes: 3
      replications: 2
      network: {mec-nodes: 100, devices-per-mec: 20}
      learning: {parameters: 1663370, operations: 12273152}
      attacks: {malfunctioning-mec-nodes: 0}
      compare: {defence: same}
    a compromised site:       # that of the server; it lets one phone of 49 send -500 times its update
      metric: accuracy
      environment: metro-5g
      replications: 2
      network: {mec-nodes: 7, devices-per-mec: 7}
      learning: {model: softmax, learning-rate: 0.3, samples-per-device: 50, partition: dirichlet}
      attacks: {malicious-mec-nodes: 1, malicious-fraction: 0.02, placement: together, malfunctioning-mec-nodes: 0,
        label-attack: none, update-attack: sign-reversal, update-strength: 500, malicious-votes: true}
      compare: {defence: same}
    another compromised site:
      metric: accuracy
      environment: metro-5g
      replications: 2
      network: {mec-nodes: 7, devices-per-mec: 7}
      learning: {model: softmax, learning-rate: 0.3, samples-per-device: 50, partition: dirichlet}
      attacks: {malicious-mec-nodes: 1, malicious-fraction: 0.02, placement: spare-server, malfunctioning-mec-nodes: 0,
        label-attack: none, update-attack: sign-reversal, update-strength: 500, malicious-votes: true}
      compare: {defence: same}

    Fig. 5b:                  # only the delays that the paper states; a task uses 3 of 12 sites
      designs: [two-layer, flchain]
      axis: network.devices-per-mec=2,10,20,50
      replications: 40
      episodes: 2
      delays: stated
      learning.mode: timing-only
      flchain.transfer: separate
      network.mec-nodes: 12
      gmuc.shard-mec-nodes: 3
      attacks: {malicious-fraction: 0, malfunctioning-mec-nodes: 0}

    Fig. 5b, the others:
      designs: [blockfl-bft, vanilla-ideal]
      axis: network.devices-per-mec=2,10,20,50
      replications: 40        # BlockFL varies widely between replications
      episodes: 1
      delays: stated
      learning.mode: timing-only
      network.mec-nodes: 12
      gmuc.shard-mec-nodes: 3
      attacks: {malicious-fraction: 0, malfunctioning-mec-nodes: 0}

    100 devices per site:     # the limits of the lead
      designs: [two-layer, flchain]
      network.devices-per-mec: 100
      replications: 4
      episodes: 1
      delays: stated
      learning.mode: timing-only
      flchain.transfer: separate
      network.mec-nodes: 12
      gmuc.shard-mec-nodes: 3
      attacks: {malicious-fraction: 0, malfunctioning-mec-nodes: 0}

    another reading of FLchain (model sent once):
      designs: [two-layer, flchain]
      network.devices-per-mec: 50
      replications: 4
      episodes: 1
      delays: stated
      learning.mode: timing-only
      flchain.transfer: block
      network.mec-nodes: 12
      gmuc.shard-mec-nodes: 3
      attacks: {malicious-fraction: 0, malfunctioning-mec-nodes: 0}

    only the task's 3 sites:  # FLchain then has no other sites to send its model to
      designs: [two-layer, flchain]
      network.devices-per-mec: 50
      replications: 4
      episodes: 1
      delays: stated
      learning.mode: timing-only
      flchain.transfer: separate
      attacks: {malicious-fraction: 0, malfunctioning-mec-nodes: 0}
