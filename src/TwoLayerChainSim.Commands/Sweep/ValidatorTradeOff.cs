using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Sweep;

/// <summary>What a sweep over <c>gmuc.validators</c> buys at each point: the compromised sites it tolerates.</summary>
internal sealed class ValidatorTradeOff
{
    private readonly Dictionary<string, PlannedRun> _runs;
    private readonly HashSet<string> _independent;

    private ValidatorTradeOff(IEnumerable<PlannedRun> runs)
    {
        _runs = runs.DistinctBy(run => run.Key.Point).ToDictionary(run => run.Key.Point);
        _independent =
        [
            .. from run in _runs.Values
               where !HasValidators(run.Key)
               group run by Locate(run.Key) into same
               where same.DistinctBy(one => EqualRuns.Identify(one).Settings).Count() == 1
               select same.Key,
        ];
    }

    /// <summary>Returns null unless the validators are an axis of their own.</summary>
    public static ValidatorTradeOff? Find(SweepStudy study) =>
        study.Axes.Any(axis => axis.Key == Flag.Validators.Key) ? new(study.Runs.Where(run => !run.IsAside)) : null;

    /// <summary>Identifies the points that differ only in their validators.</summary>
    public static string Locate(RunKey point, string? design = null) =>
        PointStatuses.Locate(design ?? point.Scheme, point.Swept.Where(swept => swept.Key != Flag.Validators.Key));

    public ScenarioSettings GetSettings(RunKey point) => _runs[point.Point].Scenario.Settings;

    /// <summary>Returns whether a point's design reads the number of validators.</summary>
    public bool HasValidators(RunKey point) => SchemeCatalog.Find(GetSettings(point).Scheme).Reads(Flag.Validators.Key);

    /// <summary>Returns whether a point has the same runs with every number of validators.</summary>
    public bool IsIndependent(PlannedRun run) => _independent.Contains(Locate(run.Key, run.Design));

    /// <summary>Returns the validators of a point's smallest shard; null if its sites do not vote.</summary>
    public int? CountValidators(RunKey point) => FindVote(point)?.Members;

    /// <summary>Returns the most chosen sites that cannot break a point's ledger; null if that is unknown.</summary>
    public int? CountTolerated(RunKey point)
    {
        if (GetSettings(point).Trust is { IncludesSingleNode: true })
        {
            return 0;
        }

        return FindVote(point) is var (protocol, members) ? protocol.CountToleratedByzantine(members) : null;
    }

    private (ConsensusEntry Protocol, int Members)? FindVote(RunKey key)
    {
        var point = new ObservedPoint(Label: string.Empty, _runs[key.Point], Counts: []);
        var committee = point.Scheme.Committees.FirstOrDefault(one => one.Members is [FaultTarget.MecNodes]);
        return committee is null ? null : (point.GetProtocol(committee), point.CountMembers(committee));
    }
}
