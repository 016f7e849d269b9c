using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Consensus.Misbehaviour.Links;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>One fault of a scenario: its kind, victims, time and strength.</summary>
public sealed record FaultSpec
{
    internal const int MaxEpisode = 100_000;

    [Setting("Name that seeds the fault's random draws; defaults to its kind, numbered if repeated", "[P]")]
    public string Name { get; init; } = "";

    [MisbehaviourSetting("What goes wrong", "[P] required")]
    public required MisbehaviourEntry Kind { get; init; }

    [Setting("Group from which victims are chosen; the default depends on the kind", "[P]")]
    public FaultTarget On { get; init; } = FaultTarget.Validators;

    [Setting("Which committees it hits", "[P]", Name = "layer")]
    public ChainLayers Layers { get; init; } = ChainLayers.All;

    /// <summary>The selection of the victims. Default: all candidates.</summary>
    [Section]
    public FaultSelection Select { get; init; } = FaultSelection.All;

    /// <summary>The two ends of the link that <c>link-down</c> cuts, as names or numbers of sites.</summary>
    [Setting("The two ends of the link that link-down cuts, by name or number", "[P]", 0, 1_000_000,
        AllowsAnyOrder = true)]
    public ImmutableArray<string> Between { get; init; } = [];

    /// <summary>The number of the one link that <c>link-down</c> cuts between its ends; null for all.</summary>
    [Setting("Which of several parallel links link-down cuts, by its number in link-loads.csv", "[P]", 0, 100_000,
        Unset = "all")]
    public int? Parallel { get; init; }

    /// <summary>The period in which the fault is active. Default: always.</summary>
    [Section]
    public FaultWindow Window { get; init; } = FaultWindow.Always;

    // A scenario limits a fault either by episodes (from-episode, to-episode) or by the times of the window (start,
    // stop). "Replaces" means that the episode is given instead of the time. By default, all episodes are included.
    [Setting("First episode of the fault; replaces start", "[P]", 1, MaxEpisode, Name = "from-episode")]
    public int FirstEpisode { get; init; } = 1;

    [Setting("Last episode of the fault; replaces stop", "[P]", 1, MaxEpisode, Name = "to-episode")]
    public int LastEpisode { get; init; } = MaxEpisode;

    [Setting("Probability that a message is hit", "[P]", 0, 1)]
    public double Probability { get; init; } = 1;

    [Setting(
        "Delay of a proposal or message; the maximum for reordered and duplicated messages", "[P]", "0 t", "1000000 t")]
    public SimDuration Delay { get; init; }

    [Setting("How many times slower a device is", "[P]", 1, 1_000_000)]
    public double Factor { get; init; } = 1;

    [Setting("How strongly a coalition poisons an aggregate", "[P]", 0, 1_000_000)]
    public double Strength { get; init; } = 1;

    // Each kind defines its own forms; "mutant", for example, has eight.
    [Setting("Which form of the misbehaviour, if the kind has several", "[P]", 0, 7)]
    public int Variant { get; init; }

    // With false, messages that arrive during the crash are lost.
    [Setting("Whether messages and timers wait for the end of a crash", "[P]", Name = "pause")]
    public bool Pauses { get; init; }

    [Setting("Whether the nodes cut off by a partition still receive messages", "[P]")]
    public bool OneWay { get; init; }

    /// <summary>
    /// Number of inputs (messages and timers) after which a crash begins. With 0 (the default), it begins at the start
    /// of the window.
    /// </summary>
    public int AfterInputs { get; init; }

    /// <summary>
    /// Number of sent messages after which a crash begins, counted per receiver, so that it can interrupt a broadcast.
    /// Default 0: unused.
    /// </summary>
    public int AfterOutputs { get; init; }

    /// <summary>True if the fault has no effect, because it has no victims, no duration or zero strength.</summary>
    public bool IsNothing =>
        (Select.IsEmpty && Between.IsEmpty)
        || FirstEpisode > LastEpisode || Window.Start >= Window.End || Kind.Strength(this) == 0;

    /// <summary>True if the fault takes a site or a link down, or cuts sites off.</summary>
    internal bool IsOutage => Kind == MecOutage.Entry || CutsBackhaul;

