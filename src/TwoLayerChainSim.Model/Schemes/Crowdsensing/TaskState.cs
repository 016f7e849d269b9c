namespace TwoLayerChainSim.Model.Schemes.Crowdsensing;

/// <summary>
/// The state of a crowdsensing task (Hu et al. 2021, Algorithm 2). Each round passes from <see cref="LocalTraining"/>
/// to <see cref="Committed"/> or <see cref="Undecided"/>.
/// </summary>
/// <remarks>
/// A round is an episode. The edge servers are the MEC nodes. They train the model. The committee and its leader
/// are edge servers too.
/// </remarks>
internal enum TaskState
{
    /// <summary>The task is on the chain with its initial model, and no round has begun.</summary>
    Published,

    /// <summary>Edge servers buy sensing data and train on all data they hold.</summary>
    LocalTraining,

    /// <summary>The leader verifies submitted updates until all have arrived or the deadline passes.</summary>
    Verifying,

    /// <summary>The leader has aggregated the valid updates.</summary>
    Aggregated,

    /// <summary>The committee runs its consensus on the block, including any view changes.</summary>
    BlockProposed,

    /// <summary>The block is stored and the round is settled: the requestor's payment for it is booked.</summary>
    Committed,

    /// <summary>The committee reached no decision, so the round has no block and no settlement.</summary>
    Undecided,

    /// <summary>The last round is over.</summary>
    Final,
}

/// <summary>The state machine of a crowdsensing task; it rejects invalid transitions.</summary>
internal sealed class TaskProgress
{
    /// <summary>The task's current state.</summary>
    public TaskState State { get; private set; } = TaskState.Published;

    /// <summary>Number of rounds that have begun.</summary>
    public int Rounds { get; private set; }

    /// <summary>Moves to the next state.</summary>
    /// <exception cref="InvariantException">That state cannot follow the current one.</exception>
    public void Advance(TaskState next)
    {
        Require.That(CanAdvanceTo(next), $"a task cannot go from {State} to {next}");
        Rounds += next == TaskState.LocalTraining ? 1 : 0;
        State = next;
    }

    private bool CanAdvanceTo(TaskState next) => (State, next) switch
    {
        (TaskState.Published or TaskState.Committed or TaskState.Undecided, TaskState.LocalTraining) => true,
        (TaskState.LocalTraining, TaskState.Verifying) => true,
        (TaskState.Verifying, TaskState.Aggregated) => true,
        (TaskState.Aggregated, TaskState.BlockProposed) => true,
        (TaskState.BlockProposed, TaskState.Committed or TaskState.Undecided) => true,
        (TaskState.Committed or TaskState.Undecided, TaskState.Final) => true,
        _ => false,
    };
}
