namespace TwoLayerChainSim.Studies.Statistics;

/// <summary>The values of one metric for one competitor, such as a scheme, a variant or a point of a sweep.</summary>
/// <param name="Values">The value of each replication, by its number. There is at least one.</param>
internal sealed record DesignResult(string Id, IReadOnlyDictionary<int, double> Values, DesignStatus Status) : IOption
{
    public double Mean { get; } = Values.Values.Average();

    /// <summary>A bound on the factor by which a cost would rise with the excluded honest devices.</summary>
    public double MaxGainByExclusion { get; init; } = double.PositiveInfinity;

    /// <summary>Returns the result for a comparison by values alone, which recommends nothing.</summary>
    public DesignResult IgnoreStatus() => this with { Status = DesignStatus.Worked };

    /// <summary>Returns the result without the replications for which the condition is false.</summary>
    public DesignResult Only(Func<int, bool> isKept) =>
        new(Id, Values.Where(run => isKept(run.Key)).ToDictionary(), Status)
        {
            MaxGainByExclusion = MaxGainByExclusion,
        };
}

/// <summary>The way in which the values of a metric are compared.</summary>
/// <param name="IsShare">
/// True for values in [0, 1], whose leads are percentage points. Other leads are percentages of the larger value.
/// </param>
internal readonly record struct RankingScale(bool IsLessBetter, bool IsShare)
{
    /// <summary>True for times, bytes and energy, which fall if fewer devices work.</summary>
    public bool IsCost { get; init; }

    public static RankingScale Delay => new(IsLessBetter: true, IsShare: false) { IsCost = true };

    public static RankingScale Accuracy => new(IsLessBetter: false, IsShare: true);
}

/// <summary>What the runs show about one design in comparison with another.</summary>
internal enum Standing
{
    /// <summary>Its lead exceeds the margin, and the interval of the lead lies above 0.</summary>
    Better,

    /// <summary>The other design is better.</summary>
    Worse,

    /// <summary>The whole interval of the lead lies within the margin.</summary>
    Same,

    /// <summary>The runs are too few, or the model is too rough, for any other standing.</summary>
    Unconfirmed,
}

/// <summary>The order of designs that were measured in paired replications.</summary>
internal sealed class Ranking
{
    /// <summary>The lead, in percent or percentage points, up to which two designs count as equal.</summary>
    public const double DefaultMargin = 1;

    /// <summary>The lead in percent below which two designs are about as fast.</summary>
    public const double SimilarLead = 5;

    private readonly RankingScale _scale;
    private readonly double _margin;

    /// <summary>The lowest cost of a design that worked with its honest devices; null if there is none.</summary>
    private readonly double? _lowestFullCost;

    /// <param name="comparisons">
    /// The number of comparisons whose intervals must hold together with 95 % confidence (Bonferroni). By default, the
    /// best design is compared with each other one.
    /// </param>
    public Ranking(
        IEnumerable<DesignResult> designs, RankingScale scale, int? comparisons = null, double margin = DefaultMargin)
    {
        (_scale, _margin) = (scale, margin);
        var isBaseline = designs.ToLookup(design => design.Status == DesignStatus.Baseline);
        designs = isBaseline.Contains(false) ? isBaseline[false] : isBaseline[true];
        _lowestFullCost = designs.Where(design => scale.IsCost && design.Status <= DesignStatus.Worked)
            .Min(design => (double?)design.Mean);
        Designs = [.. designs.OrderBy(GetClass).ThenBy(design => scale.IsLessBetter ? design.Mean : -design.Mean)];
        Comparisons = Math.Max(1, comparisons ?? Designs.Length - 1);
    }

    /// <summary>The designs that worked, then the others, each by their mean. Ties keep their order.</summary>
    public ImmutableArray<DesignResult> Designs { get; }

    /// <summary>The designs that compete with the first on equal terms; none if all have failed.</summary>
    public DesignResult[] Contenders =>
        [.. new Contest<DesignResult>(Designs).Eligible.Where(design => GetClass(design) == GetClass(Designs[0]))];

    /// <summary>The designs that would lead, but only without many of their honest devices.</summary>
    public IEnumerable<DesignResult> DiscountedLeaders => Designs.Where(LeadsByExclusion);

    public int Comparisons { get; }

    /// <summary>Returns the gap between the means of two designs that the model's own error can explain.</summary>
    public Func<string, string, double>? BoundModelError { get; init; }

    /// <summary>True if the interval of the difference, in the metric's unit, must exclude 0 as well.</summary>
    public bool TestsDifference { get; init; }

    public int Replications => Designs[0].Values.Count;

    /// <summary>The id of the design that is better than every other one; null if there is none.</summary>
    public string? Winner => Tiers is [[var only], ..] && CanLead ? only.Id : null;

    /// <summary>The id of the design whose mean leads by more than the margin, confirmed or not; else null.</summary>
    public string? Leader => Winner ?? (CanLead && ComputeLead(Designs[0].Id) > _margin ? Designs[0].Id : null);

