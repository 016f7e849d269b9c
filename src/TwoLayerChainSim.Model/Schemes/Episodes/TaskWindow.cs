namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>An episode that ended while all tasks were active.</summary>
/// <param name="Parts">The number of models that it submitted to chains.</param>
/// <param name="CrossingBits">The bits that it sent from one shard to another.</param>
internal readonly record struct TimedEpisode(int Task, SimDuration Delay, long Updates, long Parts, long CrossingBits);

/// <summary>The episodes that end while all tasks are active. Only they are timed.</summary>
/// <remarks>
/// A fast task runs on beside the slow ones. To bound that work, the window closes early, preferably after a whole
/// episode of the slowest task, so that it has each of that task's bursts in the right proportion.
/// </remarks>
internal sealed class TaskWindow(int tasks, int episodes)
{
    /// <summary>The episodes of a fast task after which the slowest task's next end closes the window.</summary>
    public const int EnoughEpisodes = 100;

    /// <summary>The episodes of a fast task that close the window at once.</summary>
    public const int MaxEpisodes = 1000;

    private const int MinSettlingRounds = 8;

    /// <summary>The change in delay between the last two quarters of a run up to which it has settled.</summary>
    private const double SettledChange = 0.02;

    private readonly int[] _counts = new int[tasks];

    /// <summary>For 0, 1, ... rounds, the number of episodes until then.</summary>
    private readonly List<int> _roundEnds = [0];

    public List<TimedEpisode> Episodes { get; } = [];

    /// <summary>The most rounds for which the window waits for steady delays; null not to wait.</summary>
    public int? MaxSettlingRounds { get; set; }

    /// <summary>True if the first rounds are not typical of the others, so that only a limit ends the window.</summary>
    public bool NeedsAllRounds { get; init; }

    /// <summary>Is called after each round, and returns whether another measurement keeps the window open.</summary>
    public Func<bool> EndRound { get; init; } = () => false;

    /// <summary>The number of episodes that every task has finished.</summary>
    public int Rounds => _roundEnds.Count - 1;

    /// <summary>The rounds that have only waited for the end of a fault. The limits leave them out.</summary>
    public int WaitingRounds { get; set; }

    public int MaxRounds => MaxSettlingRounds ?? episodes;

    public bool HasWarmUp { get; set; } = true;

    public int CountWarmUpRounds(int rounds)
    {
        if (!HasWarmUp)
        {
            return 0;
        }

        return MaxSettlingRounds is null ? rounds / 5 : rounds / 2;
    }

    /// <summary>Adds an episode that has just ended, and returns whether the window stays open.</summary>
    public bool Add(TimedEpisode episode)
    {
        _counts[episode.Task]++;
        Episodes.Add(episode);
        var extra = _counts.Max() - episodes - WaitingRounds;
        if (_counts.Min() == Rounds)
        {
            return extra < MaxEpisodes;
        }

        _roundEnds.Add(Episodes.Count);
        if (EndRound())
        {
            return extra < MaxEpisodes;
        }

        // The limit should not fall into the next round, which would then count only in part.
        var enough = NeedsAllRounds ? MaxEpisodes - (_counts.Max() / Rounds) : EnoughEpisodes;
        return Rounds < MaxRounds && extra < enough && !HasSettled();
    }

    private bool HasSettled()
    {
        if (MaxSettlingRounds is null || Rounds < MinSettlingRounds || Rounds % 4 != 0)
        {
            return false;
        }

        var changes =
            from earlier in GroupDelays(Rounds / 2, Rounds * 3 / 4)
            join later in GroupDelays(Rounds * 3 / 4, Rounds) on earlier.Key equals later.Key
            select Math.Log(later.Average() / earlier.Average());
        return Math.Abs(changes.DefaultIfEmpty(double.NaN).Average()) <= SettledChange;
    }

    private ILookup<int, double> GroupDelays(int afterRound, int lastRound) =>
        Episodes[_roundEnds[afterRound].._roundEnds[lastRound]]
            .ToLookup(episode => episode.Task, episode => episode.Delay.TotalSeconds);
}
