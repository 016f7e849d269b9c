# yaml-language-server: $schema=scenario.schema.json
# Three tasks with models of 100 kB, 5 MB and 50 MB share 12 sites. See docs/guides/plan.md.
#   twolayerchain plan unequal-tasks
name: unequal-tasks
description: Does a large task hold up a small one?

plan:
  sites: 12
  devices: 180

load:
  tasks: 3
  parameters: [25000, 1250000, 12500000]   # 4 bytes each

backbone:
  rate: 100 Mbit/s            # at which a large block occupies a site for long
