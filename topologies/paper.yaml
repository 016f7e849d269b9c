# yaml-language-server: $schema=scenario.schema.json
# Fig. 5 of Feng et al. 2022, as the first question of the tour. Close calls get many replications, and the rest a few.
name: paper
description: Accuracy by episode and delay by devices, as in Fig. 5 of Feng et al.
environment: feng2022         # with 30 % attackers and one malfunctioning site: Fig. 5a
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
  answer: paper               # the verdict is about Fig. 5
  accuracy-schemes: [vanilla-ideal, two-layer, flchain, blockfl-bft]
  delay-replications: 0       # the studies below replace the built-in curves of delay

  studies:                    # nobody attacks, a task uses 3 of 12 sites, and FLchain sends the decided model again
    Fig. 5b:                  # only the delays that the paper states
      designs: [two-layer, flchain, blockfl-bft, vanilla-ideal]
      axis: network.devices-per-mec=2,10,20,50
      replications: 60        # BlockFL varies widely between replications
      episodes: 1
      delays: stated
      learning.mode: timing-only
      flchain.transfer: separate
      network.mec-nodes: 12
      gmuc.shard-mec-nodes: 3
      attacks: {malicious-fraction: 0, malfunctioning-mec-nodes: 0}

    Fig. 5b, 100 devices:
      designs: [two-layer, flchain, blockfl-bft, vanilla-ideal]
      axis: network.devices-per-mec=100
      replications: 20
      episodes: 1
      delays: stated
      learning.mode: timing-only
      flchain.transfer: separate
      network.mec-nodes: 12
      gmuc.shard-mec-nodes: 3
      attacks: {malicious-fraction: 0, malfunctioning-mec-nodes: 0}

    all delays:               # the limits of the lead
      designs: [two-layer, flchain]
      network.devices-per-mec: 50
      replications: 4
      episodes: 1
      delays: all
      learning.mode: timing-only
      flchain.transfer: separate
      network.mec-nodes: 12
      gmuc.shard-mec-nodes: 3
      attacks: {malicious-fraction: 0, malfunctioning-mec-nodes: 0}

    FLchain's model sent once:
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
      replications: 8
      episodes: 1
      delays: stated
      learning.mode: timing-only
      flchain.transfer: separate
      attacks: {malicious-fraction: 0, malfunctioning-mec-nodes: 0}
