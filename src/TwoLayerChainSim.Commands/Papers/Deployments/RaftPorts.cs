namespace TwoLayerChainSim.Commands.Papers.Deployments;

/// <summary>A comparison of simulated Raft with etcd, where the leader's port limits the throughput.</summary>
internal sealed class RaftPorts() : Reproduction(
    "real/raft", "Throughput of Raft on limited ports, and the gap after a crash", "own measurements of etcd 3.4.23")
{
    private const double TolerancePercent = 15;

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        Outcome[] outcomes =
        [
            .. from row in RaftMeasurement.ReadAll()
               let simulated = row.Replay(settings)
               select new Outcome(row, simulated.Value, simulated.Gaps),
        ];
        return new ReproductionResult(
            [DrawFigure(outcomes)],
            [.. outcomes.Select(CreateClaim)],
            $"{RaftMeasurement.File} has the measurements. Each row is one run with `consensus.leader: auto` and "
                + "entries of 4 kB. Nothing is fitted.",
            "A simulated latency ends when all members have the entry, whereas etcd answers after a majority. It "
                + "includes the way to the leader only where the writes arrive at all members.");
    }

    private static Claim CreateClaim(Outcome outcome)
    {
        var (row, simulated, gaps) = outcome;
        var unit = row.IsThroughput ? "/s" : " s";
        var setup = $"{row.Members} members{(row.Shards > 1 ? $" in {row.Shards} shards" : "")}, {row.RateMbps} Mbit/s"
            + (row.Killed == "none" ? "" : $", {row.Killed} killed")
            + (row.Clients == "spread" ? ", writes at all members" : "");
        var says = $"{setup}: {row.Quantity} of {Judge.Text(row.Measured, digits: 3)}{unit}";
        var found = Judge.Text(simulated, digits: 3) + unit;
        if (row.IsGap)
        {
            var isOneElection = gaps == 1 && simulated <= 2 * RaftMeasurement.TimeoutSeconds;
            return new("etcd", says, "one gap of one to two timeouts", Judge.That("predicted", isOneElection, found));
        }

        var error = 100 * ((simulated / row.Measured) - 1);
        var verdict = Math.Abs(error) <= TolerancePercent ? ClaimVerdict.Reproduced
            : error < 0 && !row.IsThroughput ? ClaimVerdict.LowerBound
            : ClaimVerdict.Contradicted;
        var finding = new Finding("predicted", verdict, $"{found}, {error:+0;−0} %");
        return new("etcd", says, $"within {TolerancePercent} %", finding);
    }

    private static Figure DrawFigure(Outcome[] outcomes)
    {
        var isHealthy = outcomes.Where(one => one.Row.IsThroughput)
            .ToLookup(one => one.Row.Killed == "none", one => (one.Row.Measured, one.Simulated));
        return ParityChart.Create(
            "real-raft", "Committed entries per second",
            "Each point is one cluster. Above the line, the simulator commits too many.",
            new FigureAxis("measured", "etcd", "1/s"), new FigureAxis("throughput", "This simulator", "1/s"),
            ParityChart.Mark("all running", color: 0, isHealthy[true]),
            ParityChart.Mark("one killed", color: 1, isHealthy[false], isOpen: true));
    }

    private sealed record Outcome(RaftMeasurement Row, double Simulated, int Gaps);
}
