using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.BlockFl;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Model.Schemes.Vanilla;

namespace TwoLayerChainSim.Papers.Feng2022;

/// <summary>A figure that runs of a shipped scenario give.</summary>
/// <param name="id">Figure as printed, without the paper.</param>
internal abstract class FengFigure(string id, string title, string place) : Reproduction(
    $"feng2022/{id}", title, $"Feng et al. 2022 (IEEE Network 36(1)), {place}")
{
    public override bool RunsScenarios => true;

    /// <summary>
    /// How the paper compares: the other schemes check no update, FLchain sends the decided model to nodes that can compute it, and BlockFL
    /// sends a copy of each vote to every device. Nobody misbehaves in the figure of delay.
    /// </summary>
    protected static readonly ImmutableArray<string> PaperTerms =
        ["attacks.malicious-fraction=0", "flchain.transfer=separate", "consensus.relay=each"];

    /// <summary>Nothing is sent without a reason.</summary>
    protected static readonly ImmutableArray<string> EqualTerms =
        ["attacks.malicious-fraction=0", "flchain.transfer=block", "consensus.relay=once"];

    /// <summary>Runs that train: at least 5.</summary>
    protected static string Trainings(ReproductionSettings settings) => Text(Math.Max(5, settings.Replications / 20));

    /// <summary>Runs that measure delays only: at least 30.</summary>
    protected static string Timings(ReproductionSettings settings) => Text(Math.Max(30, settings.Replications / 4));

    /// <summary>A shipped scenario with changes. A run that measures delay has one episode, whatever compare takes.</summary>
    protected static ResolvedScenario Scenario(string file, ReproductionSettings settings, params IEnumerable<string> changes) =>
        settings.Read(new ShippedScenario(file).Text, file, ["compare.delay-episodes=1", .. changes]);

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}

/// <summary>The numbers of some schemes at the positions of a figure, under one reading.</summary>
/// <param name="Name">The reading.</param>
internal sealed record SchemeNumbers(string Name, MetricTable Table, FigureRows Rows)
{
    /// <summary>How much larger the number of a scheme is than that of another one, in pairs of replications.</summary>
    /// <param name="x">The position.</param>
    /// <param name="comparisons">Differences that are read together.</param>
    public Estimate Difference(string scheme, string other, double x, int comparisons) =>
        PairedComparison.Of(At(scheme, x), At(other, x), comparisons).Difference;

    /// <summary>How much more the number of a scheme grows between two positions than that of another one.</summary>
    public Estimate ExtraGrowth(string scheme, string other, double from, double to, int comparisons) =>
        PairedComparison.Of(Growth(scheme, from, to), Growth(other, from, to), comparisons).Difference;

    /// <summary>The mean over the replications.</summary>
    public double Mean(string scheme, double x) => At(scheme, x).Values.Average();

    /// <summary>The number of a scheme in each replication.</summary>
    public Dictionary<(ulong Seed, int Replication), double> At(string scheme, double x) =>
        SchemeComparisons.Values(Table, Rows, x, scheme);

    private Dictionary<(ulong Seed, int Replication), double> Growth(string scheme, double from, double to)
    {
        var before = At(scheme, from);
        return At(scheme, to).ToDictionary(run => run.Key, run => run.Value - before[run.Key]);
    }
}

/// <summary>The schemes of the paper, by their names in scenarios.</summary>
internal static class Schemes
{
    public static readonly string TwoLayer = TwoLayerScheme.Entry.Name;
    public static readonly string Capped = TwoLayerScheme.Capped.Name;
    public static readonly string FlChain = FlChainScheme.Entry.Name;
    public static readonly string OneChain = BlockFlBft.Entry.Name;
    public static readonly string Mined = BlockFlPow.Entry.Name;
    public static readonly string Ideal = VanillaFl.Ideal.Name;

    /// <summary>The name for people.</summary>
    public static string Label(string scheme) => SchemeCatalog.Find(scheme).Style.Label;
}
