using TwoLayerChainSim.Model.Incentives.DataSubmission;

namespace TwoLayerChainSim.Commands.Papers.Hu2021;

/// <summary>
/// The utilities per unit of time in the data submission game of Hu et al. 2021, in which an edge server buys a datum
/// from a device.
/// </summary>
internal readonly record struct Utilities(double Server, double Device)
{
    /// <summary>
    /// The two utilities swapped. The paper's text seems to mix up the curves of the server and the device, so its
    /// claims are also checked with these values.
    /// </summary>
    public Utilities Exchanged => new(Device, Server);

    /// <summary>
    /// Returns the utilities at the paper's solution, which ignores the bounds on the two parts of the payment; null if
    /// the paper's formula is undefined.
    /// </summary>
    public static Utilities? Published(SubmissionGame game) => game.Published() is { } pair
        ? new Utilities(game.ServerUtility(pair.Value, pair.Profit), game.DeviceUtility(pair.Value, pair.Profit))
        : null;

    /// <summary>Returns the utilities at the server's best offer within those bounds.</summary>
    public static Utilities Exact(SubmissionGame game)
    {
        var best = game.Solve();
        return new Utilities(best.ServerUtility, best.DeviceUtility);
    }

    /// <summary>Creates the four curves of Figs. 3 and 4: server and device, as published and exact.</summary>
    /// <param name="published">The utilities at the paper's solution, for each position on the x axis.</param>
    /// <param name="exact">The utilities at the server's best offer, for each position on the x axis.</param>
    /// <param name="shown">Maps a utility to its plotted value, or to null to omit the point.</param>
    public static Curve[] Curves(Reading<Utilities> published, Reading<Utilities> exact, Func<double, double?> shown) =>
    [
        published.Curve("server, published", color: 0, CurveLine.Solid, utilities => shown(utilities.Server)),
        exact.Curve("server, exact", color: 0, CurveLine.Dashed, utilities => shown(utilities.Server)),
        published.Curve("device, published", color: 1, CurveLine.Solid, utilities => shown(utilities.Device)),
        exact.Curve("device, exact", color: 1, CurveLine.Dashed, utilities => shown(utilities.Device)),
    ];
}
