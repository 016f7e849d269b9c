using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Learning;
using TwoLayerChainSim.Studies.Measurements;

namespace TwoLayerChainSim.Tests.Model.Schemes.Privacy;

/// <summary>The update checks under privacy noise, and the count of the honest updates that they reject.</summary>
public class NoisyCheckTests
{
    private const string DpSgd = "privacy.noise=dp-sgd";

    private static readonly string[] Checked =
        [SchemeRuns.Training, "aggregation.check=reference", "privacy.epsilon=1"];

    private static readonly string[] Attacked = ["attacks.malicious-fraction=0.25", "attacks.label-attack=none"];

    public static TheoryData<string> Schemes => [.. SchemeRuns.AllSchemes.Except(["crowdsensing"])];

    [Theory]
    [MemberData(nameof(Schemes))]
    [InlineData("flchain", "flchain.mode=asynchronous")]
    [InlineData("two-layer", "privacy.noise=gaussian", "privacy.epsilon=0.3")]
    [InlineData("two-layer", "privacy.noise=gaussian", "privacy.protects=device")]
    [InlineData("two-layer", "privacy.noise=laplace")]
    [InlineData("two-layer", "privacy.budgets=[0.1, 2, 1000]", "learning.partition=quantity-skew")]
    [InlineData("two-layer", "privacy.budgets=[0.01, 1000]", "two-layer.quality-check=watermark")]
    [InlineData("two-layer", "two-layer.quality-check=roni", "privacy.epsilon=0.1")]
    [InlineData(
        "two-layer", "two-layer.quality-check=cosine", "aggregation.cosine-threshold=0.7", "privacy.epsilon=0.1")]
    [InlineData("two-layer", "aggregation.reference-threshold=0.1", "privacy.epsilon=0.1")]
    [InlineData("two-layer", "compression.bits=3", "privacy.epsilon=0.1")]
    [InlineData("vanilla-plain", "privacy.group=4", "privacy.budgets=[0.3, 2]")]
    public void Honest_noisy_updates_pass(string scheme, params string[] settings)
    {
        var run = SchemeRuns.Run(scheme, [.. Checked, DpSgd, .. settings]);

        Assert.NotEmpty(Count(run).Checks);
        Assert.InRange(run.Reports.Sum(report => report.Counts.Rejected), 0, 1);
    }

    /// <summary>An allowance that is too generous would let these updates pass, which are a tenth too long.</summary>
    [Theory]
    [InlineData(DpSgd)]
    [InlineData(DpSgd, "learning.proximal=5", "learning.batch-size=4")]
    [InlineData(DpSgd, "privacy.budgets=[0.01, 0.1]")]
    [InlineData("privacy.noise=gaussian")]
    [InlineData("privacy.noise=laplace")]
    public void The_allowance_is_no_wider_than_the_noise(params string[] settings)
    {
        var run = SchemeRuns.Run(
            "vanilla-plain",
            [
                .. Checked, .. Attacked, "privacy.epsilon=0.03", "attacks.update-attack=sign-reversal",
                "attacks.update-strength=1.1", .. settings,
            ]);

        Assert.Equal((3, 3), (run.First.Counts.Rejected, run.First.Counts.RejectedMalicious));
    }

    [Fact]
    public void The_allowance_of_a_group_is_that_of_its_mean()
    {
        var run = SchemeRuns.Run(
            "vanilla-plain",
            [
                .. Checked, .. Attacked, DpSgd, "privacy.epsilon=0.3", "privacy.group=12",
                "attacks.update-attack=sign-reversal", "attacks.update-strength=2",
            ]);

        Assert.Equal(12, run.First.Counts.Rejected);
        Assert.Equal(new HonestRejections(1, RejectionGround.AttackerInGroup), Count(run).HonestRejections);
    }

    [Fact]
    public void Claimed_samples_do_not_change_the_allowance()
    {
        var run = SchemeRuns.Run(
            "vanilla-plain",
            [
                .. Checked, .. Attacked, "privacy.noise=gaussian", "privacy.epsilon=0.01",
                "attacks.overstated-samples=2",
            ]);

        Assert.Equal(0, run.First.Counts.Rejected);
    }

