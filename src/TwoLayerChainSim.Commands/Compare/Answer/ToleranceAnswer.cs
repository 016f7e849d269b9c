using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Compare.Studies;
using static System.FormattableString;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>The sentences of a comparison on how many validators tolerate malicious ones.</summary>
/// <param name="malicious">The number of malicious validators; 0 if the scenario does not ask.</param>
internal sealed class ToleranceAnswer(MetricTable table, IReadOnlyList<PlannedRun> runs, int malicious)
{
    /// <summary>States the bound of each protocol, and what the trials of <see cref="ToleranceStudy"/> found.</summary>
    public IEnumerable<string> Describe() => malicious == 0
        ? []
        : ToleranceStudy.ListChains(runs).Select(chain => DescribeBound(chain) + DescribeTrials(chain))
            .DefaultIfEmpty($"No design has a committee of sites, so {ToleranceStudy.Key} has no effect.");

    private string DescribeBound(ValidatedChain chain)
    {
        var attackers = Phrases.Count([malicious], "malicious member");
        if (chain.CountNeeded(malicious) is not { } needed)
        {
            return $"With {chain.Protocol.Name}, no number of voters tolerates {attackers}.";
        }

        var own = chain.Validators < needed
            ? $"but the chain has only {chain.Validators}"
            : $"and the chain's {chain.Validators} tolerate {chain.CountTolerated(chain.Validators)}";
        return $"With {chain.Protocol.Name}, {needed} voters tolerate {attackers}, {own}.";
    }

    private string DescribeTrials(ValidatedChain chain)
    {
        var worstBySize = (
            from row in table.GetRows(TrialMetrics.FailureProbability)
            join run in runs on row.Run equals run.Key
            where run.Scenario.Settings.Schemes.TwoLayer.Gmuc.Consensus == chain.Protocol.Name
            group (Trials: run.Trials!, Failed: row.Measurement.Value) by run.Trials!.Members into size
            orderby size.Key
            select size.MaxBy(point => point.Failed)).ToArray();
        if (worstBySize.Length == 0)
        {
            return string.Empty;
        }

        var safeSizes = worstBySize.Where(point => point.Failed == 0).Select(point => $"{point.Trials.Members}");
        var outcomes = worstBySize.Where(point => point.Failed > 0)
            .Select(point => Invariant($"{point.Failed * point.Trials.Trials:N0} failed among {point.Trials.Members} ")
                + $"voters ({point.Trials.Misbehaviour.Verb})")
            .Concat(safeSizes.Any() ? [$"none failed among {Phrases.Join(safeSizes, "or")}"] : []);
        return Invariant($" Of {worstBySize[0].Trials.Trials:N0} decisions per attack, {Phrases.Join(outcomes)}.");
    }
}
