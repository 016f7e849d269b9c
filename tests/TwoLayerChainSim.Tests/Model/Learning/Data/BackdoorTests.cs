using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Tests.Model.Schemes;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Model.Learning;

/// <summary>The backdoor's trigger, the poisoned samples, and the success rate in runs.</summary>
public class BackdoorTests
{
    private static readonly string[] Backdoor =
    [
        SchemeRuns.Training, "attacks.label-attack=backdoor", "attacks.malicious-fraction=0.4", "episodes=4",
        "learning.learning-rate=0.3", "learning.local-epochs=2",
    ];

    [Fact]
    public void The_trigger_matches_the_reference_vectors() =>
        RobustVectors.ForEach("backdoor-trigger", (input, output) =>
        {
            static byte[] ToBytes(float[][] rows) =>
                [.. rows.SelectMany(row => row).Select(value => (byte)(255 * value))];
            var rows = RobustVectors.ReadRows(input.At("image"));
            var image = ToBytes(rows);

            BackdoorData.Stamp(image, width: rows[0].Length, channels: 1, input.At("patch").GetInt32());

            Assert.Equal(ToBytes(RobustVectors.ReadRows(output.At("image"))), image);
        });

    [Fact]
    public void Probes_are_the_stamped_test_images_of_the_other_classes()
    {
        var backdoor = ExtendBlackColourImages(testLabels: [0, 1, 7, 7]);
        var train = backdoor.Data.Train;

        Assert.Equal([7, 7], backdoor.Probes.Select(probe => (int)train.Labels[probe]));
        Assert.Equal([0, 0, 0, 0, 0, 0, 0, 0, 0, 255, 255, 255], train.Pixels[^12..].ToArray());
        Assert.Empty(ExtendBlackColourImages(testLabels: [7, 7]).Probes);
    }

    [Fact]
    public void Only_the_given_share_is_poisoned_and_it_can_be_restored()
    {
        var backdoor = ExtendBlackColourImages(testLabels: [0]);
        int[] samples = [.. Enumerable.Range(10, 25)];

        var shard = backdoor.Poison([.. samples], share: 0.32, new RandomStream(1));

        bool[] isStamped = [.. shard.Indices.ToArray().Select(index => shard.Data.Pixels[(12 * index) + 11] == 255)];
        Assert.Equal(8, isStamped.Count(stamped => stamped));
        Assert.Equal(isStamped, shard.Labels.ToArray().Select(label => label == 7));
        Assert.Equal(samples, backdoor.Restore(shard).Indices.ToArray());
    }

    [Theory]
    [InlineData("vanilla-plain")]
    [InlineData("two-layer")]
    public void A_backdoor_succeeds_only_with_poisoned_samples(string scheme)
    {
        var attacked = SchemeRuns.Run(scheme, [.. Backdoor, "two-layer.quality-check=none"]).Last;
        var clean = SchemeRuns.Run(scheme, [.. Backdoor, "attacks.backdoor-share=0"]).Last;

        Assert.True(attacked.BackdoorSuccess > clean.BackdoorSuccess + 0.4, $"{attacked.BackdoorSuccess}");
        Assert.Null(SchemeRuns.Run(scheme, SchemeRuns.Training).Last.BackdoorSuccess);
    }

    [Fact]
    public void Attackers_that_wait_for_a_reputation_train_like_honest_devices()
    {
        var waiting = SchemeRuns.Run("two-layer", [.. Backdoor, "episodes=1", "attacks.strike-reputation=1"]);
        var honest = SchemeRuns.Run("two-layer", [.. Backdoor, "episodes=1", "attacks.label-attack=none"]);

        Assert.Equal(honest.Model().Digest, waiting.Model().Digest);
    }

    [Theory]
    [InlineData("attacks.trigger-size", "29", "1 to 28")]
    [InlineData("attacks.target-to", "10", "0 to 9")]
    public void A_backdoor_that_does_not_fit_the_data_is_rejected(string key, string value, string allowed)
    {
        var error = Assert.Throws<InputException>(() => SchemeRuns.Create("flchain", [.. Backdoor, $"{key}={value}"]));

        Assert.Contains(key, error.Message, StringComparison.Ordinal);
        Assert.Contains(allowed, error.Message, StringComparison.Ordinal);
    }

    /// <summary>Extends 40 training images of 2 × 2 colour pixels by a trigger of one pixel for label 7.</summary>
    private static BackdoorData ExtendBlackColourImages(byte[] testLabels)
    {
        static LabelledImages Create(byte[] labels) =>
            new([.. new byte[12 * labels.Length]], [.. labels], featureCount: 12, classCount: 10);
        return BackdoorData.Extend(new DigitData(Create(new byte[40]), Create(testLabels)), triggerSize: 1, target: 7);
    }
}
