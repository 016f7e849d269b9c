using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The sentences on the designs that did not work, which open an answer.</summary>
internal static class StatusText
{
    /// <summary>The way out for a design that stops with its server.</summary>
    public const string StandbyAdvice = "For a standby that takes over at once, add --set network.servers-fail=false";

    /// <summary>Returns one sentence per kind of failure, the worst first; empty if all worked.</summary>
    public static string Describe(ImmutableArray<ObservedPoint> points) => string.Join(
        ' ',
        from point in points
        where point.Status.HasFailed()
        group point by (Failure: new Failure(point.Status, ExplainStop(point)), point.Label) into failed
        let all = points.Where(point => point.Label == failed.Key.Label).ToArray()
        group failed.Key.Label + DescribePlace([.. failed], all) by failed.Key.Failure into designs
        orderby designs.Key.Status descending
        select $"{Phrases.JoinFirst(designs, limit: 4)} {DescribeFailure(designs.Key, designs.Count())}.");

    public static string SuggestStandby(ImmutableArray<ObservedPoint> points) =>
        points.Any(point => point.Status == DesignStatus.Stopped && HasLostServer(point)) ? $"{StandbyAdvice}." : "";

    public static string NameServer(ScenarioSettings settings) => settings.Trust is { HasServer: true }
        ? "server"
        : "store";

    public static string DescribeUntrained(ImmutableArray<ObservedPoint> points) =>
        points.FirstOrDefault(point => point.Status == DesignStatus.Untrained) is { } untrained
        && points.Any(point => point.Status != DesignStatus.Untrained)
            ? $"The devices of {untrained.Label} hand over their data and do not train, so its speed is not ranked."
            : string.Empty;

    /// <summary>Says why a design stopped; empty for any other status.</summary>
    private static string ExplainStop(ObservedPoint point)
    {
        if (point.Status != DesignStatus.Stopped)
        {
            return string.Empty;
        }

        if (HasLostServer(point))
        {
            return $"the {NameServer(point.Settings)}'s site is down";
        }

        return point.Counts.Any(run => run.ShortTimeout is not null)
            ? "the chain made no progress, because its timeout is too short"
            : "the chain made no progress";
    }

    private static bool HasLostServer(ObservedPoint point) =>
        point.Counts.Any(run => run.Outages is { HasServerStopped: true });

    private static string DescribeFailure(Failure failure, int designs) => failure.Status switch
    {
        DesignStatus.Stopped => $"stopped: {failure.CauseOfStop}",
        DesignStatus.Captured => $"{(designs == 1 ? "was" : "were")} captured by attackers",
        DesignStatus.Backdoored => "learned the attackers' backdoor",
        DesignStatus.Idle => "used no update in most episodes",
        _ => "learned nothing: the model only guesses",
    };

    /// <summary>Says at which of a design's points something failed; empty if it did at all of them.</summary>
    public static string DescribePlace(ObservedPoint[] failed, ObservedPoint[] all)
    {
        var values =
            from swept in failed[0].Run.Key.Swept
            where all.Any(point => point.Run.Key.GetSweptValue(swept.Key) != swept.Value)
            let number = CsvNumbers.TryParse(swept.Value)
            select $"{PlainNames.NameKey(swept.Key)} "
                + (number is null ? swept.Value : Swept.FormatQuantity(number.Value, Swept.GetUnit(swept.Key)));
        return failed.Length == all.Length ? ""
            : failed.Length == 1 ? $" (with {Phrases.Join(values)})"
            : $" (at {failed.Length} of {all.Length} points)";
    }

    private sealed record Failure(DesignStatus Status, string CauseOfStop);
}
