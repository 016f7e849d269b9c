using TwoLayerChainSim.Model.World.Backbone;

namespace TwoLayerChainSim.Model.World.Transfers;

/// <summary>The labels of the activities between sites. The names of two nodes replace {b0} and {b1}.</summary>
internal static class BackboneCauses
{
    public static Cause DescribeSending(Hop hop) =>
        new("{b0} sent to {b1}", hop.From, hop.To, "the transmitter from {b0} to {b1}");

    public static Cause DescribeSendingPort(int node) => new("{b0} sent to others", node, With: "the port of {b0}");

    public static Cause DescribeReceivingPort(int node) =>
        new("{b0} received from others", node, With: "the port of {b0}");

    public static Cause DescribeTravel(Hop hop) =>
        new("a message travelled from {b0} to {b1}", hop.From, hop.To, "the link from {b0} to {b1}");

    public static Cause DescribeWindow(int from, int to) =>
        new("{b0} waited for acknowledgements from {b1}", from, to, "the TCP window from {b0} to {b1}");

    public static Cause DescribeSlowStart(int from, int to) =>
        new("TCP started slowly from {b0} to {b1}", from, to, "the slow start from {b0} to {b1}");

    public static Cause DescribeLoss(int from, int to) => new("a message from {b0} to {b1} was lost", from, to);
}
