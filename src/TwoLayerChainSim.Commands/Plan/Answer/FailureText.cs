using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Results;
using static TwoLayerChainSim.Answers.Formatting.EstimateText;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>The sentences on a plan's <see cref="WorstFailures"/>.</summary>
internal static class FailureText
{
    /// <summary>The slowdown from which a factor is clearer than a percentage.</summary>
    private const double MinFactor = 2;

    public static string Describe(WorstFailures? failures)
    {
        if (failures is not var (link, site, busiest, _))
        {
            return string.Empty;
        }

        string Explain(FailureEffect effect) => DescribeEffect(effect, failures.IntactSeconds);
        var ofLink = link.IsHarmless ? "No single cut link slows an episode or cuts a device off. " : string.Empty;
        if (!link.IsHarmless && busiest.Failure.Name != link.Failure.Name)
        {
            ofLink = $"Losing the busiest link, {busiest.Failure.Name}, {Explain(busiest)}. ";
        }

        var ofSite = site.IsHarmless
            ? "No single lost site slows an episode or cuts a device off, even if it forwards no traffic"
            : $"Worst site, if it forwards no traffic either: {site.Failure.Name}, which {Explain(site)}";
        return $"{ofLink}{ofSite}. Run {RecommendedScenario.LinkFileName} or {RecommendedScenario.SiteFileName}.";
    }

    /// <summary>Warns of the link whose loss does the most harm; empty if none does any.</summary>
    public static string DescribeWorstLink(WorstFailures? failures) => failures?.Link is { IsHarmless: false } link
        ? $"Worst link to lose: {link.Failure.Name}, which {DescribeEffect(link, failures.IntactSeconds)}."
        : string.Empty;

    /// <summary>Warns of a stall that the division into shards may have made possible.</summary>
    public static string DescribeStall(PlanResult result) =>
        result is { Chosen.Shards: > 1, Failures: { } failures } && (failures.Link.Stalls || failures.Site.Stalls)
            ? "One failure stalls this plan. Fewer shards tolerate more failed sites; try them with --shards."
            : string.Empty;

    public static string DescribeMethod(WorstFailures? failures) => failures is null
        ? string.Empty
        : $"Loads, bridges and cut vertices gave {failures.Tried} failures to simulate, each in one replication. "
            + "A stall ranks first, then the time per used update. With mec-down alone, a site still forwards traffic.";

    private static string DescribeEffect(FailureEffect effect, double intactSeconds)
    {
        if (effect.IsHarmless)
        {
            return effect.Slowdown * FailureEffect.MinSlowdown < 1
                ? $"makes episodes {Percent(1 - effect.Slowdown)} shorter, because routes ignore rates"
                : "costs no time";
        }

        var devices = $"cuts off {Phrases.Count([effect.DevicesCutOff], "device")}";
        var hasCutOff = effect.DevicesCutOff > 0;
        if (effect.Stalls)
        {
            return hasCutOff ? $"{devices} and stalls learning" : "stalls learning";
        }

        if (effect.Overload is { } load)
        {
            var overload = $"lets the chain commit only {TransactionText.FormatRate(load.Committed)} transactions/s";
            return hasCutOff ? $"{devices} and {overload}" : overload;
        }

        var seconds = WithUnit(effect.Slowdown * intactSeconds, "s", digits: 2);
        if (effect.Slowdown < FailureEffect.MinSlowdown)
        {
            return $"{devices} ({seconds} per episode)";
        }

        var growth = effect.Slowdown < MinFactor
            ? $"{Percent(effect.Slowdown - 1)} longer"
            : $"{Significant(effect.Slowdown, digits: 2)} times as long";
        var delay = $"makes episodes {growth} ({seconds})";
        return hasCutOff ? $"{devices} and {delay}" : delay;
    }
}
