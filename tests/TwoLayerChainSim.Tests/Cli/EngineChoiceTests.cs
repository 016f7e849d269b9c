using TwoLayerChainSim.Cli;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Engine.SimSharp;

namespace TwoLayerChainSim.Tests.Cli;

public class EngineChoiceTests
{
    [Fact]
    public void Each_engine_name_selects_its_own_calendar() => Assert.Equal(
        [typeof(LadderCalendar), typeof(SimSharpCalendar)],
        EngineChoice.Names.Select(name => EngineChoice.GetCalendarFactory(name)().GetType()));
}
