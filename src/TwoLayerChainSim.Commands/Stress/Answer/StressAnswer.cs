using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Stress.Trials;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Stress.Answer;

/// <summary>The answer of the command <c>stress</c>: the share of attackers that each design withstands.</summary>
/// <remarks>
/// A shard can fail with a number of Byzantine nodes that the GMUC tolerates, so the answer reports its trials at that
/// number.
/// </remarks>
internal static class StressAnswer
{
    /// <summary>The maximum number of designs that the verdict names. The table has all.</summary>
    private const int MaxNamed = 2;

    public static ReportContent BuildReport(
        IReadOnlyList<SummaryRow> summary, IEnumerable<PlannedRun> runs, Legend legend, ScenarioSettings settings)
    {
        var optional = new OptionalSections();
        var results = StressResults.From(summary) with { Legend = legend };
        var figures = optional.TryBuild("the figures", () => StressFigures.From(results), fallback: []);
        var details = optional.TryBuild("the answer in words", () => ListDetails(results), fallback: []);
        var answer = StudyAnswer.None.With(StudyFinding.From("stress", Importance.Detail, details));
        return new ReportContent(figures, answer) { LeftOut = optional.LeftOut }
            .Conclude(() => Conclude(results, runs, settings) ?? StudyAnswer.FromSentences([.. details.Take(1)]));
    }

    public static IReadOnlyList<string> ListDetails(StressResults results) =>
        [.. FindShardsAtLimit(results).Select(DescribeFailures)];

    /// <summary>Builds the verdict and its table; null if the study has neither accuracies nor shard trials.</summary>
    private static StudyAnswer? Conclude(StressResults results, IEnumerable<PlannedRun> runs, ScenarioSettings settings)
    {
        var maxLoss = settings.Stress.MaxAccuracyLoss;
        FailurePoint[] shards = [.. FindShardsAtLimit(results).Select(pair => pair.Shard)];
        var legend = results.Legend;
        var accuracies = results.CommonAccuracies.SelectMany(rows => rows).OrderBy(row => legend.Rank(row.Scheme));
        var decision = new ToleranceDecision([.. accuracies], runs, maxLoss);
        StudyFinding[] unattacked = [.. UnattackedText.List(decision.Designs.All, design => design.Design, legend)];
        var ofShard = shards.MaxBy(shard => shard.Probability.Mean) is { } worst ? DescribeShard(worst) : string.Empty;
        var answer = new StudyAnswer(ofShard, BuildShardTable(shards)).With(unattacked);
        if (decision.Percentages.Length > 1)
        {
            ResultTable Tabulate(Func<double, string> format) =>
                BuildAccuracyTable(decision, legend, maxLoss, results.Score, format);
            answer = answer with
            {
                Table = Tabulate(mean => EstimateText.Significant(mean, digits: 2)),
                BriefTable = Tabulate(mean => $"{mean:0.00}"),
                FigureId = StressFigures.AccuracyId,
            };
        }

        if (decision.Percentages.Length <= 1 || decision.Designs.Eligible.IsEmpty)
        {
            return ofShard.Length == 0 && unattacked.Length == 0 ? null : answer;
        }

        // Only the runs know whether a program has replaced the scenario's attack.
        var attacks = runs.Where(run => run.ReportsScores).Select(run => run.Scenario.Settings.World.Attacks)
            .MaxBy(options => options.MaliciousFraction)!;
        var advice = attacks.AsksProgram
            ? "To find the fewest devices that it needs, add compare.designs to the file."
            : "Stronger attacks may need far fewer devices: stress without a file searches for them.";
        return answer with
        {
            Verdict = $"{DescribeBest(decision, legend)}; only one attack was tried ({AttackText.Name(attacks)}).",
            BriefTable = answer.BriefTable! with { Note = ofShard },
            Explanation = [advice, .. Phrases.SplitSentences(ofShard)],
        };
    }

    /// <summary>Returns each misbehaviour's trials at the most Byzantine nodes that the GMUC tolerates.</summary>
    private static IEnumerable<(FailurePoint Shard, FailurePoint Gmuc)> FindShardsAtLimit(StressResults results) =>
        from point in results.Failures
        where point.Size is not null // Trials with several committees have no single committee size.
        group point by point.Misbehaviour into points
        orderby StressFigures.GetRank(points.Key)
        let gmuc = points.Where(point => point.Committee == "gmuc" && point.ByzantineMecNodes <= point.Tolerated)
            .MaxBy(point => point.ByzantineMecNodes)
        from shard in points
        where shard.Committee == "shard" && shard.ByzantineMecNodes == gmuc?.ByzantineMecNodes
        select (shard, gmuc);

