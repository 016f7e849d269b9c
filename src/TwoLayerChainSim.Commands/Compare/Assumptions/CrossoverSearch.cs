using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Studies.Assumptions;

namespace TwoLayerChainSim.Commands.Compare.Assumptions;

/// <summary>The value of a numeric setting at which the baseline's winner loses its lead.</summary>
/// <param name="Number">
/// The value in SI units. For an integer setting, it is rounded towards the side on which the lead is lost.
/// </param>
/// <param name="IsAbove">True if the lead is lost above the value, and false if it is lost below.</param>
internal sealed record Crossover(double Number, bool IsAbove);

/// <summary>The search for the value at which a numeric setting changes the winner of a comparison.</summary>
/// <remarks>
/// The search applies if the winner leads at the baseline's value and is behind at the alternative. A few bisections
/// narrow the interval between the two values. The lead is then interpolated linearly to 0.
/// </remarks>
internal static class CrossoverSearch
{
    private const int Bisections = 3;

    /// <summary>Returns the review with a crossover for each numeric alternative that defeats its winner.</summary>
    public static AssumptionReview AddCrossovers(AssumptionReview review, MeasureProbes measure)
    {
        if (review.Baseline.Ranking is not { Winner: not null } baseline)
        {
            return review;
        }

        AlternativeResult AddCrossover(AlternativeResult result) =>
            result.Outcome == AlternativeOutcome.Reverses && SettingText.IsNumeric(result.Alternative.Key)
                ? result with { Crossover = Bisect(review.Question, baseline, result, measure) }
                : result;
        return review with { Results = [.. review.Results.Select(AddCrossover)] };
    }

    /// <summary>Returns the crossover; null if there are no values in between, or one cannot be simulated.</summary>
    private static Crossover? Bisect(
        RankingQuestion question, Ranking baseline, AlternativeResult reversal, MeasureProbes measure)
    {
        var assumption = reversal.Alternative.Assumption;
        var winner = baseline.Winner!;
        var isWhole = ScenarioKeys.Get(assumption.Key).Kind == KeyKind.Whole;
        ImmutableArray<string> designs = [.. reversal.Ranking!.Designs.Select(design => design.Id)];
        LeadAtValue GetLead(Alternative alternative, Ranking ranking) => new(
            assumption.GetNumber(question.Baseline.Changed(alternative.Changes)), ranking.ComputeLead(winner));

        var ahead = new LeadAtValue(assumption.GetNumber(question.Baseline), baseline.ComputeLead(winner));
        var behind = GetLead(reversal.Alternative, reversal.Ranking);

        if (assumption.HasSpecialZero && (ahead.Number == 0 || behind.Number == 0))
        {
            return null;
        }

        var replications = question.BisectionReplications;
        for (var step = 0; step < Bisections; step++)
        {
            if (isWhole && Math.Abs(ahead.Number - behind.Number) <= 1)
            {
                break;
            }

            // Rates and sizes span decades, so positive numbers are bisected on a logarithmic scale.
            var middle = ahead.Number > 0 && behind.Number > 0
                ? Math.Sqrt(ahead.Number * behind.Number)
                : (ahead.Number + behind.Number) / 2;
            var alternative = assumption.CreateAlternative(question.Baseline, middle);

            if (measure([new Probe(alternative, designs, replications)])[0].Ranking is not { } ranking)
            {
                return null;
            }

            var atMiddle = GetLead(alternative, ranking);
            if (atMiddle.Lead > 0)
            {
                ahead = atMiddle;
            }
            else
            {
                behind = atMiddle;
            }
        }

        var shareOfInterval = ahead.Lead / (ahead.Lead - behind.Lead);
        var number = ahead.Number + (shareOfInterval * (behind.Number - ahead.Number));
        var isAbove = behind.Number > ahead.Number;
        var nearestLosing = isAbove ? Math.Ceiling(number) : Math.Floor(number);
        return new Crossover(isWhole ? nearestLosing : number, isAbove);
    }

    /// <summary>A value of the setting, and the winner's lead there over the best other design.</summary>
    private sealed record LeadAtValue(double Number, double Lead);
}
