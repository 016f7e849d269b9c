using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Schemes.World.Shards;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The fault tolerance of the chains of MEC nodes in one configuration.</summary>
internal sealed class ChainSafety
{
    private readonly ScenarioSettings _settings;
    private readonly (ImmutableArray<int> Sites, string Protocol)[] _chains;
    private readonly FailedSites _failed;

    /// <param name="validators">The number of validators of each chain; null for all its sites.</param>
    private ChainSafety(
        ScenarioSettings settings, (ImmutableArray<int> Sites, string Protocol)[] chains, int? validators,
        FailedSites failed)
    {
        (_settings, _chains, _failed) = (settings, chains, failed);
        var (nodes, options) = (settings.World.MecNodes, settings.World.Chain);
        (ImmutableArray<int> Members, string Protocol)[] committees =
            [.. chains.Select(chain => (ShardLayout.SelectValidators(chain.Sites, validators), chain.Protocol))];
        Validators = committees.Max(one => one.Members.Length);
        var spare = committees.Min(
            one => options.CountTolerated(one.Protocol, one.Members.Length, ListDown(one.Members)));
        IsStoppedByFaults = spare < 0;
        Outages = Math.Max(0, spare - failed.Drawn);
        Quorum = ConsensusCatalog.FindCommittee(chains[0].Protocol).Quorum(committees[0].Members.Length);
        Thresholds = FaultThresholds.FindWeakest(
        [
            .. from committee in committees
               let down = ListDown(committee.Members)
               select FaultThresholds.Compute(options, committee.Protocol, committee.Members.Length, down),
        ]);
        Compromised = Math.Min(nodes, CompromisedSites.Count(settings));

        // A failed node uses up one of the f tolerated faults. A protocol for crashes falls to one attacker anyway.
        var sharesTolerance = chains.All(one => ConsensusCatalog.Find(one.Protocol).FaultModel == FaultModel.Byzantine);
        var named = sharesTolerance ? failed.Named : [];
        var drawn = sharesTolerance ? Math.Min(nodes - Compromised, settings.Plan.Outages + failed.Drawn) : 0;
        Down = named.Length + drawn;
        Capture = new CaptureRisk(nodes, committees, options);
        var remaining = new CaptureRisk(nodes, committees, options, named);
        SitesToBreakOne = Math.Max(0, remaining.NodesToBreakOne);
        Risk = remaining.Compute(Math.Min(nodes - named.Length, Compromised + drawn));

        int[] ListDown(ImmutableArray<int> members) => ShardLayout.FindReplicas(members, failed.Named);
    }

    /// <summary>The number of sites of each chain.</summary>
    public IEnumerable<int> Sites => _chains.Select(chain => chain.Sites.Length);

    /// <summary>The most validators of a chain.</summary>
    public int Validators { get; }

    public bool HasFewValidators => Validators < Sites.Max();

    /// <summary>The validators that every chain can lose, besides those of the scenario's faults.</summary>
    public int Outages { get; }

    /// <summary>True if the sites that those faults name leave a chain without a quorum.</summary>
    public bool IsStoppedByFaults { get; }

    /// <summary>The votes that a decision of the first chain needs.</summary>
    public int Quorum { get; }

    /// <summary>The number of Byzantine MEC nodes that the plan assumes.</summary>
    public int Compromised { get; }

    /// <summary>The number of other MEC nodes that the risk counts as failed at the same time.</summary>
    public int Down { get; }

    public bool HasNamedFailures => Down > 0 && _failed.Named.Length > 0;

    public FaultThresholds Thresholds { get; }

    public CaptureRisk Capture { get; }

    /// <summary>The fewest chosen sites that break a chain, besides those that a fault names.</summary>
    public int SitesToBreakOne { get; }

    /// <summary>The risk that the compromised and the failed nodes break some chain.</summary>
    /// <remarks>They are placed at random, except for the sites that a fault names.</remarks>
    public Risk Risk { get; }

    /// <summary>Examines the chains of a run that has been built; null if MEC nodes do not vote.</summary>
    public static ChainSafety? Compute(ScenarioSettings settings, SimulatedWorld world) => world.MecChains.Count == 0
        ? null
        : new(
            settings, [.. world.MecChains.Select(one => (one.Sites, one.Protocol))], settings.World.Gmuc.Validators,
            FailedSites.Find(world));

    /// <summary>Lists the same chains with each number of validators that is safe, the smallest first.</summary>
    /// <remarks>A further validator that does not raise the tolerance only adds risk, and is skipped.</remarks>
    public IEnumerable<ChainSafety> ListSafeValidators(double acceptedRisk)
    {
        var protocol = ConsensusCatalog.FindCommittee(_chains[0].Protocol);
        return Enumerable.Range(1, Sites.Max()).Where(count => count >= PlanSettings.MinSites)
            .DistinctBy(protocol.Faults)
            .Select(count => new ChainSafety(_settings, _chains, count, FailValidatorsFirst(count)))
            .Where(other => other.Risk.Probability <= acceptedRisk && other.Outages >= _settings.Plan.Outages)
            .Where(other => !other.IsStoppedByFaults);
    }

    /// <summary>Moves the named failures to other validators, as <c>--crashed</c> would.</summary>
    private FailedSites FailValidatorsFirst(int validators)
    {
        var sites = _chains.SelectMany(chain => ShardLayout.SelectValidators(chain.Sites, validators)).Distinct();
        return _failed with { Named = [.. sites.Take(_failed.Named.Length)] };
    }
}
