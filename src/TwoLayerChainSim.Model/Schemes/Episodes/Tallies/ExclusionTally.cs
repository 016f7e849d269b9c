namespace TwoLayerChainSim.Model.Schemes.Episodes.Tallies;

/// <summary>The exclusions among the honest or the malicious devices of a run.</summary>
/// <param name="KeptOut">The devices that are kept out of the last episode.</param>
/// <param name="Since">The episodes from which these have been out without a break; null if there are none.</param>
/// <param name="Returned">The other devices that were kept out of some episode.</param>
/// <param name="Idle">The devices that were never kept out, but never trained either.</param>
internal sealed record GroupExclusion(int Devices, int KeptOut, Extremes? Since, int Returned, int Idle);

/// <summary>The attackers that were kept out, and later had an update used under the same identity.</summary>
/// <param name="FirstEpisode">The first episode that used such an update.</param>
/// <param name="Updates">The number of such updates.</param>
internal sealed record Readmission(int Attackers, int FirstEpisode, int Updates);

/// <summary>The devices that reputations kept out of the model in one run.</summary>
/// <param name="Renamed">The attackers that took a new identity.</param>
internal sealed record ExclusionReport(GroupExclusion Attackers, GroupExclusion Honest, int Renamed)
{
    /// <summary>The most honest devices that were out of one episode.</summary>
    public int MostHonestOut { get; init; }

    /// <summary>The attackers that came back; null for none.</summary>
    public Readmission? Readmission { get; init; }
}

/// <summary>Follows when each device is kept out, and when it returns.</summary>
internal sealed class ExclusionTally
{
    /// <summary>For each device that was ever out, the first episode of its exclusion; null after its return.</summary>
    private readonly Dictionary<int, int?> _since = [];

    private readonly Dictionary<int, ImmutableArray<int>> _devicesByTask = [];
    private readonly HashSet<int> _trainers = [];
    private readonly HashSet<int> _renamed = [];
    private readonly HashSet<int> _readmitted = [];
    private readonly Dictionary<int, int> _honestOutByEpisode = [];

    /// <summary>The devices that only the contract keeps out. It does not judge them while they are absent.</summary>
    private readonly HashSet<int> _distrusted = [];

    private Readmission? _readmission;

    /// <summary>Adds a settled episode, if it has reputations.</summary>
    public void Add(Episode episode, DeviceOutcomes outcomes)
    {
        if (episode.Task.Book.ReputationRule is null)
        {
            return;
        }

        _devicesByTask[episode.Task.Index] = outcomes.Devices;
        _trainers.UnionWith(outcomes.Devices.Where(outcomes.Trains));
        foreach (var device in outcomes.Devices)
        {
            if (episode.World.IsMalicious[device] && episode.Task.Book[device].Id != device)
            {
                _renamed.Add(device);
            }

            NoteDistrust(episode, device);
            if (outcomes.IsExcluded(device) == true || _distrusted.Contains(device))
            {
                _since[device] = _since.GetValueOrDefault(device) ?? episode.Number;
            }
            else if (_since.ContainsKey(device))
            {
                _since[device] = null;
            }
        }

        // A user's selection may pass over a device for any reason, such as its turn.
        if (episode.Task.Book.Own.Selection is null)
        {
            CountMistakes(episode, outcomes);
        }
    }

    /// <summary>Returns the report of the episodes so far; null without reputations.</summary>
    public ExclusionReport? Summarise(SimulatedWorld world)
    {
        var groups = _devicesByTask.Values.SelectMany(devices => devices).ToLookup(device => world.IsMalicious[device]);
        if (groups.Count == 0)
        {
            return null;
        }

        return new(Count(groups[true]), Count(groups[false]), _renamed.Count)
        {
            MostHonestOut = _honestOutByEpisode.Values.DefaultIfEmpty().Max(),
            Readmission = _readmission,
        };
    }

    /// <summary>Counts the honest devices that are out, and the used updates of attackers that once were.</summary>
    private void CountMistakes(Episode episode, DeviceOutcomes outcomes)
    {
        foreach (var device in outcomes.Devices.Where(_since.ContainsKey))
        {
            var isMalicious = episode.World.IsMalicious[device];
            var isOut = _since[device] is not null;
            if (!isMalicious && isOut)
            {
                _honestOutByEpisode[episode.Number] = _honestOutByEpisode.GetValueOrDefault(episode.Number) + 1;
            }
            else if (isMalicious && !isOut && outcomes.IsUsed(device) && !_renamed.Contains(device))
            {
                _readmitted.Add(device);

                // Concurrent tasks can be in different episodes.
                var first = Math.Min(episode.Number, _readmission?.FirstEpisode ?? int.MaxValue);
                _readmission = new(_readmitted.Count, first, (_readmission?.Updates ?? 0) + 1);
            }
        }
    }

    private void NoteDistrust(Episode episode, int device)
    {
        var terms = episode.Participation.FindTerms(device);
        if (terms is { IsDistrusted: true } && !episode.Log.Excluded.Contains(device))
        {
            _distrusted.Add(device);
        }
        else if (terms is not null)
        {
            _distrusted.Remove(device);
        }
    }

    private GroupExclusion Count(IEnumerable<int> group)
    {
        int[] starts = [.. group.Select(device => _since.GetValueOrDefault(device)).OfType<int>()];
        Extremes? since = starts.Length > 0 ? new(starts.Min(), starts.Max()) : null;
        return new(
            group.Count(), starts.Length, since,
            Returned: group.Count(_since.ContainsKey) - starts.Length,
            Idle: group.Count(device => !_since.ContainsKey(device) && !_trainers.Contains(device)));
    }
}
