namespace TwoLayerChainSim.Tests.Zoo;

/// <summary>A bug planted outside of consensus.</summary>
/// <param name="Name">A short description of the bug.</param>
/// <param name="Where">The component in which it is planted.</param>
/// <param name="Finding">The checker that must find it, and the expected message.</param>
/// <param name="Check">Runs the checker with the bug (true) or without it; returns its message, or null.</param>
internal sealed record ModelBug(string Name, string Where, string Finding, Func<bool, string?> Check);
