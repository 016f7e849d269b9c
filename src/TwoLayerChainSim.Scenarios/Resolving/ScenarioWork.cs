using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Scenarios.Resolving;

/// <summary>
/// Estimates of a run's training cycles, samples and memory, computed from the settings without simulating.
/// </summary>
internal static class ScenarioWork
{
    private const int PixelsPerSample = 784; // An image of 28 × 28 pixels, as in MNIST.
    private const int BytesPerValue = 4; // A pixel or a model parameter is a float.

    /// <summary>The largest number of samples in a generated training set.</summary>
    public const double MaxGeneratedSamples = 1e6;

    /// <summary>
    /// The models in memory per device: its update, the previous episode's update, and the one in training.
    /// </summary>
    private const int ModelsPerDevice = 3;

    /// <summary>Returns the processor cycles that an average device spends on training in one episode.</summary>
    public static double TrainingCycles(WorldOptions world)
    {
        // Each multiply-add of the model takes 2 operations in the forward pass and 4 in the backward pass.
        const double OperationsPerMultiplyAdd = 6;
        var multiplyAddsPerSample = world.Learning.SizeOfModel().OperationCount;

        // Passes is 1 for a user's program, whose count of operations covers all epochs.
        return OperationsPerMultiplyAdd * multiplyAddsPerSample
            * world.Learning.SamplesPerDevice * world.Learning.Passes * world.Devices.CyclesPerOperation;
    }

    /// <summary>
    /// Returns the samples that the devices and validation sets need together. No sample is used twice.
    /// </summary>
    public static double SamplesNeeded(WorldOptions world)
    {
        // If several tasks share the MEC nodes, each task has its own devices in each of its cells.
        var cells = world.Load.Tasks > 0 ? world.CellsOfAllTasks : world.MecNodes;
        var devices = world.DeviceList?.Devices.Length
            ?? (((double)world.DevicesPerMec * cells) - world.MissingDevices);
        return (devices * world.Learning.SamplesPerDevice)
            + ((double)world.MecNodes * world.Learning.ValidationSamples);
    }

    public static int Parameters(LearningOptions learning) => learning.SizeOfModel().ParameterCount;

    /// <summary>Returns the bytes that the generated data set and the models of a training run occupy.</summary>
    public static double MemoryBytes(WorldOptions world, int devices)
    {
        var learning = world.Learning;
        var samples = learning.Data == ImageOrigin.Generated
            ? (double)learning.TrainSamples + learning.TestSamples
            : 0;

        var parameters = learning.ProgramModel?.ParameterCount ?? learning.CreateModel().ParameterCount;
        var histories = world.QualityInEffect.ReferenceMemory > 0 ? 1 : 0;
        var models = (double)(ModelsPerDevice + histories) * devices;
        return BytesPerValue * ((samples * PixelsPerSample) + (models * parameters));
    }

    /// <summary>Formats the size of a model with this number of parameters in kB or MB.</summary>
    public static string FormatModelSize(double parameters)
    {
        var kilobytes = parameters * BytesPerValue / 1e3;
        return kilobytes < 999.5 ? $"{kilobytes:G3} kB" : $"{kilobytes / 1000:0.##} MB";
    }
}