    /// <summary>True if the fault acts through <see cref="LinkCuts"/>, and not on single committees.</summary>
    internal bool CutsBackhaul => Kind == LinkOutage.Entry || PartitionsSites;

    /// <summary>True for a partition of the backhaul. Local chains do not use that network.</summary>
    internal bool PartitionsSites =>
        Kind == NetworkPartition.Entry && On == FaultTarget.MecNodes && Layers.HasFlag(ChainLayers.Global);

    /// <summary>True for a partition that keeps devices from every site.</summary>
    internal bool PartitionsDevices =>
        Kind == NetworkPartition.Entry && On == FaultTarget.Devices && Layers == ChainLayers.All;

    /// <summary>True if the scenario gives the fault a last episode or a time at which it stops.</summary>
    internal bool Ends => LastEpisode < MaxEpisode || Window.End < FaultWindow.Never;

    /// <summary>True if the fault has an effect, and no end.</summary>
    internal bool IsPermanent => !Ends && !IsNothing;

    /// <summary>True if the fault is not active at the start of a run.</summary>
    internal bool BeginsLater => FirstEpisode > 1 || Window.Start > SimTime.Zero;

    /// <summary>Returns true if the fault may be active in an episode at some time between two instants.</summary>
    public bool MayBeOn(int episode, SimTime first, SimTime last) =>
        !IsNothing && episode >= FirstEpisode && episode <= LastEpisode && Window.Start <= last && Window.End > first;

    /// <summary>Returns a fault without effect. It keeps its place in the list, which names its draws.</summary>
    internal FaultSpec TurnOff() => this with { LastEpisode = 0 };

    /// <summary>Returns whether the fault can keep certain sites from their part in the global chain.</summary>
    internal bool HitsSites(int sites) =>
        !IsNothing && On != FaultTarget.Leaders && Layers.HasFlag(ChainLayers.Global) && CountFaultySites(sites) > 0;

    /// <summary>Returns whether the fault names devices that vote in a layer, and so lead at certain turns.</summary>
    /// <param name="voters">The number of devices in a committee.</param>
    internal bool NamesVotingDevices(ChainLayers layer, int voters) =>
        !IsNothing && !Kind.LastsEpisodes && !PartitionsDevices && (Layers & layer) != 0
        && Select.Nodes.Any(node => On == FaultTarget.Devices || (On == FaultTarget.Validators && node < voters));

    /// <summary>Returns an upper bound on the number of sites that the fault keeps from leading their chain.</summary>
    internal int CountFaultySites(int sites)
    {
        if (Kind == LinkOutage.Entry)
        {
            // One cut link can separate any number of sites.
            return sites;
        }

        if (On is FaultTarget.Devices or FaultTarget.MaliciousDevices or FaultTarget.Links)
        {
            return 0;
        }

        var listed = Select.Nodes.Length + Select.Names.Length;
        return Math.Min(sites, Select.Count + Rounding.Nearest(Select.Fraction * sites) + listed);
    }
}

/// <summary>The population from which a fault chooses its victims.</summary>
public enum FaultTarget
{
    [Choice("The members of each committee, by their position in it", "[P]")]
    Validators,

    [Choice("MEC nodes, in all their committees", "[P]")]
    MecNodes,

    [Choice("Devices, in all their committees", "[P]")]
    Devices,

    [Choice("Malicious devices while they attack, in all their committees", "[P]")]
    MaliciousDevices,

    [Choice("MEC nodes while they malfunction, in all their committees", "[P]")]
    MalfunctioningMecNodes,

    [Choice("The members of each committee, highest reputation first", "[P]")]
    BestReputed,

    [Choice("The members of each committee, in the order in which they lead", "[P]")]
    Leaders,

    // Links have no numbers, so only the setting "fraction" can select them.
    [Choice("The links between the members of each committee; they are chosen by fraction", "[P]")]
    Links,
}

/// <summary>The selection of a fault's victims: a random count or fraction of the candidates, or listed ones.</summary>
/// <remarks>
/// Each candidate has a fixed random number, its draw, and those with the lowest draws are selected. A larger count or
/// fraction therefore keeps the victims of a smaller one, and an added candidate does not reorder the others.
/// </remarks>
public sealed record FaultSelection
{
    [Setting(
        "Number of random victims; a larger count includes those of a smaller one. Give one of count, "
            + "fraction and nodes",
        "[P]", 0, 1_000_000)]
    public int Count { get; init; }

