using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Compare.Answer.Figures;

/// <summary>One run of a design in the <see cref="AllocationFigure"/>.</summary>
/// <param name="Curve">The design's name and style, without points.</param>
internal sealed record AllocatedRun(Curve Curve, string Currency, ReplicationResult Run);

/// <summary>The figure of each device's frequencies and pay against its speed, from the rows of devices.csv.</summary>
internal static class AllocationFigure
{
    public const string Id = "allocation";

    private const int MaxDevices = 200;
    private const double RoundingShare = 1e-9;

    /// <summary>Draws the figure; null if no run has rows of devices that trained.</summary>
    public static Figure? Draw(IEnumerable<AllocatedRun> runs, string note)
    {
        Device[] devices = [.. runs.SelectMany(Read)];
        if (devices.Length == 0)
        {
            return null;
        }

        List<Figure> panels = [];
        void Add(string title, FigureAxis axis, IEnumerable<Device> shown, Func<Device, double> read)
        {
            var curves = shown.GroupBy(device => device.Of.Curve, (curve, own) => curve with
            {
                Points =
                [
                    .. own.Select(one => (X: one.SpeedGhz, Y: read(one))).Distinct()
                        .Select(marker => new CurvePoint(marker.X, Estimate.OfMean([marker.Y]), Censored: 0)),
                ],
            });
            panels.Add(CurveChart.Create(
                Id, $"({(char)('a' + panels.Count)}) {title}", string.Empty,
                new("speed", "Speed of the device", "GHz"), axis with { Includes = [0] }, curves));
        }

        Add("Training", new("frequency", "Frequency", "GHz"), devices, one => one.TrainingGhz);
        if (devices.Any(device => Math.Abs((device.ConsensusGhz / device.SpeedGhz) - 1) > RoundingShare))
        {
            Add("Consensus", new("consensus_frequency", "Frequency", "GHz"), devices, one => one.ConsensusGhz);
        }

        foreach (var paid in devices.GroupBy(one => one.Of.Currency).Where(same => same.Any(one => one.Pay != 0)))
        {
            Add($"Pay: {paid.Key}", new("payment", "Tokens per episode", Unit: "1"), paid, one => one.Pay);
        }

        return panels[0] with
        {
            Title = "Frequency and pay of each device",
            Description = $"Each marker is one of up to {MaxDevices} devices of one run, averaged over the episodes in "
                + $"which it took part.{note}",
            Curves = [.. panels[0].Curves.Select(curve => curve with { Points = [] })],
            Subplots = [.. panels],
            HasSummaryTable = false,
        };
    }

    private static IEnumerable<Device> Read(AllocatedRun design) => DeviceCsv
        .ReadNumbers(design.Run, "device", "speed_hz", "frequency_hz", "consensus_frequency_hz", "payment")
        .GroupBy(row => row[0])
        .Take(MaxDevices)
        .Select(rows => new Device(
            design,
            SpeedGhz: rows.First()[1] / 1e9,
            TrainingGhz: rows.Average(row => row[2]) / 1e9,
            ConsensusGhz: rows.Average(row => row[3]) / 1e9,
            Pay: rows.Average(row => row[4])))
        .OrderBy(device => device.SpeedGhz);

    private sealed record Device(AllocatedRun Of, double SpeedGhz, double TrainingGhz, double ConsensusGhz, double Pay);
}
