using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Learning.Quality;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The statement that an update check kept most honest updates out of a model, with the way out.</summary>
internal static class RejectionCaveat
{
    public static bool AppliesTo(ObservedPoint point) => point.HonestRejections is { Share: > 0.5 };

    /// <summary>Returns one caveat for each ground of rejection, the gravest first.</summary>
    public static IEnumerable<StudyFinding> List(ImmutableArray<ObservedPoint> points) =>
        from point in points
        where AppliesTo(point)
        orderby point.HonestRejections!.Share descending
        group point by point.HonestRejections!.Ground into failed
        select new Caveat(CaveatKind.HonestRejected, Describe(failed.Key, [.. failed], points));

    private static string Describe(RejectionGround ground, ObservedPoint[] failed, ImmutableArray<ObservedPoint> all)
    {
        var (reason, remedy) = Explain(ground);
        var shares = Phrases.FormatRange(failed.Select(point => 100 * point.HonestRejections!.Share), format: "0");
        var switches = Phrases.Join(failed.Select(FindSwitch).Distinct());
        string Word(string subject) => $"The update check distorts {subject}: it rejects {shares} % of honest updates "
            + $"{reason}. {remedy}, or use {switches}.";

        string[] designs =
            [.. failed.GroupBy(point => point.Label).Select(design => PlaceText.NameDesign([.. design], all))];
        var counted = failed.Length == all.Length ? "all results" : $"{failed.Length} of {all.Length} results";
        string[] subjects = [Phrases.JoinFirst(designs), Phrases.JoinFirst(designs, limit: 1)];
        return subjects.Select(Word).FirstOrDefault(text => text.Length <= Caveat.MaxLength) ?? Word(counted);
    }

    private static (string Reason, string Remedy) Explain(RejectionGround ground) => ground switch
    {
        RejectionGround.TooLong => ("as too long", "Raise aggregation.norm-bound"),
        RejectionGround.AgainstReference => ("for their direction", "Lower aggregation.reference-threshold"),
        RejectionGround.Copy => ("as copies, because they are so alike", "Lower learning.batch-size"),
        RejectionGround.RaisesLoss => ("for raising the loss", "Replace roni by reference"),
        RejectionGround.AgainstMedian => ("for their direction", "Lower aggregation.cosine-threshold"),
        RejectionGround.ForeignWatermark => ("as copies", "Lower aggregation.watermark-snr"),
        _ => ("with the attackers in their groups", "Lower privacy.group"),
    };

    /// <summary>Returns the option that turns a point's update check off.</summary>
    private static string FindSwitch(ObservedPoint point)
    {
        if (!SetupText.HasCommonCheck(point))
        {
            return "--set two-layer.quality-check=none";
        }

        var isAdded = point.Run.Scenario["aggregation.check"].Origin == new ValueOrigin("compare.defence");
        return isAdded ? "--as-published" : "--set aggregation.check=none";
    }
}
