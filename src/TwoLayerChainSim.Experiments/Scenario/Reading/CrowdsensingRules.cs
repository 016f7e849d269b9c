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
/// In the submission game, a device sells one data item to a server. In the payment game, the leader may play a
/// zero-determinant strategy, which enforces a linear relation between both payoffs; chi is the slope of that relation
/// and phi its scale.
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

    private bool IsUsed => Settings.NamedSchemes.Contains(CrowdsensingFl.Entry.Name);

    public override void Check()
    {
        if (Market.Settlement.Leader == LeaderPolicy.ZeroDeterminant
            && Market.Settlement.ZeroDeterminant.Objection(new()) is var (name, allowed))
        {
            Demand(false, $"payment-game.{name}", "no zero-determinant strategy", allowed, Chi, Phi, Leader);
        }

        CheckSubmissionGame(Market.Submission);
        if (!Diagnostics.HasErrors && IsUsed)
        {
            WarnIfAllOffersAreDeclined();
        }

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
        // The paper's closed-form solution exists only for these parameters.
        var isDefined = datum.LossPerValue > 1 && datum.ValueWeight > 0;
        Demand(
            isDefined || Market.Solution != SubmissionSolution.Published,
            key: datum.LossPerValue > 1 ? Weight : Loss,
            problem: "the published solution is undefined",
            allowed: $"{Loss} above 1 and {Weight} above 0, or {Solution}: exact",
            Solution, Loss, Weight, MaxValue);

        // An item is worth most at full privacy leakage. Devices may ask for more than even that.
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
