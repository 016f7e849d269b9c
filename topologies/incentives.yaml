# yaml-language-server: $schema=scenario.schema.json
# The Stackelberg game sets prices and clock speeds, and the reputation contract admits devices.
# See docs/model/incentives.md.
#   twolayerchain run incentives
name: incentives
description: Who works how fast, and who is paid?

environment: metro-5g
episodes: 8
replications: 4
incentive: joint
budget: enough                  # or tokens per episode

network:
  mec-nodes: 4
  devices-per-mec: 10

learning:
  parameters: 1663370         # times for the convolutional network of McMahan et al. 2017
  operations: 12273152
  partition: quantity-skew      # devices have unequal numbers of samples

devices:
  energy-coefficient: 1e-28     # the papers' law: the energy of a cycle grows with the square of the frequency

contract:
  block-reward: 0.05            # in the order of a device's pay for training
  relay-reward: 0.01            # per megabyte

attacks:
  malicious-fraction: 0.2
