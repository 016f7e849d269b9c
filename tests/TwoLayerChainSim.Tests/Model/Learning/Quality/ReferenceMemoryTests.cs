using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Model.Learning.Quality;

/// <summary>The memory of the reference check, on single updates and in runs.</summary>
public class ReferenceMemoryTests
{
    private const string Memory = "aggregation.reference-memory=1";

    private static readonly string[] Attacked =
    [
        SchemeRuns.Training, "aggregation.check=reference", "attacks.malicious-fraction=0.25",
        "learning.partition=dirichlet",
    ];

    private readonly DeviceIds _ids = new();
    private ReferenceMemory _memory;

    public ReferenceMemoryTests() => _memory = new ReferenceMemory(weight: 1, _ids, firstEpisode: 1);

    [Theory]
    [InlineData(3, 1, false)]
    [InlineData(3, -1, true)]
    [InlineData(4, 1, true)]
    [InlineData(4, -1, false)]
    public void From_episode_4_an_earlier_update_turns_a_narrow_verdict(int episode, int sign, bool passes)
    {
        Judge(episode: 1, 0.6f, 0.8f);

        Assert.Equal(passes, Judge(episode, sign * -0.1f, sign * 0.995f) == RejectionGround.None);
    }

    /// <summary>The second update is at a right angle to the first, so only the first verdict can decide.</summary>
    [Theory]
    [InlineData(2, 0.15f, 1, true)]
    [InlineData(5, 0.15f, 1, true)]
    [InlineData(6, 0.15f, 1, false)]
    [InlineData(2, 0.25f, 1, false)]
    [InlineData(2, 0.15f, -1, false)]
    public void An_early_update_that_has_shrunk_inherits_the_first_verdict(
        int episode, float length, int sign, bool passes)
    {
        Judge(episode: 1, sign * 0.8f, sign * 0.6f);

        Assert.Equal(passes, Judge(episode, sign * length * -0.6f, sign * length * 0.8f) == RejectionGround.None);
    }

    [Fact]
    public void An_update_counts_by_its_score_and_once_in_an_episode()
    {
        Judge(episode: 1, 0.6f, 0.8f);
        Judge(episode: 1, 0.6f, 0.8f);
        AssertHistory(0.18, 0.24);

        // The score is -0.6 - 0.3, so the rejected update strengthens the history.
        Assert.Equal(RejectionGround.AgainstReference, Judge(episode: 4, -0.6f, -0.8f));
        AssertHistory(0.45, 0.6);
    }

    [Fact]
    public void An_update_that_fails_an_earlier_test_or_meets_a_zero_reference_leaves_the_history()
    {
        var check = new ReferenceCheck(-0.05, 2) { Memory = (_memory, 1) };
        ModelUpdate[] copies = [new(1, 1, new[] { 1f, 0 }), new(0, 1, new[] { 1f, 0 })];

        Assert.Equal(RejectionGround.TooLong, Judge(episode: 1, 3, 0));
        Assert.Equal(RejectionGround.Unusable, Judge(episode: 1, 0, 0));
        Assert.Equal(RejectionGround.Copy, check.FindGrounds(copies, copies[0])[1]);
        Assert.Equal(RejectionGround.None, check.Compare(copies[1], new(9, 1, new float[2])));

        Assert.Null(_memory.GetCreditVector(device: 0, episode: 4));
    }

    /// <summary>The history turns to (1.5, 0.25). One shortened to 0.5 would turn three times as far.</summary>
    [Fact]
    public void The_weight_limits_the_credit_but_not_the_history()
    {
        _memory = new ReferenceMemory(weight: 0.5, _ids, firstEpisode: 1);
        Array.ForEach([1, 2, 3], episode => Judge(episode, 1, 0));
        AssertHistory(0.5, 0);

        _memory.Record(new(0, 1, new[] { 0f, 1 }), norm: 1, cosine: 0.5, episode: 4);

        var length = double.Hypot(1.5, 0.25);
        AssertHistory(0.5 * 1.5 / length, 0.5 * 0.25 / length);
    }

