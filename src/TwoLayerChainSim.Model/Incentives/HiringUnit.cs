namespace TwoLayerChainSim.Model.Incentives;

/// <summary>Devices that are hired together or not at all.</summary>
/// <param name="Requires">A device of an earlier unit without which these are useless; null for none.</param>
internal sealed record HiringUnit(int[] Devices, int? Requires = null)
{
    public static IEnumerable<HiringUnit> ListSingles(int[] devices) =>
        devices.Select(device => new HiringUnit([device]));
}
