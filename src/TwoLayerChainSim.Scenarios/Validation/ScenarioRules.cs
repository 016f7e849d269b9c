using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.Contracts;
using TwoLayerChainSim.Model.Incentives.Stackelberg;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Scenarios.Validation;

/// <summary>
/// The general validation rules that relate several scenario keys. The network, faults, names, programs, shared
/// load and crowdsensing have their own rule classes.
/// </summary>
/// <remarks>
/// Each <c>Demand</c> takes the condition, the key to report, the problem, the allowed values and the other keys
/// involved.
/// </remarks>
/// <param name="failed">The keys whose values are invalid. A rule that involves such a key is skipped.</param>
internal sealed class ScenarioRules(ResolvedScenario scenario, IReadOnlySet<string> failed, DiagnosticList diagnostics)
    : Rules(scenario, failed, diagnostics)
{
    /// <summary>The maximum ratio of a link delay's standard deviation to its mean.</summary>
    public const double MaxDeviationRatio = 10;

    private WorldOptions World => Settings.World;

    public override void Check()
    {
        CheckUpperLimits();
        CheckOptionalRate("devices.hash-rate", "to derive it");
        CheckLearning();
        CheckCommittees();
        CheckIncentives();
        WarnOfDefences();
        WarnOfPrivacy();
    }

    private void WarnOfPrivacy()
    {
        var requestedEpsilon = World.Privacy.Epsilon;
        var actualEpsilon = PrivacyBudget.RealEpsilon(World.Privacy, Settings.Episodes);
        const double Tolerance = 1e-9;
        if (World.Privacy.Noise != PrivacyNoise.None && actualEpsilon > requestedEpsilon * (1 + Tolerance))
        {
            var remark = World.Privacy.Protects == PrivacyUnit.Sample ? "; both are nominal" : "";
            Warn("privacy.formula", string.Create(
                CultureInfo.InvariantCulture,
                $"{GetYaml("privacy.formula")} promises epsilon {requestedEpsilon:G4}, "
                    + $"but its noise gives {actualEpsilon:G4} after all episodes{remark}"));
        }
    }

    /// <summary>Checks the keys whose upper limit depends on another key.</summary>
    private void CheckUpperLimits()
    {
        CheckNotAbove("devices.cpu-min", "devices.cpu-max");
        CheckNotAbove("collection.minimum", "collection.share");
        CheckNotAbove("reputation.success-probability-min", "reputation.success-probability-max");
        CheckNotAbove("network.hot-spot-distance-min", "network.hot-spot-distance-max");
        CheckNotAbove("network.min-distance", "network.cell-radius");
        foreach (var link in (ReadOnlySpan<string>)["backbone", "d2d"])
        {
            // Truncation at 0 distorts a normal distribution whose mean is far below its deviation.
            var mean = $"{link}.delay-mean";
            var deviation = $"{link}.delay-deviation";
            Demand(
                Number(deviation) <= MaxDeviationRatio * Number(mean), deviation, $"{mean} is only {GetYaml(mean)}",
                $"at most 10 times {mean}", mean);
        }
    }

    private void CheckLearning()
    {
        const string Train = "learning.train-samples";
        var needed = ScenarioWork.SamplesNeeded(World);
        var generated = World.Learning.Data == ImageOrigin.Generated;
        var allowedSamples = "learning.mode timing-only, which needs none, or fewer samples per device: "
            + $"{ScenarioWork.MaxGeneratedSamples} in all";
        Demand(
            !generated || World.Learning.Mode != LearningMode.Real || needed <= Number(Train), Train,
            $"devices and validation need {needed:R} samples, each used once", allowedSamples,
            "network.mec-nodes", "network.devices-per-mec", "learning.samples-per-device",
            "learning.validation-samples", "learning.data", "learning.mode");

        // These shards are slices of the training data, sorted by label. Each needs at least one sample.
        const string Shards = "learning.shards-per-device", Samples = "learning.samples-per-device";
        Demand(
            World.Learning.Partition != PartitionKind.LabelShards || World.Learning.Mode != LearningMode.Real
                || Number(Shards) <= Number(Samples),
            Shards, "each shard has a sample", $"at most {Samples}, which is {GetYaml(Samples)}",
            Samples, "learning.partition", "learning.mode");

        // A natural partition divides the samples by their real owners. A user's Python program names these owners in
        // its call of the function serve.
        Demand(
            World.Learning.Partition != PartitionKind.Natural || World.Learning.Mode != LearningMode.Real
                || !World.Learning.Program.IsNone || World.Learning.Table?.DeviceCount > 0,
            "learning.partition", "only a program's data name the owners of their samples",
            "another partition, or a learning.program that calls serve(..., owners=...)", "learning.program");
        Demand(
            World.Attacks.LabelAttack != TargetedLabels.Entry.Name
                || World.Attacks.TargetFrom != World.Attacks.TargetTo,
            "attacks.target-to", "equal to attacks.target-from", "another label", "attacks.target-from",
            "attacks.label-attack");
        CheckNotAbove("attacks.malfunctioning-mec-nodes", "network.mec-nodes");
        CheckNotAbove("attacks.malicious-mec-nodes", "network.mec-nodes");
        CheckDeadline("learning.deadline");
    }

    private void CheckCommittees()
    {
        const string Nodes = "network.mec-nodes", Shards = "gmuc.shards", ShardNodes = "gmuc.shard-mec-nodes";
        CheckNotAbove(Shards, Nodes);
        var shardSize = Math.Max(1, World.ShardSize);
        Demand(
            World.Shards > World.MecNodes || shardSize * World.Shards <= World.MecNodes, ShardNodes,
            $"{World.Shards} shards of {shardSize} in {World.MecNodes} MEC nodes",
            "such that all shards together have at most network.mec-nodes", Nodes, Shards);

        // A client cannot wait for more replies than the quorum of the smallest global chain.
        var quorum = BftQuorum.Size(World.ValidatorsPerChain);
        Demand(
            World.Chain.Replies <= quorum, "consensus.replies", $"a decision needs {quorum} MEC nodes",
            $"at most {quorum}", Nodes, ShardNodes, Flag.Validators.Key);

        // With load.tasks above 0, tasks share the MEC nodes, and LoadRules gives the following warning instead.
        var committeeSize = Math.Min(shardSize, World.MecNodes);
        var sharesNodes = World.Load.Tasks != 0;
        if (committeeSize < 4 && !sharesNodes && !HaveFailed(Nodes, ShardNodes))
        {
            var isSharded = shardSize < World.MecNodes;
            var warning = CreateWarning(
                isSharded ? ShardNodes : Nodes,
                $"{committeeSize} MEC {(committeeSize == 1 ? "node tolerates" : "nodes tolerate")} "
                    + "f = 0 Byzantine ones; claims about Byzantine MEC nodes need at least 4");

            // If the whole network is too small, the report says so anyway, and only commands that inject faults need
            // the warning. No report mentions a small shard, so that warning is always shown.
            Diagnostics.Add(warning with { IsOnlyForFaults = !isSharded });
        }
    }

    /// <summary>
    /// Warns of defences that are known to fail in this setup, as docs/evidence/findings/stress.md shows.
    /// </summary>
    private void WarnOfDefences()
    {
        const string Rule = "aggregation.rule";
        var rule = AggregationCatalog.Find(World.Aggregation.Rule);
        var isSkewed = World.Learning is { Mode: LearningMode.Real, Partition: not PartitionKind.Iid };
        const string Skewed = "mistakes honest devices with unusual data for attackers; learning.partition is not iid";

        // Mixing averages updates with each other before the rule sees them, which helps the rule on skewed data.
        if (rule.NeedsIid && isSkewed && World.Aggregation.Mixing == UpdateMixing.None)
        {
            Warn(Rule, $"{rule.Name} {Skewed}");
        }

        var attacks = World.Attacks;
        if (attacks.UpdateAttack == InformedAttacks.WithinBounds.Name
            && attacks.LabelAttack == LearningAttack.None.Name
            && World.Learning.Program.IsNone)
        {
            Warn(
                "attacks.update-attack",
                $"{attacks.UpdateAttack} disguises a harmful update, but attacks.label-attack is none; choose one");
        }

        // RONI (reject on negative impact) rejects updates that lower the accuracy on validation data.
        (string Key, QualityCheck Check)[] checks =
        [
            ("aggregation.check", World.Aggregation.Check),
            ("two-layer.quality-check", Settings.Schemes.TwoLayer.QualityCheck),
        ];
        foreach (var (key, check) in checks)
        {
            if (isSkewed && check == QualityCheck.Roni)
            {
                Warn(key, $"roni {Skewed}");
            }
        }
    }

    private void CheckIncentives()
    {
        string[] selected = [Settings.Incentive, .. Settings.Compare.Incentives];
        Demand(
            Settings.Schemes.FlChain.Mode == FlChainMode.Synchronous
                || selected.All(incentive => incentive == NoIncentive.Entry.Name),
            "flchain.mode", "incentives need devices that start together", "synchronous unless incentive is none",
            "incentive", "compare.incentives");
        if (selected.Any(IncentiveCatalog.HasGame))
        {
            CheckStackelberg();
        }

        if (selected.Contains(ContractIncentive.Entry.Name) || selected.Contains(CombinedIncentive.Entry.Name))
        {
            CheckContract();
        }
    }

    private void CheckContract()
    {
        const string Low = "contract.accuracy-low", High = "contract.accuracy-high";
        const string Budget = "contract.budget-per-device";
        Demand(Number(Low) < Number(High), Low, $"{High} is {GetYaml(High)}", $"less than {High}", High);
        if (Number(Low) < Number(High))
        {
            // The contract sorts devices into types by accuracy. The budget must pay for one device of the lowest type,
            // with a margin of 0.1 %.
            const double Margin = 1.001;
            var problem = Settings.Incentives.Contract.ProblemFor(shares: [1], devices: 1) with
            {
                Types = ContractOptions.EvenTypes(count: 2, Number(Low), Number(High)),
            };
            var minBudget = problem.LeastBudget() * Margin;
            Demand(
                Number(Budget) > minBudget, Budget, "too little for the lowest type to finish by contract.longest-time",
                FormattableString.Invariant($"more than {minBudget:g6}"),
                Low, "contract.longest-time", "contract.logarithm", "contract.energy-coefficient");
        }
    }

    private void CheckStackelberg()
    {
        CheckNotAbove("stackelberg.mining-budget", "stackelberg.budget");
        Demand(
            Settings.Budget == 0
                || Settings.Incentives.Stackelberg.Leader is LeaderRule.Exact or LeaderRule.PostedPrice,
            "stackelberg.leader", "its prices follow from the Shapley shares, which budget replaces",
            "exact or posted-price; or set stackelberg.budget instead of budget", Flag.Budget.Key);

        // The pace is the processor frequency at which the busiest device just meets the deadline.
        Demand(
            Number("stackelberg.pace") <= World.Devices.FastestHz, "stackelberg.pace", "faster than any device",
            FormattableString.Invariant($"at most {World.Devices.FastestHz / 1e9:g6} GHz"), "devices.cpu-max",
            "devices.cpu-shares");
        CheckDeadline("stackelberg.deadline");
    }

    /// <summary>
    /// Checks that the fastest device can finish training before a deadline. A deadline of 0 means none.
    /// </summary>
    private void CheckDeadline(string key)
    {
        const string Fastest = "devices.cpu-max";
        var isCostKnown = World.Learning.Program.IsNone || World.Learning.ProgramFacts is not null;
        var minSeconds = Number(key) == 0 || !isCostKnown
            ? 0
            : ScenarioWork.TrainingCycles(World) / World.Devices.FastestHz;
        Demand(
            Number(key) >= minSeconds, key,
            "too short to train even on the fastest device",
            FormattableString.Invariant(
                $"0 s, or at least {minSeconds:g6} s to train at {World.Devices.FastestHz / 1e9:g6} GHz"),
            Fastest, "devices.cpu-shares", "devices.cycles-per-operation", "learning.samples-per-device",
            "learning.local-epochs",
            "learning.model", "learning.hidden-units", "learning.operations");
    }

    private void CheckNotAbove(string smaller, string larger) => Demand(
        Number(smaller) <= Number(larger), smaller, $"above {larger}, which is {GetYaml(larger)}", $"at most {larger}",
        larger);
}
