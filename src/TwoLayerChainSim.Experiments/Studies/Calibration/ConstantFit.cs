using MathNet.Numerics.LinearAlgebra;

namespace TwoLayerChainSim.Experiments.Studies.Calibration;

/// <summary>
/// Least squares on relative errors, by Gauss-Newton steps within the ranges of the keys. A simulation is only piecewise smooth and
/// each evaluation is costly, so slopes come from large steps and the search ends at three digits.
/// </summary>
/// <param name="errors">Relative errors of the fitted rows with these constants; NaN where a row has no simulated value.</param>
internal sealed class ConstantFit(Func<ImmutableArray<FitConstant>, double[]> errors)
{
    private const int MaxSteps = 20, MaxHalvings = 6;

    /// <summary>The share of a constant's effect that the others must be unable to imitate.</summary>
    private const double MinOwnEffect = 0.05;

    /// <summary>Smaller changes of a relative error come from rounding.</summary>
    private const double MinEffect = 1e-8;

    /// <summary>What was not fitted, and why.</summary>
    public List<string> Remarks { get; } = [];

    /// <summary>Fits the candidates that the rows can tell apart.</summary>
    /// <param name="areNamed">Whether the user chose and ordered them; otherwise the two with the largest effect are taken.</param>
    public ImmutableArray<FitConstant> Run(ImmutableArray<FitConstant> candidates, bool areNamed)
    {
        var (constants, steps) = (Choose(candidates, areNamed), 0);
        for (; steps < MaxSteps && Improve(constants) is { } better; steps++)
        {
            constants = better;
        }

        if (steps == MaxSteps)
        {
            Remarks.Add($"The fit was still improving after {MaxSteps} steps; calibrate the calibrated scenario to continue.");
        }

        Remarks.AddRange(constants.Where(one => one.Value == one.Minimum || one.Value == one.Maximum)
            .Select(one => $"{one.Key.Path} ended at the limit of its range."));
        return constants;
    }

    private ImmutableArray<FitConstant> Choose(ImmutableArray<FitConstant> candidates, bool areNamed)
    {
        var effects = candidates.Select((constant, index) => (Constant: constant, Effect: Effect(candidates, index)));
        var (chosen, basis) = (ImmutableArray<FitConstant>.Empty, new List<Vector<double>>());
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
                Remarks.Add($"{stays} cannot tell it apart from {string.Join(" and ", chosen.Select(one => one.Key.Path))}.");
            }
            else if (areNamed || chosen.Length < 2)
            {
                chosen = chosen.Add(constant);
                basis.Add(own.Normalize(2));
            }
        }

        return chosen;
    }

    /// <summary>Constants with a smaller sum of squares; null when the step finds none.</summary>
    private ImmutableArray<FitConstant>? Improve(ImmutableArray<FitConstant> constants)
    {
        var now = Errors(constants);
        var free = constants.Select((constant, index) => (Index: index, Slope: Effect(constants, index) * Math.Sign(constant.Step)))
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
                next = next.SetItem(index, next[index].At(next[index].Value + (count * Math.Abs(next[index].Step))));
            }

            if (Errors(next).L2Norm() < now.L2Norm())
            {
                return next;
            }
        }

        return null;
    }

    /// <summary>How one step of a constant changes the errors.</summary>
    private Vector<double> Effect(ImmutableArray<FitConstant> constants, int index)
    {
        var constant = constants[index];
        var moved = constant.At(constant.Value + constant.Step);
        var change = (Errors(constants.SetItem(index, moved)) - Errors(constants)) * (constant.Step / (moved.Value - constant.Value));
        return change.Map(one => double.IsFinite(one) ? one : 0);
    }

    private Vector<double> Errors(ImmutableArray<FitConstant> constants) => CreateVector.Dense(errors(constants));
}
