#!/usr/bin/env bash
# Asks a release and this checkout the same seeded random questions, and lists what a user's script would lose.
# Usage: compare.sh [VERSION [QUESTIONS]]. The defaults are the last release and 40 questions.
# It needs the git history and a Python with numpy. The release is built once, into output/releases/VERSION.
set -euo pipefail
cd "$(dirname "$0")/../.."
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1

commits=tests/TwoLayerChainSim.Tests/Data/released/commits.txt
version=${1:-$(awk 'END { print $1 }' "$commits")}
commit=$(awk -v version="$version" '$1 == version { print $2 }' "$commits")
if [ -z "$commit" ]; then
    echo "error: $commits has no version '$version'; allowed: $(cut -d ' ' -f 1 "$commits" | xargs)" >&2
    exit 2
fi

release=$PWD/output/releases/$version
if [ ! -d "$release" ]; then
    # The source lies outside the checkout, so that it gets none of today's build settings.
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    git archive "$commit" | tar -x -C "$work"
    dotnet build "$work/src/TwoLayerChainSim.Cli" -c Release -p:NativeCode=true -v quiet -o "$work/program"
    mkdir -p "$(dirname "$release")"
    mv "$work/program" "$release"
fi

TLC_RELEASE=$release/twolayerchain.dll TLC_QUESTIONS=${2:-40} \
    dotnet test tests/TwoLayerChainSim.Tests -c Release --filter Category=Release
