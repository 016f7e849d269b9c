using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Tests.Architecture;

[Obsolete("Uses the names of the first release.")]
public class FormerNameTests
{
    [Fact]
    public void Former_types_convert_to_and_compare_with_their_successors()
    {
        var current = new BackboneOptions().Delay;
        DelayLaw former = current;
        GroupFare? fare = (GroupEarnings?)new GroupEarnings(0.5, 2);
        var entry =
            SchemeCatalog.Find("flchain") with { Look = new Look("Mine", Look.Green, "", Marker.Circle, false) };

        Assert.True(former == current && current == former && former != DelayLaw.None && former != null);
        Assert.Equal(current, new BackboneLink(0, 1, 1e6, former).Delay);
        Assert.Equal(new GroupFare(0.5, 2), fare);
        Assert.Equal(("Mine", PlotStyle.Green), (entry.Style.Label, entry.Look.Fill));
        Assert.Equal([0, 2, 4], Cores.Array(3, i => 2 * i));
        Assert.IsAssignableFrom<IPartitionLaw>(new IidPartition());
    }
}
