using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Stress.Suite;

/// <summary>The worst of some breaking points of one design.</summary>
internal sealed class WeakestPoint(IEnumerable<BreakingPoint> points)
{
    private readonly BreakingPoint[] _points = [.. points];

    /// <summary>The points at which the design broke: smallest share first, then most severe outcome.</summary>
    public IEnumerable<BreakingPoint> Breaks => _points
        .Where(point => point.Result.IsBroken)
        .OrderBy(point => point.Result.Percent)
        .ThenBy(point => point is { Samples.IsEmpty: false, IsUncertain: true })
        .ThenByDescending(point => point.Result.Outcome)
        .ThenBy(point => AttackSuite.Attacks.TakeWhile(attack => attack.Name != point.Case.Attack.Name).Count());

    /// <summary>The first of <see cref="Breaks"/>; null if nothing broke the design.</summary>
    public BreakingPoint? Point => Breaks.FirstOrDefault();

    /// <summary>The points with the same share and certainty as <see cref="Point"/>, that one first.</summary>
    public IEnumerable<BreakingPoint> Ties => Point is { } first
        ? Breaks.Where(point => point.Result.Percent == first.Result.Percent && point.IsUncertain == first.IsUncertain)
        : [];

    /// <summary>True if the weakest point is uncertain, or if another attack may break it earlier.</summary>
    public bool IsUncertain
    {
        get
        {
            var percent = Point?.Result.Percent ?? int.MaxValue;
            bool MayBreakEarlier(BreakingPoint point) => point.Result.Outcome == AttackOutcome.Unknown
                || (point.HeldPercent < percent
                    && point.Samples.Any(sample => sample.Percent == point.HeldPercent && !sample.IsClear));
            return Point is { IsUncertain: true } || _points.Any(MayBreakEarlier);
        }
    }
}
