namespace TwoLayerChainSim.Model.Learning;

/// <summary>The size of a model that nobody trains.</summary>
/// <param name="ParameterCount">Number of parameters.</param>
/// <param name="OperationCount">Multiply-adds of classifying one sample.</param>
internal sealed record ModelSize(int ParameterCount, double OperationCount) : IModelSize;
