using MathNet.Numerics.Distributions;
using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Networks;
using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Model.Learning.Training;

namespace TwoLayerChainSim.Tests.Model.Learning.Privacy;

/// <summary>The steps of DP-SGD, its accounts, and an audit of both together.</summary>
public class DpSgdTests
{
    private static readonly DenseNetwork Softmax = DenseNetwork.SoftmaxRegression(featureCount: 1, classCount: 2);

    [Theory]
    [InlineData("softmax")]
    [InlineData("two hidden layers")]
    [InlineData("cnn")]
    public void The_gradient_is_the_mean_of_singly_clipped_gradients(string kind)
    {
        const int Features = 784, Count = 9;
        IModel model = kind == "cnn"
            ? new ConvolutionalNetwork(Features, 3)
            : new DenseNetwork(kind == "softmax" ? [Features, 3] : [Features, 8, 5, 3]);
        var random = new RandomStream(1);
        float[] inputs = [.. Enumerable.Range(0, Count * Features).Select(_ => (float)random.NextNormal() / 10)];
        byte[] labels = [.. Enumerable.Range(0, Count).Select(i => (byte)(i % 3))];
        var parameters = new float[model.ParameterCount];
        model.Initialise(parameters, random);
        var singles = labels.Select((label, i) =>
        {
            var one = new float[parameters.Length];
            model.CreateWorkspace(1).Gradient(parameters, inputs.AsSpan(i * Features, Features), [label], one);
            return (Values: one, Norm: Math.Sqrt(one.Sum(value => (double)value * value)));
        }).ToArray();
        var clip = singles.Select(one => one.Norm).Median();

        var gradient = new float[parameters.Length];
        var terms = new DpSgdTerms(Number: 1, Steps: 1, new(Noise: 0), clip);
        new DpSgdGradient(model).Compute(CreateShard(inputs, labels, classes: 3), parameters, terms, random, gradient);

        Assert.All(gradient, (value, i) =>
            Assert.Equal(singles.Average(one => one.Values[i] * Math.Min(1, clip / one.Norm)), value, 1e-6));
    }

    [Fact]
    public void Batches_are_binomial_and_even_empty_ones_get_the_noise_of_the_expected_size()
    {
        // Each member adds 0.5 to the last bias and nothing to a weight. The expected size is 0.5.
        var shard = CreateShard(new float[5], new byte[5]);
        var (step, random) = (new DpSgdGradient(Softmax), new RandomStream(1));
        double[] Draw(double noise, Index parameter) => [.. Enumerable.Range(0, 20_000).Select(_ =>
        {
            var gradient = new float[4];
            step.Compute(shard, new float[4], new(1, 1, new(noise, Rate: 0.1), Clip: 3), random, gradient);
            return (double)gradient[parameter];
        })];

        var sizes = Draw(noise: 0, ^1);
        Assert.Equal(0.5, sizes.Mean(), 0.02);
        Assert.Equal(5 * 0.1 * 0.9, sizes.Variance(), 0.02);
        Assert.Equal(2 * 3 / 0.5, Draw(noise: 2, 0).StandardDeviation(), 0.2);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(1000)]
    public void The_noise_is_normal_into_its_tails(int length)
    {
        var (values, random) = (new float[1_000_000], new RandomStream(1));
        for (var start = 0; start < values.Length; start += length)
        {
            random.FillNormal(values.AsSpan(start, length));
        }

        Assert.All([-3.9, -2, -0.1, 0, 1, 3, 3.9], limit =>
        {
            var count = new Binomial(Normal.CDF(0, 1, limit), values.Length);
            Assert.Equal(count.Mean, values.Count(value => value < limit), 4 * count.StdDev);
        });
    }

    /// <summary>The values are from compute_rdp and get_privacy_spent of Opacus 1.5.4.</summary>
    [Theory]
    [InlineData(300, 2, 2.9382875, 1.2101453)]
    [InlineData(5000, 8, 0.6075716, 5.8369862)]
    [InlineData(20, 1, 16.1815415, 0.5874258)]
    public void The_noise_and_the_spending_are_those_of_Opacus(
        int samples, double epsilon, double noise, double afterThree)
    {
        var budget = new DpSgdBudget(new() { Epsilon = epsilon }, new TrainingOptions(), episodes: 8);
        DpSgdTerms[] Charge(int updates) => [.. Enumerable.Range(0, updates).Select(_ => budget.Charge(0, samples))];

        Assert.Equal(noise, Charge(3)[0].Mechanism.Noise, 1e-6);
        Assert.Equal(afterThree, budget.ComputeEpsilon(0), 1e-6);
        Assert.Equal(0, Charge(6)[^1].Steps);
        Assert.InRange(budget.ComputeEpsilon(0), epsilon - 1e-6, epsilon);
    }

    /// <summary>The limits are Phi(mu / sqrt 2) for Gaussian noise at a delta of 1e-5.</summary>
    [Theory]
    [InlineData(2, 0.63857, false)]
    [InlineData(2, 0.63857, true)]
    [InlineData(8, 0.88061, false)]
    public void An_observer_of_a_marked_sample_comes_near_the_bound_but_stays_below(
        double epsilon, double largestAuc, bool balancesClasses)
    {
        const int Runs = 3000, Samples = 40;
        var balance = new ClassBalance(Strength: balancesClasses ? 1 : 0);
        var options = new TrainingOptions { BatchSize = 10, LearningRate = 1e-5f, Balance = balance };
        var terms = new DpSgdBudget(new() { Epsilon = epsilon }, options, episodes: 1).Charge(device: 0, Samples);
        var (training, random) = (new LocalTraining(Softmax, options), new RandomStream(1));

        // The marked sample alone has the rare class, and alone moves the weights.
        double[] Observe(float mark) => [.. Enumerable.Range(0, Runs).Select(_ =>
        {
            var shard = CreateShard([mark, .. new float[Samples - 1]], [1, .. new byte[Samples - 1]]);
            var update = new float[4];
            training.TrainPrivately(shard, new float[4], terms, random, update);
            return (double)update[1] - update[0];
        })];

        var (with, without) = (Observe(mark: 100), Observe(mark: 0));
        var auc = with.Average(seen => without.Count(other => seen > other)) / Runs;
        Assert.InRange(auc, (0.5 + largestAuc) / 2, largestAuc);
    }

    private static TrainingShard CreateShard(float[] inputs, byte[] labels, int classes = 2) => new(
        new LabelledImages(inputs, labels, inputs.Length / labels.Length, classes),
        [.. Enumerable.Range(0, labels.Length)]);
}
