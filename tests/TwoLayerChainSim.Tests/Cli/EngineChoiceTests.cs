using TwoLayerChainSim.Cli;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Engine.SimSharp;

namespace TwoLayerChainSim.Tests.Cli;

public class EngineChoiceTests
{
    [Fact]
    public void Each_word_is_an_engine_of_its_own() => Assert.Equal(
        [typeof(LadderCalendar), typeof(SimSharpCalendar)],
        EngineChoice.Names.Select(name => EngineChoice.GetCalendarFactory(name)().GetType()));
}
