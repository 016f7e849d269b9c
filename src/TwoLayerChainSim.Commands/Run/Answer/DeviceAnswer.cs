using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Findings.Failures;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Run.Answer;

/// <summary>The part of the answer of <c>run</c> that says who works, who is paid and who is kept out.</summary>
/// <param name="getMean">Returns the mean of a metric over the runs; null if none measured it.</param>
internal sealed class DeviceAnswer(
    ObservedPoint point, IReadOnlyList<ReplicationResult> results, Func<Metric, double?> getMean)
{
    private readonly ExclusionText _exclusion = new(point);
    private readonly PayDecision? _decision = PayDecision.Create(point.Counts);
    private readonly double? _attackerIncome = getMean(MetricCatalog.Find("income_malicious"));
    private readonly double? _honestIncome = getMean(MetricCatalog.Find("income_honest"));

    /// <summary>True if the pay is a result. That of a design that failed is only a detail.</summary>
    public bool IsPaid => (_decision is not null || point.Settings.HasOwnReward) && !point.Status.HasFailed();

    public bool AreAttackersAsked => point.Counts.Any(run => run.MaliciousDevices > 0) && !point.IsAttackedOnlyBySites()
        && (point.Run.Scenario.IsSet(Flag.Attackers.Key) || point.Settings.HasOwnJudgement);

    private bool HasOwnRules => point.Settings.HasOwnJudgement || point.Settings.HasOwnAllocation;

    /// <summary>A user's selection may pass over a device for any reason, so it shuts nobody out.</summary>
    private bool HasExclusions => _exclusion.IsCounted && !point.Settings.HasOwnJudgement;

    private string Exclusions => point.Settings.HasOwnJudgement ? string.Empty : _exclusion.Summarise();

    /// <summary>Lists what a budget hires, who earns, and who is shut out.</summary>
    public IEnumerable<RunTopic> ListPay()
    {
        RunTopic hiring = new(_decision is null ? string.Empty : new HiringText(_decision, point).Summarise());
        if (!IsPaid)
        {
            return [hiring];
        }

        var groups = new PayGroups(results);
        var table = groups.BuildTable(HasExclusions);
        var pay = groups.Describe();
        if (pay.Length == 0 && _decision is not null)
        {
            pay = new PayText(_decision, point).DescribeBill();
        }

        RunTopic exclusions = new(Exclusions, HasExclusions ? table : null);
        var incomes = point.Attacks.RidesFree || _attackerIncome >= _honestIncome ? DescribeIncomes() : string.Empty;
        return incomes.Length > 0
            ? [hiring, new(incomes, table), exclusions, new(pay, table) { IsAsked = false }]
            : [hiring, new(pay, table), exclusions];
    }

    /// <summary>Says what became of attackers that the user asked for, unless the pay says it.</summary>
    public IEnumerable<RunTopic> ListAttackers()
    {
        if (!AreAttackersAsked || IsPaid)
        {
            return [];
        }

        var honestUsed = getMean(MetricCatalog.Find("honest_used"));
        var attackersUsed = 1 - getMean(MetricCatalog.Find("malicious_kept_out"));
        string FormatUsed(bool isMalicious) =>
            (isMalicious ? attackersUsed : honestUsed) is { } share ? EstimateText.Percent(share) : CurveTable.Missing;
        ImmutableArray<Column<bool>> columns =
        [
            new("Devices", isMalicious => isMalicious ? "Attackers" : "Honest"),
            new("Used per episode", isMalicious => FormatUsed(isMalicious)),
            .. HasExclusions ? _exclusion.ListColumns() : [],
        ];
        var table = attackersUsed is null ? null : ResultTable.Of("answer", string.Empty, columns, [false, true]);
        return [new(Exclusions, table)];
    }

    /// <summary>Adds the details of pay and exclusions. Own rules have theirs from the deployment's answer.</summary>
    public ReportContent Extend(ReportContent usual)
    {
        if (HasOwnRules)
        {
            return usual;
        }

        var isIncentiveChosen = point.Run.Scenario.IsSet("incentive");
        if (point.IsAttackedOnlyBySites() && !isIncentiveChosen)
        {
            return usual.With(StudyFinding.From("reputation", Importance.Detail, _exclusion.Describe()));
        }

        var answer = usual.Answer.With(StudyFinding.From("reputation", Importance.Detail, _exclusion.DescribeSwitch()));
        answer = answer with { FollowUps = [.. _exclusion.ListFollowUps()] };
        if (_decision is null)
        {
            var hint = isIncentiveChosen ? _exclusion.DescribeSwitch() : string.Empty;
            return usual with { Answer = Explain(answer, _exclusion.Describe(), hint) };
        }

        var pay = new PayText(_decision, point);
        var hiring = new HiringText(_decision, point);
        answer = Explain(
            answer, pay.Describe(), DescribeIncomes(), _exclusion.Describe(), hiring.DescribeBudget(),
            pay.DescribeEqualWork());
        var hasContract = IncentiveCatalog.HasContract(point.Settings.Incentive);
        Figure[] figures = [.. WorkFigure.Draw(_decision.Devices, hasContract)];
        answer = AddTables(answer, _decision) with
        {
            FigureId = figures.FirstOrDefault()?.Id ?? "earnings",
            FollowUps = [.. hiring.ListFollowUps(), .. answer.FollowUps],
        };
        var refusals = point.Status.HasFailed() ? CaveatKind.FailedDesign : CaveatKind.LessWork;
        var price = $"compare --incentive none,{point.Settings.Incentive} measures its effect on energy and time.";
        return (usual with { Answer = answer, Figures = [.. usual.Figures, .. figures] })
            .With(Caveat.From(refusals, hiring.DescribeRefusals()))
            .With(StudyFinding.From("energy", Importance.Detail, $"The incentive changes the devices' work; {price}"));
    }

    private static StudyAnswer Explain(StudyAnswer answer, params string[] texts)
    {
        var sentences = texts.SelectMany(Phrases.SplitSentences).Except(Phrases.SplitSentences(answer.Verdict));
        return answer with { Explanation = [.. answer.Explanation.Union(sentences)] };
    }

    private string DescribeIncomes() => (_attackerIncome, _honestIncome) is ({ } attacker, { } honest)
        ? $"An attacker earns {EstimateText.Significant(attacker, digits: 2)} tokens per episode, and an honest device "
            + $"{EstimateText.Significant(honest, digits: 2)}."
        : string.Empty;

    /// <summary>Lets a table of pay replace that of the stages. The tables that are left become sections.</summary>
    /// <remarks>A table of faults or tasks stays, because the user asked for those too.</remarks>
    private static StudyAnswer AddTables(StudyAnswer answer, PayDecision decision)
    {
        List<StudyAnswer> sections =
        [
            new("Each type takes an item; type 1 has the worst record.", PayTables.BuildTypes(decision))
            {
                Question = "What does the contract offer?",
            },
            new("A device trains on its samples, for a price per minute.", PayTables.BuildDevices(decision))
            {
                Question = "What does each device contribute?",
            },
        ];
        sections.RemoveAll(section => section.Table is null);
        if (sections.Count == 0 || answer.Table?.Columns[0].Name != StageText.Heading)
        {
            return answer with { Sections = [.. answer.Sections, .. sections] };
        }

        var stages = new StudyAnswer("The agreed frequencies set the time for training.", answer.Table)
        {
            Question = "How long does each stage take?",
        };
        return answer with { Table = sections[0].Table, Sections = [.. answer.Sections, .. sections[1..], stages] };
    }
}
