using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Wireless;

namespace TwoLayerChainSim.Scenarios.Validation;

/// <summary>The validation rules for cells, radio, movement, cables and sites.</summary>
internal sealed class NetworkRules(ResolvedScenario scenario, IReadOnlySet<string> failed, DiagnosticList diagnostics)
    : Rules(scenario, failed, diagnostics)
{
    private WorldOptions World => Settings.World;

    public override void Check()
    {
        CheckGeometry();
        CheckMovement();
        CheckCables();
        CheckRateLimits();
        CheckSites();
        WarnOfPathLoss();
    }

    private void CheckGeometry()
    {
        // A hot spot is a disc inside the cell in which the devices cluster. Its centre is at some distance from the
        // base station.
        const string Distance = "network.hot-spot-distance-max", Radius = "network.hot-spot-radius";
        const string Cell = "network.cell-radius";
        var hotSpot = World.Placement.Kind == PlacementKind.HotSpot;
        Demand(
            !hotSpot || Number(Distance) + Number(Radius) <= Number(Cell), Distance,
            "the hot spot would leave the cell", $"at most {Cell} - {Radius}", Radius, Cell, "network.placement");

        // Each device occupies a disc whose radius is half the spacing. Random placement finds room for all devices
        // only if these discs cover at most half the area: devices × (spacing / 2)² ≤ radius² / 2.
        var radius = hotSpot ? Number(Radius) : Number(Cell);
        var maxDevices = 2 * radius * radius / Math.Pow(Number("network.device-spacing"), 2);
        const string Devices = "network.devices-per-mec";
        Demand(
            Number(Devices) <= maxDevices, Devices, $"too many to stand {GetYaml("network.device-spacing")} apart",
            $"at most {Math.Floor(maxDevices):R} in this area{(hotSpot ? ", or network.placement uniform" : "")}",
            Radius, Cell, "network.placement", "network.device-spacing");
    }

    /// <summary>Warns of distances outside the range for which a path-loss model was measured.</summary>
    private void WarnOfPathLoss()
    {
        if (World.IsWired)
        {
            return;
        }

        const string CellularModel = "radio.path-loss", Near = "network.min-distance", Far = "network.cell-radius";
        var cellular = PathLoss.Of(World.Radio.PathLoss).RangeMetres;
        WarnIf(Number(Near) < cellular.Least, Near, CellularModel, $"from {cellular.Least:0} m on");
        WarnIf(Number(Far) > cellular.Most, Far, CellularModel, $"up to {cellular.Most / 1000:0} km");

        const string D2dModel = "d2d.path-loss", Spacing = "network.device-spacing";
        var d2d = PathLoss.Of(World.D2d.PathLoss).RangeMetres;
        WarnIf(World.D2d.Enabled && Number(Spacing) < d2d.Least, Spacing, D2dModel, $"from {d2d.Least:0} m on");

        void WarnIf(bool isOutside, string distanceKey, string modelKey, FormattableString validRange)
        {
            if (isOutside)
            {
                var range = FormattableString.Invariant(validRange);
                Warn(distanceKey, $"found {GetYaml(distanceKey)}; {modelKey} {GetYaml(modelKey)} holds {range}");
            }
        }
    }

    private void CheckMovement() => Demand(
        World.Movement.Model != MovementModel.Trace || World.Movement.TraceFile is not null, "movement.trace-file",
        "movement.model is trace", "a file with movements", "movement.model");

    private void CheckRateLimits()
    {
        Demand(
            World.Radio is not { RateModel: RateModel.Practical, Fading: not FadingMode.None }, "radio.fading",
            "radio.rate-model is practical, which was fitted without fading", "none, or radio.rate-model shannon",
            "radio.rate-model");
        Demand(
            World.Backbone.TcpWindowBits is 0 or >= 8000, "backbone.tcp-window", "less than a packet",
            "0 B for no limit, or at least 1 kB");
    }

    private void CheckCables()
    {
        const string Rate = "network.wired-rate";
        CheckOptionalRate(Rate, "for radio");
        Demand(
            !World.IsWired || World.Movement.Model == MovementModel.None, "movement.model",
            $"a device on a cable cannot move, and {Rate} is {GetYaml(Rate)}", $"none, or {Rate} 0 bit/s for radio",
            Rate);
    }

    /// <summary>Checks the keys that assign MEC nodes to sites, the locations of a backbone network.</summary>
    private void CheckSites()
    {
        const string Sites = "backbone.sites", Names = "backbone.site-names", File = "backbone.file";
        const string Nodes = "network.mec-nodes";

        // SiteRule.First, which takes the first nodes, is the only rule that needs no network to choose from.
        Demand(
            World.Sites.Rule == SiteRule.First || World.HasNetwork, Sites,
            "in a full mesh all nodes are alike", "first, or a network in backbone.file or backbone.regions", File);

        // HasPlaces means that backbone.regions or backbone.round-trips already defines a network.
        Demand(
            World.BackboneFile is null || !World.Backbone.HasPlaces, File,
            "backbone.regions or backbone.round-trips is also set",
            "one network", "backbone.regions", "backbone.round-trips");
        var needed = World.Sites.Rule == SiteRule.ByName ? World.MecNodes : 0;
        Demand(
            World.Sites.Names.Length == needed, Names, $"{Sites} is {GetYaml(Sites)}, {Nodes} is {GetYaml(Nodes)}",
            needed == 0 ? $"[] unless {Sites} is by-name" : $"{needed} names, one for each MEC node", Sites, Nodes);
    }
}
