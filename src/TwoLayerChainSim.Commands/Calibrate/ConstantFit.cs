using MathNet.Numerics.LinearAlgebra;

namespace TwoLayerChainSim.Commands.Calibrate;

/// <summary>
/// A least-squares fit of scenario constants to measurements, by Gauss-Newton iterations on relative errors.
/// </summary>
/// <remarks>
/// A simulation is only piecewise smooth and each evaluation is costly. Slopes therefore come from large finite
/// differences. Values are rounded to three significant digits, so the search ends once its moves no longer change
/// these digits. Values stay within the ranges of their keys.
/// </remarks>
/// <param name="errors">
/// Computes the relative error of each fitted row of the measurements file; NaN for a row without a simulated value.
/// </param>
internal sealed class ConstantFit(Func<ImmutableArray<FitConstant>, double[]> errors)
{
    private const int MaxSteps = 20;

    /// <summary>The maximum number of times that one iteration halves its moves to reduce the errors.</summary>
    private const int MaxHalvings = 6;

    /// <summary>
    /// A constant's effect is the vector by which the errors change when the constant moves by one finite-difference
    /// step. A constant is fitted only if at least this share of its effect is orthogonal to the effects of the
    /// constants chosen before it.
    /// </summary>
    private const double MinOwnEffect = 0.05;

    /// <summary>The minimum length of an effect. A smaller one is taken for rounding error.</summary>
    private const double MinEffect = 1e-8;

    /// <summary>The relative error of a row below which a second fit is not worth its runs.</summary>
    private const double SmallError = 0.02;

    /// <summary>The share of the first fit's error below which the second fit replaces it.</summary>
    private const double ClearlyBetter = 0.8;

    /// <summary>The change of a row's relative error that is taken to span several jumps of its value.</summary>
    private const double WideEffect = 0.5;

    private static readonly double[] WideFactors = [2, 8, 32, 128, 1024];

    private bool _hasConstantWithoutEffect;

    /// <summary>Notes for the user on constants that were not fitted or did not converge.</summary>
    public List<string> Remarks { get; } = [];

    private bool UsesWideSteps { get; init; }

    /// <summary>Fits the candidate constants that the rows can distinguish, and returns them.</summary>
    /// <param name="areNamed">
    /// Whether the user chose the candidates; if not, the preferred ones, those for gas and the two others with the
    /// largest effect are fitted.
    /// </param>
    public ImmutableArray<FitConstant> Run(ImmutableArray<FitConstant> candidates, bool areNamed)
    {
        var constants = Choose(Widen(candidates), areNamed);
        var iterations = 0;
        for (; iterations < MaxSteps && Improve(Widen(constants)) is { } better; iterations++)
        {
            constants = better;
        }

        if (iterations == MaxSteps)
        {
            Remarks.Add(
                $"The fit was still improving after {MaxSteps} steps; calibrate the calibrated scenario to continue.");
        }

        var atLimit =
            constants.Where(constant => constant.Value == constant.Minimum || constant.Value == constant.Maximum);
        Remarks.AddRange(atLimit.Select(constant => $"{constant.Key.Path} ended at the limit of its range."));
        return constants;
    }

    /// <summary>Fits again with wide steps if the first fit may be stuck, and returns the better result.</summary>
    /// <remarks>
    /// Some results jump, such as a time that is a whole number of blocks. A small step then sees no slope or a far
    /// too steep one. A step across several jumps sees the trend.
    /// </remarks>
    /// <param name="first">The result of <see cref="Run"/> for these candidates.</param>
    public ImmutableArray<FitConstant> RetryWithWideSteps(
        ImmutableArray<FitConstant> candidates, ImmutableArray<FitConstant> first)
    {
        if (!_hasConstantWithoutEffect && ComputeErrors(first).InfinityNorm() < SmallError)
        {
            return first;
        }

        var wide = new ConstantFit(errors) { UsesWideSteps = true };
        var second = wide.Run(candidates, areNamed: true);
        var (before, after) = (ComputeErrors(first).L2Norm(), ComputeErrors(second).L2Norm());
        var fitsMore = _hasConstantWithoutEffect && second.Length > first.Length;
        var isBetter = fitsMore ? after <= before : after < ClearlyBetter * before;
        if (isBetter)
        {
            Remarks.Clear();
            Remarks.AddRange(wide.Remarks);
            Remarks.Add("The rows seem to change in steps, so other values may fit too; add rows of larger setups.");
        }

        return isBetter ? second : first;
    }

    /// <summary>Gives each constant the first wide step with a wide effect, or else the one with the most.</summary>
    private ImmutableArray<FitConstant> Widen(ImmutableArray<FitConstant> constants)
    {
        return UsesWideSteps ? [.. constants.Select(ChooseStep)] : constants;

        FitConstant ChooseStep(FitConstant constant, int index)
        {
            double Measure(FitConstant trial) => ComputeEffect(constants.SetItem(index, trial), index).InfinityNorm();
            var trials = WideFactors.Select(factor => constant with { WideFactor = factor });
            return trials.FirstOrDefault(trial => Measure(trial) >= WideEffect) ?? trials.MaxBy(Measure)!;
        }
    }

