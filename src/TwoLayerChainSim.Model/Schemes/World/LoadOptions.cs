using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Learning;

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

    [Setting(
        "Model size of each task, in place of learning.parameters; a shorter list repeats",
        "Feng 2022: a task-specific chain has its own pace", 1, 1e9, AllowsAnyOrder = true)]
    public ImmutableArray<int> Parameters { get; internal init; } = [];

    [Setting(
        "Episodes after which a task ends and the same devices start one with a new model; 0 for a single task",
        "Feng 2022, Step 2: devices are selected by the reputations on the global chain", 0, 100_000)]
    public int TaskEpisodes { get; internal init; }

    /// <summary>The largest model size divided by the smallest.</summary>
    internal double SizeRatio => Parameters.IsEmpty ? 1 : (double)Parameters.Max() / Parameters.Min();

    internal bool HasUnequalTasks => Tasks > 1 && SizeRatio > 1;

    /// <summary>Returns the size of a task's model; null if the section <c>learning</c> gives it.</summary>
    internal int? FindParameters(int task) => Parameters.IsEmpty ? null : Parameters[task % Parameters.Length];

    /// <summary>Returns the tasks by their <see cref="Parameters"/>, the smallest model first.</summary>
    internal IGrouping<int, int>[] GroupTasksBySize() =>
        [.. Enumerable.Range(0, Tasks).GroupBy(task => FindParameters(task) ?? 0).OrderBy(tasks => tasks.Key)];

    /// <summary>Returns the learning options of a task. Stated operations are those of the largest model.</summary>
    internal LearningOptions Resize(LearningOptions learning, int task) => FindParameters(task) is { } count
        ? learning with { Parameters = count, Operations = learning.Operations * ((double)count / Parameters.Max()) }
        : learning;

    /// <summary>Returns the number of tasks that follow each other in a run.</summary>
    internal int CountTurns(int episodes) => TaskEpisodes == 0 ? 1 : ((episodes - 1) / TaskEpisodes) + 1;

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
