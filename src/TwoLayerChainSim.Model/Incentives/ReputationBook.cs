namespace TwoLayerChainSim.Model.Incentives;

/// <summary>The reputations that the global chain records (Kang et al. 2019, Eqs. (5)-(9)).</summary>
/// <remarks>
/// <para>
/// An <em>interaction</em> is the validation of one update of a device (the paper's worker) by a MEC node (the paper's
/// publisher). From its interactions, a MEC node forms a <em>direct opinion</em> of the device. An opinion consists of
/// belief, disbelief and uncertainty (subjective logic). A <em>rating</em> is the reputation that follows from a direct
/// opinion alone.
/// </para>
/// <para>
/// The opinions of the other MEC nodes are <em>recommendations</em>. The final reputation combines the direct opinion
/// with them. A recommendation counts more, the more similarly the two nodes rate devices.
/// </para>
/// </remarks>
internal sealed class ReputationBook
{
    private readonly SubjectiveLogicOptions _options;

    /// <summary>
    /// Per device, the opinion history of each MEC node that has worked with it, ordered by MEC node.
    /// </summary>
    private readonly (int Mec, OpinionHistory History)[][] _histories;

    private readonly double[] _successProbability;

    /// <summary>
    /// Per device, the highest reputation that it may currently have. Each accepted update can raise a reputation by at
    /// most <see cref="SubjectiveLogicOptions.MaxGain"/>. The dictionary is empty if gains are not limited.
    /// </summary>
    private readonly Dictionary<int, double> _ceilings = [];

    /// <summary>Cache, per MEC node: its direct rating of each device, NaN for an unknown device.</summary>
    private readonly double[]?[] _ratings;

    /// <summary>Cache, per MEC node: the weight that it gives to the recommendations of each MEC node.</summary>
    private readonly double[]?[] _trust;

    /// <summary>Creates a book without any interactions.</summary>
    /// <param name="mecNodes">Number of MEC nodes (publishers).</param>
    /// <param name="successProbability">Probability q that a packet arrives, per device (worker).</param>
    public ReputationBook(int mecNodes, double[] successProbability, SubjectiveLogicOptions options)
    {
        _options = options;
        _successProbability = successProbability;
        _histories = [.. successProbability.Select(_ => Array.Empty<(int, OpinionHistory)>())];
        _ratings = new double[]?[mecNodes];
        _trust = new double[]?[mecNodes];
    }

    /// <summary>
    /// Records one interaction: an update of <paramref name="device"/> validated at <paramref name="mec"/>.
    /// </summary>
    /// <param name="accepted">True for a positive interaction.</param>
    public void Record(int mec, int device, bool accepted)
    {
        LimitGain(mec, device, positive: accepted ? 1 : 0);
        FindOrAdd(mec, device).Add(accepted, _successProbability[device]);
        InvalidateCaches(mec);
    }

    /// <summary>
    /// Transfers the opinion histories of devices that have changed cell to the MEC node that now serves them.
    /// </summary>
    /// <remarks>
    /// A device keeps one history, as if it had never moved. Recommendations could not carry its reputation over,
    /// because MEC nodes without a common device give each other's recommendations no weight.
    /// </remarks>
    /// <param name="mec">The MEC node that now serves the devices.</param>
    public void Follow(IEnumerable<int> devices, int mec)
    {
        foreach (var device in devices)
        {
            // Histories move with their device, so only one MEC node holds a history with interactions.
            var index = Array.FindIndex(_histories[device], known => known.History.HasInteractions);
            if (index >= 0 && _histories[device][index].Mec != mec)
            {
                SwapHistories(device, _histories[device][index].Mec, mec);
            }
        }
    }

    /// <summary>
    /// Records all interactions of <paramref name="device"/> with <paramref name="mec"/> in one time slot. A slot is a
    /// period, such as a week, that yields one opinion. Older slots weigh less.
    /// </summary>
    /// <param name="positive">Number of positive interactions.</param>
    public void RecordSlot(int mec, int device, int positive, int negative)
    {
        LimitGain(mec, device, positive);
        FindOrAdd(mec, device).AddSlot(positive, negative, _successProbability[device]);
        InvalidateCaches(mec);
    }

