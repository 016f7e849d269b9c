using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Run.Answer;

/// <summary>The pay of faster and slower honest devices and of attackers, from the rows of devices.csv.</summary>
/// <remarks>Each run has its own devices, and so its own halves.</remarks>
internal sealed class PayGroups(IEnumerable<ReplicationResult> results)
{
    private readonly ILookup<Group, Device>[] _runs =
        [.. results.Where(result => result is { IsFinished: true, ReadDevices: not null }).Select(Split)];

    private enum Group
    {
        Faster,
        Slower,

        /// <summary>The honest workers of a run, if their clocks do not differ.</summary>
        Alike,
        Idle,
        Attackers,
    }

    /// <summary>Says whether speed pays, which needs every run to agree; empty if no honest device was paid.</summary>
    public string Describe()
    {
        Device[] workers = [.. new[] { Group.Faster, Group.Slower, Group.Alike }.SelectMany(List)];
        if (workers.All(device => device.Pay == 0))
        {
            return string.Empty;
        }

        int[] orders = [.. _runs.Where(run => run.Contains(Group.Faster)).Select(ComparePay).Distinct()];
        if (orders.Length == 0)
        {
            var pay = EstimateText.Significant(workers.Average(device => device.Pay), digits: 2);
            return $"Honest workers compute about equally fast, and earn {pay} tokens per episode on average.";
        }

        return (orders.Length > 1 ? (int?)null : orders[0]) switch
        {
            > 0 => "Devices that compute faster earn more.",
            < 0 => "Devices that compute faster earn less.",
            0 => "Devices that compute faster earn about as much as slower ones.",
            null => "Devices that compute faster do not earn more in every run.",
        };
    }

    /// <summary>Builds the table; null without rows of devices.csv.</summary>
    public ResultTable? BuildTable(bool hasExclusions)
    {
        Group[] groups = [.. Enum.GetValues<Group>().Where(group => List(group).Any())];
        double GetPay(Group group) => List(group).Average(device => device.Pay);
        var format = RunTopic.ChooseFormat(groups.Select(GetPay));
        List<Column<Group>> columns =
        [
            new("Devices", group => Name(group)),
            new("Mean clock", group =>
                List(group).Average(device => device.Hz) is { } hz ? $"{hz / 1e9:0.00} GHz" : CurveTable.Missing),
            new("Tokens per episode", group => GetPay(group).ToString(format, CultureInfo.InvariantCulture)),
        ];
        if (hasExclusions)
        {
            columns.Add(new(ExclusionText.Heading, group => CountShutOut(group)));
        }

        return groups.Length == 0 ? null : ResultTable.Of("answer", string.Empty, [.. columns], groups);
    }

    private static string Name(Group group) => group switch
    {
        Group.Faster => "Honest, faster half",
        Group.Slower => "Honest, slower half",
        Group.Alike => "Honest, equally fast",
        Group.Idle => "Honest, never trained",
        _ => "Attackers",
    };

    private static int Compare(double first, double second)
    {
        var areEqual = Math.Max(first, second) <= PayDecision.EqualRatio * Math.Min(first, second);
        return areEqual ? 0 : first.CompareTo(second);
    }

    private static int ComparePay(ILookup<Group, Device> run) =>
        Compare(run[Group.Faster].Average(device => device.Pay), run[Group.Slower].Average(device => device.Pay));

    private static ILookup<Group, Device> Split(ReplicationResult result)
    {
        var devices = Read(result);
        Device[] workers =
            [.. devices.Where(device => !device.IsMalicious && device.Hz is not null).OrderBy(device => device.Hz)];
        var (slower, faster) = (workers[..(workers.Length / 2)].ToHashSet(), workers[(workers.Length / 2)..]);
        var areAlike = slower.Count == 0
            || Compare(faster.Average(device => device.Hz!.Value), slower.Average(device => device.Hz!.Value)) == 0;
        return devices.ToLookup(device => device switch
        {
            { IsMalicious: true } => Group.Attackers,
            { Hz: null } => Group.Idle,
            _ when areAlike => Group.Alike,
            _ => slower.Contains(device) ? Group.Slower : Group.Faster,
        });
    }

    /// <remarks>
    /// The file does not say who is shut out, and the run only counts them. A threshold shuts out those that enter the
    /// last episode with the lowest reputations.
    /// </remarks>
    private static Device[] Read(ReplicationResult result)
    {
        ILookup<double, double> ReadColumn(string name) =>
            DeviceCsv.ReadNumbers(result, "device", name).ToLookup(row => row[0], row => row[1]);
        var (clocks, reputations) = (ReadColumn("frequency_hz"), ReadColumn("reputation"));
        var exclusion = result.Activity?.Exclusion;
        return
        [
            .. from row in DeviceCsv.ReadNumbers(result, "device", "malicious", "payment")
               group row[2] by (Number: row[0], IsMalicious: row[1] == 1) into pay
               orderby reputations[pay.Key.Number].SkipLast(1).LastOrDefault()
               group pay by pay.Key.IsMalicious into kind
               let shutOut = (kind.Key ? exclusion?.Attackers : exclusion?.Honest)?.KeptOut
               from ranked in kind.Index()
               let number = ranked.Item.Key.Number
               let hz = clocks[number].Cast<double?>().Average()
               select new Device(number, kind.Key, hz, ranked.Item.Average(), IsShutOut: ranked.Index < shutOut),
        ];
    }

    private IEnumerable<Device> List(Group group) => _runs.SelectMany(run => run[group]);

    private string CountShutOut(Group group) => ExclusionText.FormatCounts(
        [.. _runs.Select(run => (run[group].Count(device => device.IsShutOut), run[group].Count()))]);

    /// <param name="Hz">The mean clock of its training; null if it never trained.</param>
    /// <param name="Pay">The mean tokens per episode, including the episodes without work.</param>
    private sealed record Device(double Number, bool IsMalicious, double? Hz, double Pay, bool IsShutOut);
}
