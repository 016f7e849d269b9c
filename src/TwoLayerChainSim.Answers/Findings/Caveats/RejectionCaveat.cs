using TwoLayerChainSim.Answers.Findings.Failures;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids;

namespace TwoLayerChainSim.Answers.Findings.Caveats;

/// <summary>The statement that an update check kept most honest updates out of a model, with the way out.</summary>
internal static class RejectionCaveat
{
    public static bool AppliesTo(ObservedPoint point) => point.HonestRejections is { Share: > 0.5 };

    /// <summary>Returns one caveat for each ground of rejection, the gravest first.</summary>
    /// <param name="searchesAttacks">True if the study also has attacked runs that are not among the points.</param>
    public static IEnumerable<StudyFinding> List(ImmutableArray<ObservedPoint> points, bool searchesAttacks) =>
        from point in points
        where AppliesTo(point)
        orderby point.HonestRejections!.Share descending
        group point by point.HonestRejections!.Ground into failed
        select new Caveat(CaveatKind.HonestRejected, Describe(failed.Key, [.. failed], points, searchesAttacks));

    private static string Describe(
        RejectionGround ground, ObservedPoint[] failed, ImmutableArray<ObservedPoint> all, bool searchesAttacks)
    {
        var (reason, remedy) = Explain(ground, failed);
        var shares = Phrases.FormatRange(failed.Select(point => 100 * point.HonestRejections!.Share), format: "0");

        // Without the check, attackers would do more harm than the rejections do.
        var needsCheck = searchesAttacks || all.Any(IsAttacked);
        var switches = needsCheck ? "" : $", or use {Phrases.Join(ListSwitches(failed))}";
        string Word(string subject) => $"The update check distorts {subject}: it rejects {shares} % of honest updates "
            + $"{reason}. {remedy}{switches}.";

        string[] designs =
            [.. failed.GroupBy(point => point.Label).Select(design => PlaceText.NameDesign([.. design], all))];
        var counted = failed.Length == all.Length ? "all results" : $"{failed.Length} of {all.Length} results";
        string[] subjects = [Phrases.JoinFirst(designs), Phrases.JoinFirst(designs, limit: 1)];
        return subjects.Select(Word).FirstOrDefault(text => text.Length <= Caveat.MaxLength) ?? Word(counted);
    }

    private static bool IsAttacked(ObservedPoint point) =>
        point.Attacks.MaliciousFraction > 0 || point.Attacks.MaliciousMecNodes > 0 || point.HasMalfunction;

    private static bool HasRaisedThreshold(ObservedPoint point) =>
        point.Settings.World.Aggregation.Quality.ReferenceThreshold > new QualityOptions().ReferenceThreshold;

    /// <remarks>A threshold below the default admits most reversed updates.</remarks>
    private static string SuggestForDirection(ObservedPoint[] failed)
    {
        if (failed.Any(HasRaisedThreshold))
        {
            var usual = NumberText.FormatShortest(new QualityOptions().ReferenceThreshold);
            return $"Lower aggregation.reference-threshold to {usual}";
        }

        return "Raise learning.validation-samples";
    }

    private static (string Reason, string Remedy) Explain(RejectionGround ground, ObservedPoint[] failed) =>
        ground switch
        {
            RejectionGround.TooLong => ("as too long", "Raise aggregation.norm-bound"),
            RejectionGround.AgainstReference => ("for their direction", SuggestForDirection(failed)),
            RejectionGround.Copy => ("as copies, because they are so alike", "Lower learning.batch-size"),
            RejectionGround.RaisesLoss => ("for raising the loss", "Replace roni by reference"),
            RejectionGround.AgainstMedian => ("for their direction", "Lower aggregation.cosine-threshold"),
            RejectionGround.ForeignWatermark => ("as copies", "Lower aggregation.watermark-snr"),
            _ => ("with the attackers in their groups", "Lower privacy.group"),
        };

    /// <summary>Lists the changes that turn the update checks of some points off.</summary>
    private static IEnumerable<string> ListSwitches(ObservedPoint[] failed) =>
        from point in failed
        group point.Run.Scenario by FindKeyOfCheck(point) into same
        select same.Key is null ? "--as-published" : KeyAdvice.Format(same.Key, "none", same);

    /// <summary>Returns the key of a point's update check; null if the comparison added that check.</summary>
    private static string? FindKeyOfCheck(ObservedPoint point)
    {
        const string CommonKey = "aggregation.check";
        if (!SetupText.HasCommonCheck(point))
        {
            return "two-layer.quality-check";
        }

        var isOfVariant = point.Run.Scenario.FindVariantOf(CommonKey) is not null;
        return point.Settings.Compare.Defence == CompareDefence.Same && !isOfVariant ? null : CommonKey;
    }
}
