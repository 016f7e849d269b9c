using MathNet.Numerics.LinearAlgebra;

namespace TwoLayerChainSim.Experiments.Studies.Calibration;

/// <summary>
/// A least-squares fit of scenario constants to measurements, by Gauss-Newton steps on relative errors.
/// </summary>
/// <remarks>
/// A simulation is only piecewise smooth and each evaluation is costly. Slopes therefore come from large finite
/// differences, and the search ends at three significant digits. Values stay within the ranges of their keys.
/// </remarks>
/// <param name="errors">
/// Computes the relative error of each fitted row; NaN for a row without a simulated value.
/// </param>
internal sealed class ConstantFit(Func<ImmutableArray<FitConstant>, double[]> errors)
{
    private const int MaxSteps = 20;
    private const int MaxHalvings = 6;

    /// <summary>
    /// The minimum share of a constant's effect that must be orthogonal to the effects of the chosen constants.
    /// </summary>
    private const double MinOwnEffect = 0.05;

    /// <summary>The minimum change of the errors that is not attributed to rounding.</summary>
    private const double MinEffect = 1e-8;

    /// <summary>Notes for the user on constants that were not fitted or did not converge.</summary>
    public List<string> Remarks { get; } = [];

    /// <summary>Fits the candidate constants that the rows can distinguish, and returns them.</summary>
    /// <param name="areNamed">
    /// Whether the user chose the candidates; if not, the two with the largest effect are fitted.
    /// </param>
    public ImmutableArray<FitConstant> Run(ImmutableArray<FitConstant> candidates, bool areNamed)
    {
        var constants = Choose(candidates, areNamed);
        var steps = 0;
        for (; steps < MaxSteps && Improve(constants) is { } better; steps++)
        {
            constants = better;
        }

        if (steps == MaxSteps)
        {
            Remarks.Add(
                $"The fit was still improving after {MaxSteps} steps; calibrate the calibrated scenario to continue.");
        }

        Remarks.AddRange(constants.Where(one => one.Value == one.Minimum || one.Value == one.Maximum)
            .Select(one => $"{one.Key.Path} ended at the limit of its range."));
        return constants;
    }

    /// <summary>Selects the identifiable constants by Gram-Schmidt orthogonalisation of their effects.</summary>
    private ImmutableArray<FitConstant> Choose(ImmutableArray<FitConstant> candidates, bool areNamed)
    {
        var effects =
            candidates.Select((constant, index) => (Constant: constant, Effect: ComputeEffect(candidates, index)));
        var chosen = ImmutableArray<FitConstant>.Empty;
        var basis = new List<Vector<double>>();
        foreach (var (constant, effect) in areNamed ? effects : effects.OrderByDescending(one => one.Effect.L2Norm()))
        {
            var own = basis.Aggregate(effect, (rest, other) => rest - (rest.DotProduct(other) * other));
            var stays = $"{constant.Key.Path} stays at {constant.Text}: the fitted rows";
            if (effect.L2Norm() < MinEffect)
            {
                Remarks.AddRange(areNamed ? [$"{stays} do not depend on it."] : []);
            }
            else if (own.L2Norm() < MinOwnEffect * effect.L2Norm())
            {
                Remarks.Add(
                    $"{stays} cannot tell it apart from {string.Join(" and ", chosen.Select(one => one.Key.Path))}.");
            }
            else if (areNamed || chosen.Length < 2)
            {
                chosen = chosen.Add(constant);
                basis.Add(own.Normalize(2));
            }
        }

        return chosen;
    }

    /// <summary>
    /// Takes one Gauss-Newton step, halved until the sum of squares falls. Returns null if it never falls.
    /// </summary>
    private ImmutableArray<FitConstant>? Improve(ImmutableArray<FitConstant> constants)
    {
        var now = ComputeErrors(constants);

        // A constant at a limit of its range stays fixed if the gradient points out of the range.
        var free = constants.Select(
            (constant, index) => (Index: index, Slope: ComputeEffect(constants, index) * Math.Sign(constant.Step)))
            .Where(one => constants[one.Index] is var constant
                && constant.Value != (one.Slope.DotProduct(now) > 0 ? constant.Minimum : constant.Maximum)).ToArray();
        if (free.Length == 0)
        {
            return null;
        }

        var steps = CreateMatrix.DenseOfColumnVectors(free.Select(one => one.Slope)).PseudoInverse() * -now;
        for (var halving = 0; halving <= MaxHalvings; halving++, steps /= 2)
        {
            var next = constants;
            foreach (var ((index, _), count) in free.Zip(steps))
            {
                next = next.SetItem(
                    index, next[index].WithValue(next[index].Value + (count * Math.Abs(next[index].Step))));
            }

            if (ComputeErrors(next).L2Norm() < now.L2Norm())
            {
                return next;
            }
        }

        return null;
    }

    /// <summary>
    /// Computes the change of the errors when one constant moves by its <see cref="FitConstant.Step"/>.
    /// </summary>
    private Vector<double> ComputeEffect(ImmutableArray<FitConstant> constants, int index)
    {
        var constant = constants[index];
        var moved = constant.WithValue(constant.Value + constant.Step);
        var change =
            (ComputeErrors(constants.SetItem(index, moved)) - ComputeErrors(constants))
                * (constant.Step / (moved.Value - constant.Value));
        return change.Map(one => double.IsFinite(one) ? one : 0);
    }

    private Vector<double> ComputeErrors(ImmutableArray<FitConstant> constants) =>
        CreateVector.Dense(errors(constants));
}
