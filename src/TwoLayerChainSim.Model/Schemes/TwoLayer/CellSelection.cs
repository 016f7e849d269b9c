namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>The devices of one cell that take part in an episode (Feng et al. 2022, step 2).</summary>
/// <param name="Selected">The devices that train, in ascending order.</param>
/// <param name="FullDevices">
/// The "full devices" of the paper: the selected devices that also validate and vote on the local chain, ascending.
/// </param>
internal sealed record CellSelection(ImmutableArray<int> Selected, ImmutableArray<int> FullDevices)
{
    /// <summary>The reputations that the global chain records for <c>FullDevices</c>, in the same order.</summary>
    public required ImmutableArray<double> Reputations { get; init; }

    /// <summary>
    /// The selected devices that are on probation: their updates are validated but not aggregated. This applies to
    /// devices below the reputation threshold, and to new identities with too few accepted updates in a row.
    /// </summary>
    public ImmutableArray<int> OnProbation { get; init; } = [];

    /// <summary>
    /// The devices that reach the reputation threshold but are not selected. They can relay others' messages.
    /// </summary>
    public ImmutableArray<int> Idle { get; init; } = [];

    /// <summary>True if a seat in the committee is vacant and a device is left that may take it.</summary>
    internal bool CanFillSeats => FullDevices.Length < Seats && !Reserves.IsEmpty;

    /// <summary>The number of full devices before any was left out.</summary>
    private int Seats { get; init; }

    /// <summary>The selected devices that may vote but have no seat, best first.</summary>
    private ImmutableArray<(int Device, double Reputation)> Reserves { get; init; } = [];

    /// <summary>The devices that could vote if no trusted one were there, best first.</summary>
    private ImmutableArray<(int Device, double Reputation)> DistrustedReserves { get; init; } = [];

    /// <summary>Returns a copy in which some devices neither train nor vote.</summary>
    /// <param name="isOut">Returns true for a device to leave out.</param>
    public CellSelection Without(Func<int, bool> isOut)
    {
        if (!Selected.Any(isOut))
        {
            return this;
        }

        int[] keptIndices = [.. Enumerable.Range(0, FullDevices.Length).Where(i => !isOut(FullDevices[i]))];
        return new CellSelection(
            Selected: [.. Selected.Where(device => !isOut(device))],
            FullDevices: [.. keptIndices.Select(i => FullDevices[i])])
        {
            Reputations = [.. keptIndices.Select(i => Reputations[i])],
            OnProbation = OnProbation,
            Idle = Idle,
            Seats = Seats,
            Reserves = [.. Reserves.Where(reserve => !isOut(reserve.Device))],
            DistrustedReserves = [.. DistrustedReserves.Where(reserve => !isOut(reserve.Device))],
        };
    }

    /// <summary>Returns a copy in which the best reserves that delivered an update take the vacant seats.</summary>
    internal CellSelection FillSeats(IReadOnlySet<int> delivered)
    {
        var substitutes =
            Reserves.Where(reserve => delivered.Contains(reserve.Device)).Take(Seats - FullDevices.Length).ToArray();
        (int Device, double Reputation)[] voters = [.. FullDevices.Zip(Reputations).Concat(substitutes).Order()];
        return this with
        {
            FullDevices = [.. voters.Select(voter => voter.Device)],
            Reputations = [.. voters.Select(voter => voter.Reputation)],
            Reserves = [.. Reserves.Except(substitutes)],
        };
    }

    /// <summary>Returns a copy with only the hired devices, the best of which take the seats.</summary>
    /// <remarks>If only devices on probation are hired, they vote. Without a block, no probation could end.</remarks>
    internal CellSelection KeepHired(IReadOnlySet<int> hired)
    {
        var kept = Without(device => !hired.Contains(device)).FillSeats(hired);
        return kept.FullDevices.IsEmpty ? (kept with { Reserves = kept.DistrustedReserves }).FillSeats(hired) : kept;
    }

    /// <summary>Seats the voters among the devices that a rule has chosen in a cell.</summary>
    /// <param name="trainers">The devices that train. Their order decides between equal reputations.</param>
    /// <param name="voters">The voters that the rule has named; null for the best trusted devices.</param>
    /// <param name="seats">The most voters if the rule names none; null for no limit.</param>
    internal static CellSelection SeatVoters(
        IEnumerable<int> trainers, HashSet<int>? voters, int? seats, Func<int, double> getReputation,
        Func<int, bool> isTrusted)
    {
        int[] ranked = [.. trainers.OrderByDescending(getReputation)];
        int[] trusted = [.. ranked.Where(isTrusted)];

        // Without a trusted device the cell would never get a block again, so the devices on probation vote instead.
        var eligible = voters is not null ? [.. ranked.Where(voters.Contains)] : trusted.Length > 0 ? trusted : ranked;
        ImmutableArray<int> fullDevices = [.. eligible.Take(voters?.Count ?? seats ?? int.MaxValue).Order()];
        return new CellSelection(Selected: [.. ranked.Order()], fullDevices)
        {
            OnProbation = [.. ranked.Except(trusted)],
            Reputations = [.. fullDevices.Select(getReputation)],
            Seats = fullDevices.Length,
            Reserves = [.. eligible.Skip(fullDevices.Length).Select(device => (device, getReputation(device)))],
            DistrustedReserves =
                voters is null ? [.. ranked.Except(eligible).Select(device => (device, getReputation(device)))] : [],
        };
    }
}
