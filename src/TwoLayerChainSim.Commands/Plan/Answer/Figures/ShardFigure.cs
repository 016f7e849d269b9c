using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;

namespace TwoLayerChainSim.Commands.Plan.Answer.Figures;

/// <summary>The chart of a <see cref="SurveyDecision"/>: delay and risk against the number of shards.</summary>
internal static class ShardFigure
{
    public const string Id = "shards";

    private static readonly FigureAxis Shards = new("shards", "Number of shards", Unit: "1");

    /// <summary>Builds the chart; null without a delay, or with fewer than two numbers of shards.</summary>
    /// <remarks>Without attackers, the second panel shows the sites that break a shard.</remarks>
    public static Figure? Build(PlanStudy study, SurveyDecision survey, PlanCandidate? chosen)
    {
        PlanCandidate[] rows = [.. survey.Rows.Where(row => row.Safety is not null)];
        var showsBound = study.HasTotalLoad && rows.All(row => row.Load?.Bound < double.PositiveInfinity);
        if (rows.Length < 2 || (survey.Fastest is null && !showsBound))
        {
            return null;
        }

        var delays = rows.Where(row => !row.IsOverloaded)
            .Select(row => (X: (double)row.Shards, Y: survey.EstimateDelay(row)));
        var delay = CreatePanel(
            "(a) Time of one round of learning", new FigureAxis("delay", "Episode", "s") { Lowest = 0 },
            CurveChart.Curve("delay", color: 0, CurveLine.Solid, delays.Where(point => point.Y.Mean is not null))
                .WithLabel("Delay"));
        var mark = chosen is null
            ? null
            : new FigureMark(chosen.Shards, $"use {PlanWords.Names(chosen)}");
        var first = showsBound ? DrawBound(rows) : delay;
        var style = new VariantStyle(study);
        var subject = showsBound
            ? "The transactions per second that the shards can check"
            : "The mean time of an episode with its 95 % interval";
        Figure[] panels = [first, study.AcceptedRisk is { } limit ? DrawRisk(rows, limit) : DrawSitesToBreak(rows)];
        return first with
        {
            Title = $"{study.Title}: {(showsBound ? "capacity" : "delay")} and safety by number of shards",
            Description = $"{subject}, and the computed safety of the shards. "
                + "A risk is for sites that are compromised at random.",
            Curves = [],
            Subplots = [.. panels.Select(panel => panel with { Mark = mark, Curves = [style.Mark(panel.Curves[0])] })],
            HasSummaryTable = false,
        };
    }

    private static Figure DrawBound(PlanCandidate[] rows)
    {
        var axis = new FigureAxis("transactions_bound", "Bound", "1/s") { Lowest = 0, TargetName = "offered:" };
        var bounds = rows.Select(row => ((double)row.Shards, row.Load!.Bound));
        var curve = CurveChart.Curve("bound", color: 0, CurveLine.Solid, bounds).WithLabel("Bound");
        var work = rows[0].Load!.HasBlockPeriod ? "committed" : "checked";
        var panel = CreatePanel($"(a) Transactions that can be {work}", axis, curve);
        return panel with { Targets = [rows[0].Load!.Offered] };
    }

    private static Figure DrawRisk(PlanCandidate[] rows, double limit)
    {
        var sites = PlanWords.CountFaultySites(rows[0].Safety!);
        var title = rows.Any(row => row.Safety!.Risk.IsUpperBound) ? "Upper bound of the risk" : "Risk";

        // The axis shows 0, the limit and 100 % at once.
        var axis = new FigureAxis("risk_percent", title, Unit: "%")
        {
            TargetName = "accepted:",
            LinearLimit = Math.Pow(10, Math.Floor(Math.Log10(100 * limit)) - 1),
        };
        var curve = CreateCurve("risk", rows, safety => 100 * safety.Risk.Probability).WithLabel("Risk");
        return CreatePanel($"(b) Risk that a shard breaks, with {sites}", axis, curve) with { Targets = [100 * limit] };
    }

    private static Figure DrawSitesToBreak(PlanCandidate[] rows) => CreatePanel(
        "(b) Sites that an attacker needs to break a shard", new FigureAxis("sites_to_break_one", "Sites", Unit: "1"),
        CreateCurve("sites-to-break-one", rows, safety => safety.SitesToBreakOne)
            .WithLabel("Sites to break one"));

    private static Curve CreateCurve(string name, PlanCandidate[] rows, Func<ChainSafety, double> measure) =>
        CurveChart.Curve(
            name, color: 1, CurveLine.Solid,
            rows.Select(row => ((double)row.Shards, measure(row.Safety!))));

    private static Figure CreatePanel(string title, FigureAxis y, Curve curve) =>
        CurveChart.Create(Id, title, description: string.Empty, Shards, y with { Includes = [0] }, curve);
}
