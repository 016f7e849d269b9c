# yaml-language-server: $schema=scenario.schema.json
# The same phones train a second model after the first. See docs/evidence/findings/incentives.md.
#   twolayerchain compare second-task
name: second-task
description: What do the reputations from one task buy the next?
environment: metro-5g
episodes: 12                  # of both tasks together
replications: 4

network:
  mec-nodes: 8
  devices-per-mec: 10

load:
  task-episodes: 6

attacks:
  malicious-fraction: 0.3

compare:
  defence: same               # every design gets the update check of two-layer
  target-accuracy: [0.8]
  delay-replications: 0
  variants:
    Two-layer: {scheme: two-layer}
    Honest at first: {scheme: two-layer, attacks.first-episode: 7}
    New names: {scheme: two-layer, attacks.whitewashing: true}
    FLchain: {scheme: flchain}
