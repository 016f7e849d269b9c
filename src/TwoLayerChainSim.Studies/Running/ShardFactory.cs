using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Partitions;
using TwoLayerChainSim.Model.Learning.Training;
using TwoLayerChainSim.Model.Schemes.Baselines;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The creation of the training shards of one run, with the labels that attackers give them.</summary>
internal sealed class ShardFactory(
    ScenarioSettings settings, SimulatedWorld world, DigitData data, BackdoorData? backdoor)
{
    private readonly LabelledImages _train = (backdoor?.Data ?? data).Train;

    /// <summary>Returns the shard of each identity. A Sybil identity has its owner's samples.</summary>
    public Dictionary<int, TrainingShard> CreateForDevices(DataPartition partition)
    {
        var shards = world.Topology.Devices.ToDictionary(
            device => device.Id, device => CreateShard(device, partition.Devices[device.SybilOwner ?? device.Id]));
        var balance = settings.World.Learning.Training.Balance;
        if (!balance.IsActive)
        {
            return shards;
        }

        foreach (var devices in ListFederations().Where(devices => devices.Length > 0))
        {
            var owners = devices.Where(device => device < world.Topology.PhysicalDeviceCount);
            TrainingShard[] honest = [.. owners.Select(device => shards[device].WithTrueLabels())];
            var peers = new ClassSurpluses(honest, balance.Strength, settings.World.Aggregation.TakesOnlyMeans);
            foreach (var device in devices)
            {
                shards[device] = shards[device].WithPeers(peers);
            }
        }

        return shards;
    }

    /// <summary>
    /// Poisons the samples on which a malicious MEC node trains its reference update. The node applies the label attack
    /// of the malicious devices, so that their updates resemble the reference. Without such an attack it flips labels.
    /// </summary>
    public TrainingShard PoisonReference(int cell, ImmutableArray<int> samples)
    {
        var attacks = world.Options.Attacks;
        if (attacks.MaliciousFraction == 0 || attacks.LabelAttack == LearningAttack.None.Name)
        {
            attacks = attacks with { LabelAttack = LearningAttacks.FlippedLabels.Name };
        }

        var random = world.Streams.Stream("reference-poisoning", cell);
        if (attacks.HasBackdoor && backdoor is not null)
        {
            return backdoor.Poison(samples, attacks.BackdoorShare, random);
        }

        return TamperLabels(new TrainingShard(_train, samples), attacks, random);
    }

    /// <summary>Lists the groups of devices that train one model.</summary>
    private IEnumerable<int[]> ListFederations() => settings.Scheme == SitesAlone.Entry.Name
        ? world.Topology.Cells.Select(cell => world.Topology.DevicesOf(cell.Id).ToArray())
        : [[.. world.Topology.Devices.Select(device => device.Id)]];

    /// <summary>
    /// Creates a device's training shard. A malicious device gets tampered labels or a backdoor, unless a user's
    /// program loads its own data and would ignore them.
    /// </summary>
    private TrainingShard CreateShard(Device device, ImmutableArray<int> samples)
    {
        var shard = new TrainingShard(_train, samples);
        var usesLabels = settings.World.Learning.ProgramFacts is not { LoadsOwnData: true };
        if (!usesLabels || !world.IsMalicious[device.Id])
        {
            return shard;
        }

        var random = world.Streams.Stream("label-tampering", device.StableId);
        var attacks = world.Options.Attacks;
        return backdoor?.Poison(samples, attacks.BackdoorShare, random) ?? TamperLabels(shard, attacks, random);
    }

    private TrainingShard TamperLabels(TrainingShard shard, AttackOptions attacks, RandomStream random) =>
        shard.WithLabels(attacks.Tamper(shard.Labels, shard.Data.ClassCount, data.Profile.Classes, random));
}