    [Fact]
    public void A_new_identity_starts_without_a_history()
    {
        Judge(episode: 1, 0.6f, 0.8f);

        _ids[0] = 40;

        Assert.Equal(RejectionGround.AgainstReference, Judge(episode: 4, -0.1f, 0.995f));
    }

    [Theory]
    [MemberData(nameof(SchemeRuns.Schemes), MemberType = typeof(SchemeRuns))]
    [InlineData("flchain", "load.tasks=2", "learning.train-samples=1200")]
    public void The_first_three_episodes_have_the_same_models(string scheme, params string[] settings)
    {
        string[] all = [.. Attacked, "episodes=3", .. settings];

        var (without, with) = (SchemeRuns.Run(scheme, all), SchemeRuns.Run(scheme, [.. all, Memory]));

        Assert.Equal(without.Reports.Select(one => one.Loss).Order(), with.Reports.Select(one => one.Loss).Order());
        Assert.Equal(without.Reports.Sum(CountRejected), with.Reports.Sum(CountRejected));
    }

    [Fact]
    public void A_second_task_starts_without_histories_and_waits_again()
    {
        int[] Run(params string[] settings) =>
        [
            .. SchemeRuns.Run("flchain", [.. Attacked, "aggregation.reference-threshold=0.4", .. settings])
                .Reports.Select(CountRejected),
        ];

        Assert.Equal(Run("episodes=6", "load.task-episodes=3"), Run("episodes=6", "load.task-episodes=3", Memory));
        Assert.NotEqual(Run("episodes=6"), Run("episodes=6", Memory));
    }

    [Fact]
    public void The_means_of_groups_have_no_history()
    {
        string[] masked = [.. Attacked, "privacy.group=4", "episodes=6", "aggregation.reference-threshold=0.4"];

        var without = SchemeRuns.Run("vanilla-plain", masked);
        var with = SchemeRuns.Run("vanilla-plain", [.. masked, Memory]);

        Assert.Equal((without.Model().Digest, without.Last.EndedAt), (with.Model().Digest, with.Last.EndedAt));
    }

    [Theory]
    [InlineData("learning.mode=real")]
    [InlineData("learning.mode=timing-only")]
    public void The_check_costs_three_more_dot_products_per_update(string mode)
    {
        var without = SchemeRuns.Create("two-layer", mode).Tasks[0].Task.Learning;
        var with = SchemeRuns.Create("two-layer", mode, Memory).Tasks[0].Task.Learning;
        double CountAdded(QualityCheck check) => with.JudgingOperations(check, 5) - without.JudgingOperations(check, 5);

        Assert.Equal(5 * 3 * 2.0 * with.ParameterCount, CountAdded(QualityCheck.Reference));
        Assert.Equal(0, CountAdded(QualityCheck.Cosine));
    }

    /// <summary>The attackers have behaved for four episodes, so their flipped labels oppose their histories.</summary>
    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    public void Within_bounds_knows_its_history_and_passes(string scheme)
    {
        string[] late = [.. Attacked, Memory, "learning.partition=iid", "episodes=8", "attacks.first-episode=5"];
        int CountCaught(string attack) => SchemeRuns.Run(scheme, [.. late, $"attacks.update-attack={attack}"])
            .Reports.Skip(4).Sum(report => report.Counts.RejectedMalicious);

        Assert.True(CountCaught("none") > 0);
        Assert.Equal(0, CountCaught("within-bounds"));
    }

    private static int CountRejected(EpisodeReport report) => report.Counts.Rejected;

    private RejectionGround Judge(int episode, float along, float across) =>
        new ReferenceCheck(-0.05, 2) { Memory = (_memory, episode) }
            .Compare(new(0, 1, new[] { along, across }), reference: new(9, 1, new[] { 1f, 0 }));

    private void AssertHistory(double along, double across) => Assert.Equal(
        [along, across], _memory.GetCreditVector(device: 0, episode: 9)!, (one, other) => Math.Abs(one - other) < 1e-6);
}
