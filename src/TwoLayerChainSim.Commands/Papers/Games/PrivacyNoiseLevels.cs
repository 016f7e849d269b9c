using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Papers.Games;

/// <summary>
/// The game kind <c>privacy</c>: the Gaussian noise that a differential privacy guarantee requires, according to each
/// privacy accountant.
/// </summary>
/// <remarks>A release is one noisy result computed from a random sample of the records.</remarks>
internal sealed class PrivacyNoiseLevels() : Game(
    "privacy", "How much noise a training run needs to meet a privacy guarantee", "Abadi 2016, arXiv 1607.00133")
{
    [Setting("Total epsilon over all releases, for which to find the noise", "[P]", 1e-3, 1000)]
    public double Epsilon { get; init; } = 8;

    [Setting("Probability that the guarantee fails", "Abadi 2016, Sec. 5", 1e-10, 0.5)]
    public double Delta { get; init; } = 1e-5;

    [Setting("Probability that a record is sampled for a release", "Abadi 2016, Sec. 5", 1e-4, 1)]
    public double Rate { get; init; } = 0.01;

    [Setting("Number of releases", "Abadi 2016, Sec. 5", 1, 1_000_000)]
    public int Releases { get; init; } = 10_000;

    public override GameResult? Play(GameFile file)
    {
        // The probability that a given record is sampled in at least one release. If it is at most delta, the guarantee
        // holds even without noise, so there is nothing to compute.
        var participationProbability = SampledGaussian.GetSamplingProbability(Rate, Releases);
        if (participationProbability <= Delta)
        {
            file.Reject(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"less than {participationProbability:G4}, with which a record takes part at all: "
                    + $"the promise needs no noise"),
                "delta", "rate", "releases");
            return null;
        }

        Row[] rows =
        [
            .. Enum.GetValues<Accountant>().Select(accountant =>
            {
                var noise = SampledGaussian.NoiseFor(Epsilon, Rate, Releases, Delta, accountant);
                return new Row(
                    accountant, noise, new SampledGaussian(noise, Rate).Epsilon(Releases, Delta, Accountant.Exact));
            }),
        ];
        Row GetRow(Accountant accountant) => rows.Single(row => row.Accountant == accountant);
        var exactNoise = GetRow(Accountant.Exact).Noise;
        var renyi = GetRow(Accountant.Renyi);
        var centralLimit = GetRow(Accountant.CentralLimit);
        return new GameResult
        {
            Findings =
            [
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"Noise of {exactNoise:G4} times the sensitivity keeps epsilon {Epsilon:G4}, delta {Delta:G2} "
                    + $"over {Releases} releases."),
                $"Counted by Rényi divergences it is {FormatDifference(renyi.Noise, exactNoise)}; the central limit "
                + $"theorem gives {FormatDifference(centralLimit.Noise, exactNoise)}, "
                + FormattableString.Invariant($"and epsilon is then really {centralLimit.RealEpsilon:G4}."),
            ],
            Table = ResultTable.Of<Row>(
                "noise", "Noise by way of counting",
                [
                    new Column<Row>("accountant", "string", "How the privacy of all releases is counted.", row =>
                        KeyChoice.Word($"{row.Accountant}")),
                    new Column<Row>("noise", "number", "Standard deviation over sensitivity.", row => row.Noise),
                    new Column<Row>("real_epsilon", "number", "What this noise really keeps.", row => row.RealEpsilon),
                ],
                rows),
            Figures =
            [
                CurveChart.Create(
                    "noise", "Epsilon by number of releases",
                    "What is spent after each number of releases with the exact noise.",
                    new FigureAxis("releases", "Releases", Unit: "1"), new FigureAxis("epsilon", "Epsilon", Unit: "1"),
                    Enum.GetValues<Accountant>().Select((accountant, i) => CurveChart.Curve(
                        KeyChoice.Word($"{accountant}"), color: i, CurveLine.Solid,
                        ComputeSpentEpsilon(exactNoise, accountant)))),
            ],
        };
    }

    /// <summary>Returns the epsilon spent after each tenth of the releases.</summary>
    private IEnumerable<(double Releases, double Epsilon)> ComputeSpentEpsilon(double noise, Accountant accountant) =>
        Enumerable.Range(1, 10)
            .Select(tenth => Math.Max(1, Releases * tenth / 10))
            .Distinct()
            .Select(count => ((double)count, new SampledGaussian(noise, Rate).Epsilon(count, Delta, accountant)));

    /// <summary>Formats a noise level relative to the exact one, e.g. "3.0% more".</summary>
    private static string FormatDifference(double noise, double exact) =>
        FormattableString.Invariant($"{Math.Abs((noise / exact) - 1):0.0%} {(noise < exact ? "less" : "more")}");

    /// <summary>The noise that an accountant requires, and the exact epsilon that this noise guarantees.</summary>
    private readonly record struct Row(Accountant Accountant, double Noise, double RealEpsilon);
}
