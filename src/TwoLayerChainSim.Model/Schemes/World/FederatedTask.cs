using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Learning.Compression;
using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Model.Schemes.World.Devices;
using TwoLayerChainSim.Model.Schemes.World.Shards;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>A federated learning task: the cells that have devices for it, and the model that they train.</summary>
/// <param name="Index">The task's number, from 0.</param>
/// <param name="Cells">The numbers of the task's cells. A cell has the same number as its MEC node.</param>
/// <param name="Learning">The training, validation and aggregation of the task's model.</param>
public sealed record FederatedTask(int Index, ImmutableArray<int> Cells, ILearningTask Learning)
{
    /// <summary>The incentive mechanism that pays the devices. Default none.</summary>
    public IIncentive Incentive { get; init; } = NoIncentive.Instance;

    /// <summary>True if the incentive pays only for updates that pass <see cref="FreshWork"/>.</summary>
    internal bool PaysForFreshWork { get; init; }

    /// <summary>The number of tasks that the same devices have finished before this one.</summary>
    internal int Predecessors { get; init; }

    /// <summary>The task's number in results. Only a single task can have successors.</summary>
    internal int Number => Index + Predecessors;

    /// <summary>The records of the task's devices, with the rules that use them.</summary>
    internal DeviceBook Book { get; init; } = new(new DeviceRules());

    /// <summary>The differential-privacy noise that devices add to their updates. Default none.</summary>
    /// <remarks>The default options add no noise, so the number of episodes is only a placeholder.</remarks>
    public PrivacyBudget Privacy { get; init; } = new(new PrivacyOptions(), episodes: 1);

    /// <summary>The budgets of devices that train by DP-SGD, which a successor takes over; otherwise null.</summary>
    internal DpSgdBudget? DpSgd { get; init; }

    /// <summary>The compression of updates. Default none.</summary>
    public UpdateCompression Compression { get; init; } = new(new CompressionOptions());

    /// <summary>
    /// Returns the members of the task's chain: its own MEC nodes and, if those are too few, the nodes whose numbers
    /// follow that of its last cell, wrapping around to 0.
    /// </summary>
    /// <param name="least">The minimum number of members, at most <paramref name="nodes"/>.</param>
    /// <param name="nodes">The total number of MEC nodes.</param>
    public ImmutableArray<int> WithNeighbours(int least, int nodes) => ShardLayout.AddNeighbours(Cells, least, nodes);

    /// <summary>Returns, for each cell, the numbers of the tasks that have devices there, ascending.</summary>
    /// <param name="options">Numbers of MEC nodes and tasks.</param>
    public static ImmutableArray<ImmutableArray<int>> TasksOfCells(WorldOptions options)
    {
        var cells = CellsOfTasks(options);
        return
        [
            .. Enumerable.Range(0, options.MecNodes).Select(cell =>
                Enumerable.Range(0, cells.Length).Where(task => cells[task].Contains(cell)).ToImmutableArray()),
        ];
    }

    /// <summary>
    /// Returns each task's cells. By default there is one task per shard, with consecutive cells of its own. If the key
    /// <c>load.tasks</c> is set, that many tasks share the cells.
    /// </summary>
    /// <param name="options">Numbers of MEC nodes and tasks.</param>
    public static ImmutableArray<ImmutableArray<int>> CellsOfTasks(WorldOptions options) =>
        ShardLayout.ListCellsOfTasks(options);
}
