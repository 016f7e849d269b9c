# The navigation of the site. An entry without a name shows the title of its page; one without a page is a heading.
items:
  - name: Overview
    href: ../README.md
  - name: All pages
    href: README.md
  - href: install.md
  - name: Tutorial
    href: tutorial.md
  - href: recipes.md
  - name: Guides
    items:
      - href: guides/compare.md
      - href: guides/variant.md
      - href: guides/plan.md
      - href: guides/stress.md
      - href: guides/explore.md
      - href: guides/why.md
      - href: guides/assumptions.md
      - href: guides/results.md
      - href: guides/table.md
      - href: guides/hospitals.md
      - href: guides/calibrate.md
      - href: guides/cluster.md
  - name: Extending
    items:
      - href: extending/python.md
      - href: extending/device-rules.md
      - href: extending/flower.md
      - href: extending/csharp.md
      - href: extending/consensus.md
      - href: ../CONTRIBUTING.md
  - name: Model
    items:
      - href: model/overview.md
      - href: model/sites.md
      - href: model/devices.md
      - href: model/chains.md
      - href: model/transactions.md
      - href: model/attacks.md
      - href: model/faults.md
      - href: model/privacy.md
      - href: model/incentives.md
      - name: Designs
      - href: model/designs.md
      - name: Two-layer
        href: model/designs/two-layer.md
      - name: FLchain
        href: model/designs/flchain.md
      - name: BlockFL
        href: model/designs/blockfl.md
      - name: BLADE-FL
        href: model/designs/blade-fl.md
      - name: Crowdsensing
        href: model/designs/crowdsensing.md
      - name: Smart contract
        href: model/designs/smart-contract.md
      - name: Central server
        href: model/designs/central-server.md
      - name: Baselines
        href: model/designs/baselines.md
  - name: Evidence
    items:
      - href: evidence/findings/paper.md
      - href: evidence/findings/cost.md
      - href: evidence/findings/compare.md
      - href: evidence/findings/incentives.md
      - href: evidence/findings/plan.md
      - href: evidence/findings/stress.md
      - href: evidence/findings/privacy.md
      - href: evidence/validation.md
      - href: reproduce.md
      - href: evidence/speed.md
  - name: Reference
    items:
      - href: reference/commands.md
      - href: reference/studies.md
      - href: reference/plan.md
      - href: reference/stress.md
      - href: reference/attack-suite.md
      - href: reference/keys.md
      - href: ../topologies/README.md
      - href: reference/answers.md
      - href: reference/metrics.md
      - href: reference/result-files.md
      - href: reference/ledger.md
      - href: reference/input-files.md
      - href: games.md
      - href: reference/csharp.md
      - href: reference/program-protocol.md
      - href: reference/architecture.md
      - href: ../CHANGELOG.md
