using System.Globalization;
using System.Text.Json;
using TwoLayerChainSim.Model.Incentives.ZeroDeterminant;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Model.Incentives.ZeroDeterminant;

/// <summary>
/// How requestors adapt, in expectation and against reference paths; the realised paths are in the contract's tests.
/// </summary>
public class RequestorRuleTests
{
    private static readonly JsonElement Reference = ReferenceData.Load("zd_payment.json").At("adaptation");
    private static readonly PaymentGameOptions Game = new();
    private static readonly PerOutcome ZeroDeterminant = new ZeroDeterminantOptions().Strategy(Game);

    [Fact]
    public void The_gradient_follows_the_reference_path() => AssertPaths(
        "gradient_single_q_expected", (eta, mix) => Adapt(RequestorPolicy.LongRunGradient, mix, ZeroDeterminant, eta));

    [Fact]
    public void Fairness_on_expected_payoffs_follows_the_reference_path() => AssertPaths(
        "fairness_expected", (eta, mix) => Expected(ZeroDeterminant, eta, mix));

    [Fact]
    public void Fairness_on_expected_payoffs_goes_to_one_half_against_win_stay_lose_shift()
    {
        var mix = new RequestorMix(0.9, 0.9);
        for (var round = 1; round <= 50; round++)
        {
            mix = Expected(LeaderPolicy.WinStayLoseShift.Strategy(Game, new()), 0.02, mix);
            Relative.Equal(0.5 + (0.4 * Math.Pow(0.9, round)), mix.AfterCooperation, "q");
        }
    }

    [Theory]
    [InlineData(0.1)]
    [InlineData(0.5)]
    [InlineData(0.9)]
    public void The_gradient_ends_in_cooperation_with_ZD_and_TFT_and_in_defection_with_WSLS(double start)
    {
        Assert.Equal(1, Climb(ZeroDeterminant, start).AfterCooperation);
        Assert.Equal(1, Climb(LeaderPolicy.TitForTat.Strategy(Game, new()), start).AfterCooperation);
        Assert.Equal(0, Climb(LeaderPolicy.WinStayLoseShift.Strategy(Game, new()), start).AfterCooperation);
    }

    [Fact]
    public void Two_separate_probabilities_also_end_in_payment_to_a_cooperating_ZD_leader()
    {
        var mix = new RequestorMix(0.2, 0.3);
        for (var round = 0; round < 2000; round++)
        {
            mix = Adapt(RequestorPolicy.LongRunGradient, mix, ZeroDeterminant, isShared: false);
        }

        Assert.Equal(1, mix.AfterCooperation);
        Assert.NotEqual(mix.AfterDefection, mix.AfterCooperation);
    }

    [Fact]
    public void The_gradient_step_works_without_a_unique_stationary_distribution()
    {
        var mix = Adapt(
            RequestorPolicy.LongRunGradient, new(1, 0), LeaderPolicy.TitForTat.Strategy(Game, new()), isShared: false);
        Assert.True(double.IsFinite(mix.AfterCooperation) && double.IsFinite(mix.AfterDefection));
    }

    [Fact]
    public void The_myopic_requestor_loses_four_hundredths_a_round_until_it_never_pays()
    {
        Relative.Equal(0.86, Adapt(RequestorPolicy.Myopic, new(0.9, 0.5), ZeroDeterminant).AfterCooperation);
        Relative.Equal(0.46, Adapt(RequestorPolicy.Myopic, new(0.9, 0.5), ZeroDeterminant).AfterDefection);
        Assert.Equal(new RequestorMix(0, 0), Adapt(RequestorPolicy.Myopic, new(0.01, 0), ZeroDeterminant));
    }

    [Fact]
    public void A_fixed_requestor_keeps_its_mix() =>
        Assert.Equal(new(0.3, 0.7), Adapt(RequestorPolicy.Fixed, new(0.3, 0.7), ZeroDeterminant));

    private static RequestorMix Adapt(
        RequestorPolicy policy, RequestorMix mix, PerOutcome leader, double eta = 0.02, bool isShared = true) =>
        mix.Adapt(policy, new(default, 8, 3), Game, leader, eta, isShared);

    private static RequestorMix Climb(PerOutcome leader, double start)
    {
        var mix = new RequestorMix(start, start);
        for (var round = 0; round < 200; round++)
        {
            mix = Adapt(RequestorPolicy.LongRunGradient, mix, leader);
        }

        return mix;
    }

    private static RequestorMix Expected(PerOutcome leader, double eta, RequestorMix mix)
    {
        var payoffs = LongRunPayoffs.Of(Game, leader, mix)!.Value;
        return mix.Adapt(
            RequestorPolicy.FairnessAdaptive, new(default, payoffs.Leader, payoffs.Requestor), Game, leader, eta);
    }

    private static void AssertPaths(string name, Func<double, RequestorMix, RequestorMix> adapt)
    {
        foreach (var path in Reference.At(name).EnumerateArray())
        {
            var (start, eta) = (path.Number("q0"), path.Number("eta"));
            var mix = new RequestorMix(start, start);
            var reached = new List<double>();
            for (var round = 0; round <= 400; round++)
            {
                reached.Add(mix.AfterCooperation);
                mix = adapt(eta, mix);
            }

            foreach (var point in path.At("q_at_t").EnumerateObject())
            {
                Relative.Equal(
                    point.Value.GetDouble(), reached[int.Parse(point.Name, CultureInfo.InvariantCulture)], point.Name);
            }

            Assert.Equal((int)path.Number("t95"), reached.FindIndex(q => q >= 0.95 - 1e-12));
        }
    }
}
