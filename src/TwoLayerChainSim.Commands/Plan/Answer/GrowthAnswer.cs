using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Tables;
using static TwoLayerChainSim.Commands.Plan.Answer.PlanWords;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>The report of a plan for growth: one row of advice for each size.</summary>
internal sealed class GrowthAnswer(GrowthRow[] rows)
{
    private const string Name = "growth";

    private readonly PlanStudy _first = rows[0].Study;

    public IEnumerable<Verdict> Verdicts =>
        from row in rows
        let verdict = PlanAnswer.Create(row.Study, row.Result).Verdict
        select verdict with { Claim = $"{verdict.Claim} with {row.Step.Words}" };

    private double Limit => _first.HasTargets ? _first.Targets[0].LimitSeconds : double.PositiveInfinity;

    private string Title => AddOutage(_first, "Advice by size");

    private ResultTable Exact => ResultTable.Of(
        Name, Title,
        [
            new(PlanGrowth.Column, "string", "The listed size.", row => row.Step.Name),
            new("status", "string", "use, not confirmed, or why there is no advice.", row => DescribeStatus(row)),
            new("advice", "string", "What to use.", row => NameAdvice(row)),
            new("sites", "integer", "The sites of the advice.", row => GetWorld(row)?.MecNodes),
            new("devices", "integer", "Its devices.", row => GetWorld(row)?.DeviceCount),
            new("shards", "integer", "Its shards.", row => GetWorld(row)?.Shards),
            new("measured", "number", "The value of the first target in SI units, or else the mean episode.",
                row => row.Measured),
            new("scenario", "string", "The file with the advice.",
                row => row.Advice is null ? null : RecommendedScenario.NameAdvice(row.Study)),
        ],
        rows);

    private ResultTable Rounded
    {
        get
        {
            var heading = _first.IsOperatorQuestion ? Percentile : _first.Targets[0].Name;
            var unit = _first.HasTargets ? _first.Targets[0].Unit : "s";
            var format = unit == "s"
                ? CreateTimeFormat(rows.Select(row => row.Measured).OfType<double>().DefaultIfEmpty(1), Limit)
                : value => $"{Number(value)} {unit}".TrimEnd();
            Column<GrowthRow>[] sizes =
            [
                .. rows[0].Step.Sizes.Select((size, index) => new Column<GrowthRow>(
                    Phrases.Capitalise(size.Flag.Name), row => row.Step.Sizes[index].Count)),
            ];
            var table = ResultTable.Of(
                Name, Title,
                [
                    .. sizes,
                    new("Advice", row => NameAdvice(row) ?? $"none: {DescribeStatus(row)}"),
                    new(_first.HasTargets ? heading : "Episode",
                        row => row.Measured is { } value ? format(value) : null),
                ],
                rows);
            var note = rows.Any(row => row.Advice is not null) ? "Each advice has a file recommended-*.yaml." : "";
            return table with { KeyColumns = sizes.Length, ListsAskedValues = true, Note = note };
        }
    }

    public ReportContent BuildContent()
    {
        (string Size, StudyAnswer Answer)[] answers =
            [.. rows.Select(row => (row.Step.Words, PlanAnswer.Create(row.Study, row.Result).Plain))];

        // A caveat that holds for only some sizes must name them.
        var caveats =
            from one in answers
            from caveat in one.Answer.Caveats
            group one.Size by (caveat.Kind, caveat.Text) into sizes
            let scope = sizes.Count() == rows.Length ? string.Empty : $"With {Phrases.JoinFirst(sizes)}: "
            select new Caveat(sizes.Key.Kind, scope + sizes.Key.Text);
        var answer = new StudyAnswer(DescribeVerdict(), Rounded)
        {
            Explanation = [.. answers.Select(one => $"With {one.Size}: {one.Answer.Verdict}")],
            Findings = [.. caveats, .. DescribeCommonSetup()],
            NamesFailures = true,
            FollowUps =
            [
                .. rows.Where(row => row.Advice is not null).TakeLast(1)
                    .Select(row => new FollowUp("run", RecommendedScenario.NameAdvice(row.Study))),
            ],
        };
        return new ReportContent([], answer) { Tables = new([Exact], [Rounded]) };
    }

    private static WorldOptions? GetWorld(GrowthRow row) =>
        row.Advice is { } advice ? row.Study.ScenarioOf(advice).Settings.World : null;

    private static string? NameAdvice(GrowthRow row) => row.Advice switch
    {
        null => null,
        { Size: { } size } advice => $"up to {size.Words} with {Names(advice)}",
        var advice => Names(advice),
    };

    private static string DescribeStatus(GrowthRow row)
    {
        var state = row.Result.State;
        return row switch
        {
            { IsConfirmed: true } => "use",
            { Advice: not null } => "not confirmed",
            { Shown.IsCloseCall: true } => CloseCall,
            _ when state.IsInterrupted => "interrupted",
            _ when state.Candidates.All(one => one.IsUnsafe || one.Reason == PlanReason.LostServer) => "unsafe",
            _ when state.Candidates.All(one => one.IsUnsafe || one.IsOverloaded) => TransactionText.Overloaded,
            _ => row.Study.IsOperatorQuestion && row.Study.HasTargets ? "late" : "fails",
        };
    }

    /// <summary>Keeps the sentences on the design and the risk that hold for all sizes.</summary>
    private IEnumerable<StudyFinding> DescribeCommonSetup()
    {
        var common = rows.Select(row => Phrases.SplitSentences(new PlanSetup(row.Study, row.Result).Describe().Brief))
            .Aggregate((first, second) => [.. first.Intersect(second)]);
        var text = string.Join(' ', common);
        return text.Length == 0 ? [] : [new StudyFinding("run-count", Importance.Setup, text) { Brief = text }];
    }

    private string DescribeVerdict()
    {
        string[] advice = [.. rows.Select(NameAdvice).OfType<string>()];
        if (advice.Length == 0)
        {
            return "There is no advice for any of these sizes. For remedies, plan one size alone.";
        }

        var doubt = rows.Any(row => row is { Advice: not null, IsConfirmed: false }) ? Likely : string.Empty;
        if (advice.Length < rows.Length)
        {
            var missing = Phrases.JoinFirst(rows.Where(row => row.Advice is null).Select(row => row.Step.Words));
            var others = $"The table has the advice for the other sizes{doubt}.";
            return ChooseFitting($"There is no advice for {missing}. {others}", $"Some sizes have no advice. {others}");
        }

        if (advice.Distinct().Count() == 1)
        {
            return $"Use {advice[0]} at each of these sizes{doubt}.";
        }

        var general = $"The advice changes as the network grows{doubt}.";
        return advice[0] == advice[^1]
            ? general
            : ChooseFitting($"As the network grows, go from {advice[0]} to {advice[^1]}{doubt}.", general);
    }
}
