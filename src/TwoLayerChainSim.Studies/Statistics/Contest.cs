namespace TwoLayerChainSim.Studies.Statistics;

/// <summary>Something that a command may recommend, such as a design or a number of shards.</summary>
internal interface IOption
{
    DesignStatus Status { get; }
}

/// <summary>The options of a decision. Every decision chooses only among the eligible ones.</summary>
internal sealed class Contest<T>(IEnumerable<T> options)
    where T : IOption
{
    public ImmutableArray<T> All { get; } = [.. options];

    public ImmutableArray<T> Eligible => All.RemoveAll(option => !option.Status.IsEligible());

    public ImmutableArray<T> Excluded => All.RemoveAll(option => option.Status.IsEligible());

    /// <summary>The eligible options in their given order, and then the excluded ones.</summary>
    public IEnumerable<T> EligibleFirst => OrderBy(_ => 0);

    /// <summary>Lists the eligible options by a cost, the best first, and then the excluded ones.</summary>
    public IEnumerable<T> OrderBy<TCost>(Func<T, TCost> getCost) => Eligible.OrderBy(getCost).Concat(Excluded);
}
