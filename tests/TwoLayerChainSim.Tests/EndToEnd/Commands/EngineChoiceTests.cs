using TwoLayerChainSim.Cli;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Engine.Events;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Tests.Cli;

[Trait("Category", "EndToEnd")]
public class EngineChoiceTests
{
    [Theory]
    [InlineData("built-in", typeof(LadderCalendar))]
    [InlineData("simsharp", typeof(SimSharpCalendar))]
    public void An_engine_name_selects_the_calendar_of_that_name(string name, Type expected)
    {
        var calendar = EngineChoice.GetCalendarFactory(name, runs: null)();

        Assert.IsType(expected, calendar);
        Assert.Equal(name, calendar.Name);
    }

    [Theory]
    [InlineData("simsharp", "compare feng2022")]
    [InlineData("simsharp", "compare feng2022 --quick")]
    [InlineData("simsharp", "run --set learning.mode=timing-only")]
    [InlineData("built-in", "run --set learning.mode=timing-only --set episodes=1000 --replications 100")]
    [InlineData("simsharp", "run --set learning.mode=timing-only --set episodes=1000 --replications 100", "simsharp")]
    public void Auto_takes_SimSharp_unless_many_events_dominate(string expected, string command, string? engine = null)
    {
        var runner = new EngineRecorder();
        string[] engineOption = engine is null ? [] : ["--engine", engine];

        InProcessCli.Run(runner, [.. command.Split(' '), .. engineOption]);

        Assert.Equal(expected, runner.Engine);
    }

    [Fact]
    public void Auto_takes_the_built_in_calendar_for_a_search() =>
        Assert.IsType<LadderCalendar>(EngineChoice.GetCalendarFactory("auto", runs: null)());

    /// <summary>A runner that records the chosen engine and simulates nothing.</summary>
    private sealed class EngineRecorder : IExperimentRunner
    {
        public string? Engine { get; private set; }

        public Task<ExperimentOutcome> RunAsync(
            Experiment experiment, ExperimentSettings settings, IProgress<ExperimentProgress> progress,
            CancellationToken cancellationToken)
        {
            Engine = settings.Calendar().Name;
            return Task.FromResult(new ExperimentOutcome { Folder = "unused" });
        }
    }
}
