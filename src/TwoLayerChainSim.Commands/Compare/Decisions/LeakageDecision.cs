using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Model.Schemes.Episodes.Privacy;
using TwoLayerChainSim.Studies.Results;

namespace TwoLayerChainSim.Commands.Compare.Decisions;

/// <summary>Whether updates give away a device's most common class, and which protection to choose.</summary>
/// <param name="point">A deployment in which at least one design was probed.</param>
internal sealed class LeakageDecision(PointResult point, LearningScore score)
{
    private readonly DesignResult[] _leaks = point.Measure(PrivacyMetrics.LabelLeak);

    /// <summary>The design that leaks most, among the unprotected ones if there are any.</summary>
    public DesignResult Open => _leaks.OrderBy(IsProtected).ThenByDescending(design => design.Mean).First();

    public DesignResult Blind => field ??= point.Find(Open.Id, PrivacyMetrics.LabelLeakBlind)!;

    public bool HasIidData => point.GetSettings(Open.Id).World.Learning
        is { Partition: PartitionKind.Iid, Table: null or { Sites.IsEmpty: true } };

    public bool ResamplesClasses => point.GetSettings(Open.Id).World
        is { Learning.Training.Balance.IsActive: true, Privacy.Noise: not PrivacyNoise.DpSgd };

    public bool Leaks => !HasIidData && IsBelowOpen(Blind);

    /// <summary>The designs that have another kind of noise or group than <see cref="Open"/>.</summary>
    public DesignResult[] Protections => [.. _leaks.Where(design => GetProtection(design) != GetProtection(Open))];

    /// <summary>The most accurate protection that at least halves the lead over a blind guess; null for none.</summary>
    public DesignResult? Hiding => Working
        .Where(design => design.Mean <= (Open.Mean + Blind.Mean) / 2 && IsBelowOpen(design))
        .MaxBy(design => point.FindMean(design.Id, score.Metric));

    /// <summary>The first protection with a true epsilon; null for none.</summary>
    public DesignResult? Guaranteeing =>
        Working.FirstOrDefault(design => GetPrivacy(design.Id) is { Noise: not PrivacyNoise.None, IsNominal: false });

    private IEnumerable<DesignResult> Working => new Contest<DesignResult>(Protections).Eligible;

    public PrivacyOptions GetPrivacy(string design) => point.GetSettings(design).World.Privacy;

    public bool IsProtected(DesignResult design) => GetProtection(design) != (PrivacyNoise.None, 0);

    private (PrivacyNoise, int) GetProtection(DesignResult design) =>
        (GetPrivacy(design.Id).Noise, GetPrivacy(design.Id).Group);

    private bool IsBelowOpen(DesignResult other) =>
        PairedComparison.Compute(Open.Values, other.Values).Difference.Low > 0;
}
