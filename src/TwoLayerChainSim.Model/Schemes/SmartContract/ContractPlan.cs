using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Schemes.World;

namespace TwoLayerChainSim.Model.Schemes.SmartContract;

/// <summary>What follows from the settings of the scheme before it runs: counts, costs, trust and conflicts.</summary>
internal static class ContractPlan
{
    // Simulation events, counted in fault-free runs.
    private const double EventsPerTrainer = 12;
    private const double EventsPerFetchOfServer = 3;
    private const double EventsPerFetchOfScorer = 7.5;

    private const long MaxTransactionBits = 8 * 128 * 1024;
    private const long MaxTransactionGas = 1 << 24;
    private const string SizeLimit = "go-ethereum accepts at most 128 KiB";
    private const string GasCap = "EIP-7825 allows 16,777,216 gas";
    private const string PayloadKey = "smart-contract.payload";

    public static UpdateCounts CountUpdates(WorldOptions world, SchemeOptions schemes)
    {
        var updates = UpdateCounts.CollectByTask(world, limit: CountTrainers(world, schemes.SmartContract));
        return updates with { Aggregated = schemes.SmartContract.CountKept(updates.Aggregated) };
    }

    public static double EstimateEvents(EpisodePlan plan)
    {
        var world = plan.World;
        var trainers = CountUpdates(world, plan.Schemes).Trained;
        var (servers, scorers) = GetMajorities(world, plan.Schemes);
        return EpisodeCost.Transfers(plan) + ((double)world.Tasks * trainers
            * (EventsPerTrainer + (EventsPerFetchOfServer * servers) + (EventsPerFetchOfScorer * scorers)));
    }

    public static Trust GetTrust(WorldOptions world, SchemeOptions schemes)
    {
        var servers = world.CellsPerTask == 1 ? "the server" : "most servers";
        return new Trust(
            schemes.SmartContract.HasScoring ? $"{servers}, most scorers" : servers,
            IncludesSingleNode: world.CellsPerTask == 1)
        {
            ChecksByMajority = true,
        };
    }

    public static Majorities GetMajorities(WorldOptions world, SchemeOptions schemes) => new(
        Servers: world.CellsPerTask, Scorers: schemes.SmartContract.Scorers ?? CountUpdates(world, schemes).Trained);

    /// <summary>Returns the reason why the scheme cannot run; null if it can.</summary>
    public static SettingConflict? FindConflict(EpisodePlan plan)
    {
        var options = plan.Schemes.SmartContract;
        var devices = plan.World.DeviceCount / plan.World.Tasks;
        if (2 * options.CommitteeSize > devices)
        {
            return new SettingConflict(
                ["smart-contract.scorers"],
                $"the next committee is elected from the trainers, and a task has only {devices} devices",
                Allowed: $"at most {devices / 2}, or all");
        }

        var (largest, content, key, remedy) = ListCalls(plan).MaxBy(planned => planned.Call.Gas)!;
        return largest.Gas <= options.GasLimit
            ? null
            : new SettingConflict(
                ["smart-contract.gas-limit", key],
                $"one {largest.Function} transaction{content} would cost {FormatGas(largest.Gas)} gas, "
                    + "more than a block holds",
                Allowed: $"at least {largest.Gas}, {(key == PayloadKey ? "" : "or ")}{remedy}");
    }

    /// <summary>Describes the costliest transaction that Ethereum would refuse; null if there is none.</summary>
    /// <remarks>It is no error, because a private chain can have other limits.</remarks>
    public static (string Key, string Text)? FindWarning(EpisodePlan plan)
    {
        foreach (var (call, _, key, remedy) in ListCalls(plan).OrderByDescending(planned => planned.Call.Gas))
        {
            var limits = (call.SizeBits > MaxTransactionBits, call.Gas > MaxTransactionGas) switch
            {
                (true, true) => $"{SizeLimit}, and {GasCap}",
                (true, false) => SizeLimit,
                (false, true) => GasCap,
                _ => null,
            };
            if (limits is not null)
            {
                return (key, $"Ethereum would refuse the {call.Function} transaction of {FormatSize(call.SizeBits)} "
                    + $"and {FormatGas(call.Gas)} gas: {limits}. Use {remedy}.");
            }
        }

        return null;
    }

    /// <summary>Lists the calls that can be the largest. Start and end cost less than a server's vote.</summary>
    private static PlannedCall[] ListCalls(EpisodePlan plan)
    {
        var options = plan.Schemes.SmartContract;
        var updateBits = plan.World.Compression.SizeBits(plan.ParameterCount);
        var modelBits = ChainOptions.ModelBits(plan.ParameterCount);
        var scored = options.HasScoring ? CountUpdates(plan.World, plan.Schemes).Trained : 0;
        var onChain = options.Payload == ContractPayload.Storage ? "in contract storage" : "as calldata";
        return
        [
            Describe(ContractCall.CreateSubmit(options.Payload, updateBits), updateBits, "smart-contract.update-gas"),
            Describe(ContractCall.CreateAggregate(options.Payload, modelBits), modelBits, "smart-contract.round-gas"),
            new(ContractCall.CreateScore(scored), $" for {scored} updates", "smart-contract.scorers",
                "fewer updates (collection.sample)"),
        ];

        PlannedCall Describe(ContractCall minimal, long bits, string gasKey)
        {
            var call = minimal.ApplyGas(options);
            var isDueToContract = call.Gas > 2 * minimal.Gas && call.SizeBits <= MaxTransactionBits;
            return options.Payload == ContractPayload.Hash || isDueToContract
                ? new(call, string.Empty, gasKey, $"a lower {gasKey}")
                : new(call, $" with {FormatSize(bits)} {onChain}", PayloadKey,
                    $"a smaller model, or {PayloadKey}: hash");
        }
    }

    /// <summary>Returns the number of a task's identities that are not in the committee.</summary>
    private static int CountTrainers(WorldOptions world, SmartContractOptions options) => Math.Max(
        0, Rounding.Nearest(UpdateCounts.CountDevicesPerCell(world) * world.CellsPerTask) - options.CommitteeSize);

    private static string FormatGas(long gas) => gas switch
    {
        >= 1_000_000_000 => FormattableString.Invariant($"{gas / 1e9:#,0.#} billion"),
        >= 1_000_000 => FormattableString.Invariant($"{gas / 1e6:0.#} million"),
        _ => FormattableString.Invariant($"{gas:N0}"),
    };

    private static string FormatSize(long bits) => bits >= 8e6
        ? FormattableString.Invariant($"{bits / 8e6:0.#} MB")
        : FormattableString.Invariant($"{bits / 8e3:0.#} kB");

    /// <summary>A call with the words for its content, the key that makes it large, and a way to shrink it.</summary>
    private sealed record PlannedCall(ContractCall Call, string Content, string Key, string Remedy);
}