    [Theory]
    [InlineData(DpSgd, "aggregation.reference-threshold=-0.05")]
    [InlineData(DpSgd, "aggregation.reference-threshold=-0.5")]
    [InlineData("privacy.noise=gaussian", "aggregation.reference-threshold=0.2")]
    public void An_attack_within_bounds_fills_the_room_for_noise_and_passes(params string[] settings)
    {
        var run = SchemeRuns.Create(
            "vanilla-plain",
            [
                .. Checked, .. Attacked, "attacks.label-attack=flip", "attacks.update-attack=within-bounds",
                "attacks.update-strength=1", "privacy.epsilon=0.3", .. settings,
            ]);
        var episode = new Episode(run.World, run.Tasks[0].Task, 1, new Dictionary<int, LocalUpdate>());
        var (learning, model) = (episode.Task.Learning, episode.Task.Learning.InitialModel);

        var updates = episode.ComputeUpdates(model, run.World.DevicesOf(episode.Task));

        var byRole = updates.ToLookup(update => run.World.IsMalicious[update.Device]);
        var honestLength = byRole[false].Average(update => Math.Sqrt(Dot(update, update)));
        Assert.All(byRole[true], attack =>
        {
            Assert.InRange(Math.Sqrt(Dot(attack, attack)) / honestLength, 0.93, 1.1);
            Assert.Equal([true], learning.Judge(QualityCheck.Reference, run.World.CellOf(attack), model, [attack], 1));
        });

        // Two updates that consist of noise would be nearly perpendicular.
        var (first, second) = (byRole[true].First(), byRole[true].Last());
        Assert.InRange(Dot(first, second) / (honestLength * honestLength), 0.1, 1.2);
    }

    [Theory]
    [InlineData(0.2, true)]
    [InlineData(-0.5, false)]
    public void The_direction_of_a_signal_counts_although_noise_hides_its_cosine(double signal, bool passes)
    {
        const int Parameters = 40_000;
        var reference = new float[Parameters];
        reference[0] = 1;
        var delta = new float[Parameters];
        new RandomStream(1).FillNormal(delta);
        delta = Array.ConvertAll(delta, value => 0.07f * value);
        delta[0] += (float)signal;
        var update = new ModelUpdate(0, 1, delta) { Noise = new(Deviation: 0.07) };

        // The update is 14 long, so its cosine is above the threshold for both signals.
        Assert.Equal([passes], new ReferenceCheck(-0.05, 2).Judge([update], new(1, 1, reference)));
    }

    [Theory]
    [InlineData(
        "attacks.malicious-fraction=0.75", "attacks.update-attack=sign-reversal", "attacks.update-strength=100")]
    [InlineData("attacks.malfunctioning-mec-nodes=3", "attacks.malfunction-strength=100")]
    public void Spoiled_updates_do_not_count_as_honest(params string[] settings)
    {
        var run = SchemeRuns.Run("vanilla-plain", [.. Checked, .. settings]);

        Assert.InRange(run.First.Counts.Rejected, 7, 12);
        Assert.Null(Count(run).HonestRejections);
    }

    [Fact]
    public void A_rejection_counts_until_the_next_verdict()
    {
        var tally = new RejectionTally();
        tally.Add(sender: 0, episode: 1, RejectionGround.None);
        tally.Add(sender: 0, episode: 2, RejectionGround.TooLong);
        tally.Add(sender: 0, episode: 7, RejectionGround.Copy);

        Assert.Equal(new(7.0 / 8, RejectionGround.TooLong), RejectionTally.Summarise([tally], lastEpisode: 8));
    }

    private static RunActivity Count(FinishedRun run) => RunActivity.Count(run.Run, run.Reports);

    private static double Dot(LocalUpdate left, LocalUpdate right) =>
        left.Delta!.Zip(right.Delta!, (one, other) => (double)one * other).Sum();
}
