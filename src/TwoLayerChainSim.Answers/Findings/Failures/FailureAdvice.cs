using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.World.Shards;

namespace TwoLayerChainSim.Answers.Findings.Failures;

/// <summary>The caveats that say when a failure would not have happened.</summary>
internal static class FailureAdvice
{
    public static IEnumerable<StudyFinding> List(ImmutableArray<ObservedPoint> points)
    {
        var byCause = points.ToLookup(point => point.FindCause());
        if (byCause.Contains(FailureCause.ServerDown))
        {
            var stopped = byCause[FailureCause.ServerDown].Select(point => point.Run.Scenario);
            yield return new Caveat(CaveatKind.Standby, $"{StatusText.AdviseOnStandby(stopped)}.");
        }

        var ruined = byCause[FailureCause.HugeUpdate].Where(CanUseMedian).Select(point => point.Run.Scenario);
        if (ruined.Any())
        {
            yield return new Caveat(
                CaveatKind.RuinedMean,
                "Consensus makes all sites agree on the mean, even on a ruined one. A median ignores the huge update: "
                    + $"try {KeyAdvice.Format("aggregation.rule", AggregationCatalog.Median, ruined)}.");
        }

        var broken = byCause[FailureCause.TooManyFaultySites];
        if (broken.Select(DescribeRandomPlaces).FirstOrDefault(text => text.Length > 0) is { } risk)
        {
            yield return new Caveat(CaveatKind.ChosenPlaces, risk);
        }

        if (broken.SelectMany(point => point.ListBrokenVotes()).MaxBy(vote => vote.Faulty) is { } worst)
        {
            var member = ValidatorText.NameMember(broken);
            var hasStakes =
                broken.Any(point => point.Settings.World.Chain.WeighVotes(worst.Protocol, worst.Members) is not null);
            yield return new Caveat(
                CaveatKind.Tolerance,
                hasStakes
                    ? $"Votes weigh by stake, and the faulty {member}s hold a third or more (consensus.stake-skew)."
                    : SuggestCommittee(worst, member));
        }
    }

    /// <summary>A chain that tolerates its compromised sites has the honest majority that a median needs.</summary>
    private static bool CanUseMedian(ObservedPoint point) => point.IsAttackedOnlyBySites() && point.HasToleratedSites();

    private static string SuggestCommittee(SiteVote vote, string member)
    {
        var protocol = ConsensusCatalog.Find(vote.Protocol);
        if (vote.Faulty > vote.Down && protocol.FaultModel != FaultModel.Byzantine)
        {
            return $"{protocol.Label} tolerates only crashes. Sites that lie need a BFT protocol, such as pbft.";
        }

        // No built-in protocol needs more than 5 f + 1 members, but one with a fixed number of voters never gains.
        var faulty = Phrases.Count([vote.Faulty], $"faulty {member}");
        var needed = Enumerable.Range(vote.Members + 1, 5 * vote.Faulty)
            .FirstOrDefault(members => protocol.Committee!.Faults(members) >= vote.Faulty);
        return needed == 0
            ? $"To tolerate {faulty}, a chain needs another protocol than {protocol.Label}."
            : $"To tolerate {faulty}, {protocol.Label} needs {needed} {member}s in one vote, not {vote.Members}.";
    }

    /// <summary>Gives the risk for shards if compromised sites cannot choose their places; empty if unknown.</summary>
    private static string DescribeRandomPlaces(ObservedPoint point)
    {
        var vote = point.ListBrokenVotes().First();
        var protocol = ConsensusCatalog.Find(vote.Protocol);
        var few = ShardLayout.ListFewValidators(point.Settings.World);
        var shards = few.Length == 1 ? [few[0].Length] : point.Counts[0].SiteVotes?.ShardSizes ?? [];
        if (shards.Count == 0 || vote.Compromised < vote.Faulty || protocol.FaultModel != FaultModel.Byzantine
            || point.Attacks.Placement == AttackerPlacement.Random)
        {
            return string.Empty;
        }

        var (sites, compromised) = (point.Settings.World.MecNodes, point.Attacks.MaliciousMecNodes);
        string FormatRisk(Func<int, int> getBound) => EstimateText.Significant(
            100 * HypergeometricLaw.SomeHasMore(sites, compromised, shards.Select(size => (size, getBound(size)))),
            digits: 2);
        return $"The attackers chose their sites. With {compromised} of {sites} at random, some shard has more than it "
            + $"tolerates with a probability of {FormatRisk(protocol.CountToleratedByzantine)} %, and enough to take "
            + $"it over with {FormatRisk(size => protocol.Committee!.Quorum(size) - 1)} %.";
    }
}
