namespace TwoLayerChainSim.Model.Learning.Partitions;

/// <summary>The error for a training set that is too small for the requested partition.</summary>
/// <param name="message">The required and available numbers of samples, for the user.</param>
internal sealed class NotEnoughSamplesException(string message) : Exception(message);
