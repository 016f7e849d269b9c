using TwoLayerChainSim.Commands.Stress.Trials;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Commands.Stress.Answer;

/// <summary>
/// The figures of the command <c>stress</c>: failure probability of consensus and accuracy under attack, as curves and
/// as heat maps.
/// </summary>
internal static class StressFigures
{
    public const string AccuracyId = "accuracy-by-malicious";

    private static readonly FigureAxis ByzantineNodes = new("byzantine_mec_nodes", "Compromised sites", "1");
    private static readonly FigureAxis MaliciousDevices = new("malicious_devices", "Malicious devices", "%");

    private static readonly FigureAxis Failure = FigureAxis.Of(TrialMetrics.FailureProbability, "Failure probability");

    /// <summary>Builds every figure for which there are results, the most important first.</summary>
    public static IReadOnlyList<Figure> From(StressResults results) =>
    [
        .. BuildFailureCurves(results), .. BuildAccuracyCurves(results), .. BuildTargetedCurves(results),
        .. BuildAccuracyMap(results),
        .. BuildFailureMap(results),
    ];

    /// <summary>Returns the sort key of a misbehaviour: its position in the catalogue.</summary>
    internal static int GetRank(string misbehaviour) =>
        MisbehaviourCatalog.OfTrials.ToList().FindIndex(entry => entry.Verb == misbehaviour);

    /// <summary>Returns the verb phrase for a misbehaviour in titles, such as "stay silent".</summary>
    internal static string GetVerbPhrase(string misbehaviour) =>
        misbehaviour == SilentReplica.Entry.Verb ? $"stay {misbehaviour}" : misbehaviour;

    /// <summary>Builds one figure per misbehaviour: failure probability by the number of Byzantine MEC nodes.</summary>
    /// <remarks>Points without a committee size describe whole episodes and belong to the failure map.</remarks>
    private static IEnumerable<Figure> BuildFailureCurves(StressResults results) =>
        from point in results.Failures
        where point.Size is not null
        group point by point.Misbehaviour into misbehaviour
        orderby GetRank(misbehaviour.Key)
        select new Figure
        {
            Id = $"failure-{misbehaviour.Key}",
            Title = $"Failure of consensus when compromised sites {GetVerbPhrase(misbehaviour.Key)}",
            Description =
                "Share of simulated committees without progress, captured or diverged, against the compromised "
                    + "ones among all sites: for a shard drawn at random and for all sites in one committee. "
                    + "Bands are exact 95 % intervals. "
                    + "Open markers with dots: hypergeometric probability that enough members are compromised"
                    + (IsBound(misbehaviour.Key) ? ", an upper bound here, since only a leader can equivocate." : "."),
            X = ByzantineNodes,
            Y = Failure,
            EstimateWords = "share [exact 95 % confidence interval]",
            Curves =
            [
                // The descending order puts "shard" before "gmuc".
                .. misbehaviour.GroupBy(point => point.Committee)
                    .OrderByDescending(curve => curve.Key, StringComparer.Ordinal)
                    .SelectMany(curve => BuildCommitteeCurves(curve.Key, [.. curve], IsBound(misbehaviour.Key))),
            ],
        };

    /// <summary>
    /// Builds a committee's curves: simulated failures, their closed form, and captures if any occurred.
    /// </summary>
    private static IEnumerable<Curve> BuildCommitteeCurves(string committee, FailurePoint[] points, bool isBound)
    {
        yield return new Curve(committee, ToPoints(point => point.Probability));

        // The closed form is computed, not sampled, so it has no count and no confidence interval.
        yield return new Curve(
            committee + (isBound ? "-bound" : "-closed-form"),
            ToPoints(point => new(Count: 0, Mean: point.ClosedForm, StandardDeviation: null, Low: null, High: null)));
        if (points.Any(point => point.Captured > 0))
        {
            yield return new Curve(committee + "-captured", ToPoints(point => point.CaptureProbability));
        }

        CurvePoint[] ToPoints(Func<FailurePoint, Estimate> getEstimate) =>
        [
            .. points.OrderBy(point => point.ByzantineMecNodes)
                .Select(point => new CurvePoint(point.ByzantineMecNodes, getEstimate(point), Censored: 0)),
        ];
    }

    /// <summary>
    /// Returns whether the closed form is only an upper bound. This is the case for equivocation, which needs a
    /// Byzantine leader as well as enough Byzantine members.
    /// </summary>
    internal static bool IsBound(string misbehaviour) => misbehaviour == EquivocatingReplica.Entry.Verb;

    /// <summary>Builds the figure of accuracy by the percentage of malicious devices; none without results.</summary>
    private static IEnumerable<Figure> BuildAccuracyCurves(StressResults results) => results.CommonAccuracies
        .Select(rowsAtCount => new Figure
        {
            Id = AccuracyId,
            Title = $"{results.Score.Heading} by malicious devices",
            Description =
                $"{results.Score.Heading} of the global model on the test set after the last episode, against the "
                    + $"malicious devices, with {rowsAtCount.Key} malfunctioning sites in each episode. Bands are "
                    + "95 % confidence intervals of the mean over replications.",
            X = MaliciousDevices,
            Y = FigureAxis.OfScore(results.Score),
            Curves =
            [
                .. rowsAtCount.GroupBy(row => row.Scheme).OrderBy(curve => results.Legend.Rank(curve.Key))
                    .Select(curve => BuildCurve(curve.Key, curve, StressPlan.MaliciousDevices) with
                    {
                        Style = results.Legend.Style(curve.Key),
                    }),
            ],
        });

