using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Tests.Studies.Measurements;

public class UnsettledTrainingTests
{
    private static readonly LearningCurve Flat = Draw("flat", _ => 0.9);
    private static readonly LearningCurve Slow = Draw("slow", episode => 0.9 - (0.4 / episode));

    [Fact]
    public void The_late_change_is_the_gain_of_a_doubling()
    {
        var curve = Draw("one", episode => episode < 4 ? 0 : 0.5 + (0.03 * Math.Log2(episode)));

        var (amount, error) = curve.MeasureLateChange();

        Assert.Equal(0.03, amount, 1e-12);
        Assert.Equal(0, error, 1e-12);
    }

    [Fact]
    public void A_rising_curve_that_gains_on_the_best_is_named_with_it()
    {
        var found = UnsettledTraining.Find([Flat, Draw("poor", _ => 0.5), Slow]);

        Assert.Equal((Slow, Flat, 30), (found!.Rising, found.Rival, found.AdvisedEpisodes));
    }

    [Fact]
    public void The_same_curves_have_settled_after_more_episodes() => Assert.Null(UnsettledTraining.Find(
        [Draw("flat", _ => 0.9, episodes: 100), Draw("slow", episode => 0.88 - (0.4 / episode), episodes: 100)]));

    [Theory]
    [InlineData(0, 0.4)] // The curves coincide.
    [InlineData(0.05, 0.4)] // They are parallel.
    [InlineData(0.15, 0.8)] // The gap widens.
    [InlineData(-0.6, 0.6)] // The gap shrinks by less than a tenth.
    public void Rising_curves_whose_gap_does_not_close_are_not_named(double lead, double slowness)
    {
        var other = Draw("other", episode => 0.9 + lead - (slowness / episode));

        Assert.Null(UnsettledTraining.Find([Slow, other]));
    }

    [Fact]
    public void A_gap_that_closes_because_the_best_falls_is_not_named() => Assert.Null(
        UnsettledTraining.Find([Draw("falling", episode => 0.9 + (0.4 / episode)), Draw("poor", _ => 0.9)]));

    [Fact]
    public void Curves_that_have_only_just_met_may_still_cross() =>
        Assert.Equal(Slow, UnsettledTraining.Find([Slow, Draw("flat", _ => Slow.Final - 0.005)])?.Rising);

    [Fact]
    public void A_sole_curve_that_rises_is_named_only_if_it_has_learned_nothing()
    {
        var failed = Slow with { Status = DesignStatus.LearnedNothing };

        Assert.Equal(new UnsettledTraining(failed, Rival: null), UnsettledTraining.Find([failed]));
        Assert.Null(UnsettledTraining.Find([Slow]));
    }

    [Fact]
    public void The_best_design_is_set_against_each_baseline_although_a_baseline_leads()
    {
        var pooled = Draw("pooled", episode => 1 - (0.4 / episode)) with { IsBaseline = true };
        var alone = Flat with { IsBaseline = true };

        Assert.Equal(new UnsettledTraining(Slow, alone), UnsettledTraining.Find([pooled, alone, Slow]));
    }

    [Theory]
    [InlineData(0.95, true)]
    [InlineData(0.86, false)]
    public void Beside_a_baseline_only_a_gap_beyond_the_test_error_counts(double alone, bool isNamed)
    {
        LearningCurve[] curves =
            [Slow with { TestError = 0.08 }, Draw("alone", _ => alone) with { IsBaseline = true, TestError = 0.08 }];

        Assert.Equal(isNamed, UnsettledTraining.Find(curves) is not null);
    }

    [Fact]
    public void Only_a_failure_to_learn_can_pass_with_more_episodes()
    {
        Assert.NotNull(UnsettledTraining.Find([Flat, Slow with { Status = DesignStatus.LearnedNothing }]));
        Assert.Null(UnsettledTraining.Find([Flat, Slow with { Status = DesignStatus.Captured }]));
    }

    [Fact]
    public void A_model_that_creeps_up_from_guessing_may_have_begun_to_learn_although_its_gap_widens()
    {
        var creeping = Draw("late", episode => 0.5 + (0.003 * episode)) with { Status = DesignStatus.LearnedNothing };
        var stuck = Draw("stuck", _ => 0.5) with { Status = DesignStatus.LearnedNothing };

        Assert.Equal(new UnsettledTraining(creeping, Rival: null), UnsettledTraining.Find([Slow, creeping]));
        Assert.Null(UnsettledTraining.Find([Slow, creeping with { IsAttacked = true }]));
        Assert.Null(UnsettledTraining.Find([Slow, stuck]));
    }

    [Fact]
    public void A_study_of_several_lengths_needs_no_warning() =>
        Assert.Null(UnsettledTraining.Find([Flat, Slow], [Draw("long", _ => 0.9, episodes: 24)]));

    [Fact]
    public void One_episode_shows_no_trend() =>
        Assert.Null(UnsettledTraining.Find([Draw("one", _ => 0.5, episodes: 1), Draw("two", _ => 0.9, episodes: 1)]));

    private static LearningCurve Draw(string design, Func<int, double> score, int episodes = 8) => new(
        new RunKey("study", design, [], replication: 0, seed: 1), [.. Enumerable.Range(1, episodes).Select(score)],
        DesignStatus.Worked);
}
