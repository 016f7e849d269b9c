namespace TwoLayerChainSim.Model.Learning.Data;

/// <summary>
/// The error for an unusable data file. Its message tells the user the file, the position, the value found and the
/// value expected.
/// </summary>
internal sealed class DataFormatException(string message) : Exception(message);