    /// <summary>
    /// Builds one figure per misbehaviour for targeted attacks, with a curve per targeted group of nodes.
    /// </summary>
    /// <remarks>
    /// The x axis is the number of nodes that the attacker controls (<see cref="StressPlan.Taken"/>).
    /// </remarks>
    private static IEnumerable<Figure> BuildTargetedCurves(StressResults results) => results.Aimed
        .GroupBy(row => row.GetSweptValue(TrialPoint.MisbehavioursKey)).OrderBy(rows => GetRank(rows.Key))
        .Select(misbehaviour => new Figure
        {
            Id = $"accuracy-{misbehaviour.Key}",
            Title =
                $"{results.Score.Heading} of {results.Legend.Label(misbehaviour.First().Scheme)} when chosen ones "
                    + $"{GetVerbPhrase(misbehaviour.Key)}",
            Description =
                $"{results.Score.Heading} of the global model on the test set after the last episode, against "
                    + "the number of those who misbehave. "
                    + "Bands are 95 % confidence intervals of the mean over replications.",
            X = new("taken", "Chosen ones that misbehave", "1"),
            Y = FigureAxis.OfScore(results.Score),
            Curves =
            [
                .. misbehaviour.GroupBy(row => row.GetSweptValue(StressPlan.Targets)).Select((curve, i) =>
                    BuildCurve(curve.Key, curve, StressPlan.Taken) with
                    {
                        Style =
                            SchemeStyle.Get(curve.Key) with
                            {
                                Color = SchemeStyle.Colors[i % SchemeStyle.Colors.Count],
                            },
                    }),
            ],
        });

    /// <summary>
    /// Builds the accuracy heat map of the first scheme that ran with several numbers of malfunctioning sites; none
    /// if there is no such scheme.
    /// </summary>
    private static IEnumerable<Figure> BuildAccuracyMap(StressResults results) => results.Accuracies
        .GroupBy(row => row.Scheme)
        .Where(rows => rows.DistinctBy(row => row.GetSweptValue(StressPlan.ByzantineMecNodes)).Count() > 1).Take(1)
        .Select(scheme => new Figure
        {
            Id = "map-accuracy",
            Title = $"{results.Score.Heading} of {results.Legend.Label(scheme.Key)} by malicious devices and "
                + "malfunctioning sites",
            Description =
                $"{results.Score.Heading} of the global model on the test set after the last episode, mean over "
                    + "replications. The malfunctioning sites are drawn anew in each episode among all. Darker is "
                    + "worse.",
            Form = FigureForm.Cells, // a heat map
            X = ByzantineNodes with { Title = "Malfunctioning sites" },
            CurveAxis = MaliciousDevices,
            Y = FigureAxis.OfScore(results.Score) with { IsBetterMore = true },
            Curves =
            [
                .. scheme.GroupBy(row => StressResults.ReadInteger(row, StressPlan.MaliciousDevices)!.Value)
                    .OrderBy(row => row.Key)
                    .Select(
                        row => BuildCurve($"{row.Key}", row, StressPlan.ByzantineMecNodes) with { Place = row.Key }),
            ],
        });

    /// <summary>Builds the heat map of the probability that some committee of an episode fails.</summary>
    private static IEnumerable<Figure> BuildFailureMap(StressResults results) =>
        from point in results.Failures
        where point.MaliciousPercent is not null
        group point by point.Misbehaviour into misbehaviour
        select new Figure
        {
            Id = "map-failure",
            Title =
                $"Failure of some committee of an episode when malicious voters {GetVerbPhrase(misbehaviour.Key)}",
            Description =
                "Share of simulated episodes in which the shard, drawn at random, or a local chain of one of its "
                    + "sites came to no decision, was captured or diverged. Malicious devices are voters of their "
                    + "local chains. Darker is worse.",
            Form = FigureForm.Cells, // a heat map
            X = ByzantineNodes,
            CurveAxis = MaliciousDevices,
            Y = Failure,
            Curves =
            [
                .. misbehaviour.GroupBy(point => point.MaliciousPercent!.Value).OrderBy(row => row.Key)
                    .Select(row => new Curve(
                        $"{row.Key}",
                        [.. row.Select(cell => new CurvePoint(cell.ByzantineMecNodes, cell.Probability, Censored: 0))])
                    {
                        Place = row.Key,
                    }),
            ],
        };

    /// <summary>Builds a curve from summary rows, with the swept key <paramref name="x"/> on the x axis.</summary>
    private static Curve BuildCurve(string name, IEnumerable<SummaryRow> rows, string x) => new(
        name,
        [
            .. rows.Select(row => new CurvePoint(StressResults.ReadInteger(row, x)!.Value, row.Estimate, row.Censored))
                .OrderBy(point => point.X),
        ]);
}
