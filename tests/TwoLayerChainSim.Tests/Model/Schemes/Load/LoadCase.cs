using System.Collections.Immutable;
using System.Text.Json;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning.Networks;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.Schemes.Learning;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Tests.Model.Schemes.Load;

/// <summary>
/// A system of the load model (load.json has the same names): the real schemes on shared MEC nodes, but for what
/// happens in the cells, of which only two times are left.
/// </summary>
internal sealed record LoadCase
{
    public int Nodes { get; init; } = 24;

    public int Shards { get; init; } = 4;

    public int Tasks { get; init; } = 12;

    public int Cells { get; init; } = 3;

    public TaskPlacement Placement { get; init; }

    /// <summary>The way in which chains are formed: area, task, or flchain.</summary>
    public string Design { get; init; } = "area";

    public int Committee { get; init; } = 4;

    public int Devices { get; init; } = 10;

    public int Parameters { get; init; } = 25_450;

    public long BlockLimitBits { get; init; } = 16_000_000;

    public bool Digests { get; init; }

    public PortSharing Port { get; init; } = PortSharing.Shared;

    /// <summary>Seconds of the local phase, excluding the radio.</summary>
    public double Local { get; init; } = 0.8;

    /// <summary>The combined uplink rate of a cell's devices, in bit/s.</summary>
    public double Radio { get; init; } = 160e6;

    public double UnitSeconds { get; init; } = 0.1;

    public double Rate { get; init; } = 1e9;

    /// <summary>The defaults of load.json with some changes.</summary>
    public static LoadCase Of(JsonElement changes)
    {
        var one = new LoadCase();
        foreach (var change in changes.EnumerateObject())
        {
            var value = change.Value;
            one = change.Name switch
            {
                "nodes" => one with { Nodes = value.GetInt32() },
                "shards" => one with { Shards = value.GetInt32() },
                "tasks" => one with { Tasks = value.GetInt32() },
                "cells" => one with { Cells = value.GetInt32() },
                "placement" => one with { Placement = Enum.Parse<TaskPlacement>(value.GetString()!, ignoreCase: true) },
                "design" => one with { Design = value.GetString()! },
                "committee" => one with { Committee = value.GetInt32() },
                "devices" => one with { Devices = value.GetInt32() },
                "parameters" => one with { Parameters = value.GetInt32() },
                "block_limit" => one with { BlockLimitBits = (long)value.GetDouble() },
                "digests" => one with { Digests = value.GetBoolean() },
                "port" => one with { Port = Enum.Parse<PortSharing>(value.GetString()!, ignoreCase: true) },
                "local" => one with { Local = value.GetDouble() },
                "warmup" or "horizon" => one,
                _ => throw new FormatException(change.Name),
            };
        }

        return one;
    }

    /// <summary>Number of tasks that run; the remaining ones stay idle.</summary>
    public int Begun { get; init; } = int.MaxValue;

    /// <summary>Runs all tasks side by side.</summary>
    /// <param name="episodes">Episodes of each task, the first fifth of which is warm-up.</param>
    public SchemeRun Run(int episodes, int replication = 0)
    {
        var options = Options();
        var world = new SimulatedWorld(options, new Simulator(), new RandomStreams(1, replication));
        var learning = new TimedLearning(new DenseNetwork(Parameters - 1, 1), 1, 1, 1);
        ImmutableArray<FederatedTask> tasks =
            [
                .. FederatedTask.CellsOfTasks(options)
                    .Select((cells, index) => new FederatedTask(index, cells, learning)).Take(Begun),
            ];
        var context = new SchemeContext(world, tasks, new() { FlChain = new() { Transfer = GlobalTransfer.Separate } });
        IEnumerable<IScheme> schemes = Design == "flchain"
            ? FlChainScheme.Entry.Create(context)
            : TwoLayerScheme.Create(
                context, new() { Gmuc = options.Gmuc },
                (task, cell) => new StandInCell(world, task, cell, SimDuration.FromSeconds(Local)));
        var run = new SchemeRun(world, [.. tasks.Zip(schemes)], episodes);
        Assert.All(run.Execute(CancellationToken.None), verdict => Assert.Null(verdict.Problem));
        return run;
    }

    private WorldOptions Options()
    {
        var unit = SimDuration.FromSeconds(UnitSeconds);
        var backbone = new BackboneOptions { Port = Port, RateBitsPerSecond = Rate };

        // FLchain's cells cannot be replaced, so its radio takes no time and training takes the whole local phase.
        var updateBits = (32.0 * Parameters) + 512;
        var training = Local + (Devices * updateBits / Radio);
        var isFlChain = Design == "flchain";
        return new()
        {
            TimeUnit = unit,
            MecNodes = Nodes,
            DevicesPerMec = Devices,
            Load = new() { Tasks = Tasks, TaskCells = Cells, Placement = Placement },
            Gmuc = new()
            {
                Shards = Shards,
                Chains = Design == "area" ? ChainMembers.Area : ChainMembers.Task,
                Members = Committee,
                BlockLimitBits = BlockLimitBits,
                Window = 1, // as the independent simulation decides
                BlockContent = Digests ? BlockContent.Digests : BlockContent.Updates,
            },
            Chain = new() { Leader = LeaderOrder.Turns }, // as in the independent simulation
            Backbone = backbone with { Delay = backbone.DelayIn(unit) },
            Radio = new()
            {
                Fading = FadingMode.None,
                DownlinkBandwidthHz = 1e15,
                UplinkBandwidthHz = isFlChain ? 1e15 : Radio,
                BsPowerDbm = 200,
                DevicePowerDbm = 200,
            },
            Devices =
                new() { CpuMinHz = 1e9, CpuMaxHz = 1e9, CyclesPerOperation = training * 1e9 / (6.0 * Parameters) },
            Attacks = AttackOptions.None,
        };
    }
}
