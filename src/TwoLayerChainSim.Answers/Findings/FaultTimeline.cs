using TwoLayerChainSim.Answers.Findings.Failures;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Running.Faults;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>The faults of a scenario in the order in which they begin, and the episodes that they affect.</summary>
internal static class FaultTimeline
{
    private const int MaximumSites = 4;
    private const int MaximumLinks = 2;

    /// <summary>The blocks or decisions that an episode lost. An episode that loses one has stalled.</summary>
    public static Metric Lost { get; } = MetricCatalog.Find("lost");

    public static bool Includes(this FaultSpec fault, int episode) =>
        fault.FirstEpisode <= episode && episode <= fault.LastEpisode;

    /// <summary>Returns the sentence "Faults: ..." on those that hit something; empty if there are none.</summary>
    public static string Describe(IEnumerable<ObservedPoint> points)
    {
        var periods =
            from point in points
            from fault in point.Faults
            where !point.IsMissedBy(fault)
            orderby fault.FirstEpisode, fault.Window.Start
            group (Point: point, Fault: fault) by DescribePeriod(fault, point) into period
            let kinds = period.GroupBy(one => one.Fault.Kind.Name)
            select $"{Phrases.Join(kinds.Select(DescribeKind))} {period.Key}";
        return string.Join("; ", periods) is { Length: > 0 } list ? $"Faults: {list}." : string.Empty;
    }

    /// <summary>Returns whether a fault began after the runs of a point, but counts for their mean or stop.</summary>
    public static bool ActsOnlyLater(ObservedPoint point, FaultSpec fault) =>
        (fault.FirstEpisode > point.Settings.Episodes || BeginsAfterRuns(point, fault)
            || (fault.Kind.LastsEpisodes && fault.Window.Start > SimTime.Zero))
        && point.ListHits(fault).All(run => run.HasVictims)
        && LastingFaults.List(point.Run.Scenario).Contains(fault)
        && point.Counts.Any(run => run.Recovery is not null || run.StopsLater);

    /// <summary>Says why a fault hit nothing in the runs of a point.</summary>
    public static string ExplainMiss(ObservedPoint point, FaultSpec fault)
    {
        if (!point.ListHits(fault).Any(run => run.HasVictims))
        {
            return "its fraction rounds to no victim";
        }

        if (fault.FirstEpisode > point.Settings.Episodes)
        {
            return $"it begins in episode {fault.FirstEpisode}, after the last one; add episodes";
        }

        if (BeginsAfterRuns(point, fault))
        {
            return "it begins after the last episode has ended; add episodes, or start it earlier";
        }

        if (fault.PartitionsSites)
        {
            return "it separates no sites that exchange messages; choose only some sites of a shard";
        }

        if (!fault.Kind.LastsEpisodes)
        {
            return "it acts on votes, and met no voter or message to disturb";
        }

        if (fault.Window == FaultWindow.Always)
        {
            return "none of its victims takes part";
        }

        return fault.Kind == MecOutage.Entry
            ? "in its period, its sites hold no update, cast no vote and send no model"
            : "it lasts whole episodes, and none of a victim begins in its period; use from-episode and to-episode";
    }

