namespace TwoLayerChainSim.Model.Schemes;

/// <summary>Keeps an episode's own stages on its critical path under a load of transactions.</summary>
/// <remarks>
/// A model waits for blocks that other users' transactions have started. Their causes lead back through all earlier
/// arrivals, and would hide the training and the uploads.
/// </remarks>
internal sealed class StageCauses(CauseRecorder causes)
{
    private readonly CausalStep _start = causes.Current;
    private readonly CausalStep?[] _ends = new CausalStep?[Enum.GetValues<Stage>().Length];

    /// <summary>Notes that the running event finishes a stage.</summary>
    public void Finish(Stage stage)
    {
        if (_ends.Take((int)stage).OfType<CausalStep>().MaxBy(step => step.At) is { } earlier)
        {
            causes.Attach(_start, earlier);
        }

        _ends[(int)stage] = causes.Current;
    }
}
