using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Commands.Swarm;

/// <summary>The network of one campaign scenario, with its delays, partitions and message faults.</summary>
/// <remarks>
/// A message's random draws are hashes of the seed, its link and its sequence number on that link. They do not depend
/// on other messages, so removing a fault while a failing scenario is minimized leaves the other draws unchanged.
/// </remarks>
internal sealed class SwarmNetwork : ICommitteeTransport, IMessageRule
{
    // Tags that make the draws for one message independent.
    private const int DelayDraw = 1;
    private const int FateDraw = 2;
    private const int ExtraDelayDraw = 3;

    private const int Permille = 1000;

    private readonly SwarmRecord _record;
    private readonly ulong _seed;

    /// <summary>Number of messages sent on each link so far.</summary>
    private readonly int[] _sentCounts;

    /// <summary>The message faults that the record lists, which override the drawn ones; null for none.</summary>
    private readonly Dictionary<(int LinkIndex, int Number), MessageFault>? _listedFaults;

    private readonly List<MessageFault>? _log;

    /// <param name="log">The list that receives every message fault; null to record none.</param>
    public SwarmNetwork(SwarmRecord record, List<MessageFault>? log)
    {
        _record = record;
        _log = log;
        _seed = StableHash.Combine(record.Seed, StableHash.Of("network"));
        _sentCounts = new int[record.Replicas * record.Replicas];

        _listedFaults = record.MessageFaults.IsEmpty ? null : record.MessageFaults.ToDictionary(
            fault => (GetLinkIndex(fault.From, fault.To), fault.Number));
    }

    /// <summary>Number of duplicates made so far.</summary>
    public long Copies { get; private set; }

    /// <summary>Decides whether a message passes or is dropped, held or duplicated.</summary>
    public MessageVerdict Judge(int from, int receiver, in ConsensusMessage message, SimTime now)
    {
        var link = GetLinkIndex(from, receiver);
        var number = _sentCounts[link]++;

        // The network heals at the time HealUs: listed and random faults end then. Partitions have their own end times,
        // so DrawFate still applies them.
        var isHealed = Microseconds.FromTime(now) >= _record.HealUs;
        var listedFault = isHealed ? null : _listedFaults?.GetValueOrDefault((link, number));
        var fate = listedFault?.Fate ?? DrawFate(link, number, now);
        if (fate == MessageFate.Pass)
        {
            return MessageVerdict.Pass;
        }

        var delayUs = fate == MessageFate.Drop ? 0 : listedFault?.DelayUs ?? DrawExtraDelayUs(link, number, fate);
        _log?.Add(new MessageFault(from, receiver, number, fate, delayUs));
        Copies += fate == MessageFate.Duplicate ? 1 : 0;
        return new MessageVerdict(fate, Microseconds.ToDuration(delayUs));
    }

    public void Transmit(in Transmission transmission)
    {
        for (var i = 0; i < transmission.Receivers.Length; i++)
        {
            var receiver = transmission.Receivers[i];
            var link = GetLinkIndex(transmission.From, receiver);

            // Judge is called before Transmit and has already counted this message.
            var number = _sentCounts[link] - 1;
            transmission.DeliverAfter(i, ComputeDelay(transmission.From, receiver, DrawBits(link, number, DelayDraw)));
        }
    }

    private int GetLinkIndex(int from, int receiver) => (from * _record.Replicas) + receiver;

    /// <summary>Returns the random bits of one draw for the message with a sequence number on a link.</summary>
    private ulong DrawBits(int link, int number, int draw) =>
        StableHash.Combine(_seed ^ (uint)draw, ((ulong)link << 32) | (uint)number);

    /// <summary>Draws the extra delay of a held message or of a duplicate.</summary>
    private long DrawExtraDelayUs(int link, int number, MessageFate fate)
    {
        var longestUs = fate == MessageFate.Hold ? _record.HoldMaxUs : _record.MaxDelayUs;
        return (long)(StableHash.ToUniform(DrawBits(link, number, ExtraDelayDraw)) * longestUs);
    }

    private MessageFate DrawFate(int link, int number, SimTime now)
    {
        var nowUs = Microseconds.FromTime(now);
        var (from, receiver) = Math.DivRem(link, _record.Replicas);
        foreach (var partition in _record.Partitions)
        {
            if (nowUs >= partition.StartUs && nowUs < partition.StopUs && partition.Cuts(from, receiver))
            {
                return MessageFate.Drop;
            }
        }

        if (nowUs >= _record.HealUs)
        {
            return MessageFate.Pass;
        }

        // One draw in [0, 1000) is compared with consecutive ranges for loss, duplication and holding.
        var permille = (int)(DrawBits(link, number, FateDraw) % Permille);
        if (permille < _record.LossPermille)
        {
            return MessageFate.Drop;
        }

        permille -= _record.LossPermille;
        if (permille < _record.DuplicatePermille)
        {
            return MessageFate.Duplicate;
        }

        permille -= _record.DuplicatePermille;
        return permille < _record.HoldPermille ? MessageFate.Hold : MessageFate.Pass;
    }

    private SimDuration ComputeDelay(int from, int receiver, ulong bits)
    {
        var drawnNs =
            (long)(_record.MeanDelayUs * Microseconds.NanosecondsEach * DrawMultipleOfMean(_record.Delay, bits));
        var delayNs = Math.Min(_record.MaxDelayUs * Microseconds.NanosecondsEach, drawnNs);
        var isSlow = from == _record.SlowReplica || receiver == _record.SlowReplica;
        var goesToLowerIndex = receiver < from;
        delayNs *= (isSlow ? _record.SlowFactor : 1) * (goesToLowerIndex ? _record.BackFactor : 1);

        var crossesClusters = (from < _record.ClusterSplit) != (receiver < _record.ClusterSplit);
        return new SimDuration(delayNs) + Microseconds.ToDuration(crossesClusters ? _record.ClusterDelayUs : 0);
    }

    /// <summary>Turns random bits into a delay in multiples of the mean delay.</summary>
    private static double DrawMultipleOfMean(DelayShape shape, ulong bits)
    {
        if (shape == DelayShape.Constant)
        {
            return 1;
        }

        var uniform = StableHash.ToUniform(bits);
        return shape switch
        {
            DelayShape.Uniform => 2 * uniform,
            DelayShape.Exponential => -Math.Log(1 - uniform),
            DelayShape.Normal => Math.Max(0, 1 + (0.5 * DrawNormal(bits))),
            DelayShape.LogNormal => Math.Exp(DrawNormal(bits) - 0.5), // The shift makes the mean 1.
            _ => Math.Pow(1 - uniform, -1 / 1.5) / 3, // Pareto with index 1.5, divided by its mean of 3.
        };
    }

    /// <summary>Turns random bits into a standard normal number (Box-Muller transform).</summary>
    private static double DrawNormal(ulong bits) =>
        Math.Sqrt(-2 * Math.Log(1 - StableHash.ToUniform(bits)))
        * Math.Cos(2 * Math.PI * StableHash.ToUniform(StableHash.Mix(bits)));
}
