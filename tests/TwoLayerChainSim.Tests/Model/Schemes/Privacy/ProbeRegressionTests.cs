using System.Numerics.Tensors;
using MathNet.Numerics.LinearAlgebra;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Learning;

namespace TwoLayerChainSim.Tests.Model.Schemes.Privacy;

/// <summary>The probe against a stronger receiver, which knows the samples of all other devices.</summary>
/// <remarks>
/// In each episode, it fits a ridge regression from their updates without noise to their shares of the classes. It
/// applies that to the remaining device's sent update, and sums the predictions.
/// </remarks>
[Trait("Category", "Soak")]
public class ProbeRegressionTests(ITestOutputHelper output)
{
    private const int Devices = 60, Classes = 10;
    private const double Ridge = 0.1;

    private static readonly string[] Probed =
    [
        SchemeRuns.Training, "privacy.probe=true", "episodes=8", "network.devices-per-mec=20", "learning.model=mlp",
        "learning.partition=dirichlet", "learning.train-samples=24000", "learning.samples-per-device=300",
        "learning.validation-samples=100", "learning.local-epochs=2",
    ];

    [Theory]
    [InlineData("learning.batch-size=32")]
    [Trait("Category", "LongFindings")]
    public void The_probe_comes_close_to_a_linear_regression(params string[] settings)
    {
        var results = Enumerable.Range(1, 4)
            .Select(seed => Measure([.. Probed, .. settings, $"seed={seed}"]))
            .ToArray();

        output.WriteLine($"probe and regression: {string.Join(", ", results)}");
        Assert.InRange(results.Average(result => result.Regression), 0.6, 1);
        Assert.InRange(results.Average(result => result.Probe - result.Regression), -0.15, 0.15);
    }

    [Theory]
    [Trait("Category", "LongFindings")]
    [InlineData("learning.batch-size=300", "learning.learning-rate=0.5")]
    [InlineData("privacy.noise=dp-sgd", "privacy.epsilon=2", "privacy.clip=4")]
    public void The_probe_comes_close_to_a_linear_regression_with_full_batches_and_noise(params string[] settings) =>
        The_probe_comes_close_to_a_linear_regression(settings);

    private static (double Probe, double Regression) Measure(string[] settings)
    {
        var run = SchemeRuns.Create("vanilla-plain", settings);
        var learning = (RealLearning)run.Tasks[0].Task.Learning;
        var labels = Enumerable.Range(0, Devices)
            .Select(device => learning.ReadSamples(device).Select(sample => sample.Label).ToArray())
            .ToArray();
        var shares = Matrix<double>.Build.Dense(
            Devices, Classes, (device, label) => labels[device].Count(one => one == label) / 300.0);
        var predicted = Matrix<double>.Build.Dense(Devices, Classes);
        run.EpisodeSettled += episode =>
        {
            var terms = episode.Task.DpSgd?.GetTermsWithoutNoise(300);
            Trainee[] all = [.. Enumerable.Range(0, Devices).Select(device => new Trainee(device) { DpSgd = terms })];
            var known = terms is null ? episode.Work.Updates : learning.Train(episode.Log.Model!, all, episode.Number);
            predicted += Predict(known, episode.Work.Updates, shares - (1.0 / Classes));
        };

        var probe = SchemeRuns.Execute(run).Last.LabelLeak!.Value.Guessed;
        var hits = Enumerable.Range(0, Devices)
            .Count(device => shares[device, predicted.Row(device).MaximumIndex()] == shares.Row(device).Maximum());
        return (probe, (double)hits / Devices);
    }

    /// <summary>Predicts each device's row of the targets from a regression on all other devices.</summary>
    private static Matrix<double> Predict(
        IReadOnlyList<LocalUpdate> known, IReadOnlyList<LocalUpdate> sent, Matrix<double> targets)
    {
        var amongKnown = Multiply(known, known);
        var scale = amongKnown.Trace() / Devices;
        var kernel = (amongKnown / scale) + (Ridge * Matrix<double>.Build.DenseIdentity(Devices));
        var withSent = Multiply(sent, known) / scale;
        return Matrix<double>.Build.DenseOfRowVectors(
            from device in Enumerable.Range(0, Devices)
            let weights = kernel.RemoveRow(device).RemoveColumn(device).Solve(targets.RemoveRow(device))
            select withSent.RemoveColumn(device).Row(device) * weights);
    }

    private static Matrix<double> Multiply(IReadOnlyList<LocalUpdate> rows, IReadOnlyList<LocalUpdate> columns) =>
        Matrix<double>.Build.Dense(
            Devices, Devices, (row, column) => TensorPrimitives.Dot(rows[row].Delta, columns[column].Delta));
}
