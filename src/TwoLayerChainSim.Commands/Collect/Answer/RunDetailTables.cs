using TwoLayerChainSim.Model.Schemes.Chains.Loads;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Collect.Answer;

/// <summary>The numbers of a journal that only an answer summarises: loads, and the delays of a plan.</summary>
/// <remarks>The names of sites and links are in the network's file, so these tables have their numbers.</remarks>
internal static class RunDetailTables
{
    /// <summary>Returns the tables that have rows.</summary>
    public static IEnumerable<ResultTable> Build(IReadOnlyList<ReplicationResult> runs)
    {
        ResultTable[] tables = [BuildSites(runs), BuildLinks(runs), BuildDelays(runs)];
        return tables.Where(table => !table.Rows.IsEmpty).Select(table => table with { KeyColumns = 2 });
    }

    private static ResultTable BuildSites(IReadOnlyList<ReplicationResult> runs) => ResultTable.Of(
        "run-site-loads",
        "the traffic and storage of each site in each run",
        [
            RunColumns.RunId<(RunKey Run, SiteLoad Load)>(row => row.Run),
            new("site", "integer", "number of the site, from 0", row => row.Load.Site),
            new("node", "integer", "number of its place in the network", row => row.Load.Node),
            new("devices", "integer", "devices whose home it is", row => row.Load.Devices),
            new("sent_bytes", "number", "bytes per episode that it sends to other sites", row => row.Load.SentBytes),
            new("received_bytes", "number", "bytes per episode that it receives from them",
                row => row.Load.ReceivedBytes),
            new("storage_bytes", "number", "bytes per episode that it keeps for an audit; empty without a ledger",
                row => row.Load.StorageBytes),
            new("port_busy_share", "number", "share of the time in which its port sends; empty unless shared",
                row => row.Load.PortBusyShare),
        ],
        runs.SelectMany(run => run.Loads?.Sites ?? [], (run, load) => (run.Run, Load: load)));

    private static ResultTable BuildLinks(IReadOnlyList<ReplicationResult> runs) => ResultTable.Of(
        "run-link-loads",
        "the traffic of the links in each run",
        [
            RunColumns.RunId<(RunKey Run, LinkLoad Load)>(row => row.Run),
            new("link", "integer", "number of the link in the network, from 0", row => row.Load.Link),
            new("forward_bytes", "number", "bytes per episode from its first end to the second",
                row => row.Load.ForwardBytes),
            new("backward_bytes", "number", "bytes per episode in the other direction", row => row.Load.BackwardBytes),
            new("busy_share", "number", "share of the time in which the busier direction sends",
                row => row.Load.BusyShare),
        ],
        runs.SelectMany(run => run.Loads?.Links ?? [], (run, load) => (run.Run, Load: load)));

    private static ResultTable BuildDelays(IReadOnlyList<ReplicationResult> runs) => ResultTable.Of(
        "run-delays",
        "the duration of each episode that plan timed",
        [
            RunColumns.RunId<(RunKey Run, int Index, double Seconds)>(row => row.Run),
            new("index", "integer", "position among the timed episodes of the run, from 0", row => row.Index),
            new("delay_s", "number", "duration in s", row => row.Seconds),
        ],
        runs.SelectMany(
            run => run.Delays.IsDefault ? [] : run.Delays.Index(),
            (run, delay) => (run.Run, delay.Index, Seconds: delay.Item)));
}
