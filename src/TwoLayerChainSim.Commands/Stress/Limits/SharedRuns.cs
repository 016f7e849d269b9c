using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Stress.Limits;

/// <summary>How well a run of one robust design stands for the same run of the next.</summary>
internal enum RunLikeness
{
    /// <summary>Reputations or a chain may have decided its outcome.</summary>
    None,

    /// <summary>Reputations kept only honest devices out, and the model stayed far from a break.</summary>
    Close,

    /// <summary>Only the update check and the medians acted, so the models are the same.</summary>
    Exact,
}

/// <summary>The rules by which the robust designs share their runs with malicious devices.</summary>
/// <remarks>
/// Each design follows the one before it. Two-layer leads, because it has everything that the others have, and also
/// reputations and local chains. An attack that hurts only those is therefore always tried on them.
/// </remarks>
internal static class SharedRuns
{
    private static readonly string[] Order = [.. BuiltInVariants.RobustChains, BuiltInVariants.CentralRobustId];
    private static readonly Metric ExcludedAttackers = MetricCatalog.Find("excluded_malicious");
    private static readonly Metric ExcludedHonest = MetricCatalog.Find("excluded_honest");

    /// <summary>Returns the questions in their order, with a guide for each that can follow another.</summary>
    public static IEnumerable<LimitQuestion> AddGuides(LimitQuestion[] questions)
    {
        var guided = new Dictionary<LimitQuestion, LimitQuestion>();
        LimitQuestion? previous = null;
        foreach (var question in questions.Where(CanShare).OrderBy(one => Array.IndexOf(Order, one.Design)))
        {
            var hasSameCheck = previous?.System.Settings.Check == question.System.Settings.Check;
            previous = guided[question] = question with { Guide = hasSameCheck ? previous : null };
        }

        return questions.Select(question => guided.GetValueOrDefault(question, question));
    }

    public static RunLikeness Classify(ReplicationResult run, ReplicationResult unattacked, bool isFarFromBreak)
    {
        ReplicationResult[] pair = [run, unattacked];
        var excluded = pair.SelectMany(one => one.Measurements)
            .Where(one => (one.Metric == ExcludedAttackers || one.Metric == ExcludedHonest) && one.Value > 0)
            .Select(one => one.Metric).ToHashSet();
        var haveChainsHeld =
            pair.SelectMany(one => one.Ledgers).All(ledger => ledger is { Problem: null, Stalls: 0 });
        if (!haveChainsHeld || excluded.Contains(ExcludedAttackers))
        {
            return RunLikeness.None;
        }

        if (excluded.Count == 0)
        {
            return RunLikeness.Exact;
        }

        return isFarFromBreak ? RunLikeness.Close : RunLikeness.None;
    }

    /// <remarks>A user's variant may have the name of a robust design, and sites attack each differently.</remarks>
    private static bool CanShare(LimitQuestion question) =>
        question is { Kind: LimitKind.DevicesModel, Given.Sites: 0 }
        && question.System.Settings is { IsBuiltIn: true, Compare.Variants.IsEmpty: true }
        && Order.Contains(question.Design);
}
