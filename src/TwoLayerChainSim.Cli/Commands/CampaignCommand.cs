using System.Diagnostics;
using System.Text.Json.Nodes;
using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Commands.Swarm;
using TwoLayerChainSim.Commands.Swarm.Shrinking;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Studies.Storage.Disk;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>campaign</c>, which checks consensus protocols in many scenarios with randomly drawn faults.
/// </summary>
/// <remarks>
/// A verdict is "unexpected" if the scenario's faults cannot explain it, which indicates a bug. With <c>--twins</c>,
/// <see cref="TwinsAction"/> runs instead.
/// </remarks>
internal sealed class CampaignCommand(Terminal terminal, Interruption interruption) : ICliCommand
{
    private const long MaximumScenarios = 1_000_000_000_000;

    /// <summary>The number of schedules per protocol that <c>--twins</c> tests.</summary>
    private const long TwinsScheduleCount = 1_502_936;

    /// <summary>
    /// The share of scenarios with the verdict "unknown" at which a campaign fails. Such a scenario tested nothing,
    /// because no replica decided.
    /// </summary>
    private const double UnknownShareLimit = 0.05;

    /// <summary>The minimum number of scenarios for which <see cref="UnknownShareLimit"/> applies.</summary>
    private const long MinimumScenariosForShare = 2_000;

    private readonly Option<long?> _scenarios = SharedOptions.CreateIntegerOption(
        "--scenarios", "Number of scenarios (default: 20000)", minimum: 1, MaximumScenarios);

    private readonly Option<long?> _seed = SharedOptions.CreateIntegerOption(
        "--seed", "Seed of the campaign (default: 1)", minimum: 0, maximum: long.MaxValue);

    private readonly Option<string[]> _protocols = new("--protocol")
    {
        Description = "Protocols to draw from (default: all committees)",
        HelpName = "name",
        AllowMultipleArgumentsPerToken = true,
        DefaultValueFactory = _ => [.. SwarmGenerator.AllProtocols],
    };

    private readonly Option<bool> _twins = new("--twins")
    {
        Description = "Instead, try all schedules of 4 replicas with one twin over 4 views: 1,502,936 per protocol",
    };

    private readonly Option<long?> _every = SharedOptions.CreateIntegerOption(
        "--every", "With --twins: run only one schedule in n (default: 1)", minimum: 1, maximum: TwinsScheduleCount);

    private readonly Option<string?> _output = SharedOptions.CreateTextOption(
        "--output", "Folder for the records that failed (default: output/campaign-<seed>)", placeholder: "dir");

    public Command Create()
    {
        _protocols.AcceptOnlyFromAmong(
            [.. SwarmGenerator.AllProtocols, .. RenamedWords.OldNames(SwarmGenerator.AllProtocols)]);
        var command = new CommandWithExample(
            "campaign", "Tests consensus protocols against randomly drawn faults",
            example: "campaign --scenarios 2000 --progress off", argument: null,
            [_scenarios, _seed, _protocols, _twins, _every, SharedOptions.Threads, _output, SharedOptions.Part,
                SharedOptions.Format, SharedOptions.Verbose, SharedOptions.Progress]);
        command.Add(CreateReplay());
        command.SetAction(parsed => parsed.GetValue(_twins)
            ? new TwinsAction(terminal, interruption).Run(
                GetProtocols(parsed), samplingInterval: (int)(parsed.GetValue(_every) ?? 1), parsed)
            : Run(parsed));
        return command;
    }

    /// <summary>Returns the selected protocols without duplicates, with former names mapped to current names.</summary>
    private string[] GetProtocols(ParseResult parsed) =>
        [
            .. parsed.GetValue(_protocols)!
                .Select(name => RenamedWords.GetCurrentName(name, SwarmGenerator.AllProtocols.Contains)).Distinct(),
        ];

    private CommandWithExample CreateReplay()
    {
        var file = SharedOptions.CreateFileArgument("Record of a scenario", isRequired: true);
        var replay = new CommandWithExample(
            "replay", "Prints every message of one scenario, and its verdict", "campaign replay record.yaml", file);
        replay.SetAction(parsed => Replay(parsed.GetRequiredValue(file)!));
        return replay;
    }

