#!/usr/bin/env bash
# Checks that small studies give the same CSV files, byte for byte, on this machine (linux-x64), under Wine (win-x64)
# and under qemu-user (linux-arm64). On Debian 12 it needs:
#   apt-get install wine wine64 qemu-user libc6-arm64-cross libstdc++6-arm64-cross
# Usage: compare.sh [FOLDER]. The builds, results and logs stay in FOLDER, by default output/platforms.
set -euo pipefail
root=$(realpath "$(dirname "$0")/../..")
work=$(realpath -m "${1:-$root/output/platforms}")
arm_libraries=/usr/aarch64-linux-gnu
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1

small="--sites 4 --devices 12 --episodes 2 --replications 2 --threads 1 --progress off"
trained="--set learning.samples-per-device=20 --set learning.test-samples=100"
timed="--set learning.mode=timing-only"
declare -A studies=(
    [attack]="run $trained --attackers 25% --non-iid"
    [privacy]="run $trained --designs central --set privacy.group=4 --set privacy.noise=gaussian"
    [designs]="compare $timed --environment public-5g"
    [backhaul]="sweep $timed --axis backhaul=10Mbit/s,1Gbit/s"
)

check_tools() {
    if ! hash wine qemu-aarch64 || [ ! -e "$arm_libraries/lib/libstdc++.so.6" ]; then
        echo "error: Wine, qemu-user or its Arm libraries are missing; the header of $0 lists the packages" >&2
        exit 2
    fi
}

# .NET needs OpenSSL, which has no cross package. Separate package lists leave this machine's architectures unchanged.
fetch_arm_openssl() (
    mkdir -p "$work/openssl/lists/partial"
    cd "$work/openssl"
    rm -f ./*.deb
    options=(-qq -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o "Dir::State::Lists=$PWD/lists"
        -o Dir::State::status=/dev/null -o "Dir::Cache=$PWD")
    apt-get "${options[@]}" update
    apt-get "${options[@]}" download libssl3
    dpkg-deb --extract libssl3_*.deb .
)

# The tool's package runs its portable code on other kinds of machines, so nothing is compiled ahead of time.
publish() {
    local system=$1
    dotnet publish "$root/src/TwoLayerChainSim.Cli" -c Release -r "$system" --self-contained -v quiet \
        -p:PublishReadyToRun=false --artifacts-path "$work/build" -o "$work/$system/program"
}

run_program() {
    local system=$1
    shift
    case $system in
        linux-x64) program/twolayerchain "$@" ;;
        win-x64) WINEPREFIX="$work/wine" WINEDEBUG=-all wine program/twolayerchain.exe "$@" ;;
        # qemu-user may not notice code that .NET changes through a second mapping of its memory.
        linux-arm64)
            DOTNET_EnableWriteXorExecute=0 qemu-aarch64 -L "$arm_libraries" \
                -E "LD_LIBRARY_PATH=$work/openssl/usr/lib/aarch64-linux-gnu" program/twolayerchain "$@"
            ;;
    esac
}

# Runs all studies, and lists the hashes of their CSV files in hashes.txt.
run_studies() (
    system=$1
    cd "$work/$system"
    rm -rf results
    for name in "${!studies[@]}"; do
        read -ra words <<<"${studies[$name]} $small"
        if ! run_program "$system" "${words[@]}" --output "results/$name" </dev/null >"$name.log" 2>&1 ||
            [ ! -s "results/$name/metrics.csv" ]; then
            echo "error: the study '$name' failed on $system; see $PWD/$name.log" >&2
            exit 1
        fi
    done
    find results -name '*.csv' -exec sha256sum {} + | sort -k 2 >hashes.txt
)

check_tools
fetch_arm_openssl
publish linux-x64
run_studies linux-x64
status=0
for system in win-x64 linux-arm64; do
    publish "$system"
    run_studies "$system"
    if diff "$work/linux-x64/hashes.txt" "$work/$system/hashes.txt"; then
        echo "$system: all $(wc -l <"$work/$system/hashes.txt") CSV files equal those of linux-x64"
    else
        echo "error: the files above differ between linux-x64 and $system in $work" >&2
        status=1
    fi
done
exit $status
