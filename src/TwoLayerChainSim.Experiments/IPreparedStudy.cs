using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Experiments;

/// <summary>A study whose input is validated and loaded: the steps that <see cref="StudyPipeline"/> calls.</summary>
internal interface IPreparedStudy
{
    /// <summary>The configuration and the planned runs, which identify the result folder.</summary>
    ResultPlan Plan { get; }

    /// <summary>At least one run of each point of the study, that is, of each combination of settings.</summary>
    IReadOnlyList<PlannedRun> Points { get; }

    /// <summary>The display names of the compared schemes or variants.</summary>
    Legend Legend => Legend.OfSchemes;

    /// <summary>
    /// Checks whether <c>--resume</c> may add runs to an old journal, which does not record the build of the simulator
    /// that wrote it. By default it may not, because that build may have simulated differently.
    /// </summary>
    /// <param name="keptRuns">The finished runs in that journal.</param>
    /// <returns>
    /// The reason against resuming, as the end of an error message; null if there is none. In the default text, "their
    /// model" means the simulation model that produced the kept runs.
    /// </returns>
    string? FindResumeObjection(IReadOnlyList<ReplicationResult> keptRuns) => "their model is not known";

    /// <summary>Simulates the runs that the folder does not hold yet, and appends each to it.</summary>
    /// <exception cref="OperationCanceledException">The user stopped a study that has no partial answer.</exception>
    void Run(ResultFolder folder);

    /// <summary>Describes the progress of a study that runs as one of several parts; null for a whole study.</summary>
    /// <remarks>A part is neither analysed nor published, because it has only some of the runs.</remarks>
    StudyFinding? DescribePart(ResultFolder folder) => null;

    /// <summary>Derives the verdicts and the report from the runs in the folder. Called after the runs.</summary>
    StudyAnalysis Analyse(ResultFolder folder);
}

/// <summary>The conclusions from the runs of a study, ready to be published.</summary>
/// <remarks>
/// The answer is the study's conclusion in sentences, which are called findings. Both the terminal and the page
/// (report.html) show it.
/// </remarks>
/// <param name="Facts">The facts for manifest.json and the page, such as the title and the verdicts.</param>
/// <param name="BuildContent">Builds the figures and the answer from metrics.csv and summary.csv.</param>
internal sealed record StudyAnalysis(ExperimentFacts Facts, ContentBuilder BuildContent)
{
    /// <summary>
    /// An optional search for the causes of the results, which adds findings to the answer. It runs while the result
    /// files are written.
    /// </summary>
    public ReasonFinder? FindReasons { get; init; }

    /// <summary>A collector of means over the runs, filled while the files are written, or null.</summary>
    public RunMeans? Means { get; init; }

    /// <summary>The function that chooses the terminal's tables. By default they are those of the report.</summary>
    public Func<ReportContent, OutcomeTables> BuildTables { get; init; } = content => content.Tables;

    /// <summary>Findings that the terminal prints before the answer.</summary>
    public IReadOnlyList<StudyFinding> Opening { get; init; } = [];

    /// <summary>Findings that the terminal prints after the answer and its footnotes.</summary>
    public IReadOnlyList<StudyFinding> Closing { get; init; } = [];

    /// <summary>Findings that the page shows first and the terminal last, such as failed runs.</summary>
    public IReadOnlyList<StudyFinding> Warnings { get; init; } = [];

    /// <summary>
    /// A message with the number of failed runs and the first error; null if no run failed, or if the study tolerates
    /// its failures.
    /// </summary>
    public string? Failure { get; init; }

    /// <summary>True if the study reports backdoors itself, so that the pipeline adds nothing about them.</summary>
    public bool CoversBackdoors { get; init; }

    /// <summary>
    /// A sentence that describes the simulated system. It is part of the short answer, the selection of findings that
    /// fits one screen. The pipeline sets it.
    /// </summary>
    public string BriefSetup { get; init; } = string.Empty;
}
