using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Digits;
using TwoLayerChainSim.Model.Learning.Networks;
using TwoLayerChainSim.Model.Learning.Training;

namespace TwoLayerChainSim.Tests.Model.Learning;

public class GeneratedDigitsTests
{
    [Fact]
    public void Classes_are_balanced_and_in_random_order()
    {
        var data = GeneratedDigits.Create(1000, 500, seed: 1);

        Assert.All(
            Enumerable.Range(0, 10), label => Assert.Equal(100, data.Train.Labels.Count((byte)label)));
        Assert.NotEqual(Enumerable.Range(0, 20).Select(i => (byte)(i % 10)), data.Train.Labels[..20].ToArray());
    }

    [Fact]
    public void Pixels_are_grey_levels_of_one_byte()
    {
        var data = GeneratedDigits.Create(100, 1, seed: 1);

        foreach (var pixel in data.Train.Features())
        {
            Assert.InRange(pixel, 0f, 1f);
            Assert.Equal(MathF.Round(pixel * 255) / 255f, pixel);
        }
    }

    [Fact]
    public void No_two_images_are_equal_within_and_across_the_sets()
    {
        var data = GeneratedDigits.Create(400, 400, seed: 3);

        var hashes = new[] { data.Train, data.Test }.SelectMany(
            set => Enumerable.Range(0, set.Count).Select(i => Hash(set.Image(i)))).ToArray();

        Assert.Equal(800, hashes.Distinct().Count());
    }

    [Fact]
    public void The_size_of_one_set_does_not_change_the_other()
    {
        var small = GeneratedDigits.Create(50, 50, seed: 1);
        var large = GeneratedDigits.Create(90, 50, seed: 1);

        Assert.Equal(small.Test.Features(), large.Test.Features());
    }

    [Fact]
    public void Another_seed_gives_other_images() => Assert.NotEqual(
        GeneratedDigits.Create(10, 1, seed: 1).Train.Features(),
        GeneratedDigits.Create(10, 1, seed: 2).Train.Features());

    // Golden: only + - * / and square roots are used, so every machine must give these bytes. A change here changes
    // every figure that is made from generated digits.
    [Fact]
    public void The_first_images_of_seed_1_are_unchanged()
    {
        var data = GeneratedDigits.Create(10, 10, seed: 1);

        Assert.Equal("6 2 1 5 0 3 4 7 8 9", string.Join(' ', data.Train.Labels.ToArray()));
        Assert.Equal("15812 16479 10902 30866 40950 29135 21648 17589 46831 17745", InkOf(data.Train));
        Assert.Equal("39969 26181 15400 35868 37283 33776 43372 15081 27758 34185", InkOf(data.Test));
        Assert.Equal(0xE8A1DD3B2F7BFFE1UL, Hash(data.Train.Features()));
    }

    [Fact]
    public void The_mlp_learns_them_to_at_least_88_percent_in_a_few_epochs()
    {
        var data = GeneratedDigits.Create(6000, 2000, seed: 1);
        var model = DenseNetwork.Mlp(784, 32, 10);
        var parameters = new float[model.ParameterCount];
        model.Initialise(parameters, new RandomStream(1));
        var update = new float[parameters.Length];

        new LocalTraining(model, new TrainingOptions { LocalEpochs = 6 }).Train(
            new TrainingShard(data.Train, [.. Enumerable.Range(0, 6000)]), parameters, new RandomStream(2), update);

        var accuracy = new Evaluation(model)
            .Evaluate([.. parameters.Zip(update, (start, step) => start + step)], data.Test).Accuracy;
        Assert.InRange(accuracy, 0.88, 0.98);
    }

    private static string InkOf(LabelledImages images) => string.Join(' ', Enumerable.Range(0, images.Count)
        .Select(i => (int)Math.Round(images.Image(i).Sum(pixel => pixel * 255.0))));

    private static ulong Hash(ReadOnlySpan<float> pixels)
    {
        var hash = 0UL;
        foreach (var pixel in pixels)
        {
            hash = StableHash.Combine(hash, (ulong)(pixel * 255f + 0.5f));
        }

        return hash;
    }
}
