using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Failures;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes.World.Outages;
using static TwoLayerChainSim.Answers.Formatting.EstimateText;

namespace TwoLayerChainSim.Commands.Run.Answer;

/// <summary>The sentences of <c>run</c> on what outages of sites and links did, and on the return of a site.</summary>
internal sealed class OutageAnswer(ObservedPoint point)
{
    private readonly OutageReport[] _runs = [.. point.Counts.Select(run => run.Outages).OfType<OutageReport>()];
    private readonly FaultSpec[] _outages =
        [.. point.Faults.Where(fault => fault.IsOutage && !point.IsMissedBy(fault))];

    private bool HasActed => _runs.Length > 0 && _outages.Length > 0;

    private bool CutsDevicesOff => _runs.Any(run => run.DevicesCutOff > 0);

    private string[] Return => Phrases.SplitSentences(DescribeReturn(_runs, _outages));

    /// <summary>Lists who is cut off, and how long a return takes. Some texts may be empty.</summary>
    public string[] ListResults() => HasActed
        ? [DescribeSitesCutOff(_runs, _outages), .. Return.Take(1), CutsDevicesOff ? DescribeLosses(_runs) : ""]
        : [];

    public IEnumerable<string> ListDetails()
    {
        if (!HasActed)
        {
            return [];
        }

        var losses = CutsDevicesOff ? string.Empty : DescribeLosses(_runs);
        return [DescribeServer(point, _runs), losses, DescribeForwarding(point, _outages), .. Return.Skip(1)];
    }

    private static string DescribeServer(ObservedPoint point, OutageReport[] runs)
    {
        if (!point.Settings.HasServer)
        {
            return string.Empty;
        }

        var server = StatusText.NameServer(point.Settings);
        if (!point.Settings.World.ServersFail)
        {
            return $"The {server} keeps running if its site is down.";
        }

        var sites = Phrases.JoinFirst(runs.Select(run => run.FailedServer).OfType<string>());
        return sites.Length == 0 ? string.Empty : $"Nothing is aggregated without the {server} at site {sites}.";
    }

    private static string DescribeSitesCutOff(OutageReport[] runs, FaultSpec[] outages)
    {
        if (!outages.Any(fault => fault.CutsBackhaul))
        {
            return string.Empty;
        }

        string[] sites = [.. runs.SelectMany(run => run.SitesCutOff).Distinct()];
        return sites.Length switch
        {
            0 => "Every site still has a route to the others.",
            1 => $"Site {sites[0]} loses its route to the others.",
            _ => $"Sites {Phrases.JoinFirst(sites)} lose their route to the others.",
        };
    }

    private static string DescribeLosses(OutageReport[] runs)
    {
        string Count(Func<OutageReport, int> count, string noun, string one, string several)
        {
            var most = runs.Max(count);
            var verb = most == 1 ? one : several;
            return most == 0 ? string.Empty : $"{Phrases.Count(runs.Select(count), noun)} {verb}";
        }

        string[] clauses =
        [
            Count(run => run.DevicesCutOff, "device", "is cut off", "are cut off"),
            Count(run => run.DevicesMoved, "device", "moves to another site", "move to other sites"),
            Count(run => run.UpdatesLost, "update", "is lost on the way", "are lost on the way"),
        ];
        if (clauses[0].Length == 0)
        {
            clauses[0] = "No device is cut off";
        }

        return $"{string.Join("; ", clauses.Where(clause => clause.Length > 0))}.";
    }

    /// <summary>Only a network of links has routes through other sites.</summary>
    private static string DescribeForwarding(ObservedPoint point, FaultSpec[] outages) =>
        point.Run.Scenario.HasNetworkOfLinks && outages.All(fault => fault.Kind == MecOutage.Entry)
            ? "A site that is down still forwards traffic, unless link-down cuts its links too."
            : string.Empty;

    private static string DescribeReturn(OutageReport[] runs, FaultSpec[] outages)
    {
        CatchUpReport[] catchUps = [.. runs.Select(run => run.CatchUp).OfType<CatchUpReport>()];
        if (catchUps.Length == 0)
        {
            return runs.Any(run => run.IsSiteBehind) && outages.All(fault => fault.Ends)
                ? "The run ends before a site catches up; add episodes to time that."
                : string.Empty;
        }

        var site = Phrases.FindCommon(catchUps.Select(one => one.Site)) is { } name ? $"site {name}" : "a site";
        var fetched = new List<string>();
        if (catchUps.Any(one => one.Blocks > 0))
        {
            fetched.Add(Phrases.Count(catchUps.Select(one => one.Blocks), "missed block"));
        }

        if (catchUps.Any(one => one.Models > 0))
        {
            fetched.Add(catchUps.Any(one => one.Models > 1) ? "the latest models" : "the latest model");
        }

        var skipped = catchUps.Any(one => one.SkippedBits > 0)
            ? $", but not the {FormatSize(catchUps, one => one.SkippedBits)} of updates behind their digests"
            : string.Empty;
        return $"On its return, {site} catches up in {WithUnit(catchUps.Average(one => one.Seconds), "s", digits: 2)}. "
            + $"The site fetches {Phrases.Join(fetched)} ({FormatSize(catchUps, one => one.FetchedBits)}){skipped}.";
    }

    private static string FormatSize(CatchUpReport[] catchUps, Func<CatchUpReport, long> getBits) =>
        ReadableUnit.Format(catchUps.Average(getBits) / 8, "B", digits: 2)!;
}
