namespace TwoLayerChainSim.Model.Learning.Networks;

/// <summary>A model size that is used only for timing, without a trainable model behind it.</summary>
/// <param name="ParameterCount">Number of parameters.</param>
/// <param name="OperationCount">Multiply-adds of classifying one sample.</param>
internal sealed record ModelSize(int ParameterCount, double OperationCount) : IModelSize;
