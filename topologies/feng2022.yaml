# yaml-language-server: $schema=scenario.schema.json
# The full study: Fig. 5a (accuracy against episode) and Fig. 5b (delay against devices per MEC node) of
# Feng et al. 2022, "Two-Layered Blockchain Architecture for Federated Learning over the Mobile Edge Network".
# Keys that are not written here have the defaults of README.md in this folder.
name: feng2022
description: Two-layer blockchain against FLchain, BlockFL and vanilla FL
environment: feng2022         # t = 0.1 s to store a block, N(2t, 1.1t) between MEC nodes, N(0.5t, 0.25t) over D2D
seed: 1
episodes: 30
replications: 3

network:
  mec-nodes: 3                # f = 0: claims about Byzantine MEC nodes need at least 4
  devices-per-mec: 10

radio:
  bs-power: 43 dBm
  device-power: 23 dBm

attacks:
  malicious-fraction: 0.3     # devices that tamper with labels; the paper gives no number
  malfunctioning-mec-nodes: 1 # in each episode, drawn anew

compare:
  designs: []                 # the figures of the paper, in place of a plain comparison
  defence: same               # every design gets the update check of two-layer
  accuracy-schemes: [vanilla-ideal, two-layer, flchain, blockfl-pow, blockfl-bft]
  delay-schemes: [two-layer, flchain, blockfl-pow, blockfl-bft, vanilla-ideal]
  delay-devices: [2, 5, 10, 20, 30, 50]
  delay-mec-nodes: 12         # the paper gives no number; a task needs 3 of them, so that sharding can act
  city-sites: [4, 16, 48, 100] # a city that grows by sites ...
  city-devices: 20            # ... with this many phones at each
  delay-replications: 4
  delay-episodes: 2
  warm-up: 2                  # the first episodes are not typical: nobody has a reputation yet
  paper-episodes: 10          # one figure of accuracy ...
  stated-delays: true         # ... and one of delay under the paper's conditions ...
  partition: dirichlet        # ... and everything else with all delays and non-IID data
  what-if:                    # two of the alternatives with which compare --assumptions finds the lead gone
    one mean per site: {two-layer.cross-chain: aggregate}
    100 Mbit/s between sites: {backbone.rate: 100 Mbit/s}

  trade-off:                  # the rows of the answer's table; the verdict compares the first two pairs
    Two-layer: {scheme: two-layer}
    FLchain: {scheme: flchain}
    Two-layer robust: {scheme: two-layer-robust}
    FLchain robust: {scheme: flchain-robust}
    BlockFL (PoW): {scheme: blockfl-pow}   # BLADE-FL and BlockFL (BFT) take too long to simulate at this size
    Central robust: {scheme: central-robust}

  studies:                    # its columns: the largest city in two networks, and a small attack
    public 5G:                # with the convolutional network of FedAvg, 6.65 MB
      environment: public-5g
      episodes: 3
      learning: {parameters: 1663370, operations: 12273152}
    multicast:
      environment: metro-5g
      episodes: 3
      learning: {parameters: 1663370, operations: 12273152}
    one bad site:             # the server's MEC node lets one phone of 49 send -500 times its update
      metric: accuracy
      environment: metro-5g
      episodes: 10
      network: {mec-nodes: 7, devices-per-mec: 7}
      learning: {model: softmax, learning-rate: 0.3, samples-per-device: 50, validation-samples: 10}
      attacks:
        malicious-mec-nodes: 1
        malicious-fraction: 0.02
        placement: together
        label-attack: none
        update-attack: sign-reversal
        update-strength: 500
        malicious-votes: true
        malfunctioning-mec-nodes: 0
