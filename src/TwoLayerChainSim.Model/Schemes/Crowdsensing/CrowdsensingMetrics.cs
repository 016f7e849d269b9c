namespace TwoLayerChainSim.Model.Schemes.Crowdsensing;

/// <summary>What only this scheme measures.</summary>
internal static class CrowdsensingMetrics
{
    /// <summary>The rows of the catalogue.</summary>
    public static SchemeMetrics All { get; } = new(
        "Data and payments",
        [
            Of("delay_collect", "s", "Negotiating about sensing data and submitting them takes this part of the delay.",
                (_, report) => report.Delay.Collect.TotalSeconds) with { Stage = "Collecting data" },
            Of("negotiations", "1", "This number of negotiations about sensing data began.", (own, _) => own.Negotiations),
            Of("negotiations_refused", "1",
                "This number of negotiations ended without an offer in time, or with one by which the device would have lost.",
                (own, _) => own.Refusals),
            Of("data_submitted", "1", "This number of sensing data was submitted.", (own, _) => own.DataSubmitted),
            Of("samples_held", "1", "The edge servers hold this number of samples.", (own, _) => own.SamplesHeld),
            Metrics.Aggregated,
            Of("updates_invalid", "1",
                "The leader refused this number of submitted updates: bad signature, another round, or second of a sender.",
                (own, _) => own.InvalidUpdates),
            Of("payment_sensing", "token", "Edge servers paid this to devices for sensing data.", (own, _) => own.SensingPayment.InTokens),
            OfSettlement("payment_billed", "token", "This was due for the round.", settlement => settlement.Billed.InTokens),
            Metrics.Payment,
            OfSettlement("models_delivered", "1", "The leader published this number of models to the requestor.",
                settlement => settlement.IsDelivered ? 1 : 0),
            OfSettlement("requestor_cooperation", "1",
                "The requestor pays in full with this probability after the leader published the model.",
                settlement => settlement.Mix.AfterCooperation),
        ],
        [
            Of("negotiation_time", "s", "A negotiation takes this time on average.",
                (own, _) => own.NegotiationTime.TotalSeconds / own.Negotiations),
            Of("samples_submitted", "1", "The submitted data have this number of samples.", (own, _) => own.SamplesSubmitted),
            Of("updates_missing", "1", "This number of edge servers had not submitted at the deadline.", (own, _) => own.MissingUpdates),
            Of("verification_time", "s", "The leader spent this time on verifying submitted updates.",
                (own, _) => own.VerificationTime.TotalSeconds),
            OfSettlement("payment_unpaid", "token", "This was due and the requestor did not pay it.",
                settlement => (settlement.Billed - settlement.Paid).InTokens),
            OfSettlement("payoff_leader", "1", "The leader has this payoff in the payment game.",
                settlement => settlement.Game.LeaderPayoff),
            OfSettlement("payoff_requestor", "1", "The requestor has this payoff in the payment game.",
                settlement => settlement.Game.RequestorPayoff),
            OfSettlement("payoff_leader_long_run", "1", "The leader has this payoff in the long run if the requestor plays on as now.",
                settlement => settlement.LongRun?.Leader ?? double.NaN),
            OfSettlement("payoff_requestor_long_run", "1", "The requestor has this payoff in the long run if it plays on as now.",
                settlement => settlement.LongRun?.Requestor ?? double.NaN),
        ]);

    private static Metric<EpisodeReport> Of(
        string name, string unit, string meaning, Func<CrowdsensingReport, EpisodeReport, double> of) =>
        new(name, unit, meaning, report => report.Crowdsensing is { } own ? of(own, report) : null);

    /// <summary>A number of a round that was settled; others have none.</summary>
    private static Metric<EpisodeReport> OfSettlement(string name, string unit, string meaning, Func<SettlementReport, double> of) =>
        new(name, unit, meaning, report => report.Crowdsensing?.Settlement is { } settlement ? of(settlement) : null);
}
