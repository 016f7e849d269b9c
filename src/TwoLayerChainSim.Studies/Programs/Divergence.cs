using System.Numerics.Tensors;
using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Model.Schemes.Learning;

namespace TwoLayerChainSim.Studies.Programs;

/// <summary>
/// Detects that an attack made the model of a user's learning program diverge, which is a result and not a failure.
/// </summary>
internal static class Divergence
{
    /// <summary>
    /// A model has diverged when its size exceeds this factor times the initial model's size. The size is the largest
    /// absolute parameter. An initial size below 1 counts as 1.
    /// </summary>
    private const float GrowthFactor = 1e6f;

    /// <summary>
    /// Returns whether attacks, faults or privacy noise can corrupt the model. A model that diverges is then a result
    /// of the run, not an error of the program.
    /// </summary>
    public static bool IsPossible(WorldOptions world) =>
        (world.Attacks.MaliciousFraction > 0 && world.Attacks.SpoilsUpdates)
        || world.Attacks.MalfunctioningMecNodes > 0
        || world.Attacks.MaliciousMecNodes > 0
        || !world.Faults.Faults.IsEmpty
        || world.Privacy.Noise != PrivacyNoise.None;

    /// <summary>Returns whether a model or an update has grown beyond any plausible size.</summary>
    public static bool IsReached(ReadOnlySpan<float> parameters, ReadOnlySpan<float> initialModel)
    {
        var initialSize = Math.Max(1, Math.Abs(TensorPrimitives.MaxMagnitude(initialModel)));
        var size = Math.Abs(TensorPrimitives.MaxMagnitude(parameters));
        return !float.IsFinite(size) || size > GrowthFactor * initialSize;
    }

    /// <summary>Returns the first episode in which a model of a finished run diverged; null if none did.</summary>
    public static int? FindFirstEpisode(SchemeRun run) =>
        run.Tasks.Min(entry => (entry.Task.Learning as RealLearning)?.DivergedInEpisode);
}
