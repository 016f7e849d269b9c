using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Studies.Grids.Forecasts;

namespace TwoLayerChainSim.Commands.Compare.Studies;

/// <summary>A chain of MEC nodes in a comparison.</summary>
/// <param name="Scenario">The scenario of a design that has the chain.</param>
internal sealed record ValidatedChain(ConsensusEntry Protocol, int Validators, ResolvedScenario Scenario)
{
    /// <summary>The largest committee that a scenario can have.</summary>
    private const int MaxValidators = 1000;

    /// <summary>Returns how many malicious validators the protocol's bound allows among a number of them.</summary>
    public int CountTolerated(int validators) =>
        Protocol.FaultModel == FaultModel.Byzantine ? Protocol.Committee!.Faults(validators) : 0;

    /// <summary>Returns the fewest validators that tolerate some malicious ones; null if no number does.</summary>
    public int? CountNeeded(int malicious) => Enumerable.Range(1, MaxValidators)
        .Where(validators => CountTolerated(validators) >= malicious).Cast<int?>().FirstOrDefault();
}

/// <summary>The consensus trials with which <c>compare</c> tests how many validators tolerate malicious ones.</summary>
internal static class ToleranceStudy
{
    public const string Key = "compare.malicious-validators";

    /// <summary>The result column for the size of a committee.</summary>
    private const string SizeColumn = "validators";

    private const string ProtocolKey = "gmuc.consensus";

    /// <summary>Returns the smallest chain of MEC nodes for each committee protocol of the runs.</summary>
    public static IEnumerable<ValidatedChain> ListChains(IEnumerable<PlannedRun> runs) =>
        from run in runs.Where(run => !run.IsAside).DistinctBy(run => run.Key.Point)
        let settings = run.Scenario.Settings
        from committee in SchemeCatalog.Find(settings.Scheme).Committees
        where !committee.Members.Contains(FaultTarget.Devices)
        let protocol = ConsensusCatalog.Find(run.Scenario[committee.Consensus].Value.Text)
        let plan = new EpisodePlan(settings.World, settings.Schemes, ParameterCount: 0, SamplesPerDevice: 0)
        let chain = new ValidatedChain(protocol, committee.Sizes(plan).Members, run.Scenario)
        where protocol.Committee is not null && chain.Validators > 0
        group chain by protocol.Name into chains
        select chains.MinBy(chain => chain.Validators)!;

    /// <summary>Plans trials at each chain's own size, at the size that its protocol needs, and at one less.</summary>
    /// <param name="runs">The other runs of the comparison.</param>
    public static IEnumerable<PlannedRun> PlanRuns(ResolvedScenario scenario, IEnumerable<PlannedRun> runs)
    {
        var malicious = scenario.Settings.Compare.MaliciousValidators;
        return
            from chain in malicious > 0 ? ListChains(runs) : []
            let needed = chain.CountNeeded(malicious) ?? chain.Validators + 1
            let point = chain.Scenario.Changed(new ScenarioOverride(ProtocolKey, chain.Protocol.Name, Key))
            from size in new[] { needed - 1, needed, chain.Validators }.Distinct()
            where size > malicious && size <= chain.Validators
            from verb in scenario.Settings.Stress.Misbehaviours
            select PlanTrials(point, size, malicious, verb);
    }

    private static PlannedRun PlanTrials(ResolvedScenario point, int size, int malicious, string verb)
    {
        var misbehaviour = MisbehaviourCatalog.OfTrials.Single(entry => entry.Verb == verb);
        var trials = new TrialPoint(
            TrialCommittees.Gmuc, misbehaviour, malicious, MaliciousDevices: 0, point.Settings.Stress.Trials)
        {
            Members = size,
        };
        SweptValue[] swept =
        [
            new(RunPurpose.Column, RunPurpose.Tolerance.Label),
            new(ProtocolKey, point[ProtocolKey].Value.Text),
            new(SizeColumn, size.ToString(CultureInfo.InvariantCulture)),
            new(TrialPoint.MisbehavioursKey, verb),
        ];
        var key = new RunKey(point.Name, trials.Committee, swept, replication: 0, point.Seed);
        return new PlannedRun(key, point, WorkEstimate.EstimateTrials(point, trials)) { Trials = trials };
    }
}
