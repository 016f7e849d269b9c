using System.Collections;

namespace TwoLayerChainSim.Model.World;

/// <summary>
/// The devices of an LMUC and their device-to-device links. Members are numbered from 0 in the order given. Immutable.
/// </summary>
/// <remarks>
/// Two members <em>conflict</em> if they are in range of each other. They also conflict if a third member is in range
/// of both, because their transmissions would collide there. This is the interference model that Gupta and Kumar 2000
/// call the protocol model. On one channel, conflicting members take turns, because a device listens before it talks.
/// Members that do not conflict may send at the same time, and then interfere.
/// </remarks>
public sealed class D2dGroup
{
    private readonly LinkBudget _budget;
    private readonly double _rangeMetres;
    private readonly RadioLink[,] _links;
    private readonly BitArray[] _hears;
    private readonly BitArray[] _conflicts;

    /// <summary>Computes the links, ranges and conflicts among the given devices.</summary>
    /// <param name="members">The device number of each member.</param>
    /// <param name="rangeMetres">Maximum length of a direct link in metres.</param>
    /// <param name="budget">The link budget, which gives the distance and received power between two devices.</param>
    public D2dGroup(ImmutableArray<int> members, double rangeMetres, LinkBudget budget)
    {
        Members = members;
        (_budget, _rangeMetres) = (budget, rangeMetres);
        var count = members.Length;
        _links = new RadioLink[count, count];
        var hearers = ImmutableArray.CreateBuilder<ImmutableArray<int>>(count);
        for (var from = 0; from < count; from++)
        {
            for (var to = 0; to < count; to++)
            {
                _links[from, to] = from == to ? default : budget.DeviceToDevice(members[from], members[to]);
            }

            hearers.Add([.. Enumerable.Range(0, count).Where(to =>
                to != from && budget.DistanceMetres(members[from], members[to]) <= rangeMetres)]);
        }

        Hearers = hearers.MoveToImmutable();
        _hears = [.. members.Select(_ => new BitArray(count))];
        for (var from = 0; from < count; from++)
        {
            foreach (var neighbour in Hearers[from])
            {
                _hears[from][neighbour] = true;
            }
        }

        // Members conflict if they are one or two hops apart.
        _conflicts = [.. _hears.Select(neighbours => new BitArray(neighbours))];
        for (var from = 0; from < count; from++)
        {
            foreach (var neighbour in Hearers[from])
            {
                _conflicts[from].Or(_hears[neighbour]);
            }

            _conflicts[from][from] = false;
        }
    }

    /// <summary>Device numbers of the members.</summary>
    public ImmutableArray<int> Members { get; }

    /// <summary>For each member, the other members in its range, in ascending order.</summary>
    public ImmutableArray<ImmutableArray<int>> Hearers { get; }

    internal RateModel RateModel => _budget.RateModel;

    internal bool MembersMove => _budget.DevicesMove;

    /// <summary>Returns the link between two different members, without interference.</summary>
    public RadioLink Link(int from, int to) => _links[from, to];

    /// <summary>Returns links with the path loss at the current positions, and their former interference.</summary>
    /// <param name="receiver">
    /// Tells who awaits the message. Beyond the range, such a device counts as at its limit, and others are left out.
    /// </param>
    internal ImmutableArray<RadioLink> UpdateLinks(ImmutableArray<RadioLink> links, IReceiver receiver) =>
    [
        .. from link in links
           let metres = _budget.DistanceMetres(link.From, link.To)
           where metres <= _rangeMetres || receiver.Listens(link.To)
           select _budget.DeviceToDevice(link.From, link.To, Math.Min(metres, _rangeMetres)) with
           {
               InterferenceToNoiseHz = link.InterferenceToNoiseHz,
           },
    ];

    /// <summary>True when two members must not transmit on one channel at the same time.</summary>
    public bool Conflict(int one, int other) => _conflicts[one][other];

    /// <summary>True when a member is in range of another one.</summary>
    internal bool Hears(int from, int to) => _hears[from][to];
}
