namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>One fault of a scenario: what, where, when, how strongly.</summary>
public sealed record FaultSpec
{
    [Setting("Name that seeds the fault's random draws; defaults to its kind, numbered if repeated", "[P]")]
    public string Name { get; init; } = "";

    [MisbehaviourSetting("What goes wrong", "[P] required")]
    public required MisbehaviourEntry Kind { get; init; }

    [Setting("Group from which victims are chosen; the default depends on the kind", "[P]")]
    public FaultTarget On { get; init; } = FaultTarget.Validators;

    [Setting("Which committees it hits", "[P]", Name = "layer")]
    public ChainLayers Layers { get; init; } = ChainLayers.All;

    /// <summary>Whom it takes. Default all.</summary>
    [Section]
    public FaultSelection Select { get; init; } = FaultSelection.All;

    /// <summary>When it is on. Default always.</summary>
    [Section]
    public FaultWindow Window { get; init; } = FaultWindow.Always;

    [Setting("First episode of the fault; replaces start", "[P]", 1, 100_000, Name = "from-episode")]
    public int FirstEpisode { get; init; } = 1;

    [Setting("Last episode of the fault; replaces stop", "[P]", 1, 100_000, Name = "to-episode")]
    public int LastEpisode { get; init; } = 100_000;

    [Setting("Probability that a message is hit", "[P]", 0, 1)]
    public double Probability { get; init; } = 1;

    [Setting("Delay of a proposal or message; the maximum for reordered and duplicated messages", "[P]", "0 t", "1000000 t")]
    public SimDuration Delay { get; init; }

    [Setting("How many times slower a device is", "[P]", 1, 1_000_000)]
    public double Factor { get; init; } = 1;

    [Setting("How strongly a coalition poisons an aggregate", "[P]", 0, 1_000_000)]
    public double Strength { get; init; } = 1;

    [Setting("Which form of the misbehaviour, if the kind has several", "[P]", 0, 7)]
    public int Variant { get; init; }

    [Setting("Whether messages and timers wait for the end of a crash", "[P]", Name = "pause")]
    public bool Pauses { get; init; }

    [Setting("Whether the nodes cut off by a partition still receive messages", "[P]")]
    public bool OneWay { get; init; }

    /// <summary>A crash happens after this many inputs (messages and timers) instead of at the start; 0 for not. Default 0.</summary>
    public int AfterInputs { get; init; }

    /// <summary>The same after messages to single receivers, also within a broadcast; 0 for not. Default 0.</summary>
    public int AfterOutputs { get; init; }

    /// <summary>True when it can do nothing at all, because its strength, its choice or its time is nothing.</summary>
    public bool IsNothing => Select.IsEmpty || FirstEpisode > LastEpisode || Window.Start >= Window.End || Kind.Strength(this) == 0;

    /// <summary>True when it may be on in an episode between two instants.</summary>
    public bool MayBeOn(int episode, SimTime first, SimTime last) =>
        !IsNothing && episode >= FirstEpisode && episode <= LastEpisode && Window.Start <= last && Window.End > first;
}

/// <summary>Among whom a fault chooses.</summary>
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

    [Choice("The links between the members of each committee; they are chosen by fraction", "[P]")]
    Links,
}

/// <summary>
/// Which candidates a fault takes: some by number or by share, chosen at random, or named ones. A larger number takes those of
/// a smaller one and others, and a candidate that is added changes no order among the rest.
/// </summary>
public sealed record FaultSelection
{
    [Setting("Number of random victims; a larger count includes those of a smaller one. Give one of count, fraction and nodes",
        "[P]", 0, 1_000_000)]
    public int Count { get; init; }

    [Setting("Share of the group to choose at random", "[P]", 0, 1)]
    public double Fraction { get; init; }

    [Setting("The victims' numbers, counted from 0", "[P]", 0, 1_000_000)]
    public ImmutableArray<int> Nodes { get; init; } = [];

    /// <summary>Every candidate.</summary>
    public static FaultSelection All => new() { Fraction = 1 };

    /// <summary>True when no candidate can be taken.</summary>
    public bool IsEmpty => Count == 0 && Fraction == 0 && Nodes.IsEmpty;

    /// <summary>True for each candidate that is taken.</summary>
    /// <param name="idOf">A number of each candidate that names its draw and does not change when others are added.</param>
    /// <param name="draw">The draw of a candidate, in [0, 1).</param>
    public bool[] Choose(int candidates, Func<int, long> idOf, Func<long, double> draw)
    {
        var count = Count + Rounding.Nearest(Fraction * candidates);
        var order = Enumerable.Range(0, candidates).OrderBy(candidate => draw(idOf(candidate))).ThenBy(idOf);
        var chosen = new bool[candidates];
        foreach (var candidate in order.Take(count).Concat(Nodes.Where(node => node < candidates)))
        {
            chosen[candidate] = true;
        }

        return chosen;
    }
}

/// <summary>When a fault is on.</summary>
/// <param name="End">First instant after it; <see cref="Never"/> for a fault that does not end.</param>
public sealed record FaultWindow(
    [property: Setting("When it begins, counted from the start of the run", "[P]", "0 s", "1000000 h", Unit = "s")] SimTime Start,
    [property: Setting("When it ends", "[P]", "0 s", "1000000 h", Name = "stop")] SimTime End)
{
    /// <summary>The end of what does not end: a million hours, which no run reaches.</summary>
    public static SimTime Never { get; } = new(3_600_000_000_000_000_000);

    /// <summary>From the start of the run for ever.</summary>
    public static FaultWindow Always => From(SimTime.Zero);

    /// <summary>From an instant for ever.</summary>
    public static FaultWindow From(SimTime start) => new(start, Never);

    /// <summary>True when the fault is on at <paramref name="instant"/>.</summary>
    public bool Contains(SimTime instant) => instant >= Start && instant < End;
}

/// <summary>All faults of a run, as data.</summary>
/// <param name="Faults">The faults; where several hit one message or replica, they are asked in this order.</param>
public sealed record FaultPlan(ImmutableArray<FaultSpec> Faults)
{
    /// <summary>Nothing goes wrong.</summary>
    public static FaultPlan None { get; } = new([]);

    /// <summary>A plan of these faults.</summary>
    public static FaultPlan Of(params ImmutableArray<FaultSpec> faults) => new(faults);
}
