using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies.Assumptions;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>A link of a network file that carried traffic in a candidate's runs.</summary>
/// <param name="SendingSeconds">The mean time per episode that its busier direction spent sending.</param>
internal sealed record UsedLink(
    string From, string To, double RateBitsPerSecond, double DelaySeconds, double SendingSeconds)
{
    public string Name => $"{From}{NodeNames.LinkSeparator}{To}";

    private static double MaxBitsPerSecond =>
        SettingText.Parse(LinkChanges.RateKey, ScenarioKeys.Get(LinkChanges.RateKey).Maximum);

    /// <summary>Lists the links that a candidate uses; empty unless a network file has links.</summary>
    /// <remarks>They are sorted by name, so that the order in the file breaks no tie.</remarks>
    public static UsedLink[] List(PlanStudy study, PlanCandidate candidate)
    {
        var scenario = study.ScenarioOf(candidate);
        if (!scenario.HasNetworkOfLinks)
        {
            return [];
        }

        // Replications may draw other sites, so the links of all runs count.
        var graph = BackboneFile.Load(scenario);
        NetworkLoads[] runs = [.. candidate.Samples.Select(sample => sample.Loads).OfType<NetworkLoads>()];
        var used =
            from load in runs.SelectMany(run => run.Links)
            group 8 * Math.Max(load.ForwardBytes, load.BackwardBytes) by load.Link into bits
            let link = graph.Links[bits.Key]
            let ends = graph.Names.GetEnds(link)
            let seconds = bits.Sum() / runs.Length / link.RateBitsPerSecond
            select new UsedLink(ends.First, ends.Second, link.RateBitsPerSecond, link.Delay.MeanSeconds, seconds);
        return [.. used.OrderBy(link => link.Name, StringComparer.Ordinal)];
    }

    /// <summary>Returns the item of <see cref="LinkChanges"/> that gives the link another rate.</summary>
    public (string From, string To, string Value) SetRate(double bitsPerSecond) =>
        (From, To, SettingText.Format(LinkChanges.RateKey, Math.Min(bitsPerSecond, MaxBitsPerSecond)));

    /// <summary>Returns the item of <see cref="LinkChanges"/> that gives the link another delay.</summary>
    public (string From, string To, string Value) SetDelay(double seconds) =>
        (From, To, SettingText.Format(LinkChanges.DelayKey, seconds < 1e-9 ? 0 : seconds));
}
