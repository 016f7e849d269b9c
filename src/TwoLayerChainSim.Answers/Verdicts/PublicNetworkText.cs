using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Answers.Verdicts;

/// <summary>The delays in the <see cref="PublicNetwork"/>, which are a caveat if they reverse the verdict.</summary>
internal static class PublicNetworkText
{
    private enum Effect
    {
        None,

        /// <summary>A tie gets a winner, or a winner loses its lead.</summary>
        OtherOutcome,

        Reversal,
    }

    /// <summary>Describes each tried point. Only the one with the gravest effect can be a caveat.</summary>
    /// <param name="tried">Some points of the grid, repeated in the public network.</param>
    public static IEnumerable<StudyFinding> List(ResultGrid grid, IEnumerable<PointResult> tried)
    {
        var delays = new GridDecision(grid, Metrics.Delay);
        var effects =
            from repeated in tried.Reverse()
            join own in delays.Points on grid.Identify(repeated) equals grid.Identify(own.Point)
            let rivals = own.Ranking.Designs.Select(rival => rival.Id).Where(repeated.Has).ToArray()
            where rivals.Length > 1 && own.Outcome != RankOutcome.Failed
            select Describe(delays, own.Point, repeated.Rank(Metrics.Delay, rivals));
        return effects.OrderByDescending(point => point.Effect).Select((point, index) =>
            index == 0 && point.Effect == Effect.Reversal
                ? new Caveat(CaveatKind.OtherWinner, point.Text)
                : new StudyFinding("public-network", Importance.Detail, point.Text));
    }

    private static (Effect Effect, string Text) Describe(GridDecision delays, PointResult point, Ranking ranking)
    {
        var baseline = point.Rank(Metrics.Delay, ranking.Designs.Select(design => design.Id));
        var leading = baseline.Designs.Take(2).Select(design => design.Id).Append(ranking.Leader);
        DesignResult[] shown = [.. ranking.Designs.Where(design => leading.Contains(design.Id))];
        var means = shown.Select(design => $"{delays.Name(point, design.Id)} {ValueCell.FormatResult(design, "s")}");
        string Compose(string outcome) =>
            $"In {PublicNetwork.Words}, {outcome}{delays.Grid.Locate(point)}: {string.Join(", ", means)}.";

        // A headline also names a leader that few replications cannot confirm.
        if (baseline.Leader is { } leader && ranking.Leader is { } other && leader != other)
        {
            return (Effect.Reversal, Compose("the answer changes"));
        }

        if (HasOtherOutcome(ranking, baseline))
        {
            if (ranking.Winner == baseline.Designs[0].Id)
            {
                return (Effect.OtherOutcome, Compose("there is a clear winner"));
            }

            return (ranking.Winner is null ? Effect.OtherOutcome : Effect.Reversal, Compose("the answer changes"));
        }

        return (Effect.None, Compose("the answer holds"));
    }

    private static bool HasOtherOutcome(Ranking ranking, Ranking baseline)
    {
        // A lead at the margin can become a tie without any real change.
        var first = baseline.Designs[0].Id;
        bool Competes(Ranking some) => some.Contenders.Length > 1 && some.Contenders.Any(design => design.Id == first);
        var hasSameLead = Competes(ranking) && Competes(baseline)
            && Math.Abs(ranking.ComputeLead(first) - baseline.ComputeLead(first)) < Ranking.DefaultMargin;
        return ranking.Winner != baseline.Winner && !hasSameLead
            && (ranking.Winner is not null || ranking.Leader != baseline.Winner);
    }
}
