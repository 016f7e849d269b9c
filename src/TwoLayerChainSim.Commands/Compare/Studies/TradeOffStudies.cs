using TwoLayerChainSim.Commands.Sweep;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Compare.Studies;

/// <summary>The studies that try the designs of <c>compare.trade-off</c> under several conditions.</summary>
internal static class TradeOffStudies
{
    private const string Key = CompareSettings.TradeOffKey;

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
        var changed = point.Base.WithVariant(entry);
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