    /// <summary>The designs in groups, the best first. A group's first design beats all later groups.</summary>
    public ImmutableArray<DesignResult[]> Tiers
    {
        get
        {
            var tiers = ImmutableArray.CreateBuilder<DesignResult[]>();
            for (var rest = Designs.ToArray(); rest.Length > 0; rest = [.. rest.Except(tiers[^1])])
            {
                tiers.Add([.. rest.Where((design, index) => index == 0 || !IsBetter(rest[0].Id, design.Id))]);
            }

            return tiers.DrainToImmutable();
        }
    }

    /// <summary>A design is not the best only because the lead of its sole rival does not count.</summary>
    private bool CanLead => !Designs[0].Status.HasFailed() && (Contenders.Length > 1 || !DiscountedLeaders.Any());

    public DesignResult Find(string id) => Designs.First(design => design.Id == id);

    public DesignResult FindBestOther(string id) => Designs.First(design => design.Id != id);

    /// <summary>Returns the ranking by the first replications only.</summary>
    public Ranking Take(int replications) =>
        new(Designs.Select(design => design.Only(number => number < replications)), _scale, Comparisons, _margin)
        {
            BoundModelError = BoundModelError,
            TestsDifference = TestsDifference,
        };

    public bool IsBetter(string id, string otherId) => Compare(id, otherId) == Standing.Better;

    /// <summary>Returns whether the runs show that the first of some designs is equal to each other one.</summary>
    public bool AreSame(IReadOnlyList<DesignResult> designs) =>
        designs.Skip(1).All(other => Compare(designs[0].Id, other.Id) == Standing.Same);

    /// <summary>Returns whether two designs are so close that no number of replications would rank them.</summary>
    public bool IsWithinModelError(string id, string otherId) =>
        Math.Abs(Find(id).Mean - Find(otherId).Mean) < BoundModelError?.Invoke(id, otherId);

    /// <summary>Returns whether the model's own error can explain the first design's lead over some other.</summary>
    public bool IsLeadWithinModelError() => Contenders.Any(other => IsWithinModelError(Designs[0].Id, other.Id));

    public Standing Compare(string id, string otherId)
    {
        var (own, other) = (GetClass(Find(id)), GetClass(Find(otherId)));
        if (own != other || Find(id).Status.HasFailed())
        {
            return own < other ? Standing.Better : own > other ? Standing.Worse : Standing.Unconfirmed;
        }

        var lead = ComputeLead(id, otherId);
        var estimate = EstimateLead(id, otherId);
        var difference = CompareValues(id, otherId).Difference;

        // Shares are discrete, so a few equal leads can be chance. Other values repeat only if nothing is random.
        var isChance = _scale.IsShare && estimate.Mean != 0 && difference.Low is null;
        var mayBeZero = TestsDifference && difference.Low <= 0 && difference.High >= 0;
        return estimate switch
        {
            _ when isChance || IsWithinModelError(id, otherId) => Standing.Unconfirmed,
            { Low: > 0 } when lead > _margin && !mayBeZero => Standing.Better,
            { High: < 0 } when lead < -_margin && !mayBeZero => Standing.Worse,
            _ when estimate.Low >= -_margin && estimate.High <= _margin => Standing.Same,
            _ => Standing.Unconfirmed,
        };
    }

    /// <summary>Computes the lead of a design over the best other design.</summary>
    public double ComputeLead(string id) => ComputeLead(id, FindBestOther(id).Id);

    /// <summary>Computes the lead of one design over another from their means; negative for the worse one.</summary>
    public double ComputeLead(string id, string otherId) => ConvertToLead(Find(id).Mean, Find(otherId).Mean);

    /// <summary>Estimates the lead from the replications that both designs finished.</summary>
    public Estimate EstimateLead(string id, string otherId)
    {
        var (own, other) = (Find(id).Values, Find(otherId).Values);
        var leads = own.Keys.Where(other.ContainsKey).Order().Select(run => ConvertToLead(own[run], other[run]));
        return Estimate.OfMean([.. leads], level: 1 - ((1 - Estimate.Level) / Comparisons));
    }

    /// <summary>Estimates one design's value minus another's, in the unit of the metric.</summary>
    public PairedComparison CompareValues(string id, string otherId) =>
        PairedComparison.Compute(Find(id).Values, Find(otherId).Values, Comparisons);

    /// <summary>Returns the group within which means are compared. A lower one wins whatever the means are.</summary>
    private int GetClass(DesignResult design)
    {
        if (design.Status.HasFailed())
        {
            return 2;
        }

        var doesLessWork = (design.Status == DesignStatus.Untrained && _scale.IsLessBetter) || LeadsByExclusion(design);
        return doesLessWork ? 1 : 0;
    }

    /// <remarks>A design that is behind even with less work stays in the contest, which it loses.</remarks>
    private bool LeadsByExclusion(DesignResult design) =>
        design.Status == DesignStatus.ExcludesHonest && design.Mean < _lowestFullCost
        && design.Mean * design.MaxGainByExclusion >= _lowestFullCost;

    private double ConvertToLead(double own, double other)
    {
        var advantage = _scale.IsLessBetter ? other - own : own - other;
        var whole = _scale.IsShare || advantage == 0 ? 1 : Math.Max(Math.Abs(own), Math.Abs(other));
        return 100 * advantage / whole;
    }
}
