using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Experiments.Studies.Assumptions;

/// <summary>The delays or accuracies of one design, that is, of one scheme or variant.</summary>
/// <param name="Values">The value of each replication, from replication 0.</param>
/// <param name="Updates">The mean number of updates in a global model; null if the scheme reports none.</param>
internal sealed record DesignResult(string Id, ImmutableArray<double> Values, double? Updates)
{
    public double Mean => Values.Average();
}

/// <summary>At least two designs, measured in the same replications of one scenario.</summary>
/// <remarks>
/// The lead of one design over another is a number on a percent scale. For delay it is the time saved as a percentage
/// of the longer time. For accuracy it is the difference in percentage points. It is negative for the worse design.
/// </remarks>
internal sealed class Ranking
{
    /// <summary>The lead, in percent or percentage points, up to which two designs count as equal.</summary>
    public const double TiePoints = 1;

    private readonly bool _isDelay;

    public Ranking(bool isDelay, IEnumerable<DesignResult> designs)
    {
        _isDelay = isDelay;
        Designs = [.. designs.OrderBy(design => isDelay ? design.Mean : -design.Mean)];
    }

    /// <summary>The designs, the best first.</summary>
    public ImmutableArray<DesignResult> Designs { get; }

    public int Replications => Designs[0].Values.Length;

    /// <summary>The id of the design that clearly beats every other one; null if there is none.</summary>
    public string? Winner =>
        Designs.Skip(1).All(other => IsClearlyBetter(Designs[0].Id, other.Id)) ? Designs[0].Id : null;

    public DesignResult Find(string id) => Designs.First(design => design.Id == id);

    /// <summary>Returns the best design other than the given one.</summary>
    public DesignResult FindBestOther(string id) => Designs.First(design => design.Id != id);

    /// <summary>Computes the lead of a design over the best other design.</summary>
    public double ComputeLead(string id) => ComputeLead(id, FindBestOther(id).Id);

    /// <summary>Computes the lead of one design over another from their means.</summary>
    public double ComputeLead(string id, string otherId) => ConvertToLead(Find(id).Mean, Find(otherId).Mean);

    /// <summary>Estimates the lead of one design over another from the leads in single replications.</summary>
    public Estimate EstimateLead(string id, string otherId) =>
        Estimate.OfMean([.. Find(id).Values.Zip(Find(otherId).Values, ConvertToLead)]);

    /// <summary>Returns the ranking by the first replications only.</summary>
    public Ranking Take(int replications) =>
        new(_isDelay, Designs.Select(design => design with { Values = design.Values[..replications] }));

    /// <summary>
    /// Returns whether a design's lead exceeds <c>TiePoints</c> and the lead's paired 95 % interval lies above 0.
    /// </summary>
    public bool IsClearlyBetter(string id, string otherId) =>
        ComputeLead(id, otherId) > TiePoints && EstimateLead(id, otherId).Low > 0;

    private double ConvertToLead(double own, double other)
    {
        if (own == other)
        {
            return 0; // This also covers two delays of 0.
        }

        return _isDelay ? 100 * (other - own) / Math.Max(own, other) : 100 * (own - other);
    }
}
