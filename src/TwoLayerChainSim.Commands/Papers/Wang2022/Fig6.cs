using TwoLayerChainSim.Model.Incentives.Stackelberg;

namespace TwoLayerChainSim.Commands.Papers.Wang2022;

/// <summary>
/// The reproduction of Fig. 6 of Wang et al. 2022: a client's CPU frequencies for training and for mining, by the price
/// per minute of training.
/// </summary>
/// <remarks>
/// A sweep computes the client's replies over a range of training prices. Reading 0 follows the paper's Theorem 3.1.
/// Reading 1 is the client's exact optimum. ρ is the chip constant, ψ the mining work, and pm the price of mining.
/// </remarks>
internal sealed class Fig6() : Reproduction(
    "wang2022/fig6", "CPU frequencies by the unit price of training", $"{WangSetting.Paper}, Fig. 6")
{
    /// <summary>The game's parameters. Default: those of the paper with ψ = 10 GHz min.</summary>
    public WangSetting Setting { get; init; } = new() { Mining = 10 };

    /// <summary>The price pm for one minute of mining. Default 1; the paper does not state it.</summary>
    public double MiningPrice { get; init; } = 1;

    /// <summary>
    /// A second chip constant, with which the frequencies fit the axis of the paper's figure. Default 0.1.
    /// </summary>
    public double SecondChipConstant { get; init; } = 0.1;

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        var statedChip = Sweep(Setting.ChipConstant);
        var secondChip = Sweep(SecondChipConstant);
        return new ReproductionResult(
            [
                PlotFrequencies("a", Setting.ChipConstant, statedChip),
                PlotFrequencies("b", SecondChipConstant, secondChip),
            ],
            [
                statedChip.Claim(
                    "Fig. 6", "The frequency of training rises with the unit price of training", Course.Rises,
                    ClientReplies.TrainingGhz),
                statedChip.Claim(
                    "Fig. 6", "The frequency of mining falls with the unit price of training", Course.Falls,
                    ClientReplies.MiningGhz),
                // Index 0 is Theorem 3.1 and index 1 the exact optimum.
                new Claim(
                    "Fig. 6",
                    "Frequencies stay within the axis, 0 to 5 GHz",
                    "frequency of training at a price of 10",
                    CheckAxis(Setting.ChipConstant, statedChip[0]), CheckAxis(SecondChipConstant, secondChip[0]),
                    CheckAxis(Setting.ChipConstant, statedChip[1])),
                CheckTheorem31(secondChip[0].Points),
            ],
            FormattableString.Invariant(
                $"ψ = {Setting.Mining} GHz min and pm = {MiningPrice} per min: the paper states neither."),
            string.Create(
                CultureInfo.InvariantCulture,
                $"ρ = {Setting.ChipConstant} as stated, and ρ = {SecondChipConstant}, "
                    + $"with which frequencies fit the axis."));
    }

    /// <summary>Returns both readings of the client's replies at 200 evenly spaced training prices up to 10.</summary>
    private Reading<ClientReply>[] Sweep(double chip) => (Setting with { ChipConstant = chip }).Client.Replies(
        WangSetting.Positions(last: 10, count: 200), price => new Prices(price, MiningPrice));

    private static Figure PlotFrequencies(string name, double chip, Reading<ClientReply>[] readings) =>
        CurveChart.Create(
            $"wang2022-fig6{name}",
            FormattableString.Invariant($"CPU frequencies by the unit price of training, ρ = {chip}"),
            "CPU frequencies of training and of mining against the unit price of training: Theorem 3.1, and the client "
                + "that maximises its utility. Where a curve is missing the client takes no part.",
            WangSetting.TrainingPrice,
            WangSetting.Frequency,
            readings[0].Curve("training, Thm 3.1", color: 0, CurveLine.Solid, ClientReplies.TrainingGhz),
            readings[1].Curve("training, exact", color: 0, CurveLine.Dashed, ClientReplies.TrainingGhz),
            readings[0].Curve("mining, Thm 3.1", color: 1, CurveLine.Solid, ClientReplies.MiningGhz),
            readings[1].Curve("mining, exact", color: 1, CurveLine.Dashed, ClientReplies.MiningGhz));

    /// <summary>Checks that the training frequency at the sweep's highest price is between 0 and 5 GHz.</summary>
    private static Finding CheckAxis(double chip, Reading<ClientReply> reading) =>
        Judge.Level(
            FormattableString.Invariant($"{reading.Name}, ρ = {chip}"), reading.Points[^1].At.TrainingGhz, low: 0,
            high: 5);

    /// <summary>
    /// Checks that the reply of Theorem 3.1 never mines at a loss. The paper's Eq. (9) requires the price of mining to
    /// cover its energy. Prices at which training alone uses up the deadline are not counted.
    /// </summary>
    private Claim CheckTheorem31(IReadOnlyList<(double Price, ClientReply Reply)> points)
    {
        var losing =
            points.Where(point => point.Reply.Kind == ReplyKind.AtALoss).Select(point => point.Price).ToArray();
        var late = points.Count(point => point.Reply.Kind == ReplyKind.OutOfTime);
        return new Claim(
            "Theorem 3.1",
            "Whenever the deadline leaves time for mining, Theorem 3.1 gives a reply that both payments cover",
            FormattableString.Invariant(
                $"prices of the sweep at which mining runs at a loss, Eq. (9), with ρ = {SecondChipConstant}: none"),
            Judge.That(
                Finding.AsPublished, losing.Length == 0,
                $"at a loss at {losing.Length} of {points.Count - late} prices that leave time, the greatest "
                    + Judge.Text(losing.DefaultIfEmpty(0).Max())));
    }
}
