using System.Collections.Immutable;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.FlChain;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>An FLchain variant (Liu et al. 2020, arXiv 1905.06641): MEC nodes forward only the mean update.</summary>
internal sealed class HierarchicalFlChain(SimulatedWorld world, FederatedTask task, string consensus)
    : FlChainScheme(world, task, consensus)
{
    public static new SchemeEntry Entry { get; } = FlChainScheme.Entry with
    {
        Name = "hierarchical-flchain",
        Create = context => context.Tasks.Select(
            task => new HierarchicalFlChain(context.World, task, context.Options.FlChain.Consensus)),
    };

    protected override ImmutableArray<LocalUpdate> Combine(int cell, ImmutableArray<LocalUpdate> updates) =>
        updates.IsEmpty ? updates : [Task.Learning.Mean(cell, updates)];
}
