using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Incentives.Stackelberg;
using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Model.Schemes.World.Devices;

/// <summary>What a task has recorded about one identity of a device.</summary>
internal sealed class DeviceRecord(int id, double reputation)
{
    public int Id => id;

    public int FirstEpisode { get; init; }

    public double Reputation { get; set; } = reputation;

    public int TimesPassed { get; set; }

    public int TimesRejected { get; set; }

    public Tokens TotalPay { get; set; }

    /// <summary>The loss that came with its last update. It is computed only if a rule reads it.</summary>
    public (int Episode, Lazy<double> Value)? LastLoss { get; set; }
}

/// <summary>One task's records of its devices, which all its shards share, and the rules that use them.</summary>
internal sealed class DeviceBook(DeviceRules own)
{
    private readonly Dictionary<int, DeviceRecord> _records = [];
    private int _newIdentities;

    public DeviceRules Own => own;

    public bool HasOwnRules { get; } = own.Kinds != RuleKinds.None;

    /// <summary>The user's rule, or else the scheme's; null if the task has no reputations.</summary>
    public IReputationRule? ReputationRule { get; set; } = own.Reputation;

    /// <summary>Returns a device's reputation; null if the scheme records none.</summary>
    public Func<int, double>? ReadReputation => ReputationRule is null ? null : device => this[device].Reputation;

    public double InitialReputation { get; set; } = 0.5;

    /// <summary>The tokens that a GHz minute of computing at 1 GHz costs a device.</summary>
    public double EnergyPrice { get; init; } = new StackelbergIncentiveOptions().ChipConstant;

    /// <summary>The attack on the records; null until it is first needed.</summary>
    public Whitewashing? Whitewashing { get; set; }

    /// <summary>The last result of the user's selection, which must not be asked twice for an episode.</summary>
    public SelectedDevices? Selected { get; set; }

    /// <summary>The scorer of the running episode; null before the first.</summary>
    public IModelScorer? Scorer { get; set; }

    public DeviceRecord this[int device] => _records.TryGetValue(device, out var record)
        ? record
        : _records[device] = new DeviceRecord(device, InitialReputation);

    /// <summary>Gives a device an empty record, under an id that does not reveal its former one.</summary>
    /// <remarks>Tasks may share an aggregation rule, so each takes other ids.</remarks>
    public void Renew(int device, int firstId, int tasks, int episode) => _records[device] =
        new DeviceRecord(firstId + (tasks * _newIdentities++), InitialReputation) { FirstEpisode = episode };
}

/// <summary>A validated <see cref="DeviceChoice"/>, with the simulator's numbers of the devices.</summary>
/// <param name="PassedOver">The candidates that neither train nor vote.</param>
internal sealed record SelectedDevices(int Episode, HashSet<int> Trainers, HashSet<int>? Voters, int[] PassedOver);
