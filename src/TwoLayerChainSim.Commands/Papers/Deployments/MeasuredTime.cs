namespace TwoLayerChainSim.Commands.Papers.Deployments;

/// <summary>A time measured on a real deployment, together with its simulated counterparts.</summary>
/// <param name="Name">A short label for the figure.</param>
/// <param name="Description">A description of the measured time, worded as the beginning of a sentence.</param>
/// <param name="Milliseconds">The measured time.</param>
/// <param name="Simulated">The simulated time under each reading.</param>
internal sealed record MeasuredTime(
    string Name, string Description, double Milliseconds,
    params IReadOnlyList<(string Reading, double Milliseconds)> Simulated)
{
    /// <summary>The name of the reading that simulates only link delays, and no processing times.</summary>
    public const string LinksOnly = "links alone";

    /// <summary>
    /// The name of the reading that adds processing times. These were fitted to other measurements, so the result is a
    /// prediction.
    /// </summary>
    public const string Predicted = "links and processing";

    /// <summary>
    /// Creates the result of a reproduction: a bar chart of the times and one checked claim per time.
    /// </summary>
    /// <param name="id">The identifier of the reproduction.</param>
    /// <param name="source">The source of the measurements.</param>
    /// <param name="choices">Notes on the modelling choices.</param>
    public static ReproductionResult CreateResult(
        string id, string source, IReadOnlyList<MeasuredTime> times, params IReadOnlyList<string> choices)
    {
        var readings = times.SelectMany(time => time.Simulated).Select(simulated => simulated.Reading).Distinct();

        // Colour 4 is black.
        var figure = CurveChart.WithBars(CurveChart.Create(
            id.Replace('/', '-'), "Measured and simulated times",
            "Times that were measured on the deployment, and what the simulator gives.",
            new FigureAxis("row", "", Unit: "1") { Names = [.. times.Select(time => time.Name)] },
            new FigureAxis("time", "Time", "ms") { Lowest = 0 },
            [
                CurveChart.Curve(
                    "measured", color: 4, CurveLine.Solid, times.Select((time, i) => (i + 1.0, time.Milliseconds))),
                .. readings.Select((reading, color) => CurveChart.Curve(
                    reading, color, CurveLine.Solid,
                    from row in times.Select((time, i) => (time.Simulated, X: i + 1.0))
                    from simulated in row.Simulated
                    where simulated.Reading == reading
                    select (row.X, simulated.Milliseconds))),
            ]));
        return new ReproductionResult(
            [figure],
            [.. times.Select(time => new Claim(
                source, $"{time.Description}: {Judge.Text(time.Milliseconds, digits: 5)} ms",
                "simulated time, within 5 % of it",
                [.. time.Simulated.Select(
                    simulated => Judge.Measured(simulated.Reading, simulated.Milliseconds, time.Milliseconds))]))],
            choices);
    }
}
