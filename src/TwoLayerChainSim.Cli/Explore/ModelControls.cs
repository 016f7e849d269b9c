using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Studies.Programs.Sources;

namespace TwoLayerChainSim.Cli.Explore;

/// <summary>The controls for the size and the type of the model for which the times are.</summary>
/// <remarks>The type fixes the operations per parameter, so a larger model always trains longer.</remarks>
internal sealed class ModelControls
{
    public const string SizeId = "model";
    public const string TypeId = "type";
    public const string Dense = "dense";

    private const string Convolutional = "convolutional";
    private const string OwnType = "own";
    private const string OperationsKey = "learning.operations";

    private static readonly int[] Sizes = [25_000, 75_000, 250_000, 750_000, 2_500_000, 7_500_000, 25_000_000];

    /// <summary>The operations per parameter of the network for digits by McMahan et al. 2017.</summary>
    private const double ConvolutionalOperations = 12_273_152.0 / 1_663_370;

    private readonly IModelSize _own;
    private readonly bool _hasWrittenOperations;

    private ModelControls(ResolvedScenario scenario) => (_own, _hasWrittenOperations) =
        (scenario.Settings.World.Learning.SizeOfModel(), scenario.IsSet(OperationsKey));

    public ExploreControl Size => new(
        SizeId, "Model size", ControlKind.Slider, Flag.ModelSize.Key, ScenarioWork.FormatModelSize(_own.ParameterCount),
        [
            .. Sizes.Append(_own.ParameterCount).Order().Select(count => ScenarioWork.FormatModelSize(count))
                .Distinct().Select(size => (size, size)),
        ]);

    public ExploreControl Type => new(
        TypeId, "Model type", ControlKind.List, OperationsKey, InitialType,
        [
            (Dense, "Dense"), (Convolutional, "Convolutional"),
            .. InitialType == OwnType ? new[] { (OwnType, "As given") } : [],
        ]);

    private double OwnOperations => _own.OperationCount / _own.ParameterCount;

    /// <summary>The scenario's type. A dense model has one operation per parameter, apart from its biases.</summary>
    private string InitialType => OwnOperations is > 0.99 and <= 1 ? Dense
        : OwnOperations == ConvolutionalOperations ? Convolutional
        : OwnType;

    /// <summary>Returns null if the scenario has no single size, or only its program knows it.</summary>
    public static ModelControls? Create(ResolvedScenario scenario) => scenario.Settings.World.Load.HasUnequalTasks
        || (scenario.IsSet(ProgramRecord.ProgramKey) && scenario.Settings.World.Learning.Parameters == 0)
        ? null
        : new(scenario);

    /// <summary>Returns the question with the chosen model.</summary>
    public Question Apply(Question question, Dictionary<string, string> values)
    {
        var (size, type) = (values[SizeId], values[TypeId]);
        var isOwnSize = size == Size.Initial;
        if (isOwnSize && type == InitialType)
        {
            return question;
        }

        question = isOwnSize
            ? question.With(Flag.Parameters, $"{_own.ParameterCount}")
            : question.With(Flag.ModelSize, size.Replace(" ", "", StringComparison.Ordinal));

        // With 0 operations, a model of a given size is dense.
        var perParameter = type switch { Dense => 0, Convolutional => ConvolutionalOperations, _ => OwnOperations };
        return perParameter > 0 || _hasWrittenOperations
            ? question.With(new(OperationsKey, $"{(long)Math.Round(perParameter * question.Parameters!.Value)}"))
            : question;
    }
}
