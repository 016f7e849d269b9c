namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>Keeps an episode's own stages on its critical path under a load of transactions.</summary>
/// <remarks>
/// A model waits for blocks that other users' transactions have started. Their causes lead back through all earlier
/// arrivals, and would hide the training and the uploads.
/// </remarks>
internal sealed class StageCauses(CauseRecorder causes)
{
    private readonly CausalStep _start = causes.Current;
    private readonly CausalStep?[] _ends = new CausalStep?[Enum.GetValues<Stage>().Length];
    private CausalStep? _lastDecision;

    /// <summary>Notes that the running event finishes a stage.</summary>
    public void Finish(Stage stage) =>
        _ends[(int)stage] = Attach(_ends.Take((int)stage).Append(stage >= Stage.GlobalChain ? _lastDecision : null));

    /// <summary>Notes that a shard has decided. Several shards exchange their models within the same stage.</summary>
    public void FinishDecision() => _lastDecision = Attach(_ends.Take((int)Stage.GlobalChain));

    private CausalStep Attach(IEnumerable<CausalStep?> earlierSteps)
    {
        if (earlierSteps.OfType<CausalStep>().MaxBy(step => step.At) is { } latest)
        {
            causes.Attach(_start, latest);
        }

        return causes.Current;
    }
}
