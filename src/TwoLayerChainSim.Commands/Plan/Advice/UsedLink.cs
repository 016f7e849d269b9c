using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Model.Schemes.Chains.Loads;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Backbone;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Studies.Assumptions;

namespace TwoLayerChainSim.Commands.Plan.Advice;

/// <summary>A link of a network file that carried traffic in a candidate's runs.</summary>
/// <remarks>Parallel links count as one. If the rates of its directions differ, each counts on its own.</remarks>
/// <param name="SendingSeconds">The mean time per episode that its busier direction spent sending.</param>
internal sealed record UsedLink(
    string From, string To, double RateBitsPerSecond, double DelaySeconds, double SendingSeconds)
{
    /// <summary>The used parallel links, with their shares of the rate; empty if the file has only one.</summary>
    public (int Number, double Share)[] Lines { get; init; } = [];

    /// <summary>True if it is only the direction that leaves <see cref="From"/>.</summary>
    public bool IsOneWay { get; init; }

    public string Name => IsOneWay ? $"{From}→{To}" : $"{From}{NodeNames.LinkSeparator}{To}";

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
        NetworkLoads[] runs = [.. PlanSample.ListLoads(candidate.UsualRuns)];
        var used = runs.SelectMany(run => run.Links)
            .GroupBy(load => (graph.Links[load.Link].From, graph.Links[load.Link].To))
            .SelectMany(loads => Summarise(graph, [.. loads], runs.Length));
        return [.. used.OrderBy(link => link.Name, StringComparer.Ordinal)];
    }

    /// <summary>Returns the items of <see cref="LinkChanges"/> that raise all its lines by one factor.</summary>
    public string[] SetRate(double bitsPerSecond)
    {
        var ends = $"{From} {(IsOneWay ? LinkChanges.OneWay : '-')} {To}";
        string Format(double share) =>
            SettingText.Format(LinkChanges.RateKey, Math.Min(Math.Round(share * bitsPerSecond), MaxBitsPerSecond));
        return Lines.Length == 0
            ? [$"{ends}={Format(1)}"]
            : Array.ConvertAll(Lines, line => $"{ends} (no. {line.Number})={Format(line.Share)}");
    }

    /// <summary>Returns the item of <see cref="LinkChanges"/> that gives the link another delay.</summary>
    public string SetDelay(double seconds) =>
        $"{From} - {To}={SettingText.Format(LinkChanges.DelayKey, seconds < 1e-9 ? 0 : seconds)}";

    public string DescribeRate(double megabits)
    {
        var line = Lines.Length == 1 ? $" (no. {Lines[0].Number})" : "";
        var total = Lines.Length > 1 ? " in total" : "";
        return FormattableString.Invariant($"{Name}{line} at {megabits:#,0.###} Mbit/s{total}");
    }

    /// <summary>Returns the link with both directions, which have the same delay.</summary>
    public UsedLink JoinDirections() => IsOneWay && string.CompareOrdinal(From, To) > 0
        ? this with { From = To, To = From, IsOneWay = false }
        : this with { IsOneWay = false };

    /// <param name="loads">The loads of all links between two nodes, in all runs.</param>
    private static UsedLink[] Summarise(BackboneGraph graph, LinkLoad[] loads, int runs)
    {
        BackboneLink[] lines =
            [.. loads.Select(load => load.Link).Distinct().Order().Select(index => graph.Links[index])];
        var fastest = lines.MaxBy(line => line.LowerRate)!;
        var isBundle = graph.FindLinks([fastest.From], [fastest.To]).Length > 1;
        UsedLink Measure(int sender, Func<LinkLoad, double> getBytes)
        {
            var rate = lines.Sum(line => line.GetRate(sender));
            var (from, to) = (graph.Names[sender], graph.Names[fastest.OtherEnd(sender)]);
            return new UsedLink(from, to, rate, fastest.Delay.MeanSeconds, 8 * loads.Sum(getBytes) / runs / rate)
            {
                Lines = isBundle ? Array.ConvertAll(lines, line => (line.Parallel, line.GetRate(sender) / rate)) : [],
                IsOneWay = true,
            };
        }

        if (lines.Any(line => line.BackwardRateBitsPerSecond is not null))
        {
            return [Measure(fastest.From, load => load.ForwardBytes), Measure(fastest.To, load => load.BackwardBytes)];
        }

        return [Measure(fastest.From, load => Math.Max(load.ForwardBytes, load.BackwardBytes)).JoinDirections()];
    }
}
