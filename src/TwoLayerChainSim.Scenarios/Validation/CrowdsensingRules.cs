using TwoLayerChainSim.Model.Incentives.DataSubmission;
using TwoLayerChainSim.Model.Incentives.ZeroDeterminant;
using TwoLayerChainSim.Model.Schemes.Crowdsensing;

namespace TwoLayerChainSim.Scenarios.Validation;

/// <summary>
/// The rules across the keys of the crowdsensing scheme, in which devices sell data to servers. They report parameters
/// for which its two games have no solution, or with which no data is traded.
/// </summary>
/// <remarks>
/// In the submission game, a device and its server negotiate the price of a data item. In the payment game, the
/// blockchain's leader publishes or withholds the model, and the requestor pays in full or does not.
/// </remarks>
internal sealed class CrowdsensingRules(
    ResolvedScenario scenario, IReadOnlySet<string> failed, DiagnosticList diagnostics)
    : Rules(scenario, failed, diagnostics)
{
    private const string Chi = "payment-game.chi";
    private const string Phi = "payment-game.phi";
    private const string Leader = "payment-game.leader";
    private const string Loss = "crowdsensing.loss-per-value";
    private const string Weight = "crowdsensing.value-weight";
    private const string Solution = "crowdsensing.solution";
    private const string MaxValue = "crowdsensing.max-value";

    private CrowdsensingOptions Market => Settings.Schemes.Crowdsensing;

    /// <summary>Whether the scenario runs or compares the crowdsensing scheme.</summary>
    private bool IsUsed => Settings.NamedSchemes.Contains(CrowdsensingFl.Entry.Name);

    public override void Check()
    {
        CheckPaymentGame();
        CheckSubmissionGame(Market.Submission);
        if (!Diagnostics.HasErrors && IsUsed)
        {
            WarnIfAllOffersAreDeclined();
        }
    }

    private void WarnForCrowdsensing(string key, string problem) => Diagnostics.Add(
        CreateWarning(key, problem) with { Scheme = CrowdsensingFl.Entry.Name });

    /// <summary>Checks that the zero-determinant strategy exists, if the leader in the payment game uses it.</summary>
    /// <remarks>
    /// Such a strategy enforces a linear relation between the two players' payoffs, with slope chi and scale phi.
    /// </remarks>
    private void CheckPaymentGame()
    {
        if (Market.Settlement.Leader != LeaderPolicy.ZeroDeterminant)
        {
            return;
        }

        var objection = Market.Settlement.ZeroDeterminant.Objection(game: new());
        if (objection is var (invalidParameter, allowed))
        {
            Demand(
                holds: false, key: $"payment-game.{invalidParameter}", problem: "no zero-determinant strategy", allowed,
                Chi, Phi, Leader);
        }
    }

    /// <summary>
    /// Checks the game in which a device sells one data item (a datum) to a server, which may leak it. The server
    /// offers a payment. The device asks for a further amount, the "value", in return for its loss of privacy.
    /// </summary>
    private void CheckSubmissionGame(DataSubmissionOptions datum)
    {
        // The closed-form solution that Hu et al. 2021 published exists only for these parameters.
        var isDefined = datum.LossPerValue > 1 && datum.ValueWeight > 0;
        Demand(
            isDefined || Market.Solution != SubmissionSolution.Published,
            key: datum.LossPerValue > 1 ? Weight : Loss,
            problem: "the published solution is undefined",
            allowed: $"{Loss} above 1 and {Weight} above 0, or {Solution}: exact",
            Solution, Loss, Weight, MaxValue);

        // An item is worth most to a server that leaks it fully.
        var worth = (datum with { PrivacyLeakage = 1 }).Worth;

        // Each unit of value pays the device 1, and costs it LossPerValue through leakage. If that loss is at most 1,
        // asking for more never hurts, so the device asks for the maximum value.
        var asksForMaximum = datum.LossPerValue <= 1 && Market.Solution == SubmissionSolution.Exact;
        var noServerOffers = asksForMaximum && worth <= datum.MaxValue;
        if (IsUsed && noServerOffers && !HaveFailed(Solution, Loss, Weight, MaxValue))
        {
            WarnForCrowdsensing(Loss, string.Create(
                CultureInfo.InvariantCulture,
                $"at {datum.LossPerValue} devices ask for {MaxValue}, "
                    + $"and no datum is worth more than {worth}: no server answers"));
        }
    }

    /// <summary>
    /// Warns if devices decline even the best offer, which is that for data with full privacy leakage.
    /// </summary>
    private void WarnIfAllOffersAreDeclined()
    {
        var best = new SubmissionGame(Market.Submission with { PrivacyLeakage = 1 }).Solve();
        if (Market.Solution == SubmissionSolution.Exact && best is { IsOffered: true, IsAccepted: false })
        {
            WarnForCrowdsensing("crowdsensing.sensing-cost", string.Create(
                CultureInfo.InvariantCulture,
                $"at {Market.Submission.SensingCost} devices would lose by every offer, "
                    + $"the best is {best.Payment:g4}: no datum is sold"));
        }
    }
}
