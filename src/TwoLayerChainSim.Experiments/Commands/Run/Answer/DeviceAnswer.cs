using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Model.Incentives;

namespace TwoLayerChainSim.Experiments.Commands.Run.Answer;

/// <summary>The part of the answer of <c>run</c> that says who works, who is paid and who is kept out.</summary>
internal static class DeviceAnswer
{
    /// <summary>Adds pay and exclusions to the answer on delay and accuracy. Own rules have their verdict.</summary>
    public static ReportContent Extend(ReportContent usual, ObservedPoint? point, MetricTable table)
    {
        if (point is null || point.Settings.HasOwnJudgement || point.Settings.HasOwnAllocation)
        {
            return usual;
        }

        var exclusion = new ExclusionText(point);
        if (point.IsAttackedOnlyBySites() && !point.Run.Scenario.IsChosen("incentive"))
        {
            // The question is about sites, whose caveats need the room.
            return usual.With(StudyFinding.From("reputation", Importance.Detail, exclusion.Describe()));
        }

        var answer = usual.Answer.With(StudyFinding.From("reputation", Importance.Detail, exclusion.DescribeSwitch()));
        answer = answer with { FollowUps = [.. exclusion.ListFollowUps()] };
        string[] told = [answer.Verdict, .. answer.Explanation];
        if (PayDecision.Create(point.Counts) is not { } decision)
        {
            var hint = point.Run.Scenario.IsChosen("incentive") ? exclusion.DescribeSwitch() : string.Empty;
            return usual with { Answer = Retell(answer, [.. told, exclusion.Describe(), hint]) };
        }

        var pay = new PayText(decision, point);
        var hiring = new HiringText(decision, point);

        // The summary has the energy, and gives the attackers' income in place of their exclusion.
        var isSummarised = point.Settings.Incentive == JointIncentive.Entry.Name;
        var verdict = isSummarised ? pay.Summarise(table) : $"{pay.Describe()} {exclusion.Describe()}".TrimEnd();
        string[] effects =
            isSummarised ? [exclusion.Describe(), hiring.Describe()] : [hiring.Describe(), pay.DescribeEnergy()];
        if (point.Status.HasFailed())
        {
            answer = Retell(answer, [.. told, hiring.Describe(), exclusion.Describe()])
                .With(StudyFinding.From("pay", Importance.Detail, pay.Describe(), pay.DescribeEnergy()));
        }
        else if (RunAnswer.HasUrgentOpening(point, table))
        {
            answer = Retell(answer, [$"{answer.Verdict} {verdict}", .. answer.Explanation, .. effects]);
        }
        else
        {
            answer = Retell(answer, [verdict, .. effects, pay.DescribeEqualWork(), .. told]);
        }

        var hasContract = IncentiveCatalog.HasContract(point.Settings.Incentive);
        Figure[] figures = [.. WorkFigure.Draw(decision.Devices, hasContract)];
        answer = AddTables(answer, decision) with
        {
            FigureId = figures.FirstOrDefault()?.Id ?? "earnings",
            FollowUps = [.. hiring.ListFollowUps(), .. answer.FollowUps],
        };
        return (usual with { Answer = answer, Figures = [.. usual.Figures, .. figures] })
            .With(pay.ListEnergyFindings());
    }

    private static StudyAnswer Retell(StudyAnswer answer, string[] sentences) =>
        answer with { Verdict = sentences[0], Explanation = [.. sentences[1..].Where(text => text.Length > 0)] };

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
        if (sections.Count == 0 || answer.Table?.Columns[0].Name != RunAnswer.StageHeading)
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
