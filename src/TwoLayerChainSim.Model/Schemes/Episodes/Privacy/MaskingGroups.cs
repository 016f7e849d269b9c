using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Learning.Compression;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Episodes.Privacy;

/// <summary>A task's groups of secure aggregation, with their state in one episode.</summary>
/// <remarks>
/// Every episode draws the same groups, because sums with changing members reveal single devices over time.
/// </remarks>
internal sealed class MaskingGroups
{
    /// <summary>In a smaller group, each member could compute the other's update from the sum.</summary>
    public const int MinSize = 3;

    private readonly Dictionary<int, MaskingGroup> _groupByDevice;
    private readonly double _threshold;

    /// <param name="server">The MEC node that collects all groups; null if each collects those of its cell.</param>
    public MaskingGroups(SimulatedWorld world, FederatedTask task, int? server)
    {
        HasServer = server is not null;
        _threshold = world.Options.Privacy.Threshold;
        All = [.. world.DevicesOf(task)
            .GroupBy(device => server ?? world.Topology.Devices[device].Cell)
            .SelectMany(devices => Draw(devices.Key, [.. devices]))];
        _groupByDevice = All.SelectMany(group => group.Members, (group, device) => (device, group)).ToDictionary();

        var largest = All.Select(group => group.Members.Length).DefaultIfEmpty(MinSize).Max();
        ValueBits = SecureSumCosts.CountValueBits(world.Options.Compression.Bits, largest);
        Costs = new(task.Learning.ParameterCount, WordBits: ValueBits + SecureSumCosts.CountCarryBits(largest));

        // Leftover devices enlarge the groups.
        IEnumerable<MaskingGroup> Draw(int collector, int[] devices)
        {
            var count = devices.Length < MinSize ? 0 : Math.Max(1, devices.Length / world.Options.Privacy.Group);
            world.Streams.Stream("privacy-groups", collector, task.Index).Shuffle(devices.AsSpan());
            int FindStart(int group) => (int)((long)group * devices.Length / count);
            return Enumerable.Range(0, count)
                .Select(i => new MaskingGroup(collector, devices[FindStart(i)..FindStart(i + 1)]));
        }
    }

    public ImmutableArray<MaskingGroup> All { get; }

    /// <summary>True if a central server collects all groups. It keeps running while its site is down.</summary>
    public bool HasServer { get; }

    /// <summary>The bits of a parameter after rounding.</summary>
    public int ValueBits { get; }

    public SecureSumCosts Costs { get; }

    public ClippingCounter Clipping { get; } = new();

    /// <summary>Returns a device's group; null if its collector has too few devices for one.</summary>
    public MaskingGroup? Find(int device) => _groupByDevice.GetValueOrDefault(device);

    /// <summary>Lists for each group the fewest devices that can be unmasked, and then its others singly.</summary>
    public IEnumerable<HiringUnit> FormHiringUnits(int[] devices) =>
        from members in devices.GroupBy(Find)
        where members.Key is not null
        let required = Math.Max(1, SecureSumCosts.CountRequired(_threshold, members.Key.Members.Length))
        where members.Count() >= required
        let others = members.Skip(required).Select(device => new HiringUnit([device], Requires: members.First()))
        from unit in others.Prepend(new HiringUnit([.. members.Take(required)]))
        select unit;

    public double CountMaskingCycles(int device) =>
        Costs.CountCycles(SecureSumCosts.CountMaskingWork(_groupByDevice[device].Present.Count));

    /// <summary>Returns the episode's outcome. A sum of attackers alone reveals nobody, and so is left out.</summary>
    public MaskingReport Summarise(Participation participation) => new(
        GroupsLost: All.Count(group => group.HonestInSum is null && !IsUnhired(group, participation)),
        SmallestSum: All.Select(group => group.HonestInSum).Where(honest => honest > 0).Min(),
        Clipping.Clipped,
        Clipping.LargestChange);

    private static bool IsUnhired(MaskingGroup group, Participation participation) => group.Present.Count == 0
        && group.Members.Any(device => participation.FindTerms(device)?.Refusal == Refusal.NotHired);
}

/// <summary>Devices whose masks cancel in their sum, and the MEC node that computes it.</summary>
internal sealed class MaskingGroup(int collector, int[] members)
{
    public int Collector => collector;

    public int[] Members => members;

    /// <summary>The members that take part in this episode.</summary>
    public List<int> Present { get; } = [];

    /// <summary>The members that have missed a round because of an outage.</summary>
    public HashSet<int> CutOff { get; } = [];

    /// <summary>The number of honest devices in the group's sum; null unless that was unmasked.</summary>
    public int? HonestInSum { get; set; }

    /// <summary>The mean that the collector learned; null unless it was unmasked.</summary>
    public LocalUpdate? Mean { get; set; }
}

/// <param name="SmallestSum">The fewest honest devices in an unmasked sum; null if there is no such sum.</param>
internal sealed record MaskingReport(int GroupsLost, int? SmallestSum, long? ValuesClipped, double? LargestChange);
