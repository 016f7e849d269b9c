using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>The faults of an explained episode, and the worlds in which it lacks one of them.</summary>
internal sealed class EpisodeFaults(WorldOptions options, EpisodeReport episode)
{
    private SimTime Start => episode.EndedAt - episode.Delay.Total;

    private IEnumerable<FaultSpec> Active =>
        options.Faults.Faults.Where(fault => fault.MayBeOn(episode.Episode, Start, episode.EndedAt));

    /// <summary>Returns the last start or end of a timed fault before the episode; zero if there is none.</summary>
    public SimTime FindLastChange() => options.Faults.Faults
        .SelectMany(fault => new[] { fault.Window.Start, fault.Window.End })
        .Where(time => time <= Start).Append(SimTime.Zero).Max();

    /// <summary>Returns true if a faster rerun has escaped a timed outage that begins in the episode.</summary>
    public bool IsOutageEscapedBy(EpisodeReport rerun)
    {
        static (int, int, int) GetDamage(EpisodeReport report) =>
            (report.Counts.Lost, report.Counts.ViewChanges, report.Counts.Aggregated);
        return Active.Where(fault => fault.IsOutage && fault.Window.Start > Start)
            .Any(fault => fault.Window.Start >= rerun.EndedAt || GetDamage(rerun) != GetDamage(episode));
    }

    /// <summary>Returns a description and a change of the world's options for each fault.</summary>
    public IEnumerable<(string Condition, Func<WorldOptions, WorldOptions> World)> ListRemovals()
    {
        if (options.Attacks is { MalfunctioningMecNodes: > 0, MalfunctionStrength: > 0 })
        {
            var attacks = options.Attacks with { LastMalfunction = episode.Episode - 1 };
            yield return ("if no MEC node malfunctioned", world => world with { Attacks = attacks });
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
        // Under a load, the episode would still wait behind the backlog that the fault has caused.
        if (options.Transactions.Total > 0)
        {
            return fault with { LastEpisode = 0 };
        }

        return fault.Window == FaultWindow.Always
            ? fault with { LastEpisode = episode.Episode - 1 }
            : fault with { Window = new(fault.Window.Start, Start) };
    }
}
