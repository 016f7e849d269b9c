using TwoLayerChainSim.Model.Schemes.World.Shards;
using TwoLayerChainSim.Model.Schemes.World.Transactions;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>The sentence that names the measured limit of an overloaded chain, and what relieves it.</summary>
internal static class LoadLimitText
{
    /// <summary>The ratio between the two limits of a block up to which raising only one gains little.</summary>
    private const double CloseLimitRatio = 2;

    /// <summary>Describes the most frequent bottleneck of some runs; empty if none has one.</summary>
    public static string Describe(ResolvedScenario scenario, IEnumerable<TransactionReport?> runs)
    {
        var world = scenario.Settings.World;
        var blocks = $"a larger {NameBlockLimits(world)}";
        var links = world.BackboneFile is null ? $"a faster {KeyAdvice.Name(Flag.Backhaul, scenario)}" : "faster links";
        var sharesPort = world.Backbone.Port == PortSharing.Shared;
        var members = world.Gmuc.CountValidators(ShardLayout.ListSites(world).Max(sites => sites.Length));
        var validators = sharesPort && members > PlanSettings.MinSites
            ? $" or fewer {KeyAdvice.Name(Flag.Validators, scenario)}"
            : string.Empty;
        var lastingLeader = KeyAdvice.Format(ChainOptions.LeaderKey, "elected", scenario);
        var slowStart = scenario.Uses("backbone.slow-start") && world.Backbone.SlowStart && scenario.RotatesLeaders
            ? " and each new leader's slow start"
            : string.Empty;
        var typical = runs.Where(run => run?.Bottleneck is not null).GroupBy(run => run!.Bottleneck)
            .MaxBy(same => same.Count())?.First();
        return typical?.Bottleneck switch
        {
            ChainLimit.Checking when world.Transactions.IsUneven(world.Shards) =>
                $"The limit is checking in the busiest shard; spread its load, or lower {LoadAssumptions.CostKey}.",
            ChainLimit.Checking => $"The limit is checking; try more shards or a lower {LoadAssumptions.CostKey}.",
            ChainLimit.LeadersLink when typical.FullLink is { } link =>
                $"The limit is the link {link}; try a faster one.",
            ChainLimit.LeadersLink => $"The limit is the leader's link; try {links}{validators}.",
            ChainLimit.RoundTrips when world.Backbone.TcpWindowBits > 0 =>
                $"The limit is the round trips of a block; try {blocks} and backbone.tcp-window.",
            ChainLimit.RoundTrips => $"The limit is the round trips of a block{slowStart}; try {blocks}.",
            ChainLimit.BlockPeriod =>
                $"The limit is the block period; try {blocks} or a shorter {ChainOptions.PeriodKey}.",
            ChainLimit.BlockSize => $"The limit is the size of blocks; try {blocks}.",
            ChainLimit.FailedLeaders when WouldGainFromElection(scenario) =>
                $"Transactions pile up while a faulty site leads; try {lastingLeader}.",
            ChainLimit.FailedLeaders when HasOnlyLateMessages(world) =>
                "Delayed messages cause timeouts; try a longer consensus.view-timeout.",
            ChainLimit.FailedLeaders or ChainLimit.DisturbedVotes when world.MayHaveFaultySites =>
                "Faults delay the votes; try a shorter consensus.view-timeout or larger blocks.",
            ChainLimit.FailedLeaders => "Transactions pile up because decisions keep timing out.",
            _ => string.Empty,
        };
    }

    /// <summary>Returns true if a block of transactions reaches its size limit before its count.</summary>
    public static bool IsLimitedByBytes(WorldOptions world) =>
        world.TransactionsInBlockLimit < world.Gmuc.MaxRequestsPerBlock;

    private static bool HasOnlyLateMessages(WorldOptions world) =>
        world is { Faults.Faults.IsEmpty: false, Attacks.MaliciousMecNodes: 0 }
        && world.Faults.Faults.All(fault => fault.Kind.OnlyDelaysMessages);

    private static bool WouldGainFromElection(ResolvedScenario scenario)
    {
        var world = scenario.Settings.World;
        var hasOnlyFaultyLinks = world is { Faults.Faults.IsEmpty: false, Attacks.MaliciousMecNodes: 0 }
            && world.Faults.Faults.All(fault => fault.CountFaultySites(world.MecNodes) == 0);
        return !hasOnlyFaultyLinks && scenario.SiteProtocol is { DrawsLeaders: false }
            && (scenario.RotatesLeaders || world.Chain.Leader == LeaderOrder.First);
    }

    /// <summary>Names the limit of a block, if a chain's pauses take longer than its checks; else empty.</summary>
    public static string DescribePeriod(WorldOptions world) =>
        world.Chain.BlockPeriod.TotalSeconds > world.MaxTransactionsPerBlock * CheckingBound.GetSecondsPerCheck(world)
            ? FormattableString.Invariant(
                $"A period allows one block of {world.MaxTransactionsPerBlock:N0} transactions; try a larger ")
                + $"{NameBlockLimits(world)}."
            : string.Empty;

    private static string NameBlockLimits(WorldOptions world) =>
        ((double)world.TransactionsInBlockLimit / world.Gmuc.MaxRequestsPerBlock) switch
        {
            < 1 / CloseLimitRatio => "gmuc.block-limit",
            > CloseLimitRatio => "gmuc.batch-count",
            _ => "gmuc.batch-count and gmuc.block-limit",
        };
}
