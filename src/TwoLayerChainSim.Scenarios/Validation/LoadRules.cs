using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Scenarios.Validation;

/// <summary>
/// The checks that relate several keys when learning tasks share the MEC nodes (<c>load.tasks</c> above 0).
/// </summary>
/// <param name="failed">The keys whose values are invalid.</param>
internal sealed class LoadRules(ResolvedScenario scenario, IReadOnlySet<string> failed, DiagnosticList diagnostics)
    : Rules(scenario, failed, diagnostics)
{
    private const string Tasks = "load.tasks";

    public override void Check()
    {
        var world = Settings.World;
        Demand(
            world.Load.Parameters.Length <= Math.Max(1, world.Load.Tasks), key: Flag.TaskSizesKey,
            problem: $"{Tasks} is {GetYaml(Tasks)}",
            allowed: $"at most one size per task; add --tasks {world.Load.Parameters.Length}", Tasks);

        const string Turns = "load.task-episodes";
        var isAlone = world is { Tasks: 1, Transactions: { Rate: 0, Total: 0 } }
            && Settings.Schemes.FlChain.Mode == FlChainMode.Synchronous;
        Demand(
            world.Load.TaskEpisodes == 0 || isAlone, key: Turns,
            problem: "the run has concurrent tasks, background transactions or asynchronous FLchain", allowed: "0",
            Tasks, "gmuc.shards");
        if (world.Transactions.Total > 0 && FindConflictOfTotal() is var (problem, allowed))
        {
            Demand(holds: false, Flag.Transactions.Key, problem, allowed);
        }

        CheckWeights();
        if (world.Load.Tasks == 0 || HaveFailed(Tasks))
        {
            return;
        }

        const string TaskCells = "load.task-cells";
        const string Nodes = "network.mec-nodes";
        const string SharedNodes = "tasks share MEC nodes";

        Demand(
            world.Load.TaskCells <= world.MecNodes, key: TaskCells, problem: $"{Nodes} is {GetYaml(Nodes)}",
            allowed: $"at most {Nodes}", Nodes, Tasks);

        Demand(
            world.Gmuc.Strategy == ShardStrategy.Isolation, key: "gmuc.strategy", problem: SharedNodes,
            allowed: $"isolation unless {Tasks} is 0; --shards sets that key, but --set gmuc.shards does not", Tasks);
        var shardsUseAllNodes = world.Gmuc.ShardMecNodes is null;
        Demand(
            shardsUseAllNodes, key: "gmuc.shard-mec-nodes", problem: SharedNodes,
            allowed: $"all unless {Tasks} is 0", Tasks);

        // A block has a header and, for each task, at least one short entry of RecordBits bits.
        const string Limit = "gmuc.block-limit";
        var twoTaskBlockBits = world.Chain.BlockHeaderBits + (2 * Transaction.RecordBits);
        if (!HaveFailed(Limit) && world.Gmuc.BlockLimitBits < twoTaskBlockBits)
        {
            Warn(Limit, "no block has room for a second task, so each task waits for its own block");
        }

        if (!Diagnostics.HasErrors && BftQuorum.Faults(world.ChainSize) == 0)
        {
            var keyOfChainSize = world.Gmuc.Chains == ChainMembers.Area ? "gmuc.shards" : "gmuc.members";
            Warn(keyOfChainSize, $"chains of {world.ChainSize} MEC nodes tolerate no Byzantine one");
        }
    }

    private void CheckWeights()
    {
        const string Key = LoadAssumptions.WeightsKey, HotShare = LoadAssumptions.HotShareKey;
        var (load, shards) = (Settings.World.Transactions, Settings.World.Shards);
        var count = load.ShardWeights.Length;
        if (load.Total == 0 || count == 0)
        {
            return;
        }

        Demand(load.HotShare == 0, Key, $"{HotShare} also divides the load", "only one of them", HotShare);
        Demand(load.ShardWeights.Sum() > 0, Key, "no shard has a load", "at least one weight above 0");
        Demand(
            count == shards, Key, $"a run would not have {count} shard{(count == 1 ? "" : "s")}",
            $"one weight per shard; use --shards {count}, or {HotShare}, which suits any number of shards",
            "gmuc.shards");
    }

    /// <summary>Returns the reason why the chains cannot divide <c>transactions.total</c>; null if they can.</summary>
    private (string Problem, string Allowed)? FindConflictOfTotal()
    {
        var world = Settings.World;
        var hasChannels = !SchemeCatalog.Find(Settings.Scheme).Reads("gmuc.members");
        return world switch
        {
            { Transactions.Total: < 1 } => ("too few to measure", "0, or at least 1"),
            { Transactions.Rate: > 0 } => ("transactions.rate also gives a load", "only one of them"),
            _ when !Settings.HasAreaShards => (
                $"{Settings.Scheme} has no shards here",
                "0, or only two-layer and synchronous FLchain, as in --designs two-layer,flchain"),
            { Load.Tasks: 0 } or { Gmuc.Chains: ChainMembers.Task } => (
                "each task has its own chain",
                $"0, unless gmuc.chains is area and {Tasks} is at least 1; --transactions sets both"),
            _ when hasChannels && (world.Tasks > 1 || world.CellsPerTask < world.MecNodes) =>
                ("each task of FLchain has its own chains", "0, unless one task uses all sites; or use two-layer"),
            { Transactions.Arrivals: TransactionArrivals.Batches } =>
                ("batches stay outside the blocks", "0, unless transactions.arrivals is even or poisson"),
            _ => null,
        };
    }
}
