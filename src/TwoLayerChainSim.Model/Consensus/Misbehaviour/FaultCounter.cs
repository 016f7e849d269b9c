namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>The episodes of one run in which a fault hit a node or a message.</summary>
/// <param name="FirstEpisode">0 if the fault hit nothing.</param>
/// <param name="HasVictims">False if its choice of devices or sites is empty.</param>
internal sealed record FaultHits(string Name, int FirstEpisode, int LastEpisode, bool HasVictims)
{
    /// <summary>The names of the fault's sites, or of its link's two ends; null if they have none.</summary>
    public string[]? Places { get; init; }

    public bool Includes(int episode) => FirstEpisode <= episode && episode <= LastEpisode;
}

/// <summary>The counter of one fault's hits. Counting never changes the run, and is thread-safe.</summary>
internal sealed class FaultCounter
{
    private readonly Lock _gate = new();

    /// <inheritdoc cref="FaultHits.FirstEpisode"/>
    public int FirstEpisode { get; private set; }

    public int LastEpisode { get; private set; }

    public void AddHit(int episode)
    {
        lock (_gate)
        {
            FirstEpisode = FirstEpisode == 0 ? episode : Math.Min(FirstEpisode, episode);
            LastEpisode = Math.Max(LastEpisode, episode);
        }
    }
}
