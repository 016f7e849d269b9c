namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>The episodes that a run's mean times are those of, after the onset of lasting faults.</summary>
/// <param name="IsOwn">False if a longer run without training had them.</param>
/// <param name="Seconds">Their mean duration, in the slowest task.</param>
/// <param name="OneOffSeconds">The time by which the longest episode of the onset exceeded their mean.</param>
internal sealed record Recovery(int Episodes, bool IsOwn, double Seconds, double OneOffSeconds);
