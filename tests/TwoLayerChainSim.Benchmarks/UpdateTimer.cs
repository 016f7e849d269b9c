using System.Globalization;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Digits;
using TwoLayerChainSim.Model.Learning.Networks;
using TwoLayerChainSim.Model.Learning.Training;

namespace TwoLayerChainSim.Benchmarks;

/// <summary>Times the built-in update for tests/overhead/update.py, which alternates it with other trainers.</summary>
internal static class UpdateTimer
{
    private const int Samples = 300;

    /// <summary>Reads a number of updates from each input line, and prints their processor time in seconds.</summary>
    public static void Serve()
    {
        var data = GeneratedDigits.Create(Samples, Samples, seed: 1);
        var shard = new TrainingShard(data.Train, [.. Enumerable.Range(0, Samples)]);
        var model = new DenseNetwork([784, 32, 10]);
        var training = new LocalTraining(model, new TrainingOptions { LocalEpochs = 2, BatchSize = 32 });
        var (parameters, update) = (new float[model.ParameterCount], new float[model.ParameterCount]);
        var stream = new RandomStream(1);
        model.Initialise(parameters, stream);
        while (int.TryParse(Console.ReadLine(), CultureInfo.InvariantCulture, out var count))
        {
            var start = Environment.CpuUsage.TotalTime;
            for (var index = 0; index < count; index++)
            {
                training.Train(shard, parameters, stream, update);
            }

            var elapsed = Environment.CpuUsage.TotalTime - start;
            Console.WriteLine(elapsed.TotalSeconds.ToString(CultureInfo.InvariantCulture));
        }
    }
}
