using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>
/// The conclusion of the command <c>stress</c>: the largest share of attackers that each design withstands.
/// </summary>
/// <remarks>
/// A design is a scheme or a variant. It holds while its mean accuracy is at most <see cref="MaxAccuracyLoss"/> below
/// its accuracy with the fewest malicious devices. The conclusion also reports how often a shard fails in trials, each
/// of which simulates one decision. A shard is a random subset of the MEC nodes. It can therefore get too many
/// Byzantine members even if one committee of all MEC nodes would tolerate them.
/// </remarks>
internal static class StressConclusion
{
    /// <summary>The largest loss of accuracy with which a design holds: 5 percentage points.</summary>
    private const double MaxAccuracyLoss = 0.05;

    /// <summary>The maximum number of designs that the conclusion names. The table has all.</summary>
    private const int MaxNamed = 3;

    /// <summary>
    /// Builds the conclusion and its table; null if the study has neither accuracies nor shard trials.
    /// </summary>
    public static Conclusion? Build(StressResults results, AttackOptions attacks)
    {
        var shards = FindShardsAtLimit(results);

        // Positions are the x values, here the percentages of malicious devices. A limit needs at least two.
        var figure = StressFigures.BuildAccuracyCurves(results).FirstOrDefault(curves => curves.Positions.Length > 1);
        var sentences = new List<string>();
        if (figure is not null)
        {
            sentences.Add($"With {NameAttack(attacks)}, {DescribeLimits(figure)}");
        }

        if (shards.MaxBy(shard => shard.Probability.Mean) is { } worst)
        {
            sentences.Add(DescribeShard(worst));
        }

        if (sentences.Count == 0)
        {
            return null;
        }

        var table = figure is null ? BuildShardTable(shards) : BuildAccuracyTable(figure);
        return new Conclusion(string.Join(' ', sentences), table) { FigureId = figure?.Id };
    }

    /// <summary>
    /// Returns, for each misbehaviour, the trials of a shard at the largest number of Byzantine MEC nodes that one
    /// committee of all MEC nodes (named "gmuc") tolerates.
    /// </summary>
    private static FailurePoint[] FindShardsAtLimit(StressResults results) =>
    [
        .. from point in results.Failures
           where point.Size is not null // Trials with several committees have no single committee size.
           group point by point.Misbehaviour into points
           let limit = points.Where(point => point.Committee == "gmuc" && point.ByzantineMecNodes <= point.Tolerated)
               .Max(point => (int?)point.ByzantineMecNodes)
           from shard in points
           where shard.Committee == "shard" && shard.ByzantineMecNodes == limit
           select shard,
    ];

    /// <summary>Returns a phrase such as "label attack flip", because the limits hold only for that attack.</summary>
    private static string NameAttack(AttackOptions attacks)
    {
        (string Kind, string Name)[] settings = [("label", attacks.LabelAttack), ("update", attacks.UpdateAttack)];
        var active = settings.Where(setting => setting.Name != LearningAttack.None.Name)
            .Select(setting => $"{setting.Kind} attack {setting.Name}");
        return string.Join(" and ", active.DefaultIfEmpty("no attack on labels or updates"));
    }

    private static string DescribeShard(FailurePoint shard)
    {
        var attackers = $"{shard.ByzantineMecNodes} Byzantine MEC {(shard.ByzantineMecNodes == 1 ? "node" : "nodes")}";
        var outcome = shard.Failures == 0
            ? $"none of {shard.Trials} trials"
            : $"{shard.Failures} of {shard.Trials} trials if they {StressFigures.GetVerbPhrase(shard.Misbehaviour)}";
        return $"With {attackers}, which one committee of all nodes tolerates, a shard of {shard.Size} fails in "
            + $"{outcome}.";
    }

    /// <summary>Returns a sentence such as "A holds up to 40 % malicious devices, B up to 20 %."</summary>
    /// <param name="figure">Accuracy by percentage of malicious devices, with one curve per design.</param>
    private static string DescribeLimits(Figure figure)
    {
        var ranked = figure.Curves.OrderByDescending(FindLimit).Take(MaxNamed).ToArray();
        var bestLimit = FindLimit(ranked[0]);
        var remark = bestLimit == figure.Positions[^1] ? " (the most that were tried)" : string.Empty;
        var best = $"{ranked[0].Style.Label} holds up to {FormatPercent(bestLimit)} malicious devices{remark}";
        var others = ranked.Skip(1).Select(curve => $"{curve.Style.Label} up to {FormatPercent(FindLimit(curve))}");
        return $"{string.Join(", ", others.Prepend(best))}.";
    }

    /// <summary>Returns the largest percentage of malicious devices up to which a design holds.</summary>
    private static double FindLimit(Curve curve) =>
        curve.Points.TakeWhile(point => point.Y >= curve.Points[0].Y - MaxAccuracyLoss).Last().X;

    private static ResultTable BuildAccuracyTable(Figure figure)
    {
        Column<Curve> CreateColumn(double percent) => new(
            $"Accuracy at {FormatPercent(percent)}",
            curve => curve.At(percent) is { } point ? EstimateText.Significant(point.Y, digits: 2) : string.Empty);
        return ResultTable.Of(
            "answer",
            $"A design holds while it loses at most {CsvNumbers.Text(MaxAccuracyLoss)} of accuracy",
            [
                new("Design", curve => curve.Style.Label),
                new("Holds up to", curve => FormatPercent(FindLimit(curve))),
                CreateColumn(figure.Positions[0]),
                CreateColumn(figure.Positions[^1]),
            ],
            figure.Curves.OrderByDescending(FindLimit));
    }

    private static ResultTable BuildShardTable(FailurePoint[] shards) => ResultTable.Of(
        "answer",
        "Shards drawn at random, with exact 95 % intervals",
        [
            new("Misbehaviour", shard => shard.Misbehaviour),
            new("Byzantine nodes", shard => shard.ByzantineMecNodes),
            new("Failure probability", shard => EstimateText.FormatForTable(shard.Probability)),
        ],
        shards);

    private static string FormatPercent(double percent) => $"{CsvNumbers.Text(percent)} %";
}