    /// <summary>Selects the identifiable constants by Gram-Schmidt orthogonalisation of their effects.</summary>
    private ImmutableArray<FitConstant> Choose(ImmutableArray<FitConstant> candidates, bool areNamed)
    {
        var effects =
            candidates.Select((constant, index) => (Constant: constant, Effect: ComputeEffect(candidates, index)));
        var chosen = ImmutableArray<FitConstant>.Empty;
        var basis = new List<Vector<double>>();
        var byEffect =
            effects.OrderByDescending(candidate => (candidate.Constant.IsPreferred, candidate.Effect.L2Norm()));
        var ordered = areNamed ? effects : byEffect;
        foreach (var (constant, effect) in ordered)
        {
            // Subtract the projections on the basis. The rest is the part that no chosen constant can imitate.
            var ownEffect = basis.Aggregate(effect, (rest, unit) => rest - (rest.DotProduct(unit) * unit));

            var notFitted = $"{constant.Key.Path} stays at {constant.Text}";
            if (effect.L2Norm() < MinEffect)
            {
                _hasConstantWithoutEffect = true;
                Remarks.AddRange(areNamed ? [$"{notFitted}: the fitted rows do not depend on it."] : []);
            }
            else if (ownEffect.L2Norm() < MinOwnEffect * effect.L2Norm())
            {
                var chosenKeys = string.Join(" and ", chosen.Select(other => other.Key.Path));
                Remarks.Add($"{notFitted}: the fitted rows cannot tell it apart from {chosenKeys}.");
            }
            else if (areNamed || constant.IsGas || chosen.Count(other => !other.IsGas && !other.IsPreferred) < 2)
            {
                chosen = chosen.Add(constant);
                basis.Add(ownEffect.Normalize(p: 2));
            }
        }

        return chosen;
    }

    /// <summary>
    /// Makes one Gauss-Newton iteration. Its moves are halved until the sum of squares falls. Returns null if the sum
    /// never falls.
    /// </summary>
    private ImmutableArray<FitConstant>? Improve(ImmutableArray<FitConstant> constants)
    {
        var residuals = ComputeErrors(constants);

        // A slope, a column of the Jacobian, is the change of the errors when a constant rises by one finite-difference
        // step. Near the top of the range, Step is negative. The effect is then that of a fall, so it is negated.
        var slopes = constants.Select(
            (constant, index) => (Index: index, Slope: ComputeEffect(constants, index) * Math.Sign(constant.Step)));
        var free = slopes.Where(column => CanMove(constants[column.Index], column.Slope)).ToArray();
        if (free.Length == 0)
        {
            return null;
        }

        // Solve J * moves = -residuals by least squares. Each move is a multiple of its constant's step size.
        var jacobian = CreateMatrix.DenseOfColumnVectors(free.Select(column => column.Slope));
        var moves = jacobian.PseudoInverse() * -residuals;
        var halvings = Enumerable.Range(0, MaxHalvings + 1).Select(halving => 1.0 / (1 << halving));

        // A move may also be too short to reach the next jump of a row.
        foreach (var scale in UsesWideSteps ? halvings.Concat([1.5, 2, 3, 4, 6, 8]) : halvings)
        {
            var next = constants;
            foreach (var ((index, _), move) in free.Zip(moves * scale))
            {
                next = next.SetItem(index, constants[index].MoveBy(move));
            }

            if (ComputeErrors(next).L2Norm() < residuals.L2Norm())
            {
                return next;
            }
        }

        return null;

        // A constant at a limit of its range stays fixed if reducing the errors would take it out of the range.
        bool CanMove(FitConstant constant, Vector<double> slope)
        {
            var shouldDecrease = slope.DotProduct(residuals) > 0;
            return constant.Value != (shouldDecrease ? constant.Minimum : constant.Maximum);
        }
    }

    private Vector<double> ComputeEffect(ImmutableArray<FitConstant> constants, int index)
    {
        var constant = constants[index];
        var moved = constant.WithValue(constant.Value + constant.Step);

        // WithValue rounds and clamps, so scale the change from the actual move to a full step.
        var change =
            (ComputeErrors(constants.SetItem(index, moved)) - ComputeErrors(constants))
                * (constant.Step / (moved.Value - constant.Value));

        // A row without a simulated value has the error NaN. It counts as not depending on the constant.
        return change.Map(component => double.IsFinite(component) ? component : 0);
    }

    private Vector<double> ComputeErrors(ImmutableArray<FitConstant> constants) =>
        CreateVector.Dense(errors(constants));
}
