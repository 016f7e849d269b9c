namespace TwoLayerChainSim.Commands.Papers;

/// <summary>The list of all figures and measurements that the command <c>reproduce</c> can recompute.</summary>
internal static class ReproductionCatalog
{
    /// <summary>The reproductions, in the order of <c>docs/reproduce.md</c>.</summary>
    public static IReadOnlyList<Reproduction> All { get; } =
    [
        new Feng2022.Fig5a(),
        new Feng2022.Fig5b(),
        new Feng2022.Shards(),
        new Wang2022.Fig2(),
        new Wang2022.Fig3(),
        new Wang2022.Fig4(),
        new Wang2022.Fig5(),
        new Wang2022.Fig6(),
        new Hu2021.Fig3(),
        new Hu2021.Fig4(),
        new Hu2021.Fig5(),
        new Hu2021.Fig6(),
        new Hu2021.Fig7(),
        new Hu2021.Fig8(),
        new Kang2019.ContractFigure(),
        new Kang2019.ReputationFigure(),
        new Kim2018.Fig3(),
        new Survey2021.Eq3(),
        new Eyal2014.Fig2(),
        new Deployments.BftSmartAws(),
        new Deployments.HotStuffPaper(),
        new Deployments.HotStuffRust(),
        new Deployments.TransactionLatencies(),
        new Deployments.DagLatencies(),
        new Deployments.FabricBlockCutter(),
        new Deployments.ContractTestbed(),
        new Deployments.TcpBackhaul(),
        new Deployments.RaftPorts(),
        new Deployments.BlockEmulatorRuns(),
        new Ns3.Lte(),
        new Ma2022.Fig2(),
        new Ma2022.Fig3(),
        new Ma2022.Fig4(),
        new Ma2022.Table1(),
        new Attacks.FashionMnist(),
    ];
}
