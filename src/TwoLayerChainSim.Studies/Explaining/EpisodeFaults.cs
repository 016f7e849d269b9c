using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Studies.Explaining;

/// <summary>The faults of an explained episode, and the worlds in which it lacks one of them.</summary>
/// <param name="mayHaveBacklog">True if faults that have ended may still delay the episode.</param>
internal sealed class EpisodeFaults(WorldOptions options, EpisodeReport episode, bool mayHaveBacklog)
{
    /// <summary>True if a backlog or a timeout of earlier episodes would otherwise hide the saving.</summary>
    public bool AreRemovedWhole { get; init; }

    private SimTime Start => episode.EndedAt - episode.Delay.Total;

    private IEnumerable<FaultSpec> Active => options.Faults.Faults.Where(fault => mayHaveBacklog
        ? fault.MayBeOn(Math.Min(episode.Episode, fault.LastEpisode), SimTime.Zero, episode.EndedAt)
        : fault.MayBeOn(episode.Episode, Start, episode.EndedAt));

    private IEnumerable<FaultSpec> NewOutages => Active.Where(fault => fault.IsOutage && fault.Window.Start > Start);

    /// <summary>Returns the last start or end of a timed fault before the episode; zero if there is none.</summary>
    public SimTime FindLastChange() => options.Faults.Faults
        .SelectMany(fault => new[] { fault.Window.Start, fault.Window.End })
        .Where(time => time <= Start).Append(SimTime.Zero).Max();

    /// <summary>Returns the change that removes the timed outages that begin in the episode; null for none.</summary>
    public Func<WorldOptions, WorldOptions>? FindRemovalOfNewOutages()
    {
        var faults = options.Faults.Faults.Select(fault => NewOutages.Contains(fault) ? Shorten(fault) : fault);
        return NewOutages.Any() ? world => world with { Faults = new([.. faults]) } : null;
    }

    /// <summary>Returns a description and a change of the world's options for each fault and pause.</summary>
    public IEnumerable<(string Condition, Func<WorldOptions, WorldOptions> World)> ListRemovals()
    {
        if (options.Attacks is { MalfunctioningMecNodes: > 0, MalfunctionStrength: > 0 })
        {
            var attacks = options.Attacks with { LastMalfunction = episode.Episode - 1 };
            yield return ("if no MEC node malfunctioned", world => world with { Attacks = attacks });
        }

        if (options.Chain.HasBlockPeriod)
        {
            var chain = options.Chain with { BlockPeriod = SimDuration.Zero };
            yield return ("without the block period", world => world with { Chain = chain });
        }

        foreach (var fault in Active)
        {
            var name = fault.Name.Length > 0 ? fault.Name : fault.Kind.Name;
            var shortened = options.Faults.Faults.Replace(fault, Shorten(fault));
            yield return ($"without the fault {name}", world => world with { Faults = new(shortened) });
        }
    }

    /// <summary>Ends a fault just before the episode, so that earlier episodes stay the same.</summary>
    private FaultSpec Shorten(FaultSpec fault)
    {
        if (AreRemovedWhole)
        {
            return fault.TurnOff();
        }

        return fault.Window == FaultWindow.Always
            ? fault with { LastEpisode = episode.Episode - 1 }
            : fault with { Window = new(fault.Window.Start, Start) };
    }
}
