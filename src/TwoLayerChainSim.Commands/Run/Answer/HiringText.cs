using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.Shapley;
using TwoLayerChainSim.Model.Incentives.Stackelberg;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Run.Answer;

/// <summary>The words on what a budget hires, why devices stay idle, and what to try about it.</summary>
internal sealed class HiringText(PayDecision decision, ObservedPoint point)
{
    private const string ReadingKey = "stackelberg.shapley-reading";

    /// <summary>The share that rounds to 0 %.</summary>
    private const double NegligibleShare = 0.005;

    private readonly IncentiveOptions _options = point.Settings.Incentives;

    private bool HasGame => IncentiveCatalog.HasGame(point.Settings.Incentive);

    private string Budget =>
        point.Settings.Budget is { } tokens ? $"A budget of {NumberText.FormatShortest(tokens)}" : "The budget";

    /// <summary>The most common reason why devices do not work; null if nearly all do.</summary>
    private Refusal? MainRefusal => 1 - decision.HiredShare < NegligibleShare ? null : decision.Refusals[0].Key;

    /// <summary>Says how many devices the user's budget hires; empty without a limit.</summary>
    public string Summarise() => point.Settings.Budget is not null && decision.BudgetForAll > 0
        ? $"{Budget} hires {CountHired()}{(decision.Hired > 0 ? " per episode" : "")}."
        : string.Empty;

    public IEnumerable<FollowUp> ListFollowUps() =>
        ChooseSweep() is var (purpose, axis) ? [FollowUp.CreateSweep(point.Run.Scenario, purpose, axis)] : [];

    public string DescribeBudget()
    {
        if (decision.BudgetForAll is not (> 0 and var enough))
        {
            return string.Empty;
        }

        var samples = FormattableString.Invariant($" with {decision.HiredSamples:N0} samples per episode");
        var hired = CountHired() + (decision.Hired == 0 ? string.Empty : samples);
        var opening = $"{Budget} hires {hired}";
        if (point.Settings.Budget < enough && IncentiveCatalog.HasContract(point.Settings.Incentive))
        {
            // The contract's price depends on a device's record, which only hired devices earn.
            var change = KeyAdvice.Format(Flag.Budget, "enough", point.Run.Scenario);
            return $"{opening}; {change} gives the cost of all willing ones.";
        }

        return $"{opening}; about {FormatBudget(enough)} tokens hire all willing ones in any episode.";
    }

    public string DescribeRefusals()
    {
        if (MainRefusal is not { } refusal || refusal == Refusal.NotHired)
        {
            return string.Empty;
        }

        var game = _options.Stackelberg;
        var reason = refusal switch
        {
            Refusal.MissesTrainingDeadline => "they are too slow for learning.deadline",
            Refusal.NoItemInTime => "no item that pays is fast enough for learning.deadline (contract.frequency-unit)",
            Refusal.TooSlow when HasGame =>
                $"they are too slow for stackelberg.{(game.DeadlineSeconds > 0 ? "deadline" : "pace")}",
            Refusal.TooSlow or Refusal.NoItem => "they are too slow for every item (contract.frequency-unit)",
            Refusal.NoShare => $"their Shapley values earn no share of any budget ({ReadingKey})",
            Refusal.SmallMiningBudget => $"{IncentiveAxes.MiningBudget} does not cover their checks and votes",
            Refusal.SmallBudget => $"{IncentiveAxes.GameBudget} leaves only "
                + $"{PaymentCaveats.FormatTokens(game.Budget - game.MiningBudget)} tokens for training after "
                + IncentiveAxes.MiningBudget,
            _ => "they cost the publisher more than they add to stackelberg.model-value",
        };
        var because = decision.Refusals.Length > 1 ? "mainly because" : "because";
        var share = EstimateText.Percent(1 - decision.HiredShare);
        return $"{share} of the selected devices do not train, {because} {reason}.";
    }

    /// <summary>Rounds up to three digits, so that the amount suffices.</summary>
    private static string FormatBudget(double tokens)
    {
        var step = Rounding.ToDecimal(Math.Pow(10, Math.Floor(Math.Log10(tokens)) - 2));
        return NumberText.FormatShortest((double)(step * Math.Ceiling(Rounding.ToDecimal(tokens) / step)));
    }

    private string CountHired() => decision.Hired == 0 ? "nobody" : Phrases.CountMean(decision.Hired, "device");

    /// <summary>Chooses a sweep that changes who is hired; null if no budget could.</summary>
    private (string Purpose, string Axis)? ChooseSweep()
    {
        var game = _options.Stackelberg;
        if (MainRefusal == Refusal.NoShare && game.Reading == ContributionReading.Mean)
        {
            return ("with other shares", $"{ReadingKey}=mean,sum");
        }

        // The published leaders spend the game's own budget, and take no common one.
        if (HasGame && game.Leader is not (LeaderRule.Exact or LeaderRule.PostedPrice))
        {
            var budgets = $"{CsvNumbers.Text(game.Budget)},{CsvNumbers.Text(2 * game.Budget)}";
            return MainRefusal is null or Refusal.SmallBudget
                ? ("with twice the budget", $"{IncentiveAxes.GameBudget}={budgets}")
                : null;
        }

        if ((decision.BudgetForAll ?? decision.Bill) is > 0 and var bill)
        {
            return ("by budget", $"{Flag.Budget.Key}={FormatBudget(bill / 4)},{FormatBudget(bill / 2)},enough");
        }

        var isMatterOfSpeed = point.Counts.Any(run => run.AreMostLate)
            || MainRefusal is Refusal.TooSlow or Refusal.NoItem
                or Refusal.MissesTrainingDeadline or Refusal.NoItemInTime;
        return isMatterOfSpeed ? null : ("without limits", $"{Flag.Budget.Key}=enough");
    }
}
