using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Assumptions;
using static System.FormattableString;

namespace TwoLayerChainSim.Commands.Plan.Advice;

/// <summary>One change to the scenario of an operator's question, for its advice or sensitivity analysis.</summary>
/// <param name="Name">The label of its runs in the column <see cref="Column"/>.</param>
/// <param name="Words">The description of the change, worded to follow "with".</param>
internal sealed record PlanVariation(string Name, string Words, params ImmutableArray<ScenarioOverride> Changes)
{
    public const string Column = "variation";

    private const string LoadKey = "radio.neighbour-load";

    /// <summary>True if the runs lack the sites down of <c>plan.outages</c>, which all other runs have.</summary>
    public bool OmitsOutage { get; init; }

    /// <summary>Returns the variation in which <c>plan.outages</c> sites are down.</summary>
    /// <remarks>
    /// They are drawn in <see cref="OutageRounds"/>. A server's site and a few validators come first, as a plan must
    /// survive any such outage, and a few runs may never draw those sites.
    /// </remarks>
    /// <param name="takesFirstSites">True if the runs are always too few for random sites.</param>
    public static PlanVariation Outage(ResolvedScenario scenario, bool takesFirstSites = false)
    {
        var count = scenario.Settings.Plan.Outages;
        var words = count == 1 ? "1 site down" : $"{count} sites down";
        var settings = scenario.Settings;
        var sites = (takesFirstSites || settings.StopsWithServer || settings.HasFewValidators) && count > 0
            ? $"nodes: {ServerSite.ListSitesFrom(scenario, count)}"
            : $"count: {count}";
        return AddFaults(scenario, "outages", words, [$"{{kind: mec-down, {sites}}}"]);
    }

    /// <summary>Gives an outage to the candidates that a plan also tries with failed sites or links.</summary>
    public static IEnumerable<ResolvedScenario> ListWithOutage(IEnumerable<ResolvedScenario> candidates) =>
        from candidate in candidates
        where candidate.Settings.Plan.Outages > 0 || candidate.HasNetworkOfLinks
        let outage = AddFaults(candidate, "outages", "1 site down", ["{kind: mec-down, count: 1}"])
        select candidate.With(outage.Changes).Scenario ?? candidate;

    public static bool IsTemporaryOutage(ScenarioFault fault) => fault.Spec is { IsOutage: true, Ends: true };

    /// <summary>Returns the variation with further faults, which are given as YAML.</summary>
    /// <param name="isLasting">True to leave out the scenario's outages that end.</param>
    public static PlanVariation AddFaults(
        ResolvedScenario scenario, string name, string words, IEnumerable<string> faults, bool isLasting = false)
    {
        var kept = scenario.Settings.Faults.Where(fault => !isLasting || !IsTemporaryOutage(fault));
        var all = kept.Select(fault => fault.Yaml).Concat(faults);
        return new(name, words, new ScenarioOverride("faults", $"[{string.Join(", ", all)}]")) { OmitsOutage = true };
    }

    /// <summary>
    /// Returns one variation for each assumption of <see cref="AssumptionCatalog"/> for which it is known whether a
    /// higher or a lower value slows episodes down.
    /// </summary>
    /// <param name="areWorse">True for changes that slow episodes down, false for changes that speed them up.</param>
    public static IEnumerable<PlanVariation> OfAssumptions(ResolvedScenario scenario, bool areWorse)
    {
        foreach (var assumption in AssumptionCatalog.All.Where(one => one.SlowerWhen != SlowerWhen.Unknown))
        {
            var current = assumption.GetNumber(scenario);
            if (current != 0 && assumption.ActsIn(scenario) && !IsGiven(assumption.Key, scenario))
            {
                // The first factor lowers the setting, and the second one raises it.
                var isRaised = assumption.SlowerWhen == (areWorse ? SlowerWhen.Higher : SlowerWhen.Lower);
                var factor = assumption.Factors[isRaised ? 1 : 0];
                yield return Describe(assumption.CreateAlternative(scenario, factor * current), factor, scenario);
            }
        }
    }

    /// <summary>Returns the variation in a public network, unless the user has chosen the radio.</summary>
    public static IEnumerable<PlanVariation> OfPublicNetwork(ResolvedScenario scenario)
    {
        var candidates = PlanAssumptions.SeeksSites(scenario) ? [scenario] : PlanStudy.ListCandidates(scenario);
        if (!PlanAssumptions.HasChosenEnvironment(scenario) && candidates.All(PublicNetwork.CanReplaceRadio))
        {
            // Listed sites may share a roof, and then use different carriers.
            ScenarioOverride[] load = scenario.Settings.World.BackboneFile is null ? [] : [new(LoadKey, "0")];
            yield return new PlanVariation(
                PublicNetwork.Name, PublicNetwork.Words + (load is [] ? "" : " and idle neighbours"),
                [new("environment", PublicNetwork.Name), new("radio.fading", "none"), .. load]);
        }
    }

