using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Protocols.Dag;

namespace TwoLayerChainSim.Tests.Zoo;

/// <summary>The bugs planted in the DAG protocols.</summary>
internal static class DagZoo
{
    /// <summary>The bugs that the fault-injection campaign finds.</summary>
    public static IReadOnlyList<PlantedBug> Bugs { get; } =
    [
        InSwarm("mysticeti", "f+1 votes and supporters commit", settings => new CountsTooFew(settings)),
        InSwarm("sailfish", "f+1 echoes certify a block", settings => new Sailfish(settings, settings.Faults + 1)),
    ];

    /// <summary>The bugs that need a graph shape which random faults rarely produce.</summary>
    public static IReadOnlyList<ModelBug> InCommitRules { get; } =
    [
        InMysticeti("f+1 supporters of a quorum's votes commit", settings => new NeedsFewSupporters(settings)),
        InMysticeti("a leader is never committed indirectly", settings => new SkipsTheUndecided(settings)),
        new("earlier leaders are never committed indirectly", "commit rule of sailfish", DrawnGraphs.Disagreement,
            hasBug =>
                DrawnGraphs.Check(settings => hasBug
                    ? new IgnoresEarlierLeaders(settings)
                    : new Sailfish(settings, 1), isCertified: true)),
    ];

    private static PlantedBug InSwarm(string protocol, string name, Func<ReplicaSettings, DagRules> rules) =>
        PlantedBug.Inside(name, "certificate: too few signers", parts => new DagReplica(
            parts.Settings, parts.Context, parts.Application, rules)) with
        {
            Protocol = protocol,
        };

    private static ModelBug InMysticeti(string name, Func<ReplicaSettings, DagRules> rules) => new(
        name, "commit rule of mysticeti", DrawnGraphs.Disagreement,
        hasBug => DrawnGraphs.Check(hasBug ? rules : settings => new Mysticeti(settings), isCertified: false));

    private class NeedsFewSupporters(ReplicaSettings settings) : Mysticeti(settings)
    {
        protected override int SupportersNeeded => Settings.Faults + 1;
    }

    private sealed class CountsTooFew(ReplicaSettings settings) : NeedsFewSupporters(settings)
    {
        protected override int VotesNeeded => Settings.Faults + 1;
    }

    private sealed class SkipsTheUndecided(ReplicaSettings settings) : Mysticeti(settings)
    {
        protected override Vertex? DecideIndirectly(Vertex anchor, int round) => null;
    }

    private sealed class IgnoresEarlierLeaders(ReplicaSettings settings) : Sailfish(settings, 1)
    {
        protected override Vertex DecideIndirectly(Vertex anchor, int fromRound) => anchor;
    }
}
