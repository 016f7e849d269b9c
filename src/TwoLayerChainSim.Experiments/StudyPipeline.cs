using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Experiments.Studies.Programs;

namespace TwoLayerChainSim.Experiments;

/// <summary>The four steps of every study: prepare, run, analyse and publish.</summary>
/// <remarks>
/// <see cref="ExperimentRunner"/>, <see cref="Planner"/> and <see cref="Calibrator"/> each supply an
/// <see cref="IPreparedStudy"/>. The pipeline owns the result folder and the user's training programs.
/// </remarks>
/// <param name="clock">The wall clock, used only for folder names and timing.json.</param>
internal sealed class StudyPipeline(
    ExperimentSettings settings,
    TimeProvider clock,
    IProgress<ExperimentProgress> progress,
    CancellationToken cancellation)
{
    /// <summary>Takes a study through all steps.</summary>
    /// <param name="prepare">Validates and loads the input, given the host of the user's training programs.</param>
    /// <exception cref="InputException">The input is invalid; nothing was written.</exception>
    /// <exception cref="ResultFolderException">The folder cannot be used or finished; its runs are kept.</exception>
    public ExperimentOutcome Execute(Func<LearningPrograms, IPreparedStudy> prepare)
    {
        // Prepare.
        using var programs = new LearningPrograms(cancellation, settings.Location)
        {
            // A total of 0 means that the amount of work is unknown.
            Notify = notice =>
                progress.Report(new ExperimentProgress(Done: 0, Total: 0, "preparing the data") { Notice = notice }),
        };
        var study = prepare(programs);
        using var folder = ResultFolder.Create(
            settings.Location, study.Plan, new DiskStore(), clock, study.FindResumeObjection);
        if (folder.Finished is { } manifest)
        {
            return DescribeFinishedFolder(folder.Path, manifest);
        }

        // Run.
        folder.EngineName = settings.Calendar().Name;
        try
        {
            study.Run(folder);
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            return DescribeInterruption(folder.Path);
        }
        catch (Exception failure) when (ReplicationResult.EndsOnlyItsRun(failure))
        {
            // The filter accepts every failure except cancellation, a lack of memory and an error of the folder.
            throw WrapFailure(folder, failure);
        }

        // A part (one machine's share of a study) has only some of the runs, so it is neither analysed nor published.
        if (study.DescribePart(folder) is { } part)
        {
            return new ExperimentOutcome { Folder = folder.Path, TypedFindings = [part] };
        }

        // Analyse and publish.
        progress.Report(new ExperimentProgress(Done: 0, Total: 0, "writing tables and figures"));
        try
        {
            return Publish(folder, Analyse(folder, study));
        }
        catch (Exception failure) when (failure is not ResultFolderException)
        {
            throw WrapFailure(folder, failure);
        }
    }

    /// <summary>
    /// Extends a study's own analysis with the success of backdoors, a description of the simulated system, and
    /// warnings of failed runs and of settings that had no effect.
    /// </summary>
    private static StudyAnalysis Analyse(ResultFolder folder, IPreparedStudy study)
    {
        var analysis = study.Analyse(folder);

        // Results() also lists the runs that never ended. Holds() is true only for completed runs.
        ReplicationResult[] ended = [.. folder.Results().Where(result => folder.Holds(result.Run))];
        var points = ObservedPoint.Collect(study.Points, ended, study.Legend);
        StudyFinding[] inactiveSettings = [.. InactiveSettings.ListWarnings(points)];
        ReportContent BuildWithBackdoors(MetricTable table, IReadOnlyList<SummaryRow> summary) =>
            new BackdoorReport(summary, study.Legend).AddTo(analysis.BuildContent(table, summary));

        return analysis with
        {
            BuildContent = analysis.CoversBackdoors ? analysis.BuildContent : BuildWithBackdoors,
            Facts = analysis.Facts with
            {
                Setting = SetupSentence.Describe(points),
                Notes = [.. inactiveSettings.Select(warning => warning.Text), .. analysis.Facts.Notes],
            },
            BriefSetup = BriefSetup.Describe(points),
            Warnings = [.. FailedRuns.ListWarnings(ended, study.Legend), .. inactiveSettings],
        };
    }

    private static ExperimentOutcome Publish(ResultFolder folder, StudyAnalysis analysis)
    {
        // The page opens with the answer that the terminal prints, so both derive it from the same outcome.
        var content = Publication.Write(
            folder,
            analysis.Facts,
            analysis.BuildContent,
            analysis.FindReasons,
            analysis.Means,
            analysis.Warnings,
            summarise: written => CreateOutcome(folder, analysis, written).Summarise());
        return CreateOutcome(folder, analysis, content);
    }

    /// <summary>Gathers the findings and tables of a study in the order in which the terminal prints them.</summary>
    private static ExperimentOutcome CreateOutcome(ResultFolder folder, StudyAnalysis analysis, ReportContent content)
    {
        var facts = analysis.Facts;

        // If building the tables throws, the outcome has no tables, and optional.LeftOut says why.
        var optional = new OptionalSections();
        var tables = optional.TryBuild(
            "the tables on the screen", () => analysis.BuildTables(content), new OutcomeTables([], []));
        return new ExperimentOutcome
        {
            Folder = folder.Path,
            TypedFindings =
            [
                .. analysis.Opening,
                .. content.Findings,
                .. content.ListFootnotes(facts),
                .. StudyFinding.From("left-out", Importance.Caveat, [.. content.LeftOut, .. optional.LeftOut]),
                .. analysis.Closing,
                .. analysis.Warnings,
            ],
            Conclusion = content.Conclusion,
            BriefSetup = analysis.BriefSetup,

            // Exact tables have unrounded values for programs. The digest is their rounded summary for people.
            Tables = tables.Exact,
            Digest = tables.Digest,
            Failure = analysis.Failure,
            IsAsExpected = AreAsExpected(facts.Verdicts),
        };
    }

    /// <summary>Returns the outcome of <c>--resume</c> on a folder that an earlier command completed.</summary>
    private static ExperimentOutcome DescribeFinishedFolder(string path, Manifest manifest)
    {
        var version = manifest.Version == ToolVersion.Text ? string.Empty : $", of version {manifest.Version}";
        var text = $"The results were complete already{version}; nothing was run.";

        // A censored run has no measurements. An overloaded system is a valid reason for that, not an error.
        var errors = manifest.CensoredRuns.Select(run => run.Reason).Where(reason => !Overload.IsReason(reason));
        return new ExperimentOutcome
        {
            Folder = path,
            TypedFindings = [new StudyFinding("already-complete", Importance.Verdict, text)],
            Failure = FailedRuns.Summarise([.. errors], manifest.PlannedRuns),
            IsAsExpected = AreAsExpected(manifest.Verdicts),
        };
    }

    /// <summary>Returns the outcome of a stopped study that has no partial answer.</summary>
    private static ExperimentOutcome DescribeInterruption(string path)
    {
        var text = "Interrupted. Finished runs are saved; "
            + $"repeat the command with --resume --output {path} to continue.";
        return new ExperimentOutcome
        {
            Folder = path,
            TypedFindings = [new StudyFinding("interrupted", Importance.Caveat, text)],
        };
    }

    /// <summary>
    /// Returns whether no verdict contradicts the scenario's expectation. A verdict's <c>IsAsExpected</c> is null if
    /// the scenario expects nothing.
    /// </summary>
    private static bool AreAsExpected(IReadOnlyList<Verdict> verdicts) =>
        verdicts.All(verdict => verdict.IsAsExpected != false);

    /// <summary>Wraps an unexpected failure in an error that tells the user where the finished runs are.</summary>
    private static ResultFolderException WrapFailure(ResultFolder folder, Exception failure) => new(
        $"the runs are done and kept in {folder.Path}, but what follows failed: {failure.Message.TrimEnd('.')}",
        isBadInput: false,
        failure);
}
