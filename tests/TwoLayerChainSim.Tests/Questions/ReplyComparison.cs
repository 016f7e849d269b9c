namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The assertions that another command stored and measured the same as <c>run</c>.</summary>
internal static class ReplyComparison
{
    public static void AssertSameKeys(CommandReply run, CommandReply other, string? except = null)
    {
        string[] differences =
        [
            .. run.Keys.ListDifferences(other.Keys).Where(key => key != except)
                .Select(key => $"{key} is {other.Keys[key]} instead of {run.Keys[key]}"),
        ];
        Assert.True(differences is [], $"{string.Join(", ", differences)} of {run.Command}: {other}");
    }

    /// <param name="cells">The cells that select the other command's rows of metrics.csv.</param>
    public static void AssertSameResults(CommandReply run, CommandReply other, params (string, string)[] cells)
    {
        AssertSame(run, other, "delay", other.Measure("delay", cells));
        if (run.Keys["learning.mode"] == "real")
        {
            AssertSame(run, other, "accuracy", other.Measure("accuracy", cells));
        }
    }

    /// <summary>A command that needs only times still trains where the update check can change them.</summary>
    public static void AssertSameDelay(
        RandomQuestion question, Func<RandomQuestion, CommandReply> run, CommandReply other, double delay)
    {
        var untrained = run(question.Timed);
        var isUntrained = Math.Abs(untrained.Measure("delay") - delay) <= 1e-6 * delay;
        AssertSame(isUntrained ? untrained : run(question), other, "delay", delay);
    }

    public static void AssertSame(CommandReply run, CommandReply other, string metric, double value)
    {
        var expected = run.Measure(metric);
        Assert.True(
            Math.Abs(value - expected) <= 1e-6 * expected,
            $"{metric} is {value} instead of {expected} of {run.Command}: {other}");
    }
}
