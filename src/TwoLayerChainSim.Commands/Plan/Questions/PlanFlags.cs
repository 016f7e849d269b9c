using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The flags for which <c>plan</c> has keys of its own.</summary>
internal static class PlanFlags
{
    public const string BackhaulKey = "backbone.rate";

    private const string VaryKey = "plan.vary";

    /// <summary>The search takes the first of equally priced candidates, so these rates need no price.</summary>
    private const string LeastBackhaul = $"['{BackhaulKey}="
        + "1 Mbit/s,2 Mbit/s,5 Mbit/s,10 Mbit/s,20 Mbit/s,50 Mbit/s,100 Mbit/s,200 Mbit/s,500 Mbit/s,"
        + "1 Gbit/s,2 Gbit/s,5 Gbit/s,10 Gbit/s,20 Gbit/s,50 Gbit/s,100 Gbit/s']";

    /// <summary>Moves the lists of deadlines and sizes, and the search for a backhaul, to their keys.</summary>
    public static Question MoveToKeys(Question question)
    {
        var seeksBackhaul = SeeksLeastBackhaul(question);
        question = PlanGrowth.MoveToKey(question.SplitDeadlines());
        if (!seeksBackhaul)
        {
            return question;
        }

        return question.Sets(VaryKey)
            ? throw new InputException($"{Flag.Backhaul.Option} and --set {VaryKey} set the same key; keep one")
            : question.Without(Flag.Backhaul.Key).With(Flag.Backhaul.Set(LeastBackhaul) with { Key = VaryKey });
    }

    /// <summary>Returns whether a question whose flags were moved asks for the least backhaul.</summary>
    public static bool VariesBackhaul(Question question) =>
        question.Keys.Any(key => key.Key == VaryKey && key.Option == Flag.Backhaul.Option);

    /// <exception cref="InputException">The flag's value is neither "least" nor a rate.</exception>
    private static bool SeeksLeastBackhaul(Question question)
    {
        if (!question.Flags.TryGetValue(Flag.Backhaul, out var text))
        {
            return false;
        }

        var rate = Spelling.MatchCase(text, ["least"]);
        if (rate != "least" && !char.IsAsciiDigit(rate.FirstOrDefault()))
        {
            throw Question.Reject(Flag.Backhaul, rate, "least, or a rate such as 100Mbit/s");
        }

        return rate == "least";
    }
}
