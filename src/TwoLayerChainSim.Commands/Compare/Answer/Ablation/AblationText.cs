using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Commands.Compare.Studies;

namespace TwoLayerChainSim.Commands.Compare.Answer.Ablation;

/// <summary>The sentences of an ablation on one metric.</summary>
internal sealed class AblationText(AblationStudy study, AblationDecision decision)
{
    private Variant Subject => study.Subject;

    private bool IsDelay => decision.Metric == Metrics.Delay;

    private string MetricName => PlainNames.NameMetric(decision.Metric);

    private DesignStatus Status => decision.Find(Subject)!.Status;

    private bool IsVoided => Status.HasFailed() && MetricRanking.IsVoidedByFailure(decision.Metric);

    private string InMetric => IsDelay ? string.Empty : $" in {MetricName}";

    /// <summary>Compares the variant with its base, and names the key that matters most.</summary>
    public string DescribeGain()
    {
        if (IsVoided)
        {
            return $"{Subject.Name} has no gain in {MetricName} to take apart: {Status.ToWords()}.";
        }

        if (decision.Gain == Standing.Unconfirmed && decision.HasGain)
        {
            var doubt = Phrases.DescribeDoubt(decision.Find(Subject)!.Values.Count, "that gain");
            var main = study.Keys.MaxBy(decision.FindLostShare)!;
            var cause = decision.FindLostShare(main) > 0.5 ? $", mostly by {main.Name}" : string.Empty;
            return $"{Subject.Name} {Lead(Subject, study.Base)} {study.Base.Name}{cause}, but {doubt}.";
        }

        var comparison = Compare(study.Base);
        if (decision.Gain == Standing.Better && decision.Helpful is [var most, ..])
        {
            var share = decision.FindLostShare(most)!.Value;
            var part = share >= 0.995 ? "all" : RatioText.FormatShare(share);
            return $"{comparison}; {part} of that gain needs {most.Name}.";
        }

        if (decision.Gain == Standing.Better)
        {
            return $"{comparison}, but no single key is confirmed to give that gain.";
        }

        if (decision.Harmful is [var worst, ..])
        {
            return $"{comparison}; {worst.Name} costs the most.";
        }

        return decision.Helpful is [var best, ..] ? $"{comparison}; {best.Name} helps the most." : $"{comparison}.";
    }

    /// <summary>Says whether the best rival catches up with the variant's keys; empty without a rival.</summary>
    public string DescribeRival()
    {
        if (IsVoided || decision.BestRival is not { } rival)
        {
            return string.Empty;
        }

        var (name, status) = (rival.Plain.Name, decision.Find(rival.Equipped)!.Status);
        if (rival.Given.Length == 0)
        {
            return $"{Compare(rival.Plain)}, which none of the keys changes.";
        }

        var keys = rival.Given switch
        {
            [var only] => only,
            _ when rival.Given.Length == study.Keys.Length => "the same keys",
            _ => $"{rival.Given.Length} of the keys",
        };
        var (before, after) = (decision.Judge(rival.Plain), decision.Judge(rival.Equipped));
        var wasBehind = before == Standing.Better;
        if (before == Standing.Worse && !decision.Find(rival.Plain)!.Status.HasFailed())
        {
            return $"{name} {Lead(rival.Plain, Subject)} {Subject.Name} even without the keys.";
        }

        return after switch
        {
            _ when status.HasFailed() => $"With {keys}, {name} does not catch up: {status.ToWords()}.",
            Standing.Worse when wasBehind =>
                $"With {keys}, {name} overtakes it, and {Lead(rival.Equipped, Subject)} {Subject.Name}.",
            Standing.Worse => $"With {keys}, {name} {Lead(rival.Equipped, Subject)} {Subject.Name}.",
            Standing.Better => $"Even with {keys}, {name} stays behind{InMetric}.",
            Standing.Unconfirmed when decision.FindLeader(rival.Equipped) is { } leader =>
                $"With {keys}, {name} is {(leader == Subject.Id ? "behind" : "ahead")}{InMetric}, but that is not "
                    + "confirmed; add --replications.",
            Standing.Unconfirmed => $"With {keys}, {name} is too close to tell{InMetric}.",
            Standing.Same when wasBehind => $"With {keys}, {name} catches up{InMetric}.",
            Standing.Same => $"With {keys}, {name} equals {Subject.Name}{InMetric}.",
            _ => $"{Compare(rival.Equipped)}.",
        };
    }

    /// <summary>Returns a sentence without its full stop, which ends with a design's name.</summary>
    private string Compare(Variant other) => decision.Judge(other) switch
    {
        Standing.Better => $"{Subject.Name} {Lead(Subject, other)} {other.Name}",
        Standing.Worse => $"{Subject.Name} {Trail(other)} {other.Name}",
        Standing.Same when IsDelay => $"{Subject.Name} is as fast as {other.Name}",
        Standing.Same => $"{Subject.Name} has the same {MetricName} as {other.Name}",
        Standing.Unconfirmed =>
            $"The runs confirm no difference in {MetricName} between {Subject.Name} and {other.Name}",
        _ => $"The {MetricName} of {Subject.Name} does not compare with that of {other.Name}",
    };

    /// <summary>Returns the words between the better design and the other, such as "is 12 % faster than".</summary>
    private string Lead(Variant better, Variant worse) => IsDelay
        ? $"is {RatioText.Compare(GetMean(worse) / GetMean(better), ("as fast as", "faster than", "slower than"))}"
        : Differ(better, worse);

    private string Trail(Variant better) => IsDelay
        ? $"takes {RatioText.Compare(GetMean(Subject) / GetMean(better), ("as long as", "longer than", "less than"))}"
        : Differ(Subject, better);

    private string Differ(Variant design, Variant other)
    {
        var (own, theirs) = (GetMean(design), GetMean(other));
        var direction = $"{(own > theirs ? "more" : "less")} {MetricName} than";
        if (decision.Metric.IsShare)
        {
            return $"has {RatioText.FormatPoints(Math.Abs(own - theirs))} {direction}";
        }

        return own > 0 && theirs > 0
            ? $"has {RatioText.Compare(own / theirs, ($"as much {MetricName} as", direction, direction))}"
            : $"has {direction}";
    }

    private double GetMean(Variant design) => decision.Find(design)!.Mean;
}
