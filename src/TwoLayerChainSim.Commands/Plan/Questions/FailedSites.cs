using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Consensus.Misbehaviour.Links;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.Schemes.World.Shards;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The sites whose votes a scenario's faults take away for good, as <c>--crashed</c> does.</summary>
/// <param name="Named">The sites that the faults list.</param>
/// <param name="Drawn">The number of further sites, which each replication draws.</param>
internal sealed record FailedSites(int[] Named, int Drawn)
{
    /// <summary>The faults that use up a chain's tolerance without a lie.</summary>
    private static readonly string[] VoteLosingKinds = ["mec-down", "crash", "silent", "withhold-votes", "selective"];

    public static FailedSites Find(SimulatedWorld world)
    {
        var sites = world.Options.MecNodes;
        var faults = world.Options.Faults.Faults
            .Where(fault => fault.IsPermanent && fault.Layers.HasFlag(ChainLayers.Global))
            .Where(fault => fault.Kind.Lies || VoteLosingKinds.Contains(fault.Kind.Name))
            .ToLookup(fault => fault.On, fault => FaultTargets.Resolve(fault, world.Topology).Select);
        FaultSelection[] victims = [.. faults[FaultTarget.MecNodes]];

        // A fault of validators hits every chain, and all seats of one count alike.
        var seated =
            from selection in faults[FaultTarget.Validators]
            from chain in world.MecChains
            let members = ShardLayout.SelectValidators(chain.Sites, world.Options.Gmuc.Validators)
            from site in members.Zip(selection.Choose(members.Length, seat => seat, draw: id => id))
            where site.Second
            select site.First;
        var named = victims.SelectMany(selection => selection.Nodes).Where(site => site < sites).Union(seated);

        // The larger side of a partition goes on.
        var partitions = world.Faults.Cuts?.Partitions ?? SitePartitions.None;
        var cutOff = Enumerable.Range(0, sites)
            .Where(site => partitions.ListObstacles(site, server: null, IsLastingAndNamed).Length > 0)
            .Union(world.Faults.Cuts?.ListSitesWithoutLastingRoute() ?? []);
        var drawnCutOff = partitions.Faults.Where(fault => !fault.Ends).Select(fault => CountDrawn(fault.Select))
            .Sum(chosen => Math.Min(chosen, sites - chosen));
        return new([.. named.Union(cutOff)], victims.Sum(CountDrawn) + drawnCutOff);

        int CountDrawn(FaultSelection selection) => selection.Count + Rounding.Nearest(selection.Fraction * sites);

        static bool IsLastingAndNamed(FaultSpec fault) => fault is { Ends: false, Select.Nodes.IsEmpty: false };
    }
}
