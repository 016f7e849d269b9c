# yaml-language-server: $schema=scenario.schema.json
# Mobile crowdsensing (Hu et al. 2021): edge servers buy sensing data of devices, learn on them, and are paid by a requestor.
# Keys that are not written here have the defaults of README.md in this folder.
name: crowdsensing
description: Edge servers that buy data against devices that learn
environment: feng2022
scheme: crowdsensing
seed: 1
episodes: 40
replications: 5

network:
  mec-nodes: 4                # f = 1
  devices-per-mec: 7

attacks:
  malicious-fraction: 0.1

crowdsensing:
  loss-per-value: 4           # eta xi; the other numbers of the mechanism are those of the paper
  datum-samples: 10
  forged-submissions: 2       # in each round: verified, refused
  replayed-submissions: 1

payment-game:
  leader: zero-determinant
  chi: 2
  phi: 0.1                    # at most 1/(2 + 3 chi) = 0.125
  requestor: fairness-adaptive
  first-q1: 0.3
  first-q2: 0.3

compare:
  designs: []                 # the figures of the paper, in place of a plain comparison
  defence: same               # every design gets the update check of two-layer
  accuracy-schemes: [crowdsensing, flchain, vanilla-plain]
  delay-schemes: [crowdsensing, flchain, vanilla-plain]
  delay-devices: [2, 5, 10, 20, 40]