    private int Replay(string file)
    {
        var record = SwarmRecordText.ReadFile(file, out var diagnostics);
        ScenarioSource.PrintDiagnostics(diagnostics);
        var result = SwarmRunner.Run(record, new() { Observer = new EventLogWriter(terminal.Out) });
        foreach (var violation in result.Violations)
        {
            terminal.Out.WriteLine(violation);
        }

        terminal.Out.WriteLine($"{result.Verdict} {result.Reason}".TrimEnd());
        return result.IsAsExpected ? ExitCodes.Done : ExitCodes.NotAsExpected;
    }

    private int Run(ParseResult parsed)
    {
        var defaults = new CampaignOptions();
        var options = new CampaignOptions
        {
            Scenarios = parsed.GetValue(_scenarios) ?? defaults.Scenarios,
            Seed = (ulong)(parsed.GetValue(_seed) ?? (long)defaults.Seed),
            Protocols = GetProtocols(parsed),
            Threads = SharedOptions.GetThreadCount(parsed),
            Part = SharedOptions.GetPart(parsed),
        };
        var stopwatch = Stopwatch.StartNew();
        CampaignReport report;
        using (var reporter = ProgressReporter.Create(terminal, parsed))
        {
            report = new SwarmCampaign(options).Run(
                new CountedProgress(reporter, options.Scenarios, "scenarios"), interruption.Token);
        }

        var answer = CampaignAnswer.Build(report, options.Seed, isInterrupted: interruption.ExitCode is not null);
        Print(report, answer, stopwatch.Elapsed, parsed);
        SaveFailures(report, parsed.GetValue(_output) ?? $"output/campaign-{options.Seed}");
        var testedTooLittle = report.Scenarios >= MinimumScenariosForShare && report.UnknownShare >= UnknownShareLimit;
        return interruption.ExitCode
            ?? (report.Unexpected == 0 && !testedTooLittle ? ExitCodes.Done : ExitCodes.NotAsExpected);
    }

    /// <summary>Prints the results to standard output, and the speed of the campaign to standard error.</summary>
    private void Print(CampaignReport report, StudyAnswer answer, TimeSpan elapsed, ParseResult parsed)
    {
        ResultTable[] tables =
        [
            CampaignTables.BuildVerdictTable(report),
            CampaignTables.BuildProbeTable(report),
            CampaignTables.BuildFailureTable(report),
        ];
        var document = new JsonObject
        {
            ["scenarios"] = report.Scenarios,
            ["events"] = report.Events,
            ["unexpected"] = report.Unexpected,
            ["unknown_share"] = report.UnknownShare,

            ["trace_hash"] = report.TraceHash.ToString("x16", CultureInfo.InvariantCulture),
            ["generator_version"] = SwarmGenerator.Version,
            ["tables"] = TableWriter.ToJson(tables),
        };
        var summary = string.Create(
            CultureInfo.InvariantCulture,
            $"{report.Scenarios} scenarios, {report.Events} events, {report.Unexpected} unexpected verdicts, "
            + $"{100 * report.UnknownShare:0.0} % tested nothing, hash {report.TraceHash:x16}");
        var format = parsed.GetValue(SharedOptions.Format)!;
        terminal.Write(format, answer.AddTo(document), csvTable: tables[0], writeText: () =>
        {
            if (parsed.GetValue(SharedOptions.Verbose))
            {
                terminal.WriteLongAnswer(answer.With(new StudyFinding("counts", Importance.Detail, summary)), tables);
                return;
            }

            terminal.WriteShortAnswer(answer);
        });
        Log.Status(string.Create(
            CultureInfo.InvariantCulture,
            $"{elapsed.TotalSeconds:0.0} s, {report.Scenarios / elapsed.TotalSeconds:0} scenarios/s, "
            + $"{report.Events / elapsed.TotalSeconds / 1e6:0.00} million events/s"));
    }

    /// <summary>
    /// Writes each failed record to a file and prints the command that replays it. If the failure recurs, also writes a
    /// minimized record that fails in the same way.
    /// </summary>
    private void SaveFailures(CampaignReport report, string folder)
    {
        foreach (var failure in report.Failures)
        {
            Directory.CreateDirectory(folder);
            var name = $"{failure.Record.Protocol}-{failure.Number}.yaml";
            var path = FileOwnership.WriteUnderFreeName(Path.Combine(folder, name), failure.ToString());
            terminal.Error.WriteLine($"twolayerchain campaign replay {path}");
            if (!SwarmRunner.Run(failure.Record).IsAsExpected)
            {
                var minimizedPath = ReproFile.Write(folder, new RecordShrinker().Shrink(failure.Record));
                terminal.Error.WriteLine($"twolayerchain campaign replay {minimizedPath}");
            }
        }
    }
}
