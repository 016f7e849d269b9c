# The navigation of the site. An entry without a name shows the title of its page; one without a page is a heading.
items:
  - name: Overview
    href: ../README.md
  - name: All pages
    href: README.md
  - name: Tutorial
    href: tutorial.md
  - name: How-to
    items:
      - href: install.md
      - name: Compare
      - href: choose.md
      - href: explore.md
      - href: compare.md
      - href: map.md
      - href: assumptions.md
      - href: why.md
      - href: results.md
      - name: Plan
      - href: planning.md
      - href: hospitals.md
      - href: calibrate.md
      - name: Stress and check
      - href: stress.md
      - href: faults.md
      - href: swarm.md
      - href: papers.md
      - href: cluster.md
      - name: Extend
      - href: data-sets.md
      - href: write-your-own.md
      - href: write-your-own-rules.md
      - href: flower.md
      - href: write-your-own-csharp.md
      - href: write-your-own-consensus.md
      - href: ../CONTRIBUTING.md
  - name: Explanation
    items:
      - name: Designs
      - href: designs.md
      - name: Two-layer
        href: schemes/two-layer.md
      - name: FLchain
        href: schemes/flchain.md
      - name: BlockFL
        href: schemes/blockfl.md
      - name: BLADE-FL
        href: schemes/blade-fl.md
      - name: Crowdsensing
        href: schemes/crowdsensing.md
      - name: Smart contract
        href: schemes/smart-contract.md
      - name: Central server
        href: schemes/vanilla.md
      - name: Model
      - href: model.md
      - href: collection.md
      - href: mobility.md
      - href: attacks.md
      - href: privacy.md
      - href: incentives.md
      - href: chain-capacity.md
      - href: dag.md
      - name: Findings
      - href: findings/compare.md
      - href: findings/plan.md
      - href: findings/stress.md
      - name: The simulator
      - href: validation.md
      - href: benchmarks.md
      - href: architecture.md
  - name: Reference
    items:
      - href: reference/commands.md
      - href: reference/keys.md
      - href: ../topologies/README.md
      - href: reference/metrics.md
      - href: reference/result-files.md
      - href: input-files.md
      - href: games.md
      - href: reference/csharp.md
      - href: program-protocol.md
      - href: reproduce.md
      - href: ../CHANGELOG.md
