using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Scenarios.Deriving;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Plan;

/// <summary>The scenario of a plan's advice, with which the other commands repeat its delay.</summary>
internal static class RecommendedScenario
{
    public const string FileName = "recommended.yaml";

    /// <summary>The fastest deployment that was tried, in place of an advice if none meets the deadline.</summary>
    public const string ClosestFileName = "closest.yaml";
    public const string LinkFileName = "worst-link.yaml";
    public const string SiteFileName = "worst-site.yaml";

    /// <summary>The same scenario with the upgrade of the links that are its bottleneck.</summary>
    public const string UpgradedFileName = "upgraded.yaml";

    /// <summary>The episodes beside a load, whose queues are still empty in the first one.</summary>
    private const int EpisodesUnderLoad = 8;

    /// <summary>Returns the name of the advice's file. Each step of a plan for growth has its own.</summary>
    public static string NameAdvice(PlanStudy study) => study.Step is { } step ? $"recommended-{step}.yaml" : FileName;

    public static void Write(ResultFolder folder, PlanStudy study, PlanResult result)
    {
        var isAdvised = DeadlineDecision.FindAdvice(study, result) is not null;
        if (result.Chosen is not { Samples.Count: > 0 } advice || (!isAdvised && study.Step is not null))
        {
            return;
        }

        var planned = study.ScenarioOf(advice);
        var world = planned.Settings.World;
        var runs = study.Survey != SurveyKind.None
            ? new SurveyDecision(study, result.State.Candidates).EstimateDelay(advice).Count
            : Math.Min(advice.Samples.Count, SurveyDecision.MaxRuns);
        ScenarioOverride[] changes =
        [
            new("name", isAdvised ? "recommended" : "closest"), new("replications", $"{Math.Max(1, runs)}"),
            new(Flag.Designs.Key, $"[{string.Join(", ", ListDesigns(planned))}]"),
            .. world.Load is { Tasks: > 0 } load && load.TaskCells == world.MecNodes
                ? [new(FlagTranslator.TaskCellsKey, "0")]
                : Array.Empty<ScenarioOverride>(),
        ];

        // The other commands include the start in their mean, so they need a long run.
        if (PlanAssumptions.Settles(study.Scenario))
        {
            changes = [.. changes, Flag.Episodes.Set(PlanStudy.MaxSettlingEpisodes)];
        }
        else if (study.HasTotalLoad && !planned.IsSet(Flag.Episodes.Key))
        {
            changes = [.. changes, Flag.Episodes.Set(EpisodesUnderLoad)];
        }

        var subject = isAdvised ? "The advice of plan" : "The closest setup of plan, not shown to meet the deadline";
        var headline = $"{subject}, for run, compare, why, stress and explore.";
        if (study.HasOutages)
        {
            var faults = PlanVariation.Outage(planned, takesFirstSites: !study.HasTargets).Changes[0].Value;
            headline += $"\n# All sites are up here. For the outage, add --set \"faults={faults}\".";
        }

        if (study.HasAttackers && world.Attacks.MaliciousMecNodes == 0)
        {
            var sites = CompromisedSites.Count(planned.Settings);
            headline += $"\n# No site attacks here, because plan only computed the risk. Add --compromised {sites}.";
        }

        var recommended = planned.Changed(changes);
        var fileName = isAdvised ? NameAdvice(study) : ClosestFileName;
        Save(fileName, headline, recommended);
        if (result.Bottleneck is { Links: not null, Upgrade: { } upgrade })
        {
            var upgradedHeadline = $"{headline}\n# The links that limit it have {upgrade.Words}.";
            var upgraded = recommended.Changed(upgrade.Changes);
            Save(UpgradedFileName, upgradedHeadline, upgraded);
        }

        if (result.Failures is { } failures)
        {
            SaveFailure(LinkFileName, "link", failures.Link);
            SaveFailure(SiteFileName, "site", failures.Site);
        }

        void Save(string name, string head, ResolvedScenario point) =>
            PortableScenario.WriteDeployment(folder, name, head, SeparateVariant(point, study.Scenario));

        void SaveFailure(string name, string part, FailureEffect effect) => Save(
            name, $"{subject}, without the {part} whose loss hurts it most.",
            recommended.Changed([new("name", $"worst-{part}"), new("replications", "1"), .. effect.Variation.Changes]));
    }

    /// <summary>Keeps the values of a planned variant in that variant, so that the other designs lack them.</summary>
    private static ResolvedScenario SeparateVariant(ResolvedScenario advice, ResolvedScenario asked)
    {
        if (advice.Settings.Compare.Variants is not [.. var others, var planned])
        {
            return advice;
        }

        // The advice may have replaced a key.
        var kept = planned.Changes.RemoveAll(change => advice[change.Key.Path].Value.Yaml != change.Value.Yaml);
        var keys = kept.Select(change => change.Key.Path)
            .Union(FileDesigns.ListKeysOfDesign(planned.Flags.Select(flag => Flag.Find(flag.Key)!))).ToList();
        keys.AddRange(keys.Contains(Flag.Parameters.Key) ? [SizeValues.PlannedModelKey] : []);
        var ofDeployment =
            from key in keys
            let usual = asked[key].Key.IsAuto ? AutoKeys.Word : asked[key].Key.Default
            select new ScenarioOverride(key, asked[key].Stated?.Yaml ?? usual);
        var variants = Variant.ToValue([.. others, planned with { Changes = kept }]);
        return advice.Changed([.. ofDeployment, new(Variant.Key, variants.Yaml)]);
    }

    /// <summary>Lists the designs of the planned scenario, or else its design and a rival.</summary>
    private static IEnumerable<string> ListDesigns(ResolvedScenario planned)
    {
        var compare = planned.Settings.Compare;
        var listed = planned[Flag.Designs.Key].Stated is null ? [] : compare.Designs;
        if (!compare.Variants.IsEmpty)
        {
            var scheme = BuiltInVariants.GetPlainForm(planned.Settings.Scheme);
            return listed.IsEmpty ? [ChooseRival(scheme)] : listed;
        }

        var design = DesignNames.Identify(planned);
        return listed.Except([design]).DefaultIfEmpty(ChooseRival(design)).Prepend(design);
    }

    /// <summary>Returns the other chain in the same form, such as robust, since it inherits the file's keys.</summary>
    private static string ChooseRival(string design)
    {
        var (twoLayer, flChain) = (TwoLayerScheme.Entry.Name, FlChainScheme.Entry.Name);
        var other = design.StartsWith(twoLayer, StringComparison.Ordinal) ? flChain : twoLayer;
        return DesignNames.FindVariant($"{other}-{design.Split('-')[^1]}")?.Id ?? other;
    }
}
