namespace TwoLayerChainSim.Model.Schemes.Crowdsensing;

/// <summary>What only this scheme measures.</summary>
internal static class CrowdsensingMetrics
{
    /// <summary>The rows of the catalogue.</summary>
    public static SchemeMetrics All { get; } = new(
        "Data and payments",
        [
            Of("delay_collect", "s", "Delay due to negotiating and submitting sensing data.",
                (_, report) => report.Delay.Collect.TotalSeconds) with { Stage = "Collecting data" },
            Of("negotiations", "1", "Negotiations about sensing data that began.", (own, _) => own.Negotiations),
            Of("negotiations_refused", "1",
                "This number of negotiations ended without an offer in time, or with one by which the device would have lost.",
                (own, _) => own.Refusals),
            Of("data_submitted", "1", "Items of sensing data submitted.", (own, _) => own.DataSubmitted),
            Of("samples_held", "1", "Samples that the edge servers hold.", (own, _) => own.SamplesHeld),
            Metrics.Aggregated,
            Of("updates_invalid", "1",
                "The leader refused this number of submitted updates: bad signature, another round, or second of a sender.",
                (own, _) => own.InvalidUpdates),
            Of("payment_sensing", "token", "Payment from edge servers to devices for sensing data.",
                (own, _) => own.SensingPayment.InTokens),
            OfSettlement("payment_billed", "token", "Amount due for the round.", settlement => settlement.Billed.InTokens),
            Metrics.Payment,
            OfSettlement("models_delivered", "1", "Models that the leader delivered to the requestor.",
                settlement => settlement.IsDelivered ? 1 : 0),
            OfSettlement("requestor_cooperation", "1",
                "The requestor pays in full with this probability after the leader published the model.",
                settlement => settlement.Mix.AfterCooperation),
        ],
        [
            Of("negotiation_time", "s", "Mean duration of a negotiation.",
                (own, _) => own.NegotiationTime.TotalSeconds / own.Negotiations),
            Of("samples_submitted", "1", "Samples in the submitted data.", (own, _) => own.SamplesSubmitted),
            Of("updates_missing", "1", "Edge servers that missed the deadline.", (own, _) => own.MissingUpdates),
            Of("verification_time", "s", "Time that the leader spent verifying updates.",
                (own, _) => own.VerificationTime.TotalSeconds),
            OfSettlement("payment_unpaid", "token", "Amount due that the requestor did not pay.",
                settlement => (settlement.Billed - settlement.Paid).InTokens),
            OfSettlement("payoff_leader", "1", "The leader's payoff in the payment game.",
                settlement => settlement.Game.LeaderPayoff),
            OfSettlement("payoff_requestor", "1", "The requestor's payoff in the payment game.",
                settlement => settlement.Game.RequestorPayoff),
            OfSettlement("payoff_leader_long_run", "1", "The leader's long-run payoff if the requestor keeps its strategy.",
                settlement => settlement.LongRun?.Leader ?? double.NaN),
            OfSettlement("payoff_requestor_long_run", "1", "The requestor's long-run payoff if it keeps its strategy.",
                settlement => settlement.LongRun?.Requestor ?? double.NaN),
        ]);

    private static Metric<EpisodeReport> Of(
        string name, string unit, string meaning, Func<CrowdsensingReport, EpisodeReport, double> of) =>
        new(name, unit, meaning, report => report.Crowdsensing is { } own ? of(own, report) : null);

    /// <summary>A number of a round that was settled; others have none.</summary>
    private static Metric<EpisodeReport> OfSettlement(string name, string unit, string meaning, Func<SettlementReport, double> of) =>
        new(name, unit, meaning, report => report.Crowdsensing?.Settlement is { } settlement ? of(settlement) : null);
}
