name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

env:
  DOTNET_CLI_TELEMETRY_OPTOUT: 1
  DOTNET_NOLOGO: 1

jobs:
  checks:
    name: All checks (Debian 12)
    runs-on: ubuntu-latest
    timeout-minutes: 60
    container:
      image: debian:12 # .ci/run installs Debian 12's packages, as root.
      options: --init # Reaps orphans, which would otherwise look alive to the tests that end process trees.
    steps:
      - name: Install what the actions, .NET and the tests need
        run: |
          apt-get update -qq
          DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends \
            ca-certificates curl git libatomic1 libicu72 procps
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - uses: actions/setup-node@v5
        with:
          node-version-file: .ci/package.json
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: .ci/run

  readme:
    name: README commands (${{ matrix.os }})
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    env:
      CI: "false" # With CI=true, a test whose optional tool is missing fails instead of being skipped.
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      # One step each, because PowerShell reports only the exit code of a step's last command.
      - run: dotnet run -c Release --project src/TwoLayerChainSim.Cli -- tour
      - run: dotnet test -c Release
      - run: dotnet test -c Release --filter "Category=EndToEnd&Category!=Soak&Category!~Long&Category!=Linux"
