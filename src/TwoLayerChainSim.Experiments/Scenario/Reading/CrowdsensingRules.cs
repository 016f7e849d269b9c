using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.DataSubmission;
using TwoLayerChainSim.Model.Incentives.ZeroDeterminant;
using TwoLayerChainSim.Model.Schemes.Crowdsensing;

namespace TwoLayerChainSim.Experiments.Scenario.Reading;

/// <summary>
/// The rules across the keys of the crowdsensing scheme. They report parameters for which its two games have no
/// solution, or with which no data is traded.
/// </summary>
/// <remarks>
/// In the submission game, a device sells one data item (a datum) to a server, which may leak it. The device names a
/// value for the item and the server offers a payment. In the payment game, the player called the leader may use a
/// zero-determinant strategy. It enforces a linear relation between both players' payoffs; chi is the slope of that
/// relation and phi its scale.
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
        // Objection returns the parameter (chi or phi) that is invalid for the default payoffs, or null.
        // Demand reports an error for the key unless the condition holds; its last arguments are the related keys.
        if (Market.Settlement.Leader == LeaderPolicy.ZeroDeterminant
            && Market.Settlement.ZeroDeterminant.Objection(game: new()) is var (parameter, allowed))
        {
            Demand(
                holds: false, key: $"payment-game.{parameter}", problem: "no zero-determinant strategy", allowed,
                Chi, Phi, Leader);
        }

        CheckSubmissionGame(Market.Submission);
        if (!Diagnostics.HasErrors && IsUsed)
        {
            WarnIfAllOffersAreDeclined();
        }

        // HaveFailed is true if the key's value is invalid and has been reported already.
        if (IsUsed && !HaveFailed("incentive") && Settings.Incentive != NoIncentive.Entry.Name)
        {
            WarnForCrowdsensing(
                "incentive", "has no effect on crowdsensing, where devices do not learn and are paid for data");
        }
    }

    private void WarnForCrowdsensing(string key, string problem) => Diagnostics.Add(
        CreateWarning(key, problem) with { Scheme = CrowdsensingFl.Entry.Name });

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

        // An item is worth most to a server that leaks it fully. If a device's loss from leakage is at most 1 per unit
        // of value, it asks for the maximum value. If that is no less than the item's worth, no server makes an offer.
        var worth = (datum with { PrivacyLeakage = 1 }).Worth;
        var asksForMaximum = datum.LossPerValue <= 1 && Market.Solution == SubmissionSolution.Exact;
        if (IsUsed && asksForMaximum && worth <= datum.MaxValue && !HaveFailed(Solution, Loss, Weight, MaxValue))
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
