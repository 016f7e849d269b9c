using TwoLayerChainSim.Commands.Papers;
using TwoLayerChainSim.Commands.Papers.Attacks;
using TwoLayerChainSim.Commands.Papers.Hu2021;
using TwoLayerChainSim.Commands.Papers.Kang2019;
using TwoLayerChainSim.Model.Incentives.Contracts;
using TwoLayerChainSim.Model.Incentives.ReputationTrials;
using Hu2021 = TwoLayerChainSim.Commands.Papers.Hu2021;
using Wang2022 = TwoLayerChainSim.Commands.Papers.Wang2022;

namespace TwoLayerChainSim.Tests.Commands.Papers;

/// <summary>
/// Checks that no verdict is hard-coded: inputs for which the formulas give another answer change the verdict.
/// </summary>
public class ClaimCanaryTests
{
    private static readonly ReproductionSettings Few = new() { Replications = 10 };

    [Fact]
    public void A_published_client_beats_random_ones_when_mining_pays_more_than_training()
    {
        var usual = new Wang2022.Fig2();
        var mining = new Wang2022.Fig2
        {
            Setting = usual.Setting with { MiningBound = 28, Training = 20 },
        };
        Assert.Equal(ClaimVerdict.Contradicted, Verdict(usual, "optimal strategy of a client", Finding.AsPublished));
        Assert.Equal(ClaimVerdict.Reproduced, Verdict(mining, "optimal strategy of a client", Finding.AsPublished));
    }

    [Fact]
    public void Frequencies_of_exact_clients_rise_with_the_price_while_it_is_below_that_of_mining()
    {
        var usual = new Wang2022.Fig6();
        var dearMining = new Wang2022.Fig6 { MiningPrice = 30 };
        Assert.Equal(ClaimVerdict.Contradicted, Verdict(usual, "frequency of training rises", Finding.Exact));
        Assert.Equal(ClaimVerdict.Reproduced, Verdict(dearMining, "frequency of training rises", Finding.Exact));
    }

    [Fact]
    public void The_chip_constant_decides_whether_Fig_6_fits_its_axis()
    {
        var other = new Wang2022.Fig6 { SecondChipConstant = 0.02 };
        Assert.Equal(
            ClaimVerdict.Reproduced,
            Verdict(new Wang2022.Fig6(), "within the axis", "as published, ρ = 0.1"));
        Assert.Equal(ClaimVerdict.Contradicted, Verdict(other, "within the axis", "as published, ρ = 0.02"));
    }

    [Fact]
    public void Device_utility_does_not_fall_to_zero_at_a_low_privacy_loss()
    {
        const string claim = "utility of the device falls";
        var usual = new Hu2021.Fig4();
        var cheap = new Hu2021.Fig4 { Losses = [1.5, 50] };
        Assert.Equal(ClaimVerdict.Reproduced, Verdict(usual, claim, "exact, ηξ = 100"));
        Assert.Equal(ClaimVerdict.Contradicted, Verdict(cheap, claim, "exact, ηξ = 1.5"));
    }

    [Fact]
    public void Quorums_of_2f_plus_1_suffice_only_for_3f_plus_1_nodes()
    {
        const string reading = "2f + 1 votes, as in PBFT";
        var others = new Hu2021.Fig6 { Nodes = [4, 5, 6] };
        Assert.Equal(
            ClaimVerdict.Reproduced, Verdict(new Hu2021.Fig6(), "enough to agree", reading));
        Assert.Equal(ClaimVerdict.Contradicted, Verdict(others, "enough to agree", reading));
    }

    [Fact]
    public void ZD_without_a_way_out_of_defection_is_not_stable()
    {
        const string claim = "stable state for every";
        var fair =
            new Fig7 { ZeroDeterminant = new() { Slope = 1, Scale = 0.1 }, Rounds = 80 };
        var steep = new Fig7
        {
            ZeroDeterminant = new() { Slope = 3, Scale = 0.05 },
            Rounds = 80,
        };
        Assert.Equal(ClaimVerdict.Contradicted, Verdict(fair, claim, "χ = 1"));
        Assert.Equal(ClaimVerdict.Reproduced, Verdict(steep, claim, "χ = 3"));
    }

