namespace TwoLayerChainSim.Model.Incentives;

/// <summary>The work besides training that a design expects at a site if certain devices are hired there.</summary>
/// <param name="ConsensusCycles">Returns the cycles of a hired device.</param>
/// <param name="HasBlock">True if the site can make a local block, which earns a reward.</param>
internal sealed record SiteWork(Func<int, double> ConsensusCycles, bool HasBlock);

/// <summary>The forecast of a design in which a device's work depends on who else is hired at its site.</summary>
/// <param name="ExpectWork">Returns the work at a site, given the devices that are hired there.</param>
/// <param name="RelayedBits">The bits that a device sends over D2D, as far as the design knows beforehand.</param>
internal sealed record WorkForecast(Func<int, IReadOnlySet<int>, SiteWork> ExpectWork, long RelayedBits);
