namespace TwoLayerChainSim.Model.Schemes;

/// <summary>Where the cells of a task are.</summary>
public enum TaskPlacement
{
    [Choice("Side by side", "[P] people who share a task live near each other")]
    Near,

    [Choice("Spread over all MEC nodes", "[P]")]
    Far,
}

/// <summary>Tasks that run side by side on the same MEC nodes.</summary>
public sealed record LoadOptions
{
    [Setting("Concurrent learning tasks that share MEC nodes and chains; 0 gives each shard its own task and nodes",
        "[P] as many as a network carries is what a planner asks", 0, 1000)]
    public int Tasks { get; init; }

    [Setting("Cells per task; in each the task has network.devices-per-mec devices of its own", "[P]", 1, 1000,
        When = "load.tasks!=0")]
    public int TaskCells { get; init; } = 3;

    [Setting("Where a task's cells lie", "[P]", When = "load.tasks!=0")]
    public TaskPlacement Placement { get; init; }

    /// <summary>The cells of each task, in order; the first cells of the tasks divide the MEC nodes evenly.</summary>
    /// <param name="nodes">Number of MEC nodes, at least as many as cells of a task.</param>
    public ImmutableArray<ImmutableArray<int>> CellsOfTasks(int nodes)
    {
        var step = Placement == TaskPlacement.Near ? 1 : nodes / TaskCells;
        return
        [
            .. Enumerable.Range(0, Tasks).Select(task => Enumerable.Range(0, TaskCells)
                .Select(i => ((task * nodes / Tasks) + (i * step)) % nodes).ToImmutableArray()),
        ];
    }
}