    /// <summary>Builds a table of the episodes. Neighbours with the same faults and stalls share a row.</summary>
    /// <returns>The table, and the sentence that names the stalled episodes; null without a fault or stop.</returns>
    public static (ResultTable Table, string Stalls)? Build(ObservedPoint point, RunMeans means)
    {
        FaultSpec[] faults = [.. point.Faults.Where(fault => !point.IsMissedBy(fault))];
        var hasStopped = point.Status == DesignStatus.Stopped;
        if (faults.Length == 0 && !hasStopped)
        {
            return null;
        }

        var phases = new List<List<Episode>>();
        foreach (var (number, seconds, hasStalled) in ListOutcomes(point, means).OrderBy(outcome => outcome.Number))
        {
            var active = faults.Where(fault => point.ListHits(fault).Any(run => run.Includes(number)));
            var kinds = string.Join(", ", active.Select(fault => fault.Kind.Name).Distinct());
            var episode = new Episode(number, kinds, seconds, hasStalled);
            if (phases is not [.., [var last, ..]]
                || (last.Faults, last.HasStalled) != (episode.Faults, episode.HasStalled))
            {
                phases.Add([]);
            }

            phases[^1].Add(episode);
        }

        // The episodes of a chain that has stopped last as long as its timeouts, which says nothing about the design.
        string FormatDelay(List<Episode> phase) => hasStopped && phase[0].HasStalled && phase == phases[^1]
            ? "stopped"
            : EstimateText.Seconds(phase.Average(one => one.Seconds));
        Column<List<Episode>>[] ofFaults =
            [new("Faults", phase => phase[0].Faults.Length > 0 ? NameKinds(phase[0].Faults) : FaultWords.None)];
        var table = ResultTable.Of<List<Episode>>(
            "answer",
            $"Episodes, mean of {Phrases.Count([means.Finished], "replication")}",
            [
                new("Episodes", phase => FormatNumbers(phase)),
                .. faults.Length > 0 ? ofFaults : [],
                new("Time", phase => FormatDelay(phase)),
                new("Stall", phase => phase[0].HasStalled ? "yes" : "no"),
            ],
            phases);
        var stalled = phases.Where(phase => phase[0].HasStalled).ToArray();
        var episodes = stalled is [[_]] ? "episode" : "episodes";
        var runs = means.Finished > 1 ? " of at least one replication" : "";
        var recovery = phases[^1][0].HasStalled ? "" : ", and recovers";
        var subject = point.Settings.HasServer ? "Learning" : "A chain";
        var acting = faults.Length < point.Faults.Count() ? "the faults that acted" : "the faults";
        if (hasStopped && stalled.Length == 0)
        {
            return (table, "The stop comes after the episodes of the table.");
        }

        // The mean under a total load is that of the steady state, which follows the onset too.
        var isSteady = point.Settings.World.Transactions.Total > 0 && LastingFaults.List(point.Run.Scenario)
            .Any(fault => faults.Contains(fault) || ActsOnlyLater(point, fault));
        var mean = means.Episodes.Max(entry => means.GetMean(entry.Task, episode: null, Metrics.Delay));
        var lasting = isSteady ? mean : point.Counts.Average(run => run.Recovery?.Seconds);
        var remark = DescribeLongRun(lasting, mean) + DescribeLongest(phases);
        return (table, stalled.Length == 0
            ? $"No episode stalls under {acting}{DescribeSlowdown(phases, lasting is null ? null : mean)}.{remark}"
            : $"{subject} stalls in {episodes} {Phrases.JoinFirst(stalled.Select(FormatNumbers))}{runs}{recovery}.");
    }

    private static bool BeginsAfterRuns(ObservedPoint point, FaultSpec fault) =>
        point.Counts.All(run => run.EndSeconds <= ToSeconds(fault.Window.Start));

    /// <summary>Averages each episode over the runs that have it, including those that a load has added.</summary>
    private static IEnumerable<EpisodeOutcome> ListOutcomes(ObservedPoint point, RunMeans means)
    {
        var reported =
            from entry in means.Episodes
            group entry.Task by entry.Episode into tasks
            select new EpisodeOutcome(
                tasks.Key, tasks.Average(task => means.GetMean(task, tasks.Key, Metrics.Delay)) ?? 0,
                HasStalled: tasks.Any(task => means.GetMean(task, tasks.Key, Lost) > 0));
        var added =
            from outcome in point.Counts.SelectMany(run => run.AddedEpisodes ?? [])
            group outcome by outcome.Number into runs
            select new EpisodeOutcome(runs.Key, runs.Average(run => run.Seconds), runs.Any(run => run.HasStalled));
        return reported.Concat(added);
    }

    /// <summary>Returns a clause if the episodes with faults take much longer than those without.</summary>
    /// <param name="lasting">The mean seconds of an episode under lasting faults; null without them.</param>
    private static string DescribeSlowdown(List<List<Episode>> phases, double? lasting)
    {
        var seconds = phases.SelectMany(phase => phase).ToLookup(one => one.Faults.Length > 0, one => one.Seconds);
        var ratio = seconds.Count == 2 ? (lasting ?? seconds[true].Average()) / seconds[false].Average() : 1;
        return ratio >= RatioText.MinFactor ? $", but episodes take {RatioText.FormatFactor(ratio)} as long" : "";
    }

    /// <param name="mean">The seconds of an episode with the cost of the faults that end.</param>
    private static string DescribeLongRun(double? lasting, double? mean)
    {
        if (lasting is null)
        {
            return string.Empty;
        }

        var (longRun, average) = (EstimateText.Seconds(lasting.Value), EstimateText.Seconds(mean ?? lasting.Value));
        return longRun == average
            ? $" In the long run, one takes {longRun}."
            : $" One takes {average} on average, and {longRun} in the long run.";
    }

    /// <summary>Returns a further sentence if the mean of a phase hides a much longer episode.</summary>
    private static string DescribeLongest(List<List<Episode>> phases)
    {
        var slowest = phases.MaxBy(phase => phase.Max(episode => episode.Seconds)) ?? [];
        double[] seconds = [.. slowest.Select(episode => episode.Seconds)];
        return seconds.Length > 0 && seconds.Max() > 2 * seconds.Average()
            ? $" The longest takes {EstimateText.Seconds(seconds.Max())}."
            : string.Empty;
    }

