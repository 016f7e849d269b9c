using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Plan.Questions;

/// <summary>The fault tolerance of the chains of MEC nodes in one configuration.</summary>
internal sealed class ChainSafety
{
    private readonly ScenarioSettings _settings;
    private readonly (ImmutableArray<int> Sites, string Protocol)[] _chains;

    /// <param name="validators">The number of validators of each chain; null for all its sites.</param>
    private ChainSafety(
        ScenarioSettings settings, (ImmutableArray<int> Sites, string Protocol)[] chains, int? validators)
    {
        (_settings, _chains) = (settings, chains);
        var nodes = settings.World.MecNodes;
        (ImmutableArray<int> Members, string Protocol)[] committees =
            [.. chains.Select(chain => (ShardLayout.SelectValidators(chain.Sites, validators), chain.Protocol))];
        Validators = committees.Max(one => one.Members.Length);
        Outages = committees.Min(one => ConsensusCatalog.FindCommittee(one.Protocol).Faults(one.Members.Length));
        Quorum = ConsensusCatalog.FindCommittee(chains[0].Protocol).Quorum(committees[0].Members.Length);
        Compromised = Math.Min(nodes, CompromisedSites.Count(settings));

        // A failed node uses up one of the f tolerated faults. A protocol for crashes falls to one attacker anyway.
        var sharesTolerance = chains.All(one => ConsensusCatalog.Find(one.Protocol).FaultModel == FaultModel.Byzantine);
        Down = sharesTolerance ? Math.Min(nodes - Compromised, settings.Plan.Outages) : 0;
        Capture = new CaptureRisk(nodes, committees);
        Risk = Capture.Compute(Compromised + Down);
    }

    /// <summary>The number of sites of each chain.</summary>
    public IEnumerable<int> Sites => _chains.Select(chain => chain.Sites.Length);

    /// <summary>The most validators of a chain.</summary>
    public int Validators { get; }

    public bool HasFewValidators => Validators < Sites.Max();

    /// <summary>The number of validators that every chain can lose.</summary>
    public int Outages { get; }

    /// <summary>The votes that a decision of the first chain needs.</summary>
    public int Quorum { get; }

    /// <summary>The number of Byzantine MEC nodes that the plan assumes.</summary>
    public int Compromised { get; }

    /// <summary>The number of other MEC nodes that the risk counts as failed at the same time.</summary>
    public int Down { get; }

    public CaptureRisk Capture { get; }

    /// <summary>The risk that the compromised and the failed nodes, placed at random, break some chain.</summary>
    public Risk Risk { get; }

    /// <summary>Examines the chains of a run that has been built; null if MEC nodes do not vote.</summary>
    public static ChainSafety? Compute(ScenarioSettings settings, SimulatedWorld world) => world.MecChains.Count == 0
        ? null
        : new(settings, [.. world.MecChains.Select(one => (one.Sites, one.Protocol))], settings.World.Gmuc.Validators);

    /// <summary>Lists the same chains with each number of validators that is safe, the smallest first.</summary>
    /// <remarks>A further validator that does not raise the tolerance only adds risk, and is skipped.</remarks>
    public IEnumerable<ChainSafety> ListSafeValidators(double acceptedRisk)
    {
        var protocol = ConsensusCatalog.FindCommittee(_chains[0].Protocol);
        return Enumerable.Range(1, Sites.Max()).Where(count => count >= PlanSettings.MinSites)
            .DistinctBy(protocol.Faults)
            .Select(count => new ChainSafety(_settings, _chains, count))
            .Where(other => other.Risk.Probability <= acceptedRisk && other.Outages >= _settings.Plan.Outages);
    }
}
