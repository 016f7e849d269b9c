using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Plan.Answer.Figures;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>What a search for the fewest sites adds to the answer on a deadline.</summary>
/// <param name="chosen">The advice or, if there is none, the candidate that the remedies are for.</param>
internal sealed class SiteAnswer(PlanStudy study, PlanState state, PlanCandidate chosen)
{
    private const string Name = "delay-by-sites";
    private const int MaxRows = 3;

    /// <summary>For each number of sites that ran, the chosen candidate or else the fastest.</summary>
    private readonly PlanCandidate[] _rows =
    [
        .. state.Candidates.Where(row => !row.IsOutranked && !row.Samples.All(run => run.HasFailed))
            .GroupBy(row => row.Sites)
            .Select(same => same.MinBy(row => (row.Key != chosen.Key, study.Deadline.Measure(row.Samples)))!),
    ];

    public required bool IsDeadlineMet { get; init; }

    private string Title => PlanWords.AddOutage(study, "Episodes by number of sites");

    private IEnumerable<PlanCandidate> ShownRows => _rows.Where(row => row.Sites <= chosen.Sites).TakeLast(MaxRows);

    /// <summary>Lists the smaller numbers of sites that were neither confirmed nor refuted.</summary>
    public static int[] ListCloseCalls(PlanState state, PlanCandidate chosen) =>
    [
        .. state.Candidates.Where(row => row.Reason == PlanReason.TooClose && row.Sites < chosen.Sites)
            .Select(row => row.Sites).Distinct(),
    ];

    public ReportContent Extend(ReportContent content)
    {
        var range = DescribeRange();
        var answer = content.Answer with { Explanation = [range, .. content.Answer.Explanation] };
        answer = answer.With(Caveat.From(CaveatKind.Unconfirmed, DescribeUntried()));

        // After a missed deadline, the table of remedies says more.
        if (_rows.Length > 1 && IsDeadlineMet)
        {
            answer = answer with { Table = BuildTable(), BriefTable = BuildBriefTable() };
        }

        // The table marks close calls itself.
        var isNoted = range.Length > 0 && ListCloseCalls(state, chosen).Length == 0;
        answer = answer with { BriefTable = answer.BriefTable! with { Note = isNoted ? range : string.Empty } };
        return _rows.Length < 2
            ? content with { Answer = answer }
            : content with { Answer = answer with { FigureId = Name }, Figures = [Draw(), .. content.Figures] };
    }

    private string DescribeUntried() => state.UntriedSites is { } sites
        ? $"From {sites} sites on, only some numbers of sites and shards were tried. To try the others, "
            + $"{(state.IsInterrupted ? "resume the plan" : "raise plan.runs")}."
        : string.Empty;

    private string DescribeRange()
    {
        if (state.Best is null)
        {
            return $"The rest is for {PlanWords.Names(chosen)}, about the fastest that was tried.";
        }

        if (_rows.All(row => row.Sites >= chosen.Sites)
            && state.Candidates.Any(row => row.Reason == PlanReason.Crowded))
        {
            return "With fewer sites, even the vote within a site ends too late.";
        }

        if (state.Candidates.Any(row => row.Sites < chosen.Sites))
        {
            var close = ListCloseCalls(state, chosen);
            return close.Length > 0 ? $"With {Phrases.Count(close, "site")}, it is too close to call." : "";
        }

        if (chosen.Sites == 1)
        {
            return string.Empty;
        }

        return study.Scenario.Settings.Plan.Devices > (chosen.Sites - 1) * CapacitySearch.MaxDevicesPerSite
            ? $"Fewer sites would have over {CapacitySearch.MaxDevicesPerSite:N0} devices each, and were not tried."
            : "Fewer sites tolerate too few faulty ones, and were not tried.";
    }

    private ResultTable BuildTable() => ResultTable.Of(
        Name, Title,
        [
            new("Sites", row => row.Sites),
            new("Devices per site", row => row.DevicesPerSite),
            new("Shards", row => row.Shards),
            new(PlanWords.SlowEpisode, row => $"{PlanWords.Number(study.Deadline.Measure(row.Samples))} s"),
            new("Advice", row => Advise(row)),
        ],
        ShownRows);

    private ResultTable BuildBriefTable()
    {
        var deadline = study.Deadline;
        var times = ShownRows.Select(row => deadline.Measure(row.Samples));
        var format = PlanWords.CreateTimeFormat(times, deadline.LimitSeconds);
        return ResultTable.Of(
            Name, Title,
            [
                new("Sites", row => row.Sites),
                new("Devices per site", row => row.DevicesPerSite),
                new("Shards", row => row.Shards),
                new(PlanWords.Percentile, row => format(deadline.Measure(row.Samples))),
                new("", row => row.Key == chosen.Key ? PlanWords.Use : Advise(row)),
            ],
            ShownRows);
    }

    private string Advise(PlanCandidate row) => row switch
    {
        _ when row.Key == chosen.Key => "use",
        { IsOverloaded: true } => TransactionText.Overloaded,
        _ when ListCloseCalls(state, chosen).Contains(row.Sites) => PlanWords.CloseCall,
        _ when study.Deadline.Measure(row.Samples) > study.Deadline.LimitSeconds => "late",
        _ => PlanWords.CloseCall,
    };

    private Figure Draw()
    {
        var points = _rows.Select(row => ((double)row.Sites, study.Deadline.Measure(row.Samples)));
        var curve = CurveChart.Curve("p95", color: 0, CurveLine.Solid, points).WithLabel("95th percentile");
        return CurveChart.Create(
            Name, Title, "The time within which 95 % of the episodes finish, with the best shards that were tried.",
            new FigureAxis("sites", "Sites", Unit: "1"),
            new FigureAxis("delay", "Episode", "s") { Lowest = 0, Includes = [0], TargetName = "deadline" },
            new VariantStyle(study).Mark(curve)) with
        {
            Targets = [study.Deadline.LimitSeconds],
            Mark = IsDeadlineMet ? new FigureMark(chosen.Sites, $"use {PlanWords.Names(chosen)}") : null,
            HasSummaryTable = false,
        };
    }
}
