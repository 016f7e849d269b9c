using System.Numerics.Tensors;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Learning.Training;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Learning;

/// <summary>
/// The update check's access to a MEC node's validation sample. All validators of a cell use the same sample order,
/// so they reach the same result.
/// </summary>
/// <param name="samples">The indices of the validation sample in <paramref name="data"/>.</param>
/// <param name="trainReference">Trains the reference update on that sample, and returns its trainable part.</param>
internal sealed class CellValidator(
    ITrainer trainer, LabelledImages data, ImmutableArray<int> samples, GlobalModel model, int episode,
    Func<ModelUpdate> trainReference) : IJudge
{
    private readonly float[] _candidate = new float[trainer.Model.ParameterCount];

    public int Episode => episode;

    public ModelUpdate Reference() => trainReference();

    /// <summary>Returns the validation loss of the global model plus an update, which may be empty.</summary>
    public double LossWith(ReadOnlySpan<float> update)
    {
        model.Parameters!.CopyTo(_candidate, 0);
        if (!update.IsEmpty)
        {
            TensorPrimitives.Add(_candidate, update, _candidate);
        }

        return trainer.Evaluate(_candidate, data, samples.AsSpan()).MeanLoss;
    }
}
