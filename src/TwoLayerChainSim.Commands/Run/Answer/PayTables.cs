using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Model.Schemes.Episodes.Tallies;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Run.Answer;

/// <summary>The tables of a <see cref="PayDecision"/>: the game's devices, and the contract's types.</summary>
internal static class PayTables
{
    /// <summary>The most devices that are all listed. A short answer keeps this many rows.</summary>
    private const int MaxListed = 20;

    private static readonly (string Name, double Share)[] Quantiles =
        [("Lowest", 0), ("25 %", 0.25), ("Median", 0.5), ("75 %", 0.75), ("Highest", 1)];

    private static readonly Column<DeviceTotals>[] DeviceColumns =
    [
        new("Samples", device => device.Samples),
        new("GHz", device => FormatMean(device.TrainingHz / 1e9, device)),
        new("Price/min", device => FormatMean(device.Price, device)),
        new("Updates used", device => device.UsedUpdates),
        new("Total pay", device => Format(device.Pay)),
    ];

    /// <summary>Lists the devices, equal ones in one row, or the quantiles of many; null without the game.</summary>
    public static ResultTable? BuildDevices(PayDecision decision)
    {
        if (decision.Devices.Length == 0)
        {
            return null;
        }

        if (decision.DeviceCount > MaxListed)
        {
            var quantiles =
                from quantile in Quantiles
                let device = decision.GetQuantile(quantile.Share)
                select ($"{quantile.Name}: device {Name([device])}", device);
            var workers = Phrases.Count([decision.WorkerCount], "working device");
            return Build($"Quartiles of pay among the {workers}", "Rank", quantiles);
        }

        var rows =
            from device in decision.Devices.OrderBy(device => device.Device)
            let cells = string.Join(' ', DeviceColumns.Select(column => column.Cell(device)))
            group device by (cells, device.IsMalicious, device.Name) into same
            select (Name([.. same]), same.First());
        return Build("Each device", "Devices", rows) with { ListsAskedValues = true };
    }

    /// <summary>Lists each type's item, devices and pay; null without the contract.</summary>
    public static ResultTable? BuildTypes(PayDecision decision)
    {
        var types = decision.Items;
        if (types.Length == 0)
        {
            return null;
        }

        List<Column<SignedItem>> columns =
        [
            new("Type", type => type.Type),
            new("Agreed CPU (GHz)", type => Format(type.Hz / 1e9)),
            new("Agreed reward", type => Format(type.Reward)),
            new("Devices", type => type.Devices),
            new("Pay per device", type => Format(type.Pay)),
        ];
        if (types.Any(type => type.Attackers > 0))
        {
            columns.Add(new("Attackers", type => type.Attackers));
        }

        var title = $"The contract in episode {types[0].Episode} of replication 0; pay from the incentive, in tokens";
        return ResultTable.Of("answer", title, [.. columns], types);
    }

    private static ResultTable Build(
        string subject, string heading, IEnumerable<(string Name, DeviceTotals Device)> rows)
    {
        var cells =
            from row in rows
            select DeviceColumns.Select(column => column.Cell(row.Device)).Prepend(row.Name).ToImmutableArray();
        return new("answer", $"{subject} of replication 0, in tokens", [heading, .. DeviceColumns], [.. cells]);
    }

    private static string Format(double value) => EstimateText.Significant(value, digits: 3);

    private static string FormatMean(double sum, DeviceTotals device) =>
        device.Episodes == 0 ? CurveTable.Missing : Format(sum / device.Episodes);

    /// <summary>Names one device, or several equal ones by ranges of their numbers, as in "0–3, 7".</summary>
    private static string Name(DeviceTotals[] devices)
    {
        var ranges = devices.Index()
            .GroupBy(one => one.Item.Device - one.Index, one => one.Item.Device)
            .Select(range => range.Count() == 1 ? $"{range.First()}" : $"{range.First()}–{range.Last()}");
        var name = string.IsNullOrEmpty(devices[0].Name) ? string.Join(", ", ranges) : devices[0].Name!;
        return devices[0].IsMalicious ? $"{name} (malicious)" : name;
    }
}
