using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies.Assumptions;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>The resource that limits a plan's advice, as shown by runs in which it is ten times as fast.</summary>
/// <param name="Candidate">The advice or, if there is none, the fastest; for a capacity, twice its devices.</param>
internal sealed record Bottleneck(PlanCandidate Candidate)
{
    private const double SpeedUp = 10;

    /// <summary>The quantity of a resource whose keys are costs, and so fall with an upgrade.</summary>
    private const string Speed = "speed";

    /// <summary>The least saving that is not noise, and one that no other resource is likely to exceed.</summary>
    private const double MinSaving = 0.03, DecisiveSaving = 0.6;

    private static readonly string[] Radio =
        ["delay_upload", "delay_to_voters", "delay_lmuc", "delay_download", "delay_recovery"];

    private static readonly string[] Chain = ["delay_cross_chain", "delay_gmuc", "delay_restart"];

    private static readonly Resource Links =
        new("the links between sites", "rate", Chain, "backbone.rate", "backbone.tcp-window");

    /// <summary>An operator cannot buy more power, so it is tried only if no other resource explains much.</summary>
    private static readonly Resource Signals =
        new("weak radio signals", "power", Radio, "radio.device-power", "radio.bs-power");

    private static readonly Resource[] Resources =
    [
        Links,
        new("the downlink", "spectrum", Radio, "radio.downlink-bandwidth"),
        new("the uplink", "spectrum", Radio, "radio.uplink-bandwidth"),
        new("the local cables", "rate", Radio, "network.wired-rate"),
        new("training and checking", Speed, ["delay_train", "delay_lmuc"], "devices.cycles-per-operation"),
        new("the processing of votes", Speed, [.. Chain, "delay_lmuc"], "consensus.processing"),
        new("the storing of blocks", Speed, [.. Chain, "delay_lmuc"], "consensus.store"),
        new("the latency between sites", Speed, Chain, "backbone.delay-mean", "backbone.delay-deviation"),
        new("the access latency", Speed, Radio, "radio.access-mean", "radio.access-deviation"),
    ];

    /// <summary>The resource whose upgrade saves the most time; null if no run showed a saving.</summary>
    public string? Name { get; init; }

    public PlanVariation? Upgrade { get; init; }

    /// <summary>The share of a mean episode that <see cref="Upgrade"/> saves.</summary>
    public double Saving { get; init; }

    /// <summary>True if the saving leaves most of the longest stage unexplained, as when a timer sets it.</summary>
    public bool IsMinor => Saving < Candidate.LongestStage.Seconds / Candidate.MeanSeconds / 3;

    /// <summary>The ratio to the advice's delay of one shard with faster links; null if that was not run.</summary>
    public (PlanVariation Upgrade, double Ratio)? Unsharded { get; init; }

    public static Bottleneck? Find(PlanStudy study, PlanResult result, VariationRuns runs)
    {
        static bool HasWorked(PlanCandidate one) => one is { Verdict: not PlanVerdict.LeftOut, Samples.Count: > 0 }
            && !PointStatuses.Combine(one.Samples.Select(run => run.Status)).HasFailed();
        PlanCandidate[] worked = [.. result.State.Candidates.Where(HasWorked)];
        var chosen = result.Limited ?? worked.MinBy(one => one.MeanSeconds);
        if (chosen is null || !HasWorked(chosen))
        {
            return null;
        }

        var found = Screen(study.ScenarioOf(chosen), chosen, runs, isRough: true);
        if (study.UsesBriefRuns && found.Upgrade is { } upgrade)
        {
            found = 1 - runs.MeasureRatio(chosen, upgrade, chosen) is > MinSaving and var saving
                ? found with { Saving = saving }
                : new Bottleneck(chosen);
        }

        // Brief runs are too rough to rank small savings.
        if (study.UsesBriefRuns && !study.IsQuick && found.IsMinor)
        {
            found = Screen(study.ScenarioOf(chosen), chosen, runs, isRough: false);
        }

        var single = worked.FirstOrDefault(one => one.Choices is [("gmuc.shards", "1"), ..]);
        var isSharded = study.Survey != SurveyKind.None && study.ScenarioOf(chosen).Settings.World.Shards > 1;
        return isSharded && single is { Work: <= OperatorAnalysis.MaxSideRunSeconds }
            && Links.CreateUpgrade(study.ScenarioOf(single)) is { } links
            && runs.MeasureRatio(single, links, chosen) is { } ratio
                ? found with { Unsharded = (links, ratio) }
                : found;
    }

    /// <summary>Tries each resource whose stages are longer than the best saving so far.</summary>
    private static Bottleneck Screen(ResolvedScenario scenario, PlanCandidate chosen, VariationRuns runs, bool isRough)
    {
        var found = new Bottleneck(chosen) { Saving = MinSaving };
        foreach (var resource in Resources.OrderByDescending(one => one.BoundSaving(chosen)).Append(Signals))
        {
            if (found.Saving < Math.Min(DecisiveSaving, resource.BoundSaving(chosen))
                && (resource != Signals || found.IsMinor)
                && resource.CreateUpgrade(scenario) is { } upgrade
                && 1 - runs.MeasureRatio(chosen, upgrade, chosen, isRough) is { } saving && saving > found.Saving)
            {
                found = found with { Name = resource.Name, Upgrade = upgrade, Saving = saving };
            }
        }

        return found;
    }

    /// <param name="Stages">The metrics of the stages that use the resource.</param>
    /// <param name="Quantity">The quantity that an upgrade multiplies.</param>
    private sealed record Resource(string Name, string Quantity, string[] Stages, params string[] Keys)
    {
        public double BoundSaving(PlanCandidate candidate) =>
            candidate.Stages.Where(one => Stages.Contains(one.Stage.Metric.Name)).Sum(one => one.Seconds)
            / candidate.MeanSeconds;

        /// <returns>Null if the scenario does not use the resource.</returns>
        public PlanVariation? CreateUpgrade(ResolvedScenario scenario)
        {
            ScenarioOverride[] changes =
            [
                .. from key in Keys
                   let number = scenario[key].Value.Number
                   where number != 0 && ScenarioKeys.Get(key).When.HoldsIn(scenario)
                   select new ScenarioOverride(key, SettingText.Format(key, Improve(key, number))),
            ];
            return changes is [] ? null : new("bottleneck", $"ten times the {Quantity}", [.. changes]);
        }

        private double Improve(string key, double number) => key switch
        {
            _ when Quantity == Speed => number / SpeedUp,
            _ when ScenarioKeys.Get(key).Dimension?.SiUnit == "dBm" => number + (10 * Math.Log10(SpeedUp)),
            _ => number * SpeedUp,
        };
    }
}
