using TwoLayerChainSim.Experiments.Commands.Plan.Advice;
using TwoLayerChainSim.Experiments.Commands.Plan.Questions;
using TwoLayerChainSim.Experiments.Reports;
using static TwoLayerChainSim.Experiments.Commands.Plan.Answer.PlanWords;

namespace TwoLayerChainSim.Experiments.Commands.Plan.Answer;

/// <summary>The sentences on the remedies for a missed deadline, and on the headroom of one that is met.</summary>
internal sealed class AdviceText(PlanStudy study, PlanAdvice advice)
{
    public IEnumerable<StudyFinding> ListFindings() =>
    [
        .. StudyFinding.From("remedies", Importance.Detail, DescribeRemedies(), DescribeInsufficientLevers()),
        .. StudyFinding.From("headroom", Importance.Detail, DescribeHeadroom()),
    ];

    /// <summary>Lists the ways to meet a missed deadline, and the deadline that can be met without a change.</summary>
    public string DescribeRemedies()
    {
        if (advice.AchievableSeconds is not { } seconds)
        {
            return DescribeWays();
        }

        var achievable = $"As planned, a deadline of {Number(RoundUp(seconds))} s can be met";
        if (NameOutage(study) is { } outage)
        {
            achievable += $" with {outage}";
        }

        return $"{DescribeWays()} {achievable}.".TrimStart();
    }

    public string DescribeHeadroom()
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

    private static string DescribeLimit(LeverResult limit)
    {
        // The first step of a lever is the largest value that was tried, so the true limit may be higher.
        var words = limit.StepIndex == 0 ? $"{limit.Step.Words} or more" : limit.Step.Words;
        var working = limit.Lever.Name == LeverCatalog.DevicesName ? WorkforceText.Qualify(limit.Samples) : "";
        return MarkEstimate(words + working, limit);
    }

    /// <summary>Rounds a time up to whole seconds, or to two significant digits if it is below 10 s.</summary>
    private static double RoundUp(double seconds)
    {
        var lastDigit = Math.Min(1, Math.Pow(10, Math.Floor(Math.Log10(seconds)) - 1));
        return Math.Ceiling(seconds / lastDigit) * lastDigit;
    }

    private string DescribeWays()
    {
        if (advice.Remedies.IsEmpty)
        {
            return string.Empty;
        }

        var remedies = advice.Recommended;
        if (remedies.Length == 0)
        {
            return "None of the changes that were tried meets the deadline.";
        }

        var list = string.Join("; ", remedies.Select((remedy, i) => $"({i + 1}) {SpellOut(remedy.Step)}"));
        if (remedies[0].Status == LeverStatus.Estimated)
        {
            return $"Likely ways to meet it, not confirmed: {list}.";
        }

        if (remedies.Length == 1)
        {
            return $"A confirmed way to meet it: {SpellOut(remedies[0].Step)}.";
        }

        return $"Confirmed ways to meet it: {list}.";
    }

    /// <summary>Lists the changes that leave episodes too slow even at their strongest.</summary>
    private string DescribeInsufficientLevers()
    {
        string[] changes =
        [
            .. from remedy in advice.Remedies
               let seconds = study.Deadline.Measure(remedy.Samples)
               where remedy.Status == LeverStatus.Insufficient && seconds > study.Deadline.LimitSeconds
               select $"{SpellOut(remedy.Step)} (about {Number(seconds)} s)",
        ];
        return changes.Length == 0 ? string.Empty : $"Not enough: {string.Join("; ", changes)}.";
    }
}
