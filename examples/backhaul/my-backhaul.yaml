# twolayerchain plan my-backhaul.yaml
# The ten towns are real, but their links are invented.
description: How many shards does my backhaul need, and which failure hurts most?
backbone:
  file: links.csv
plan:
  devices: 400
  model-size: 3 MB
