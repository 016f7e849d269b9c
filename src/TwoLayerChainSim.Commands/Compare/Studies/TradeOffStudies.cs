using TwoLayerChainSim.Commands.Sweep;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Compare.Studies;

/// <summary>The studies that try the designs of <c>compare.trade-off</c> under several conditions.</summary>
internal static class TradeOffStudies
{
    private const string Key = CompareSettings.TradeOffKey;

    /// <summary>The keys with which a user asks about other designs, networks or data than the table has.</summary>
    private static readonly string[] OwnQuestionKeys =
    [
        Variant.Key, CompareSettings.StudiesKey, CompareSettings.DesignsKey, "compare.delay-schemes", "compare.edge",
        ComparisonTerms.EnvironmentKey, "d2d.enabled", "network.wired-rate", "learning.program", "device-rules",

        // Smaller data may not suffice for the size of a column.
        "learning.train-samples", "learning.samples-per-device",
    ];

    /// <summary>Removes a file's table or Fig. 5b if the command line asks a question of its own.</summary>
    public static ResolvedScenario YieldToOptions(ResolvedScenario scenario)
    {
        var hasLostCity = scenario[CityStudy.SitesKey].IsOverride && !CityStudy.IsPlanned(scenario);
        var hasTable = !scenario.Settings.Compare.TradeOff.IsEmpty && scenario[Key].IsFromFile;
        var isOnlyPaper = PaperStudies.IsOnlySubject(scenario);
        var yields = (hasTable || isOnlyPaper) && (hasLostCity
            || (isOnlyPaper && PaperStudies.IsContradictedByOptions(scenario))
            || scenario.Settings.Compare.Incentives.Length > 1
            || (scenario.Settings.Compare.DelayReplications == 0 && (CityStudy.HasOwnDeployment(scenario)
                || scenario["compare.delay-replications"].IsOverride || !scenario.Trains))
            || scenario.Values.Where(value => value.IsOverride && value.SetBy == Setter.User)
                .Any(value => value.Key.Section == "radio" || OwnQuestionKeys.Contains(value.Key.Path)));
        string[] keys = yields ? [Key, CompareSettings.StudiesKey] : [];
        return scenario.Changed(
            keys.Where(key => scenario[key].IsFromFile).Select(key => new ScenarioOverride(key, "{}")));
    }

    public static bool IsColumn(CompareSettings compare, Variant entry) =>
        !compare.TradeOff.IsEmpty && !entry.Sets(CompareSettings.DesignsKey) && !entry.Sets(SweepStudy.AxesKey);

    /// <summary>Creates a column: the deployment of the verdict with the changes of an entry.</summary>
    /// <exception cref="InputException">The entry has a metric that the table cannot show.</exception>
    public static IEnumerable<NamedStudy> Create(
        ResolvedScenario scenario, ComparisonTranslator translator, Variant entry)
    {
        var metric = entry.Changes.FirstOrDefault(change => change.Key.Path == AskedMetrics.Key);
        var trains = metric?.Value.Items is ["accuracy"];
        if (metric is { Value.Items: not ["accuracy" or "delay"] })
        {
            throw new InputException([new ScenarioDiagnostic(
                Severity.Error, metric.Origin, CompareSettings.StudiesKey,
                $"'{entry.Name}' is a column of {Key}, which cannot show its metric",
                "delay, accuracy, or a study with its own designs")]);
        }

        if (trains && !scenario.Trains)
        {
            yield break;
        }

        var overrides = scenario.Settings.Compare.Overrides;
        entry = entry with { Changes = entry.Changes.RemoveAll(change => overrides.Contains(change.Key.Path)) };

        var rows = Axis.FromVariants(scenario, Key)!;
        if (overrides.Contains(ScenarioSettings.ReplicationsKey))
        {
            rows = rows.WithoutChangesOf(ScenarioSettings.ReplicationsKey);
        }

        var point = translator.FindVerdictPoint(trains);
        var changed = ComparisonTerms.ApplyDefence(point.Base.WithVariant(entry));
        var grid = point with
        {
            Base = changed,
            Axes = [rows],
            Replications = changed.Settings.Replications,
            WarmUpEpisodes = point.Replications == 0 ? scenario.Settings.Compare.WarmUp : point.WarmUpEpisodes,
            Purpose = RunPurpose.OfListed(entry.Id),
        };
        yield return new(StudyKind.TradeOff, trains ? Metrics.Accuracy : Metrics.Delay, grid) { Name = entry.Name };
        if (trains)
        {
            grid = grid with
            {
                Base = changed.Changed(new("attacks.malicious-fraction", "0"), new("attacks.malicious-mec-nodes", "0")),
                Purpose = RunPurpose.OfListed($"{entry.Id}.baseline"),
            };
            yield return new(StudyKind.TradeOffBaseline, Metrics.Accuracy, grid) { Name = entry.Name };
        }
    }
}
