using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.SmartContract;

/// <summary>The ranking of one task's updates by their peers' scores, and the election of the scorers.</summary>
internal sealed class PeerScoring(SimulatedWorld world, FederatedTask task, SmartContractOptions options)
{
    /// <summary>The devices that score and do not train; empty without a committee. The first is random.</summary>
    public ImmutableArray<int> Committee { get; private set; } = options.CommitteeSize == 0
        ? []
        : [.. world.DevicesOf(task).OrderBy(device => DrawLot(world, device, episode: 0)).Take(options.CommitteeSize)];

    /// <summary>The scorers that a user's rule has named for this episode; null for none.</summary>
    public HashSet<int>? Appointed { get; private set; }

    /// <summary>Lets a rule's scorers replace the committee or, where trainers score, limit those.</summary>
    public void Appoint(HashSet<int>? scorers)
    {
        Appointed = scorers;
        Committee = scorers is not null && options.CommitteeSize > 0 ? [.. scorers.Order()] : Committee;
    }

    /// <summary>Returns true if more than half of the scorers favour the attackers.</summary>
    public bool IsCaptured(IReadOnlyList<int> scorers) => 2 * scorers.Count(Lies) > scorers.Count;

    /// <summary>Orders updates from the best median score to the worst. Without scores, the order is random.</summary>
    /// <param name="medians">Receives the median score of each device. Optional.</param>
    public LocalUpdate[] Rank(
        IReadOnlyList<LocalUpdate> updates, IReadOnlyList<int> scorers, GlobalModel model, int episode,
        Dictionary<int, double>? medians = null)
    {
        int[] honest = [.. scorers.Where(scorer => !Lies(scorer))];
        double ComputeMedian(LocalUpdate update)
        {
            if (scorers.Count == 0 || task.Learning.Score(model, update, honest) is not { } scores)
            {
                return 0;
            }

            var lie = world.IsMalicious[update.Device] ? 1.0 : 0;
            var median = scores.Concat(Enumerable.Repeat(lie, scorers.Count - honest.Length)).Median();
            medians?[update.Device] = median;
            return median;
        }

        return [.. updates.OrderByDescending(ComputeMedian).ThenBy(update => DrawLot(world, update.Device, episode))];
    }

    /// <summary>Elects the best trainers. If they are too few, the best-placed members keep their seats.</summary>
    public void Elect(IEnumerable<LocalUpdate> ranking) =>
        Committee = [.. ranking.Select(update => update.Device).Concat(Committee).Take(Committee.Length)];

    private static double DrawLot(SimulatedWorld world, int device, int episode) =>
        world.Streams.Stream("scoring-lot", world.Topology.Devices[device].StableId, episode).NextDouble();

    private bool Lies(int scorer) => world.IsMalicious[scorer] && world.Options.Attacks.Votes().Any();
}
