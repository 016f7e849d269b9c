using TwoLayerChainSim.Commands.Swarm;

namespace TwoLayerChainSim.Tests.Commands.Swarm;

/// <summary>A record's seed decides Raft's timeouts and the drawn proposers, except in older records.</summary>
public class CommitteeSeedTests
{
    // Version 3 of the generator wrote these two records. The expected outcomes are those of that build.
    private const string OldRaft = """
        seed: 12
        protocol: raft
        heights: 8
        first-leader: 2
        delay: uniform
        mean-delay-us: 135524
        max-delay-us: 135524
        slow-replica: 2
        slow-factor: 8
        base-timeout-us: 174243
        loss-permille: 149
        duplicate-permille: 396
        hold-max-us: 4878864
        partitions:
          - {one-way: true, side: 0}
          - {side: 0 3}
        """;

    private const string OldPos = """
        seed: 7
        protocol: pos
        replicas: 5
        heights: 8
        delay: uniform
        mean-delay-us: 1164
        max-delay-us: 1164
        base-timeout-us: 577
        hold-permille: 151
        hold-max-us: 34920
        heal-us: 39576
        faults:
          - {replica: 4, kind: equivocating-leader}
          - {replica: 3, start-us: 25169, stop-us: 39298, pause: true, after-inputs: 32}
        """;

    [Theory]
    [InlineData(OldRaft, 572, 17813316154938410502)]
    [InlineData(OldPos, 1572, 14449496639866082837)]
    public void An_old_record_replays_with_its_old_outcome(string text, long events, ulong traceHash)
    {
        var record = SwarmRecordText.Read(text, "old.yaml");

        var result = SwarmRunner.Run(record);

        Assert.Equal((SwarmVerdict.SafeLive, events, traceHash), (result.Verdict, result.Events, result.TraceHash));
        Assert.NotEqual(traceHash, SwarmRunner.Run(record with { SeedsCommittee = true }).TraceHash);
    }

    [Theory]
    [InlineData("raft")]
    [InlineData("pos")]
    public void The_seed_of_a_new_record_reaches_the_committee(string protocol)
    {
        // With constant delays, nothing but the committee draws. The slow replica makes it matter who leads.
        var record = new SwarmRecord
        {
            Protocol = protocol,
            Heights = 8,
            BaseTimeoutUs = 500_000,
            SlowReplica = 0,
            SlowFactor = 8,
        };
        int CountOutcomes(bool seedsCommittee) => Enumerable.Range(0, 16)
            .Select(seed => SwarmRunner.Run(record with { Seed = (ulong)seed, SeedsCommittee = seedsCommittee }).Events)
            .Distinct().Count();

        Assert.Equal(1, CountOutcomes(seedsCommittee: false));
        Assert.True(CountOutcomes(seedsCommittee: true) > 1);
    }

    [Fact]
    public void A_drawn_record_seeds_its_committee_also_after_it_is_stored()
    {
        var text = SwarmRecordText.Write(new SwarmGenerator(["raft"]).Draw(seed: 12));

        Assert.True(SwarmRecordText.Read(text, "new.yaml").SeedsCommittee);
    }
}
