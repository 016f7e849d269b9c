using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Findings.Failures;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Sections;
using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.Episodes.Collection;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Run.Answer;

/// <summary>The answer of the command <c>run</c>: first what was asked, then the accuracy and the episode.</summary>
internal sealed class RunAnswer(
    MetricTable table, ObservedPoint point, IReadOnlyList<ReplicationResult> results, RunMeans means, Legend legend)
{
    private const int AmountsPerSentence = 3;

    private readonly string _label = legend.Label(point.Run.Key.Scheme);
    private readonly Metric[] _asked = AskedMetrics.ListOpening(point.Run.Scenario);
    private readonly (ResultTable Table, string Stalls)? _timeline = FaultTimeline.Build(point, means);
    private readonly OutageAnswer _outages = new(point);

    private StageText Stages => field ??= new(GetMean);

    private DeviceAnswer Devices => field ??= new(point, results, GetMean);

    private RunTopic[] Topics => field ??= [.. ListTopics()];

    /// <summary>The final score; null after a partial stop, whose text has that of the shards that went on.</summary>
    private double? Score => point.HasStoppedPartly() ? null : GetMean(table.Score.Metric);

    private bool LacksLedger => _asked.Any(AskedMetrics.NeedsLedger) && !(GetMean(Metrics.LedgerBytes) > 0);

    private Metric[] Possible => [.. _asked.Where(metric => !(LacksLedger && AskedMetrics.NeedsLedger(metric)))];

    private Metric[] Amounts => [.. Possible.Where(metric => AmountText.IsAmount(metric) && IsMeasured(metric))];

    /// <summary>Builds the answer; without a verdict if no run measured a delay.</summary>
    /// <param name="addDeployment">Adds the parts that <c>compare</c> has too, such as the results per task.</param>
    public ReportContent Build(Func<StudyAnswer?, ReportContent> addDeployment, DeploymentLoads? loads)
    {
        if (!IsMeasured(Metrics.Delay))
        {
            return addDeployment(null);
        }

        var answer = RunTopic.Join(Topics);
        var totals = Amounts.Select(metric => $"{FormatTotal(metric)} of {PlainNames.NameMetric(metric)}");
        string[] explanation =
        [
            .. answer.Explanation,
            point.Status.HasFailed() ? string.Empty : DescribeFinalScore(),
            Amounts.Length == 0 ? string.Empty : $"{AmountText.Period} need {Phrases.Join(totals)}.",
            .. AmountRate.Describe(Amounts, new([point.Run], [.. table.Rows]), _ => _label, place: string.Empty),
            .. _outages.ListDetails(),
            loads?.DescribeBusiestLink() ?? string.Empty,
        ];
        var scope = AmountText.DescribeScope(_asked.Where(metric => GetMean(metric) > 0));
        var content = Devices.Extend(addDeployment(answer with
        {
            Table = _timeline?.Table ?? Stages.BuildTable(GetValues(Metrics.Delay).Length),
            Explanation = explanation,
            Findings =
            [
                .. Caveat.From(CaveatKind.LateUpdates, DescribeCollection()),
                .. StudyFinding.FromSetting("design", NameDesign(answer.Verdict)),
                .. StudyFinding.From("amounts", Importance.Setup, string.Join(' ', scope)),
            ],
        }));
        return content with { Answer = RunTopic.AddNotes(content.Answer, Topics, point) };
    }

    /// <summary>Lists the results, the most urgent first.</summary>
    private IEnumerable<RunTopic> ListTopics()
    {
        // The accuracy does not reveal a backdoor, so a successful one comes first.
        var success = GetMean(Metrics.BackdoorSuccess);
        var clean = point.Counts.Select(run => run.Backdoor?.FinalCleanSuccess ?? 0).DefaultIfEmpty().Average();
        var isBackdoored = success - clean > point.Settings.Stress.MaxBackdoorSuccess;
        var marked = $"{EstimateText.Percent(success ?? 0)} of the marked images";
        var targets = SchemeScores.DescribeAsked(point.Run.Scenario, SchemeScores.Compute(table, legend));
        var isTimeAsked = AskedMetrics.List(point.Run.Scenario).Contains(Metrics.Delay);
        RunTopic[] asked =
        [
            new(DescribeDivergence()),
            new(isBackdoored ? $"The backdoor succeeds on {marked}." : string.Empty),
            .. targets.Select(text => new RunTopic(text)),
            new(isTimeAsked ? DescribeEpisode(namesDesign: true) : string.Empty),
            .. ListMetrics(),
            new(DescribeLoad()),
            _timeline is var (episodes, stalls) ? new(stalls, Shorten(episodes)) : new(string.Empty),
            .. _outages.ListResults().Select(text => new RunTopic(text)),
            .. Devices.ListPay(),
        ];
        var accuracy = _asked.Contains(table.Score.Metric) ? string.Empty : DescribeAccuracy();
        RunTopic[] learning =
        [
            new(accuracy) { IsAsked = targets.Any() || (Devices.AreAttackersAsked && !Devices.IsPaid) },
            new(DescribeRecall()),
            new(success is null || isBackdoored ? string.Empty : $"The attackers' label is given to {marked}."),
            .. Devices.ListAttackers(),
            new(LateAttackText.Describe([point], results, table.Score)),
        ];
        var followsName = accuracy.StartsWith(_label, StringComparison.Ordinal);
        var time = isTimeAsked ? string.Empty : DescribeEpisode(namesDesign: !followsName);
        return [.. asked, .. learning, new(time, Stages.BuildBriefTable()) { IsAsked = false }];
    }

    /// <summary>Prepares the table of the episodes for the short answer, whose setting may count fewer.</summary>
    private ResultTable Shorten(ResultTable episodes) => episodes with
    {
        Title = string.Empty,
        Note = point.Counts.Any(run => run.AddedEpisodes is [_, ..])
            ? $"Runs go on after episode {point.Settings.Episodes} to measure the load."
            : string.Empty,
    };

    /// <summary>Says in how many runs a chain diverged; empty if none did.</summary>
    /// <remarks>A design's status ignores local chains and a minority of runs, and episodes go on regardless.</remarks>
    private string DescribeDivergence()
    {
        var finished = results.Where(result => result.IsFinished).ToArray();
        var diverged = finished.Select(run => run.Ledgers.Where(one => one.Kind == VerdictKind.Diverged).ToArray())
            .Where(ledgers => ledgers.Length > 0).ToArray();
        if (diverged.Length == 0)
        {
            return string.Empty;
        }

        var chain = diverged.All(ledgers => ledgers.All(LedgerVerdicts.IsLocal)) ? "A local chain" : "A chain";
        var runs = finished.Length == 1 ? string.Empty : $" in {diverged.Length} of {finished.Length} runs";
        return $"{chain} of {_label} diverged{runs}.";
    }

    private string DescribeEpisode(bool namesDesign) => point.Status == DesignStatus.Stopped
        ? string.Empty
        : Stages.Describe(namesDesign ? $"An episode of {_label}" : "An episode");

    /// <summary>Names the design and its incentive for the setting; empty if the headline says it all.</summary>
    private string NameDesign(string headline)
    {
        if (SetupText.NameIncentive(point) is { } incentive)
        {
            return $"{_label} pays by {incentive}.";
        }

        var isNamed = headline.Contains(_label, StringComparison.Ordinal) || point.Status.HasFailed();
        return isNamed ? string.Empty : $"The design is {_label}.";
    }

    private string DescribeAccuracy()
    {
        // The headline has room for the episode or for the recall of an attacked class, which matters more.
        var when = DescribeRecall().Length == 0 ? $" after {CountEpisodes()}" : string.Empty;
        return Score is null || point.Status.HasFailed()
            ? DescribeFinalScore()
            : $"{_label} reaches {table.Score.WithArticle} of {Score:0.00}{when}.";
    }

    private string DescribeFinalScore() => Score is { } score
        ? $"The final {table.Score.Name} is {EstimateText.Significant(score, digits: 3)}, after {CountEpisodes()}."
        : string.Empty;

    private string CountEpisodes() => Phrases.Count([table.Rows.Max(row => row.Measurement.Episode) ?? 0], "episode");

    private string DescribeRecall() => TargetedRecall.Find(point) is { } target && GetMean(target.Metric) is { } recall
        ? $"The attacked {target.Class} has a recall of {recall:0.00}."
        : string.Empty;

    private string DescribeLoad()
    {
        var world = point.Settings.World;
        var isOverloaded = point.Counts.Any(run => run.Transactions is { IsOverloaded: true });
        return isOverloaded && world.Transactions.Total > 0 && point.Status != DesignStatus.Stopped
            ? $"{_label} cannot carry {TransactionText.FormatRate(world.Transactions.Total)} transactions/s."
            : TransactionText.DescribeCarried(world, point.Counts.Select(run => run.Transactions));
    }

    /// <summary>Gives the metrics of <c>--metric</c>, or says why one is missing.</summary>
    private IEnumerable<RunTopic> ListMetrics()
    {
        Metric[] backhaul = Amounts.Contains(Metrics.BytesTotal) ? [Metrics.BytesBetweenSites] : [];
        var amounts = Amounts.Length == 0 ? null : ResultTable.Of<Metric>(
            "answer",
            string.Empty,
            [
                new("Amount", metric => Phrases.Capitalise(PlainNames.NameMetric(metric))),
                new("Per episode", metric => Format(metric)),
                new($"Per {AmountText.Period}", metric => FormatTotal(metric)),
            ],
            Amounts.Union(backhaul));
        foreach (var some in Amounts.Chunk(AmountsPerSentence))
        {
            var each = some.Select(metric => $"{Format(metric)} of {PlainNames.NameMetric(metric)}");
            yield return new($"{_label} needs {Phrases.Join(each)} per episode.", amounts);
        }

        foreach (var metric in Possible.Except(Amounts))
        {
            yield return new(IsMeasured(metric)
                ? $"{Phrases.Capitalise(PlainNames.NameSummary(metric))}: {Format(metric)}."
                : MetricNeeds.DescribeMissing(metric));
        }

        yield return new(LacksLedger ? AmountText.DescribeMissingLedger([_label]) : string.Empty);
    }

    private string? Format(Metric metric) => ReadableUnit.Format(GetMean(metric), metric.Unit);

    private string FormatTotal(Metric metric) => AmountText.FormatTotal(GetMean(metric)!.Value, metric);

    /// <summary>
    /// Describes the price of not waiting for all devices: whose updates are used, and how many episodes are abandoned.
    /// It is empty unless the scenario sets a key of the section <c>collection</c>.
    /// </summary>
    private string DescribeCollection()
    {
        var sentences = new List<string>();

        var usedSharesBySpeed = CollectionMetrics.UsedBySpeed.Select(GetMean).ToArray();
        if (usedSharesBySpeed is [double slowest, double middle, double fastest])
        {
            sentences.Add($"An episode uses {EstimateText.Percent(slowest)} of the slowest third of the devices, "
                + $"{EstimateText.Percent(middle)} of the middle and {EstimateText.Percent(fastest)} of the fastest.");
        }

        if (GetMean(CollectionMetrics.MaliciousShare) is > 0 and var maliciousShare)
        {
            sentences.Add($"Attackers supply {EstimateText.Percent(maliciousShare)} of the used updates.");
        }

        if (GetMean(CollectionMetrics.Abandoned) is > 0 and var abandonedShare)
        {
            sentences.Add($"{EstimateText.Percent(abandonedShare)} of the episodes are abandoned for too few updates.");
        }

        return string.Join(' ', sentences);
    }

    private bool IsMeasured(Metric metric) => GetMean(metric) is not null;

    private double? GetMean(Metric metric) => GetValues(metric).Cast<double?>().Average();

    /// <summary>Returns a metric's value in each run that measured it.</summary>
    private double[] GetValues(Metric metric) =>
        [.. table.GetRows(metric).GroupBy(row => row.Run).Select(run => Swept.GetValue(run, metric)).OfType<double>()];
}
