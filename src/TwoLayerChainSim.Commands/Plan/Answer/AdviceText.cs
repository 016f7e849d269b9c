using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using static TwoLayerChainSim.Commands.Plan.Answer.PlanWords;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>The sentences on a deadline that can be met instead of a missed one, and on headroom.</summary>
internal sealed class AdviceText(PlanStudy study, PlanAdvice advice)
{
    public IEnumerable<StudyFinding> ListFindings() =>
    [
        .. StudyFinding.From("remedies", Importance.Detail, DescribeAchievable()),
        .. StudyFinding.From("headroom", Importance.Detail, DescribeHeadroom()),
    ];

    public static string DescribeLimit(LeverResult limit)
    {
        // The first step of a lever is the largest value that was tried, so the true limit may be higher.
        var words = limit.StepIndex == 0 ? $"{limit.Step.Words} or more" : limit.Step.Words;
        var working = limit.Lever.Name == LeverCatalog.DevicesName ? WorkforceText.Qualify(limit.Samples) : "";
        return MarkEstimate(words + working, limit);
    }

    private string DescribeAchievable()
    {
        if (advice.AchievableSeconds is not { } seconds)
        {
            return string.Empty;
        }

        var duringOutage = NameOutage(study) is { } outage ? $" with {outage}" : string.Empty;
        return $"As planned, a deadline of {Number(RoundUp(seconds))} s can be met{duringOutage}.";
    }

    private string DescribeHeadroom()
    {
        if (advice.Headroom.IsEmpty)
        {
            return string.Empty;
        }

        if (advice.FoundHeadroom.Length == 0)
        {
            return "There is hardly any room to grow.";
        }

        return $"There is room for {string.Join(", or for ", advice.FoundHeadroom.Select(DescribeLimit))}.";
    }

    /// <summary>Rounds a time up to whole seconds, or to two significant digits if it is below 10 s.</summary>
    private static double RoundUp(double seconds)
    {
        var lastDigit = Math.Min(1, Math.Pow(10, Math.Floor(Math.Log10(seconds)) - 1));
        return Math.Ceiling(seconds / lastDigit) * lastDigit;
    }
}
