using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes.Vanilla;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The selection and order of the figures in a <see cref="ComparisonReport"/>.</summary>
/// <param name="settings">The <c>compare</c> section of the scenario.</param>
/// <param name="edge">
/// The name of the measured edge environment that is compared in addition to the paper's; null if there is none.
/// </param>
/// <param name="runs">The planned runs of the command <c>compare</c>; empty for other commands.</param>
/// <param name="devices">The devices per MEC node at which delays are ranked; null for the most.</param>
internal sealed class ComparisonCharts(
    CompareSettings settings, string? edge, IReadOnlyList<PlannedRun> runs, int? devices)
{
    private readonly Legend _legend = new(settings.Variants);

    /// <summary>
    /// The settings of one of the runs that train a model to measure accuracy; null if there is none.
    /// </summary>
    private readonly ScenarioSettings? _training = runs
        .Where(run => run.Purpose == RunPurpose.Accuracy)
        .Select(run => run.Scenario.Settings)
        .FirstOrDefault();

    private readonly Dictionary<string, string> _schemeOfDesign = runs
        .DistinctBy(run => run.Key.Scheme)
        .ToDictionary(run => run.Key.Scheme, run => run.Scenario.Settings.Scheme);

    /// <summary>
    /// Draws the figures. A figure that fails is recorded in <paramref name="optional"/> and omitted.
    /// </summary>
    /// <param name="table">The rows of the main runs, without what-ifs.</param>
    /// <param name="summary">The summary of the main runs.</param>
    /// <param name="fullSummary">The summary of all runs.</param>
    public Drawn Draw(
        MetricTable table, IReadOnlyList<SummaryRow> summary, IReadOnlyList<SummaryRow> fullSummary,
        OptionalSections optional)
    {
        var pareto = optional.TryBuild("the comparison of incentives", () => ParetoFigures.From(summary, _legend), []);
        var curves = optional.TryBuild("the curves of the schemes", () => DrawCurves(summary), []);
        Figure[] delays = [.. curves.Where(IsDelayFigure)];
        var stages = optional.TryBuild<Figure[]>(
            "the stages of the delay", () => [.. StageFigures.Build(delays, summary, _schemeOfDesign)], []);
        var byTime = optional.TryBuild("accuracy by time", () => DrawAccuracyByTime(curves.Except(delays), table), []);
        var paper =
            optional.TryBuild("accuracy under the paper's conditions", () => DrawPaperAccuracy(fullSummary), []);

        // There may be two groups of delay figures: the first counts only the delays that the paper states, and the
        // last counts every delay. The figures of a group have the same Words.
        Figure[] completeDelays = [.. delays.Where(figure => figure.Words == delays[^1].Words)];
        var added = optional.TryBuild("the time that the chain adds", () => DrawAddedDelays(completeDelays, table), []);

        var city = optional.TryBuild<Figure[]>(
            "the delay in the city",
            () => [.. ComparisonFigures.BuildCity(summary, settings.CityDevices).Select(_legend.Apply)], []);

        // The overview has four panels: accuracy and delay, each in the paper's and in the edge environment. It has
        // room for only one learning task. The delay figure of the paper's environment comes first.
        var hasFourPanels = edge is not null && paper.Length == 1 && byTime.Length == 1 && delays.Length == 2;
        Figure[] overview = [];
        if (hasFourPanels)
        {
            var edgeDelay = city.Concat(added).FirstOrDefault(delays[1]);
            overview = [OverviewFigure.Build(paper[0], paperDelay: delays[0], byTime[0], edgeDelay, _training!)];
        }

        return new Drawn([.. curves, .. city], stages, pareto)
        {
            Overview = [.. overview.Select(NoteStandIn)],
            Further = [.. byTime.Select(NoteStandIn), .. added, .. paper],
        };
    }

    /// <summary>
    /// Returns all figures in page order. The city precedes the other curves. With two environments, the curves of
    /// delay precede those of accuracy.
    /// </summary>
    /// <param name="scores">The bar charts that score each design by its time to reach an accuracy.</param>
    public IReadOnlyList<Figure> Arrange(Drawn drawn, IEnumerable<Figure> scores)
    {
        var curves = drawn.Curves.OrderByDescending(figure => figure.Id == ComparisonFigures.CityId)
            .ThenByDescending(figure => edge is not null && IsDelayFigure(figure));
        var bars = scores.Select(NoteStandIn);
        return [.. drawn.Overview, .. curves, .. drawn.Further, .. bars, .. drawn.Stages, .. drawn.Pareto];
    }

    /// <summary>Draws the figures of episode delay against devices per MEC node.</summary>
    public IReadOnlyList<Figure> DrawDelays(IReadOnlyList<SummaryRow> summary) =>
    [
        .. ComparisonFigures.BuildDelays(summary, edge)
            .Select(figure => _legend.Apply(figure) with { Focus = devices }),
    ];

    /// <summary>Draws accuracy and delay; nothing for incentives, which would need too many curves.</summary>
    private IReadOnlyList<Figure> DrawCurves(IReadOnlyList<SummaryRow> summary)
    {
        var hasIncentives = summary.Any(row => row.GetSweptValue(ParetoFigures.Incentive).Length > 0);
        if (hasIncentives)
        {
            return [];
        }

        var accuracies = ComparisonFigures.BuildAccuracy(summary).Select(_legend.Apply).Select(NoteStandIn);
        return [.. accuracies, .. DrawDelays(summary)];
    }

    private Figure[] DrawAccuracyByTime(IEnumerable<Figure> accuracies, MetricTable table)
    {
        Figure[] byEpisode = [.. accuracies.Select(figure => figure with { Targets = settings.TargetAccuracy })];
        return
        [
            .. byEpisode.Select(figure => TimeFigures.BuildAccuracyByTime(figure, table, panels: byEpisode.Length))
                .OfType<Figure>(), // A figure is null if no episode took time.
        ];
    }

    /// <summary>Draws the time that the chain adds to plain federated learning, for each delay figure.</summary>
    private Figure[] DrawAddedDelays(Figure[] delays, MetricTable table)
    {
        string[] plainSchemes = [VanillaFl.Ideal.Name, VanillaFl.Plain.Name];
        var plainDesigns = _schemeOfDesign.Keys.Where(id => plainSchemes.Contains(_schemeOfDesign[id])).ToHashSet();
        return
        [
            .. delays.Select(figure => TimeFigures.BuildAddedDelay(figure, table, plainDesigns, panels: delays.Length))
                .OfType<Figure>(), // A figure is null unless there are designs both with and without a chain.
        ];
    }

    private Figure[] DrawPaperAccuracy(IReadOnlyList<SummaryRow> fullSummary)
    {
        var figures = ComparisonFigures.BuildAccuracy(
            [.. fullSummary.Where(row => RunPurpose.Of(row) == RunPurpose.PaperAccuracy)]);
        return
        [
            .. figures.Select(figure => _legend.Apply(figure) with
            {
                Id = figure.Rows!.FileName("fig5a-paper", panels: figures.Count),
                Title = figure.Rows.Title("Accuracy by episode, under the paper's conditions", figures.Count),
                Description = $"{figure.Description} Each design uses only its own defence.",

                // The ranking of the schemes skips a figure without Rows and Words.
                Rows = null,
                Words = null,
            }),
        ];
    }

    /// <summary>
    /// Adds a note to the caption if the trained model is only a stand-in, that is, if delays are computed for a model
    /// of another size.
    /// </summary>
    private Figure NoteStandIn(Figure figure)
    {
        if (_training?.World.Learning is not { Parameters: > 0 } learning)
        {
            return figure;
        }

        var trainedCount = (learning with { Parameters = 0, Operations = 0 }).SizeOfModel().ParameterCount;
        var kind = trainedCount < learning.Parameters && learning.Program.IsNone ? "smaller" : "different";
        var size = learning.Parameters.ToString("N0", CultureInfo.InvariantCulture);
        var note = $" Times in {_training.Environment} are for a model of {size} parameters; "
            + $"a {kind} model stands in for it in training.";
        return trainedCount == learning.Parameters ? figure : figure with { Description = figure.Description + note };
    }

    /// <summary>Tells a delay figure, whose x axis is a swept key, from an accuracy figure over episodes.</summary>
    private static bool IsDelayFigure(Figure figure) => figure.Rows!.XKey is not null;

    /// <summary>The figures of a comparison, by kind.</summary>
    /// <param name="Curves">Accuracy by episode and delay by devices, by which the schemes are ranked.</param>
    /// <param name="Stages">The stages of the delay.</param>
    /// <param name="Pareto">The trade-offs between incentives.</param>
    internal sealed record Drawn(
        IReadOnlyList<Figure> Curves, IReadOnlyList<Figure> Stages, IReadOnlyList<Figure> Pareto)
    {
        /// <summary>The figure with four panels; empty if a panel is missing.</summary>
        public IReadOnlyList<Figure> Overview { get; init; } = [];

        /// <summary>
        /// Accuracy by time, the time that the chain adds, and accuracy under the paper's conditions.
        /// </summary>
        public IReadOnlyList<Figure> Further { get; init; } = [];
    }
}
