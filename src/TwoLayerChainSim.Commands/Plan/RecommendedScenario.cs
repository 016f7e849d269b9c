using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Plan;

/// <summary>The scenario of a plan's advice, with which the other commands repeat its delay.</summary>
internal static class RecommendedScenario
{
    public const string FileName = "recommended.yaml";
    public const string LinkFileName = "worst-link.yaml";
    public const string SiteFileName = "worst-site.yaml";

    /// <summary>The same scenario with the upgrade of the links that are its bottleneck.</summary>
    public const string UpgradedFileName = "upgraded.yaml";

    /// <summary>The episodes beside a load, whose queues are still empty in the first one.</summary>
    private const int EpisodesUnderLoad = 8;

    public static void Write(ResultFolder folder, PlanStudy study, PlanResult result, PlanCandidate advice)
    {
        var planned = study.ScenarioOf(advice);
        var world = planned.Settings.World;
        var runs = study.Survey != SurveyKind.None
            ? new SurveyDecision(study, result.State.Candidates).EstimateDelay(advice).Count
            : Math.Min(advice.Samples.Count, SurveyDecision.MaxRuns);
        ScenarioOverride[] changes =
        [
            new("name", "recommended"), new("replications", $"{Math.Max(1, runs)}"),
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
        else if (LongOperation.CoversRotations(planned))
        {
            // They also lack a warm-up. One more episode precedes the crashes of --crashed.
            changes = [.. changes, Flag.Episodes.Set(LongOperation.CountTimed(planned.Settings.Episodes) + 1)];
        }
        else if (study.HasTotalLoad && !planned.IsSet(Flag.Episodes.Key))
        {
            changes = [.. changes, Flag.Episodes.Set(EpisodesUnderLoad)];
        }

        var headline = "The advice of plan, for run, compare, why, stress and explore.";
        if (study.HasAttackers && world.Attacks.MaliciousMecNodes == 0)
        {
            var sites = CompromisedSites.Count(planned.Settings);
            headline += $"\n# No site attacks here, because plan only computed the risk. Add --compromised {sites}.";
        }

        var recommended = planned.Changed(changes);
        var layout = (result as DeadlineResult)?.Advice.Layout?.Step.Changes ?? [];
        Save(folder, FileName, headline, recommended.Changed(layout));
        if (result.Bottleneck is { Links: not null, Upgrade: { } upgrade })
        {
            var upgradedHeadline = $"{headline}\n# The links that limit it have {upgrade.Words}.";
            var upgraded = recommended.Changed(upgrade.Changes);
            Save(folder, UpgradedFileName, upgradedHeadline, upgraded);
        }

        if (result.Failures is { } failures)
        {
            WriteFailure(folder, LinkFileName, "link", recommended, failures.Link);
            WriteFailure(folder, SiteFileName, "site", recommended, failures.Site);
        }
    }

    private static void WriteFailure(
        ResultFolder folder, string fileName, string part, ResolvedScenario recommended, FailureEffect effect)
    {
        var scenario = recommended.Changed(
            [new("name", $"worst-{part}"), new("replications", "1"), .. effect.Variation.Changes]);
        var headline = $"The advice of plan, without the {part} whose loss hurts it most.";
        Save(folder, fileName, headline, scenario);
    }

    /// <summary>Keeps the keys of a planned variant in that variant, so that the other designs lack them.</summary>
    private static void Save(ResultFolder folder, string name, string headline, ResolvedScenario advice)
    {
        if (advice.Settings.Compare.Variants is [.. var others, var planned])
        {
            // The advice may have replaced a key, and the deployment already has the values of the flags.
            var kept = planned.Changes.RemoveAll(change => advice[change.Key.Path].Value.Yaml != change.Value.Yaml);
            var variants = Variant.ToValue([.. others, planned with { Changes = kept, Flags = [] }]);
            var ofDeployment =
                from change in kept
                let usual = change.Key.IsAuto ? AutoKeys.Word : change.Key.Default
                select new ScenarioOverride(change.Key.Path, advice[change.Key.Path].Stated?.Yaml ?? usual);
            advice = advice.Changed([.. ofDeployment, new(Variant.Key, variants.Yaml)]);
        }

        PortableScenario.WriteDeployment(folder, name, headline, advice);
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
