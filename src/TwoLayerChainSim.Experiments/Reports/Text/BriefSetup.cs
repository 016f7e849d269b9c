using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The "Simulated:" sentence of a <see cref="ShortAnswer"/>, short enough for two lines.</summary>
/// <remarks>
/// The numbers of attackers were counted in the runs. A number that varies between runs is given as a range.
/// <see cref="SetupSentence"/> is the long form, which also names the attacks and the checks of each scheme.
/// </remarks>
internal static class BriefSetup
{
    /// <summary>Returns the sentence; empty if no run finished.</summary>
    /// <param name="points">The points of the study. Either all of them train, or none does.</param>
    public static string Describe(ImmutableArray<ObservedPoint> points)
    {
        if (points.IsEmpty)
        {
            return string.Empty;
        }

        var environments = string.Join(" and ", points.Select(point => point.Settings.Environment).Distinct());
        var size = DescribeSize([.. points.Select(point => point.Run.Scenario)]);
        var splits = string.Join(" or ", points.Select(DescribeData).Distinct());
        var activity = points[0].Run.Trains ? $"training on {splits}" : "timing only";
        string[] clauses = [activity, $"{environments} with {size}", .. DescribeAttackers(points)];
        return $"Simulated: {string.Join("; ", clauses)}.";
    }

    /// <summary>
    /// Returns the size of the network in one or more scenarios, e.g. "3 MEC nodes × 10 devices". For listed devices,
    /// whose cells differ in size, it is e.g. "3 MEC nodes and 30 devices (4 to 17 per node)".
    /// </summary>
    public static string DescribeSize(params ResolvedScenario[] scenarios)
    {
        var worlds = scenarios.Select(scenario => scenario.Settings.World).ToArray();
        var nodes = Count(worlds.Select(world => world.MecNodes), "MEC node");
        if (worlds.All(world => world.DeviceList is null))
        {
            return $"{nodes} × {Count(worlds.Select(world => world.DevicesPerMec), "device")}";
        }

        var total = Count(worlds.Select(world => world.DeviceCount), "device");
        var cellSizes = scenarios.SelectMany(
            scenario => DeviceFile.CountDevicesByCell(scenario).DefaultIfEmpty(scenario.Settings.World.DevicesPerMec));
        var range = FormatRange(cellSizes.Select(size => (double)size));

        // If each replication draws other sites, the cell sizes vary. They were counted in replication 0 only.
        var scope = worlds.Any(DeviceFile.VariesByReplication) ? " in replication 0" : string.Empty;
        return $"{nodes} and {total} ({range} per node{scope})";
    }

    private static string DescribeData(ObservedPoint point)
    {
        if (point.ProgramLoadsOwnData)
        {
            return "the program's own data";
        }

        return point.Settings.World.Learning.Partition == PartitionKind.Iid ? "IID data" : "non-IID data";
    }

    /// <summary>Returns a clause each for malicious devices, malfunctioning MEC nodes and malicious ones.</summary>
    private static IEnumerable<string> DescribeAttackers(ImmutableArray<ObservedPoint> points)
    {
        // A reference scheme that is never attacked would extend every range to zero.
        var runs = points.Where(point => !point.Scheme.IgnoresAttacks).SelectMany(point => point.Counts).ToArray();
        var trains = points[0].Run.Trains;

        // One device may change both its labels and its update, so the sum of the two counts could count it twice.
        int CountMalicious(RunActivity run) =>
            trains ? Math.Max(run.LabelTamperers, run.UpdateFalsifiers) : run.Attackers;

        if (runs.Any(run => CountMalicious(run) > 0))
        {
            // The runs count each sybil identity as a device, but the share refers to physical devices.
            var percentages =
                from point in points
                where !point.Scheme.IgnoresAttacks
                from run in point.Counts
                let identities = (double)point.Attacks.SybilIdentities
                let extraIdentities = run.MaliciousDevices - (run.MaliciousDevices / identities)
                select 100.0 * CountMalicious(run) / identities / (run.Devices - extraIdentities);

            // KnownScope says whose updates the attackers know. It is null for an attack that needs no such knowledge.
            string[] scopes = [.. points.Select(point => point.KnownScope).OfType<string>().Distinct()];
            var knowledge = scopes.Length > 0 ? $" that know {string.Join(" or ", scopes)}" : string.Empty;
            yield return $"{FormatRange(percentages)} % malicious devices{knowledge}";
        }

        if (runs.Any(run => run.MalfunctioningNodes > 0))
        {
            yield return Count(runs.Select(run => run.MalfunctioningNodes), "malfunctioning MEC node");
        }

        // Nodes that corrupt are already counted among the malfunctioning ones.
        var attacks = points.Where(point => !point.Scheme.IgnoresAttacks).Select(point => point.Attacks).ToArray();
        if (attacks.Any(attack => attack is { MaliciousMecNodes: > 0, MecAttack: not MecAttack.Corrupt }))
        {
            yield return Count(attacks.Select(attack => attack.MaliciousMecNodes), "malicious MEC node");
        }
    }

    /// <summary>Returns the range of some counts followed by a noun, which is plural unless all counts are 1.</summary>
    private static string Count(IEnumerable<int> counts, string noun)
    {
        var range = FormatRange(counts.Select(count => (double)count));
        return range == "1" ? $"1 {noun}" : $"{range} {noun}s";
    }

    private static string FormatRange(IEnumerable<double> values)
    {
        string[] texts = [.. values.Order().Select(value => value.ToString("0.#", CultureInfo.InvariantCulture))];
        return texts[0] == texts[^1] ? texts[0] : $"{texts[0]} to {texts[^1]}";
    }
}