    [Fact]
    public void Full_cooperation_is_not_reached_in_too_few_rounds()
    {
        var usual = new Fig7();
        var hasty = new Fig7 { Rounds = 80 };
        Assert.Equal(ClaimVerdict.Reproduced, Verdict(usual, "ZD drives", "rule: fairness"));
        Assert.Equal(ClaimVerdict.Contradicted, Verdict(hasty, "ZD drives", "rule: fairness"));
    }

    [Fact]
    public void Final_utilities_follow_the_payoff_settings()
    {
        var usual = new Fig8();
        var hasty = new Fig8 { Rounds = 80 };
        Assert.Equal(ClaimVerdict.Reproduced, Verdict(usual, "In the stable state", "rule: fairness"));
        Assert.Equal(ClaimVerdict.Contradicted, Verdict(hasty, "In the stable state", "rule: fairness"));
    }

    [Fact]
    public void Workers_that_hardly_misbehave_are_still_chosen()
    {
        var few = new ReputationFigure
        {
            TemporaryAttack = ReputationTrialOptions.OnAndOff with { Weeks = 2 },
            PermanentAttack = new() { Weeks = 3 },
        };
        var harmless = new ReputationFigure
        {
            TemporaryAttack = few.TemporaryAttack,
            PermanentAttack = few.PermanentAttack with { FlipProbability = few.PermanentAttack.HonestRejection },
        };
        Assert.Equal(ClaimVerdict.Reproduced, Verdict(few, "that flip labels are no longer", "threshold 0.5"));
        Assert.NotEqual(ClaimVerdict.Reproduced, Verdict(harmless, "that flip labels are no longer", "threshold 0.5"));
    }

    [Fact]
    public void Published_contracts_are_in_order_for_better_data_only()
    {
        const string reading = "as published, ln";
        var better = new ContractFigure
        {
            Setting = new() { Types = ContractOptions.EvenTypes(10, 0.5) },
        };
        Assert.Equal(
            ClaimVerdict.Contradicted,
            Verdict(new ContractFigure(), "Frequencies do not fall", reading));
        Assert.Equal(ClaimVerdict.Reproduced, Verdict(better, "Frequencies do not fall", reading));
    }

    [Fact]
    [Trait("Category", "LongFindings")]
    public void Robust_rules_win_only_where_labels_are_flipped()
    {
        const string claim = "robust rules are more accurate", reading = "multi-krum, last round";
        string[] few = ["episodes=12", "learning.train-samples=3500"];
        var rules = new FashionMnist();
        Assert.Equal(ClaimVerdict.Reproduced, Verdict(rules, claim, reading, few));
        Assert.NotEqual(ClaimVerdict.Reproduced, Verdict(rules, claim, reading, [.. few, "attacks.label-attack=none"]));
    }

    [Fact]
    [Trait("Category", "LongFindings")]
    public void Edge_servers_slow_learning_down_only_by_their_smaller_shares()
    {
        const string claim = "the slower they converge", reading = "105 servers";
        string[] few = ["episodes=6", "learning.train-samples=6000"];
        var servers = new Hu2021.Fig5();
        Assert.Equal(ClaimVerdict.Reproduced, Verdict(servers, claim, reading, few));
        Assert.NotEqual(
            ClaimVerdict.Reproduced, Verdict(servers, claim, reading, [.. few, "learning.samples-per-device=33"]));
    }

    private static ClaimVerdict Verdict(
        Reproduction reproduction, string says, string reading, params string[] changes) => reproduction
        .Run(Few with { Overrides = [.. changes] }).Claims
        .First(claim => claim.Says.Contains(says, StringComparison.Ordinal)).Findings
        .First(finding => finding.Reading == reading).Verdict;
}
