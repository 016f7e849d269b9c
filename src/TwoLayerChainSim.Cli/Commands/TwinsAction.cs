using System.Diagnostics;
using TwoLayerChainSim.Commands.Swarm.Twins;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The action of <c>campaign --twins</c>, which tests Byzantine consensus protocols with the Twins method.
/// </summary>
/// <remarks>
/// Twins emulates a Byzantine replica by running two correct copies with the same identity. A schedule fixes the leader
/// and the network partition of each view.
/// </remarks>
internal sealed class TwinsAction(Terminal terminal, Interruption interruption)
{
    /// <summary>The number of consensus views that a schedule covers.</summary>
    private const int Views = 4;

    /// <summary>Runs the schedules on each protocol, prints one row per protocol and returns the exit code.</summary>
    /// <param name="samplingInterval">1 runs all schedules, 10 runs a tenth of them, and so on.</param>
    public int Run(string[] protocols, int samplingInterval, ParseResult parsed)
    {
        var rows = ImmutableArray.CreateBuilder<ImmutableArray<ResultCell>>();
        var violations = 0L;
        var schedules = 0L;
        foreach (var protocol in protocols.Where(_ => !interruption.Token.IsCancellationRequested))
        {
            if (ConsensusCatalog.Find(protocol).FaultModel != FaultModel.Byzantine)
            {
                Log.Status($"{protocol}: skipped, as it tolerates no Byzantine replica");
                continue;
            }

            var stopwatch = Stopwatch.StartNew();
            TwinsReport report;
            using (var reporter = ProgressReporter.Create(terminal, parsed))
            {
                var total = (TwinsSpace.EnumerateSchedules(Views).Count + samplingInterval - 1) / samplingInterval;
                var committeeProtocol = ConsensusCatalog.FindCommittee(protocol);
                report = new TwinsCampaign(committeeProtocol).Run(
                    Views, samplingInterval, SharedOptions.GetSettings(parsed).Threads,
                    new CountedProgress(reporter, total, unit: $"schedules of {protocol}"), interruption.Token);
            }

            violations += report.Broken;
            schedules += report.Schedules;
            rows.Add([protocol, report.Schedules, report.AllDecided, report.SomeDecided, report.Broken, report.Events]);
            Log.Status(string.Create(
                CultureInfo.InvariantCulture,
                $"{protocol}: {stopwatch.Elapsed.TotalSeconds:0.0} s, "
                    + $"{report.Schedules / stopwatch.Elapsed.TotalSeconds:0} schedules/s"));
            if (report.FirstBroken is { } first)
            {
                terminal.Error.WriteLine($"{protocol}: schedule {first.Schedule}: {first.Result.Violations[0]}");
            }
        }

        var table = new ResultTable(
            "twins", Title: "", ["protocol", "schedules", "all_decided", "some_decided", "violations", "events"],
            rows.DrainToImmutable());
        var format = parsed.GetValue(SharedOptions.Format)!;
        terminal.Write(format, TableWriter.ToJson(table), csvTable: table, writeText: () =>
        {
            terminal.WriteSentence(DescribeVerdict(violations, schedules));
            terminal.Out.WriteLine();
            terminal.WriteAsText([table]);
        });
        return interruption.ExitCode ?? (violations == 0 ? ExitCodes.Done : ExitCodes.NotAsExpected);
    }

    private static string DescribeVerdict(long violations, long schedules) => violations == 0
        ? FormattableString.Invariant($"No protocol lost safety in {schedules:N0} schedules with a twin.")
        : FormattableString.Invariant(
            $"Safety was violated in {violations:N0} of {schedules:N0} schedules with a twin.");
}
