using TwoLayerChainSim.Model.Incentives.Payments;

namespace TwoLayerChainSim.Model.Incentives;

/// <summary>The effects of an incentive in one episode.</summary>
/// <param name="Payment">Sum of all payments.</param>
/// <param name="Abstaining">Number of candidate devices that did not take part.</param>
/// <param name="Renegotiated">Number of devices that took part on other terms than those first offered.</param>
/// <param name="Late">Number of devices that took part and missed their deadline.</param>
/// <param name="MeanTrainingHz">Mean training frequency of the participants, in Hz; null without participants.</param>
/// <param name="Reason">The reason of the first device that abstained or renegotiated; empty if none did.</param>
public sealed record IncentiveReport(
    Tokens Payment, int Abstaining, int Renegotiated, int Late, double? MeanTrainingHz, string Reason)
{
    /// <summary>Selection rate and income of the honest devices; null if there are none.</summary>
    public GroupEarnings? Honest { get; init; }

    /// <summary>Selection rate and income of the malicious devices; null if there are none.</summary>
    public GroupEarnings? Malicious { get; init; }

    internal static IncentiveReport Create(
        IReadOnlyList<DeviceTerms> terms, IReadOnlyList<Payment> payments, int late, IReadOnlyList<double> trainingHz)
    {
        // A device's terms have a reason only if it does not take part or has renegotiated.
        var firstWithReason = terms.FirstOrDefault(device => device.Reason.Length > 0);
        return new IncentiveReport(
            Payment: payments.Aggregate(Tokens.Zero, (sum, payment) => sum + payment.Amount),
            Abstaining: terms.Count(device => !device.TakesPart),
            Renegotiated: terms.Count(device => device is { TakesPart: true, Reason.Length: > 0 }),
            Late: late,
            MeanTrainingHz: trainingHz.Count > 0 ? trainingHz.Average() : null,
            Reason: firstWithReason is null ? "" : $"device {firstWithReason.Device}: {firstWithReason.Reason}");
    }
}

/// <summary>Selection rate and income of a group of devices in one episode.</summary>
/// <param name="SelectionRate">Share of all its devices that took part, [0, 1].</param>
/// <param name="Income">Mean income of its devices in tokens, including those that did not take part.</param>
public readonly record struct GroupEarnings(double SelectionRate, double Income);
