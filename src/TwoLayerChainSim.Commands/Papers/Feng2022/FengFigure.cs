using TwoLayerChainSim.Model.Schemes.BlockFl;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Model.Schemes.Vanilla;

namespace TwoLayerChainSim.Commands.Papers.Feng2022;

/// <summary>Base class for the figures of Feng et al. 2022, which run scenarios that ship with the program.</summary>
/// <param name="id">The figure's identifier within the paper, e.g. <c>fig5a</c>.</param>
/// <param name="place">The place in the paper that the figure comes from.</param>
internal abstract class FengFigure(string id, string title, string place) : Reproduction(
    $"feng2022/{id}", title, $"Feng et al. 2022 (IEEE Network 36(1)), {place}")
{
    /// <summary>The replications of a quick reproduction at the points whose verdicts need no more.</summary>
    protected const int QuickRuns = 3;

    public override bool RunsScenarios => true;

    /// <summary>
    /// Scenario overrides for comparing delays as the paper does. No device is malicious. FLchain sends the new global
    /// model separately, although nodes could compute it from the block. BlockFL sends a separate copy of each vote to
    /// every device.
    /// </summary>
    protected static readonly ImmutableArray<string> PaperOverrides =
        ["attacks.malicious-fraction=0", "flchain.transfer=separate", "consensus.relay=each"];

    /// <summary>Scenario overrides for comparing delays without those redundant transfers.</summary>
    protected static readonly ImmutableArray<string> NoRedundancyOverrides =
        ["attacks.malicious-fraction=0", "flchain.transfer=block", "consensus.relay=once"];

    protected static bool IsQuick(ReproductionSettings settings) =>
        settings.Replications < new ReproductionSettings().Replications;

    /// <summary>
    /// Returns the number of replications for runs that train models, as text for an override. Training is slow, so it
    /// is a twentieth of the requested number, but at least 5 unless the reproduction is quick.
    /// </summary>
    protected static string CountTrainingRuns(ReproductionSettings settings) =>
        Format(IsQuick(settings) ? QuickRuns : settings.Replications / 20);

    /// <summary>
    /// Returns the number of replications for timing-only runs, as text for an override: a quarter of the requested
    /// number, but at least 30.
    /// </summary>
    protected static string CountTimingRuns(ReproductionSettings settings) =>
        Format(Math.Max(30, settings.Replications / 4));

    /// <summary>
    /// Reads a shipped scenario and applies overrides of the form <c>key=value</c>. It first sets
    /// <c>compare.delay-episodes</c> to 1, so each run that measures only delay simulates one episode. The sites of
    /// two-layer exchange every update, and no rival gets its check, as in the paper.
    /// </summary>
    protected static ResolvedScenario ReadScenario(
        string file, ReproductionSettings settings, params IEnumerable<string> changes) =>
            settings.ReadScenario(
                new ShippedScenario(file).Text, file,
                ["compare.delay-episodes=1", "two-layer.cross-chain=updates", "compare.defence=own", .. changes]);

    private static string Format(int number) => number.ToString(CultureInfo.InvariantCulture);
}

/// <summary>The per-replication values behind a figure that compares schemes.</summary>
/// <param name="Name">The name of the reading. A reading is one interpretation of the paper's experiment.</param>
/// <param name="Table">The metrics of all runs.</param>
/// <param name="Rows">The selection of the table's rows that the figure shows.</param>
internal sealed record SchemeResults(string Name, MetricTable Table, FigureRows Rows)
{
    /// <summary>Estimates the value of one scheme minus that of another, paired by replication.</summary>
    /// <param name="x">The position on the figure's x axis.</param>
    /// <param name="comparisons">
    /// Number of comparisons made together; the interval is widened so that all hold with 95 % confidence.
    /// </param>
    public Estimate Difference(string scheme, string other, double x, int comparisons) =>
        PairedComparison.Compute(GetValues(scheme, x), GetValues(other, x), comparisons).Difference;

    /// <summary>Estimates how much more one scheme's value grows between two x positions than another's.</summary>
    public Estimate ExtraGrowth(string scheme, string other, double from, double to, int comparisons) =>
        PairedComparison.Compute(Growth(scheme, from, to), Growth(other, from, to), comparisons).Difference;

    /// <summary>Returns a scheme's mean over the replications at an x position.</summary>
    public double Mean(string scheme, double x) => GetValues(scheme, x).Values.Average();

    /// <summary>Returns a scheme's value in each replication at an x position.</summary>
    public IReadOnlyDictionary<int, double> GetValues(string scheme, double x) => Rows.GetValues(Table, x, scheme);

    private Dictionary<int, double> Growth(string scheme, double from, double to)
    {
        var before = GetValues(scheme, from);
        return GetValues(scheme, to).ToDictionary(run => run.Key, run => run.Value - before[run.Key]);
    }
}

/// <summary>The schemes of the paper, by their names in scenarios.</summary>
internal static class Schemes
{
    public static readonly string TwoLayer = TwoLayerScheme.Entry.Name;

    /// <summary>The two-layer scheme with a limit on the size of each cell's committee.</summary>
    public static readonly string Capped = TwoLayerScheme.Capped.Name;
    public static readonly string FlChain = FlChainScheme.Entry.Name;

    /// <summary>BlockFL with BFT consensus: all devices share one chain.</summary>
    public static readonly string OneChain = BlockFlBft.Entry.Name;

    /// <summary>BlockFL with proof of work.</summary>
    public static readonly string Mined = BlockFlPow.Entry.Name;

    /// <summary>Federated learning without a chain, attacks or malfunctions.</summary>
    public static readonly string Ideal = VanillaFl.Ideal.Name;

    /// <summary>Returns a scheme's display name.</summary>
    public static string Label(string scheme) => SchemeCatalog.Find(scheme).Style.Label;
}
