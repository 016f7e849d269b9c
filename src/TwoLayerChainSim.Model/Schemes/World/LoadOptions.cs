namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The placement of a task's cells among all MEC nodes.</summary>
public enum TaskPlacement
{
    [Choice("Side by side", "[P] people who share a task live near each other")]
    Near,

    [Choice("Spread over all MEC nodes", "[P]")]
    Far,
}

/// <summary>The settings for concurrent learning tasks that share MEC nodes.</summary>
public sealed record LoadOptions
{
    [Setting("Concurrent learning tasks that share MEC nodes and chains; 0 gives each shard its own task and nodes",
        "[P] as many as a network carries is what a planner asks", 0, 1000)]
    public int Tasks { get; init; }

    [Setting("Cells per task, or 0 for all; in each the task has network.devices-per-mec devices of its own", "[P]",
        0, 1000, When = "load.tasks!=0")]
    public int TaskCells { get; init; } = 3;

    [Setting("Where a task's cells lie", "[P]", When = "load.tasks!=0")]
    public TaskPlacement Placement { get; init; }

    /// <summary>Returns each task's cells. The tasks' first cells are spread evenly over the MEC nodes.</summary>
    /// <param name="nodes">The number of MEC nodes, at least <see cref="TaskCells"/>.</param>
    public ImmutableArray<ImmutableArray<int>> CellsOfTasks(int nodes)
    {
        var step = Placement == TaskPlacement.Near ? 1 : nodes / TaskCells;
        return [.. Enumerable.Range(0, Tasks).Select(PlaceTask)];

        ImmutableArray<int> PlaceTask(int task)
        {
            var firstCell = task * nodes / Tasks;
            return [.. Enumerable.Range(0, TaskCells).Select(i => (firstCell + (i * step)) % nodes)];
        }
    }
}