    /// <summary>Discards all opinions of a device, so that it has the reputation of a newcomer.</summary>
    internal void Forget(int device)
    {
        foreach (var (mec, _) in _histories[device])
        {
            InvalidateCaches(mec);
        }

        _histories[device] = [];
        _ceilings.Remove(device);
    }

    /// <summary>
    /// Returns the final reputation of <paramref name="device"/> as <paramref name="mec"/> sees it, [0, 1]. It is
    /// rounded to 12 decimals, so that rounding errors do not decide comparisons with a threshold or another device.
    /// </summary>
    public double Reputation(int mec, int device)
    {
        var direct = Find(mec, device)?.Current ?? Opinion.Vacuous;
        var recommended =
            _options.Recommendations == Recommendations.Ignored ? null : AverageRecommendations(mec, device);
        var final = recommended is { } others ? Opinion.Fuse(direct, others) : direct;
        var ceiling = _ceilings.GetValueOrDefault(device, double.PositiveInfinity);
        return Math.Round(Math.Min(final.Reputation(_options.UncertaintyWeight), ceiling), 12);
    }

    /// <summary>Sets the ceiling of a device's reputation. Call it before new interactions are recorded.</summary>
    /// <param name="positive">The number of positive interactions among them.</param>
    private void LimitGain(int mec, int device, int positive)
    {
        // Reputations lie in [0, 1], so a maximum gain of 1 means no limit.
        if (_options.MaxGain < 1)
        {
            _ceilings[device] = Reputation(mec, device) + (positive * _options.MaxGain);
        }
    }

    /// <summary>Exchanges two MEC nodes' histories of a device. If only one has a history, the other gets it.</summary>
    private void SwapHistories(int device, int firstMec, int secondMec)
    {
        _histories[device] = [.. _histories[device]
            .Select(known => (Mec: NewHolder(known.Mec), known.History))
            .OrderBy(known => known.Mec)];
        InvalidateCaches(firstMec);
        InvalidateCaches(secondMec);

        int NewHolder(int mec)
        {
            if (mec == firstMec)
            {
                return secondMec;
            }

            return mec == secondMec ? firstMec : mec;
        }
    }

    private OpinionHistory? Find(int mec, int device)
    {
        foreach (var known in _histories[device])
        {
            if (known.Mec == mec)
            {
                return known.History;
            }
        }

        return null;
    }

    private OpinionHistory FindOrAdd(int mec, int device)
    {
        if (Find(mec, device) is { } known)
        {
            return known;
        }

        var history = new OpinionHistory(_options);
        _histories[device] = [.. _histories[device].Append((Mec: mec, History: history)).OrderBy(known => known.Mec)];
        return history;
    }

    private Opinion? AverageRecommendations(int mec, int device) => Opinion.WeightedMean(
        from other in _histories[device]
        where other.Mec != mec && other.History.HasInteractions
        select (other.History.Current, GetTrust(mec)[other.Mec]));

    /// <summary>Returns the weight that a MEC node gives to the recommendations of each MEC node.</summary>
    /// <remarks>
    /// Deviation: a negative similarity would give an invalid opinion in Eq. (8), so it counts as weight 0. The paper
    /// also multiplies all weights by one constant, which cancels in the weighted mean and is left out.
    /// </remarks>
    private double[] GetTrust(int mec) => _trust[mec] ??=
    [
        .. Enumerable.Range(0, _trust.Length).Select(other => _options.Recommendations == Recommendations.Equally
            ? 1
            : Math.Max(0, Opinion.Similarity(GetRatings(mec), GetRatings(other)))),
    ];

    private void InvalidateCaches(int mec)
    {
        _ratings[mec] = null;
        Array.Clear(_trust);
    }

    private double[] GetRatings(int mec) => _ratings[mec] ??=
    [
        .. Enumerable.Range(0, _histories.Length)
            .Select(device => Find(mec, device) is { HasInteractions: true } history
                ? history.Current.Reputation(_options.UncertaintyWeight)
                : double.NaN),
    ];
}
