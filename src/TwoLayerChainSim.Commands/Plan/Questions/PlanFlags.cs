using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The flags for which <c>plan</c> has keys of its own.</summary>
internal static class PlanFlags
{
    /// <summary>The search takes the first of equally priced candidates, so these rates need no price.</summary>
    private const string LeastBackhaul = "['backbone.rate="
        + "1 Mbit/s,2 Mbit/s,5 Mbit/s,10 Mbit/s,20 Mbit/s,50 Mbit/s,100 Mbit/s,200 Mbit/s,500 Mbit/s,"
        + "1 Gbit/s,2 Gbit/s,5 Gbit/s,10 Gbit/s,20 Gbit/s,50 Gbit/s,100 Gbit/s']";

    /// <summary>Adds the keys of the section <c>plan</c> that record the flags.</summary>
    public static Question MoveToKeys(Question question)
    {
        var seeksBackhaul = SeeksLeastBackhaul(question);
        question = question.SplitDeadlines();
        List<ScenarioOverride> keys = [.. question.Keys];
        Add(Flag.Sites, "plan.sites", question.Sites);
        Add(Flag.Devices, "plan.devices", question.Devices.Cast<int?>().FirstOrDefault());
        var sizeFlag = question.Has(Flag.ModelSize) ? Flag.ModelSize : Flag.Parameters;
        Add(sizeFlag, "plan.model-size", FindModelSize(question));
        if (seeksBackhaul)
        {
            Add(Flag.Backhaul, "plan.vary", LeastBackhaul);
            question = question with { Flags = question.Flags.Remove(Flag.Backhaul) };
        }

        Add(Flag.Tasks, Flag.Tasks.Key, question.Tasks);
        if (question.Has(Flag.Compromised))
        {
            Add(Flag.Compromised, CompromisedSites.Key, 0);
        }

        return question with { Keys = [.. keys] };

        void Add(Flag flag, string key, object? value)
        {
            if (value is null)
            {
                return;
            }

            if (question.Sets(key))
            {
                throw new InputException($"{flag.Option} and --set {key} set the same key; keep one");
            }

            keys.Add(flag.Set(value) with { Key = key });
        }
    }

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

    /// <summary>Returns a single size as the user wrote it, or else the parameters in bits; null for neither.</summary>
    private static string? FindModelSize(Question question)
    {
        if (question.Has(Flag.ModelSize) && question.TaskSizes.Length == 1)
        {
            return question.Flags[Flag.ModelSize];
        }

        return question.Parameters is { } count ? $"{ChainOptions.ModelBits(count)} bit" : null;
    }
}
