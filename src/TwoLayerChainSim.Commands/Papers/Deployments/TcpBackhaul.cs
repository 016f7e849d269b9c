using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.Schemes.Vanilla;

namespace TwoLayerChainSim.Commands.Papers.Deployments;

/// <summary>A comparison of the time between sites under both transfer models with times of Linux's TCP.</summary>
internal sealed class TcpBackhaul() : Reproduction(
    "real/tcp", "Time between sites against Linux's TCP", "own measurements with CUBIC on twelve emulated networks")
{
    private const double MaxMedianPercent = 8, TolerancePercent = 15, MaxErrorPercent = 25;
    private const int MinWithinTolerance = 20;

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        var server = Measure(VanillaFl.Plain.Name, settings);
        var chain = Measure(FlChainScheme.Entry.Name, settings);
        var ofOneDesign = $"median error at most {TolerancePercent} %, all within {MaxErrorPercent} %";
        var bias = $"Flows typically err by {FormatBias(server)} for a server and {FormatBias(chain)} for FLchain.";
        return new ReproductionResult(
            [DrawFigure(server, chain)],
            [
                CreateClaim(
                    "Both designs", [.. server, .. chain], IsAccurate,
                    $"median error at most {MaxMedianPercent} %, {MinWithinTolerance} times within "
                        + $"{TolerancePercent} %, all within {MaxErrorPercent} %"),
                CreateClaim("A central server", server, IsClose, ofOneDesign),
                CreateClaim("FLchain", chain, IsClose, ofOneDesign),
            ],
            $"{TcpNetwork.File} has the networks and the measured times.",
            "Each simulated time is `delay` minus `delay_train` of a single run, on the routes of the lowest delay. "
                + $"A negative error means that the simulator is too fast. {bias}",
            "The default of `backbone.usable-share`, 0.9, was fitted to such measurements, so no row is a prediction.")
        {
            Caveats =
            [
                $"{Id}: half of the checks are of store and forward, for contrast. {bias} "
                    + "Their share of a link's rate, 0.9, was fitted to such measurements.",
            ],
        };
    }

    private static Outcome[] Measure(string scheme, ReproductionSettings settings) =>
    [
        .. TcpNetwork.ReadAll().Select(network => new Outcome(
            network.Seconds[scheme], network.Replay(scheme, "flows", settings),
            network.Replay(scheme, "store-and-forward", settings))),
    ];

    private static string FormatBias(Outcome[] outcomes) =>
        $"{new RelativeErrors(outcomes.Select(one => (one.Measured, one.AsFlows))).Bias:+0;−0} %";

    private static bool IsClose(RelativeErrors errors) =>
        errors.Median <= TolerancePercent && errors.Worst <= MaxErrorPercent;

    private static bool IsAccurate(RelativeErrors errors) =>
        errors.Median <= MaxMedianPercent
        && errors.CountWithin(TolerancePercent) >= MinWithinTolerance
        && errors.Worst <= MaxErrorPercent;

    private static Claim CreateClaim(
        string subject, Outcome[] outcomes, Func<RelativeErrors, bool> passes, string statistic)
    {
        Finding Check(string reading, Func<Outcome, double> ours)
        {
            var errors = new RelativeErrors(outcomes.Select(one => (one.Measured, ours(one))));
            return Judge.That(reading, passes(errors), errors.Describe(TolerancePercent, showsSigns: true));
        }

        return new Claim(
            "TCP", subject, statistic,
            Check("flows", one => one.AsFlows), Check("store and forward", one => one.Stored));
    }

    private static Figure DrawFigure(Outcome[] server, Outcome[] chain) => ParityChart.Create(
        "real-tcp", "Time between sites in one episode",
        "Each point is one design on one network. Below the line, the simulator is too fast.",
        new FigureAxis("measured", "Linux's TCP", "s"), new FigureAxis("time", "This simulator", "s"),
        ParityChart.Mark("flows, server", color: 0, server.Select(one => (one.Measured, one.AsFlows))),
        ParityChart.Mark("flows, FLchain", color: 1, chain.Select(one => (one.Measured, one.AsFlows))),
        ParityChart.Mark(
            "store and forward, server", color: 0, server.Select(one => (one.Measured, one.Stored)), isOpen: true),
        ParityChart.Mark(
            "store and forward, FLchain", color: 1, chain.Select(one => (one.Measured, one.Stored)), isOpen: true));

    /// <summary>The seconds of one design on one network: measured, with flows, and with store and forward.</summary>
    private sealed record Outcome(double Measured, double AsFlows, double Stored);
}
