using TwoLayerChainSim.Model;

namespace TwoLayerChainSim.Commands.Plan.Advice;

/// <summary>The few links of a network file whose upgrade saves nearly as much as that of all links.</summary>
/// <param name="Links">The most suspect first.</param>
/// <param name="Saving">The share of an episode that their upgrade saves.</param>
internal sealed record LimitingLinks(UsedLink[] Links, double Saving)
{
    /// <summary>The part of the saving of all links that the few must reach.</summary>
    private const double Sufficient = 0.9;

    /// <summary>The most links that are each left out or upgraded alone, which takes a trial per link.</summary>
    private const int MaxSingleTrials = 8;

    /// <summary>The link that saves the most alone, among those tried; null if none was, or it is the only.</summary>
    public (UsedLink Link, double Saving)? BestAlone { get; init; }

    /// <summary>Narrows these links down.</summary>
    /// <param name="measure">Returns the saving with some links upgraded; null if that cannot be run.</param>
    /// <remarks>Of equally slow links, one alone may save nothing. So groups are tried before single links.</remarks>
    public LimitingLinks Narrow(Func<UsedLink[], double?> measure)
    {
        var savings = new Dictionary<string, double?> { [Identify(Links)] = Saving };
        double? Measure(UsedLink[] links) => savings.TryGetValue(Identify(links), out var known)
            ? known
            : savings[Identify(links)] = measure(links);
        bool Suffices(UsedLink[] links) => Measure(links) >= Sufficient * Saving;

        var last = BoundarySearch.Gallop(0, Links.Length, index => Suffices(Links[..(index + 1)]));
        var kept = Links[..Math.Min(last + 1, Links.Length)];
        if (kept.Length == 1)
        {
            return new(kept, Measure(kept)!.Value);
        }

        var alone = kept.Take(MaxSingleTrials).Select(link => (Link: link, Saving: Measure([link])))
            .Where(one => one.Saving is not null)
            .Select(one => (one.Link, Saving: one.Saving!.Value))
            .OrderByDescending(one => one.Saving).ToArray();

        // A busy link need not delay the episode. The last one is needed, because the others did not suffice.
        foreach (var link in kept[..^1].Reverse().Take(MaxSingleTrials))
        {
            UsedLink[] others = [.. kept.Where(other => other != link)];
            kept = Suffices(others) ? others : kept;
        }

        return new(kept, Measure(kept)!.Value) { BestAlone = kept.Length > 1 && alone.Length > 0 ? alone[0] : null };
    }

    private static string Identify(UsedLink[] links) => string.Join('\n', links.Select(link => link.Name));
}
