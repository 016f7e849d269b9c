namespace TwoLayerChainSim.Model.Schemes.Crowdsensing;

/// <summary>The metrics that only the crowdsensing scheme reports.</summary>
internal static class CrowdsensingMetrics
{
    /// <summary>The metrics of sensing data and payments.</summary>
    public static SchemeMetrics All { get; } = new(
        Title: "Data and payments",
        Shown:
        [
            new Metric<EpisodeReport>(
                "delay_collect", "s", "Delay due to negotiating and submitting sensing data.",
                report => report.Crowdsensing is null ? null : report.Delay.Collect.TotalSeconds)
            {
                Stage = "Collecting data",
            },
            Define("negotiations", "1", "Negotiations about sensing data that began.", report => report.Negotiations),
            Define("negotiations_refused", "1",
                "This number of negotiations ended without an offer in time, or with one by which the device "
                    + "would have lost.",
                report => report.Refusals),
            Define("data_submitted", "1", "Items of sensing data submitted.", report => report.DataSubmitted),
            Define("samples_held", "1", "Samples that the edge servers hold.",
                report => report.SamplesHeld, RunSummary.Final),
            Metrics.Aggregated,

            Define("updates_invalid", "1",
                "The leader refused this number of submitted updates: bad signature, another round, or second "
                    + "of a sender.",
                report => report.InvalidUpdates),
            Define("payment_sensing", "token", "Payment from edge servers to devices for sensing data.",
                report => report.SensingPayment.InTokens),
            DefineForSettlement(
                "payment_billed", "token", "Amount due for the round.", settlement => settlement.Billed.InTokens),
            Metrics.Payment,
            DefineForSettlement("models_delivered", "1", "Models that the leader delivered to the requestor.",
                settlement => settlement.IsDelivered ? 1 : 0) with { IsAdditive = true },
            DefineForSettlement("requestor_cooperation", "1",
                "The requestor pays in full with this probability after the leader published the model.",
                settlement => settlement.Mix.AfterCooperation, RunSummary.Final),
        ],
        Others:
        [
            Define("negotiation_time", "s", "Mean duration of a negotiation.",
                report => report.NegotiationTime.TotalSeconds / report.Negotiations),
            Define("samples_submitted", "1", "Samples in the submitted data.", report => report.SamplesSubmitted),
            Define("updates_missing", "1", "Edge servers that missed the deadline.", report => report.MissingUpdates),
            Define("verification_time", "s", "Time that the leader spent verifying updates.",
                report => report.VerificationTime.TotalSeconds),
            DefineForSettlement("payment_unpaid", "token", "Amount due that the requestor did not pay.",
                settlement => (settlement.Billed - settlement.Paid).InTokens),
            DefineForSettlement("payoff_leader", "1", "The leader's payoff in the payment game.",
                settlement => settlement.Game.LeaderPayoff),
            DefineForSettlement("payoff_requestor", "1", "The requestor's payoff in the payment game.",
                settlement => settlement.Game.RequestorPayoff),
            DefineForSettlement(
                "payoff_leader_long_run", "1", "The leader's long-run payoff if the requestor keeps its strategy.",
                settlement => settlement.LongRun?.Leader ?? double.NaN, RunSummary.Final),
            DefineForSettlement(
                "payoff_requestor_long_run", "1", "The requestor's long-run payoff if it keeps its strategy.",
                settlement => settlement.LongRun?.Requestor ?? double.NaN, RunSummary.Final),
        ]);

    /// <summary>Defines a time or a count that is read from an episode's crowdsensing report.</summary>
    private static Metric<EpisodeReport> Define(
        string name, string unit, string meaning, Func<CrowdsensingReport, double> getValue,
        RunSummary summary = RunSummary.Mean) =>
        new(name, unit, meaning, report => report.Crowdsensing is { } crowdsensing ? getValue(crowdsensing) : null)
        {
            Summary = summary,
            IsAdditive = unit != "s",
        };

    /// <summary>
    /// Defines a metric that has a value only in episodes whose block was decided, and so was billed.
    /// </summary>
    private static Metric<EpisodeReport> DefineForSettlement(
        string name, string unit, string meaning, Func<SettlementReport, double> getValue,
        RunSummary summary = RunSummary.Mean) =>
        new(name, unit, meaning, report => report.Crowdsensing?.Settlement is { } settled ? getValue(settled) : null)
        {
            Summary = summary,
            IsAdditive = unit == "token",
        };
}