    /// <summary>Names a kind of fault with its places, and its share of the runs if it missed some.</summary>
    private static string DescribeKind(IGrouping<string, (ObservedPoint Point, FaultSpec Fault)> kind)
    {
        FaultHits[] runs = [.. kind.SelectMany(one => one.Point.ListHits(one.Fault))];
        var missed = runs.Count(run => run.FirstEpisode == 0);
        var cutsLinks = !kind.First().Fault.Between.IsEmpty;
        var places = cutsLinks ? DescribeLinks(runs) : DescribeSites(runs);
        if (kind.All(one => one.Fault.Parallel is not null))
        {
            places += $" (only no. {Phrases.JoinFirst(kind.Select(one => NameLine(one.Point, one.Fault)))})";
        }

        // Several sites may share the name of a place.
        int[] counts = [.. kind.Select(one => one.Fault.Select.Nodes.Length)];
        var hidesSites = places.Length > 0 && counts.Min() > runs.Max(run => run.Places?.Distinct().Count());
        if (hidesSites || (places.Length == 0 && kind.All(one => one.Fault.Name == Flag.Crashed.Name)))
        {
            places = $" at {Phrases.Count(counts, "site")}{places}";
        }

        var share = missed == 0 ? "" : $" (in {runs.Length - missed} of {runs.Length} runs)";
        return FaultWords.NameKind(kind.Key) + places + share;
    }

    /// <summary>Gives the number of a parallel link with its rate, because that number is not the file's row.</summary>
    private static string NameLine(ObservedPoint point, FaultSpec fault)
    {
        var (graph, hosts) = BackboneFile.LoadSites(point.Run.Scenario);
        var rates = FaultTargets.FindLinks(fault, graph, hosts)
            .Select(link => $" with {Swept.FormatQuantity(graph.Links[link].RateBitsPerSecond, "bit/s")}");
        return $"{fault.Parallel}{rates.FirstOrDefault()}";
    }

    private static string DescribeLinks(FaultHits[] runs)
    {
        string[] links =
        [
            .. from run in runs
               where run.Places?.Length == 2
               select $"between {run.Places![0]} and {run.Places[1]}",
        ];
        return links.Length == 0 ? "" : $" {Phrases.JoinFirst(links, MaximumLinks)}";
    }

    private static string DescribeSites(FaultHits[] runs)
    {
        FaultHits[] named = [.. runs.Where(run => run.Places?.Length > 0)];
        if (named.Length == 0)
        {
            return "";
        }

        var sites = Phrases.JoinFirst(named.SelectMany(run => run.Places!), MaximumSites);
        var areFixed = named.GroupBy(run => run.Name, run => run.Places!)
            .All(fault => fault.All(places => places.ToHashSet().SetEquals(fault.First())));
        return areFixed ? $" at {sites}" : $" at sites that differ between runs ({sites})";
    }

    private static string NameKinds(string kinds) => string.Join(", ", kinds.Split(", ").Select(FaultWords.NameKind));

    private static string FormatNumbers(List<Episode> phase) =>
        Phrases.FormatRange(phase.Select(episode => (double)episode.Number));

    private static string DescribePeriod(FaultSpec fault, ObservedPoint point)
    {
        // A plan lets a lasting fault begin at once.
        var firstHit = point.ListHits(fault).Select(run => run.FirstEpisode).Where(first => first > 0);
        fault = fault with { FirstEpisode = firstHit.Append(fault.FirstEpisode).Min() };
        if (fault.Window != FaultWindow.Always)
        {
            var end = fault.Window.End == FaultWindow.Never ? "on" : $"to {FormatTime(fault.Window.End)}";
            return $"from {FormatTime(fault.Window.Start)} {end}";
        }

        // A load adds episodes, also to the row without it, and their number differs between runs.
        var isLengthened =
            point.Settings.World.Transactions.Total > 0 || point.Run.Scenario.HasAxis(Flag.Transactions.Key);
        if (isLengthened && !fault.Ends)
        {
            return fault.FirstEpisode == 1 ? "throughout" : $"from episode {fault.FirstEpisode} on";
        }

        var isTestedLater = fault.Ends && fault.FirstEpisode > point.Settings.Episodes;
        var episodes = isLengthened || isTestedLater ? int.MaxValue : point.Settings.Episodes;
        var last = Math.Min(fault.LastEpisode, episodes);
        return (last - fault.FirstEpisode + 1) switch
        {
            <= 0 => "after the last episode",
            var length when length == episodes => "throughout",
            1 => $"in episode {last}",
            _ => $"in episodes {fault.FirstEpisode} to {last}",
        };
    }

    private static double ToSeconds(SimTime time) => (time - SimTime.Zero).TotalSeconds;

    private static string FormatTime(SimTime time) => Swept.FormatQuantity(ToSeconds(time), "s");

    private sealed record Episode(int Number, string Faults, double Seconds, bool HasStalled);
}