    private static string DescribeShard(FailurePoint shard)
    {
        var attackers = Phrases.Count([shard.ByzantineMecNodes], "compromised site");
        var outcome = shard.Failures == 0
            ? $"none of {shard.Trials} trials"
            : $"{shard.Failures} of {shard.Trials} trials";
        var cause = shard.Failures == 0 ? string.Empty : $" ({shard.Misbehaviour})";
        return $"A shard fails in {outcome} with {attackers}{cause}, which one committee of all sites tolerates.";
    }

    /// <summary>Returns a clause such as "A and B hold up to 40 % malicious devices".</summary>
    private static string DescribeBest(ToleranceDecision decision, Legend legend)
    {
        var percent = decision.Designs.Eligible[0].HeldPercent;
        var best = decision.Designs.Eligible.Where(design => design.HeldPercent == percent).ToArray();
        var names = Phrases.JoinFirst(best.Select(design => legend.Label(design.Design)), MaxNamed);
        if (percent == decision.Percentages[0])
        {
            var outcome = best.Length == 1 ? $"{names} does not hold" : "No design holds";
            return $"{outcome} against {decision.Percentages[1]} % malicious devices";
        }

        var remark = percent == decision.Percentages[^1] ? " (the most tried)" : string.Empty;
        return $"{names} {(best.Length == 1 ? "holds" : "hold")} up to {percent} % malicious devices{remark}";
    }

    private static ResultTable BuildAccuracyTable(
        ToleranceDecision decision, Legend legend, double maxLoss, LearningScore score, Func<double, string> format)
    {
        Column<DesignTolerance> CreateColumn(int percent) => new(
            $"{score.Heading} at {percent} %",
            row => row.Accuracies.TryGetValue(percent, out var mean) ? format(mean) : "");
        return ResultTable.Of<DesignTolerance>(
            "answer",
            $"A design holds while it loses at most {CsvNumbers.Text(maxLoss)} of {score.Name}",
            [
                new("Design", row => legend.Label(row.Design)),
                new("Holds up to", row => row.Status.IsEligible() ? $"{row.HeldPercent} %" : row.Status.ToWords()),
                CreateColumn(decision.Percentages[0]),
                CreateColumn(decision.Percentages[^1]),
            ],
            decision.Designs.EligibleFirst);
    }

    private static ResultTable BuildShardTable(FailurePoint[] shards) => ResultTable.Of(
        "answer",
        "Shards drawn at random, with exact 95 % intervals",
        [
            new("Misbehaviour", shard => shard.Misbehaviour),
            new("Compromised sites", shard => shard.ByzantineMecNodes),
            new("Failure probability", shard => EstimateText.FormatForTable(shard.Probability)),
        ],
        shards);

    private static string DescribeFailures((FailurePoint Shard, FailurePoint Gmuc) points)
    {
        var (shard, gmuc) = points;
        var ofGmuc = gmuc.Failures == 0
            ? $"although all sites tolerate {gmuc.Tolerated!.Value}: they failed in none of {gmuc.Trials} trials"
            : $"and all sites together in {gmuc.Failures} of {gmuc.Trials} trials";
        return $"A shard of {shard.Size} fails with probability {FormatProbability(shard)} "
            + $"with {shard.ByzantineMecNodes} of {gmuc.Size} sites "
            + $"that {StressFigures.GetVerbPhrase(shard.Misbehaviour)}{ListFailureKinds(shard)}, {ofGmuc}.";
    }

    /// <summary>
    /// Formats the simulated failure probability with its confidence interval, and a closed form for comparison.
    /// </summary>
    private static string FormatProbability(FailurePoint point)
    {
        var (_, mean, _, low, high) = point.Probability;
        var closedFormLabel = StressFigures.IsBound(point.Misbehaviour) ? "at most" : "closed form";
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{mean:0.000} (95 % CI {low:0.000} to {high:0.000}, {closedFormLabel} {point.ClosedForm:0.000})");
    }

    /// <summary>Lists the share of trials with each kind of failure, in brackets; empty if none failed.</summary>
    private static string ListFailureKinds(FailurePoint point)
    {
        (string Word, int Count)[] kinds =
            [("no progress", point.NoProgress), ("captured", point.Captured), ("diverged", point.Diverged)];
        var found = kinds.Where(kind => kind.Count > 0)
            .Select(kind =>
                string.Create(CultureInfo.InvariantCulture, $"{kind.Word} {(double)kind.Count / point.Trials:0.000}"));
        return point.Failures == 0 ? string.Empty : $" ({string.Join(", ", found)})";
    }
}
