using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Studies.Explaining;

namespace TwoLayerChainSim.Answers.Explaining;

/// <summary>The narrator of which devices two-layer excludes before and after an episode, and why.</summary>
internal sealed class ReputationNarrator(Recording recording, EpisodeLog log, Narration narration)
{
    /// <summary>The number of devices per selection that get a line each. All devices get their mark.</summary>
    private const int MaxLines = 8;

    private int Number => log.Episode.Number;

    public void Narrate()
    {
        var before = ListStandings(Number).DistinctBy(standing => standing.Device).ToDictionary(one => one.Device);
        Report(WorkflowStep.LocalChainCreation, before.Values, lastEpisode: Number - 1, DescribeStart);

        var after = ListStandings(Number + 1).ToList();
        Report(WorkflowStep.GlobalUpdate, after, lastEpisode: Number, standing =>
            before.TryGetValue(standing.Device, out var earlier) ? DescribeChange(earlier, standing) : null);
    }

    /// <summary>Records reputations and marks, and says what there is to say about each device.</summary>
    /// <param name="lastEpisode">The last episode whose opinions the reputations include.</param>
    private void Report(
        WorkflowStep step, IEnumerable<Standing> standings, int lastEpisode, Func<Standing, string?> describe)
    {
        var lines = new List<(Standing Standing, string Text)>();
        foreach (var standing in standings)
        {
            var node = recording.World.NodeOfDevice(standing.Device);
            narration.SetReputation(standing.At, node, standing.Reputation);
            if (standing.Kind != MarkKind.None)
            {
                narration.Mark(standing.At, node, standing.Kind, Explain(standing, lastEpisode));
            }

            if (describe(standing) is { } text)
            {
                lines.Add((standing, text));
            }
        }

        foreach (var (standing, text) in lines.Take(MaxLines))
        {
            var device = Phrases.Capitalise(NodeWords.NameDevice(recording.World, standing.Device));
            var node = recording.World.NodeOfDevice(standing.Device);
            narration.Say(standing.At, step, $"{device} {text}.", involved: [node]);
        }

        if (lines.Count > MaxLines)
        {
            var others = NodeWords.List("device", lines.Skip(MaxLines).Select(line => line.Standing.Device));
            narration.Say(lines[^1].Standing.At, step, $"The marks show the standing of {others}.", involved: []);
        }
    }

    private string? DescribeStart(Standing standing) => standing.Kind switch
    {
        MarkKind.Excluded => $"stays out: it {Explain(standing, Number - 1)}",
        MarkKind.OnProbation => "is on probation: its update will be checked, but not used",
        _ => null,
    };

    private string? DescribeChange(Standing before, Standing after)
    {
        var (from, to) = (Narration.FormatReputation(before.Reputation), Narration.FormatReputation(after.Reputation));
        if (before.Kind != MarkKind.None && after.Kind == MarkKind.None)
        {
            narration.Mark(after.At, recording.World.NodeOfDevice(after.Device), MarkKind.None, reason: "");
            return $"is trusted again, with a reputation of {to}";
        }

        var hasNewDemerit = recording.Milestones.History.List(after.Device, Number).Any(one => one.Episode == Number);
        var change = $"It {DescribeDemerits(after.Device, Number)}, so its reputation falls from {from} to {to}";
        return (before.Kind, after.Kind) switch
        {
            (MarkKind.None, not MarkKind.None) when hasNewDemerit =>
                $"is {NameState(after.Kind)}. {change}, below the threshold of {FormatThreshold(after)}",
            (not MarkKind.Excluded, MarkKind.Excluded) => $"is excluded: it {Explain(after, Number)}",
            (_, MarkKind.None) when hasNewDemerit && after.Reputation < before.Reputation =>
                $"is still trusted. {change}",
            _ => null,
        };
    }

    private static string NameState(MarkKind kind) => kind == MarkKind.Excluded ? "excluded" : "put on probation";

    private static string FormatThreshold(Standing standing) =>
        standing.Threshold.ToString("0.00##", CultureInfo.InvariantCulture);

    /// <summary>Returns why a device is not trusted, as the predicate of a sentence about it.</summary>
    private string Explain(Standing standing, int lastEpisode)
    {
        if (standing.Reputation >= standing.Threshold)
        {
            return "has a new identity, and too few of its updates have passed";
        }

        var shortfall = $"{Narration.FormatReputation(standing.Reputation)} is below the threshold of "
            + FormatThreshold(standing);
        return $"{DescribeDemerits(standing.Device, lastEpisode)}, and its reputation of {shortfall}";
    }

    private string DescribeDemerits(int device, int lastEpisode)
    {
        var demerits = recording.Milestones.History.List(device, lastEpisode).GroupBy(
            demerit => demerit.Cause switch
            {
                DemeritCause.FailedCheck => "failed the update check",
                DemeritCause.BlockedVote => "was blamed for a stalled vote",
                DemeritCause.RejectedByAttackers => "was voted out by attackers",
                _ => $"was falsely reported by {recording.World.Topology.NameSite(demerit.Cell)}",
            },
            (what, all) => $"{what} in {NodeWords.List("episode", all.Select(demerit => demerit.Episode))}");
        return Phrases.Join(demerits.DefaultIfEmpty("has too few accepted updates"));
    }

    private IEnumerable<Standing> ListStandings(int episode) =>
        from entry in log.List<DevicesSelected>()
        let selected = entry.Milestone
        where selected.Episode == episode
        let onProbation = selected.Selection.OnProbation.ToHashSet()
        from device in selected.Reputations
        let kind = onProbation.Contains(device.Device) ? MarkKind.OnProbation
            : device.Reputation < selected.Threshold ? MarkKind.Excluded
            : MarkKind.None
        select new Standing(entry.At, device.Device, device.Reputation, selected.Threshold, kind);

    /// <summary>A device's reputation at a selection, and whether it is trusted, on probation or excluded.</summary>
    private sealed record Standing(SimTime At, int Device, double Reputation, double Threshold, MarkKind Kind);
}