    public static PlanVariation Unchanged { get; } = new("unchanged", "no change");

    public static PlanVariation AllSitesUp { get; } = new("all-sites-up", "all sites up") { OmitsOutage = true };

    /// <summary>Returns the change to one mean per site; null unless it leaves two-layer's model the same.</summary>
    public static PlanVariation? SendMeans(ScenarioSettings settings) =>
        settings.Scheme == TwoLayerScheme.Entry.Name && !settings.Schemes.TwoLayer.SendsMeans(settings.World)
            && settings.World.Aggregation is { TakesOnlyMeans: true, Mixing: UpdateMixing.None }
            && !settings.HasOwnRules
            ? new(BuiltInVariants.TwoLayerAveragedId, $"one mean per site ({BuiltInVariants.TwoLayerAveragedId})",
                [new(TwoLayerOptions.CrossChainKey, "aggregate")])
            : null;

    /// <summary>Returns the change that leaves only one task with the smallest model.</summary>
    public static PlanVariation KeepSmallestTask(WorldOptions world) => new(
        "smallest-task-alone", "the smallest task alone",
        new(Flag.TaskSizesKey, "[]"), Flag.Tasks.Set(1), Flag.Episodes.Set(5),
        Flag.Parameters.Set(world.Load.Parameters.Min()));

    /// <summary>Returns the label of a candidate's runs with this change.</summary>
    public string Identify(PlanCandidate candidate) => (candidate.Size?.Add(this) ?? this).Name;

    /// <summary>Returns a variation that makes the changes of this one and of another.</summary>
    public PlanVariation Add(PlanVariation other) =>
        new($"{Name}_{other.Name}", $"{Words} and {other.Words}", Changes.AddRange(other.Changes))
        {
            OmitsOutage = OmitsOutage || other.OmitsOutage,
        };

    /// <summary>Returns whether the question itself determines a setting, so that it is no assumption.</summary>
    private static bool IsGiven(string key, ResolvedScenario scenario) => key switch
    {
        _ when PlanStudy.IsVaried(scenario, key) => true,
        "learning.parameters" => scenario.Settings.Plan.ModelSizeBits > 0,
        "backbone.delay-mean" => scenario.Settings.World.HasNetwork,
        _ => false,
    };

    /// <summary>Names an alternative. Some settings have a short name and a wording for operators.</summary>
    private static PlanVariation Describe(Alternative alternative, double factor, ResolvedScenario scenario)
    {
        var current = alternative.Assumption.GetNumber(scenario);

        // Returns a text such as "100 Mbit/s instead of 1000". The unit is given as its size in SI units.
        string Compare(double unit, string symbol) =>
            Invariant($"{current / unit * factor:0.###} {symbol} instead of {current / unit:0.###}");

        // In a network file, backbone.rate applies only to the links without a rate of their own.
        var links = scenario.Settings.World.BackboneFile is null ? "links" : "unrated links";
        var (name, words) = alternative.Key switch
        {
            "learning.parameters" => ("model-size",
                $"a model of {ScenarioWork.FormatModelSize(current * factor)} "
                    + $"instead of {ScenarioWork.FormatModelSize(current)}"),
            "backbone.delay-mean" => ("link-delay", $"links of {Compare(1e-3, "ms")}"),
            "backbone.rate" => ("link-rate", $"{links} of {Compare(1e6, "Mbit/s")}"),
            "radio.uplink-bandwidth" => ("uplink", $"an uplink of {Compare(1e6, "MHz")}"),
            "radio.downlink-bandwidth" => ("downlink", $"a downlink of {Compare(1e6, "MHz")}"),
            "devices.uplink-factor" => ("uplink-rates", Invariant($"{factor:0.###} times the uplink rates")),
            "devices.downlink-factor" => ("downlink-rates", Invariant($"{factor:0.###} times the downlink rates")),
            "consensus.processing" => ("processing", $"votes processed in {Compare(1e-3, "ms")}"),
            "devices.cycles-per-operation" => ("training", Invariant($"{factor:0.###} times the training work")),
            var key => (key, $"{alternative} instead of {alternative.Assumption.FormatCurrent(scenario)}"),
        };
        return new PlanVariation(name, words, alternative.Changes);
    }
}