    [Setting("Share of the group to choose at random", "[P]", 0, 1)]
    public double Fraction { get; init; }

    [Setting("The victims' numbers, counted from 0, or the names of sites", "[P]", 0, 1_000_000)]
    public ImmutableArray<int> Nodes { get; init; } = [];

    /// <summary>The sites that a scenario lists by name. Each world turns them into <see cref="Nodes"/>.</summary>
    internal ImmutableArray<string> Names { get; init; } = [];

    /// <summary>The selection of every candidate.</summary>
    public static FaultSelection All => new() { Fraction = 1 };

    /// <summary>True if the selection contains no candidate.</summary>
    public bool IsEmpty => Count == 0 && Fraction == 0 && Nodes.IsEmpty && Names.IsEmpty;

    /// <summary>
    /// Chooses the candidates with the lowest draws and the listed ones. Returns a flag per candidate.
    /// </summary>
    /// <param name="candidates">The number of candidates.</param>
    /// <param name="idOf">Returns a candidate's id, which must not change when other candidates are added.</param>
    /// <param name="draw">Returns the draw for an id, e.g. a random number in [0, 1).</param>
    public bool[] Choose(int candidates, Func<int, long> idOf, Func<long, double> draw)
    {
        var count = Count + Rounding.Nearest(Fraction * candidates);
        var order = Enumerable.Range(0, candidates).OrderBy(candidate => draw(idOf(candidate))).ThenBy(idOf);
        var chosen = new bool[candidates];
        var listed = Nodes.Where(node => node < candidates);
        foreach (var candidate in order.Take(count).Concat(listed))
        {
            chosen[candidate] = true;
        }

        return chosen;
    }
}

/// <summary>The period in which a fault is active.</summary>
/// <param name="End">The exclusive end; <see cref="Never"/> for a permanent fault.</param>
public sealed record FaultWindow(
    [property: Setting(
        "When it begins, counted from the start of the run", "[P]", "0 s", "1000000 h", Unit = "s")] SimTime Start,
    [property: Setting("When it ends", "[P]", "0 s", "1000000 h", Name = "stop")] SimTime End)
{
    /// <summary>The end time of a permanent fault: a million hours in nanoseconds, which no run reaches.</summary>
    public static SimTime Never { get; } = new(3_600_000_000_000_000_000);

    /// <summary>The window that covers the whole run.</summary>
    public static FaultWindow Always => From(SimTime.Zero);

    /// <summary>Returns a window that begins at a given time and never ends.</summary>
    public static FaultWindow From(SimTime start) => new(start, Never);

    /// <summary>Returns true if the fault is active at <paramref name="instant"/>.</summary>
    public bool Contains(SimTime instant) => instant >= Start && instant < End;
}

/// <summary>The list of all faults of a run.</summary>
/// <param name="Faults">The faults. If several affect one message or replica, they apply in this order.</param>
public sealed record FaultPlan(ImmutableArray<FaultSpec> Faults)
{
    /// <summary>The plan without faults.</summary>
    public static FaultPlan None { get; } = new([]);

    /// <summary>True if the turns of certain devices to lead may differ from the others.</summary>
    internal bool NameVotingDevices => Faults.Any(fault => fault.NamesVotingDevices(ChainLayers.All, int.MaxValue));

    /// <summary>Creates a plan of the given faults.</summary>
    public static FaultPlan Of(params ImmutableArray<FaultSpec> faults) => new(faults);

    /// <summary>Lists the faults that never end, and that hit sites, name voting devices or begin later.</summary>
    internal IEnumerable<FaultSpec> ListLasting(int sites) => Faults.Where(fault => fault.IsPermanent
        && (fault.BeginsLater || fault.HitsSites(sites) || fault.NamesVotingDevices(ChainLayers.All, int.MaxValue)));

    /// <summary>Returns the plan with a change to each fault.</summary>
    internal FaultPlan Change(Func<FaultSpec, FaultSpec> change) => new(ImmutableArray.CreateRange(Faults, change));
}
