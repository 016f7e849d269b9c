using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Answers;

public class VocabularyTests
{
    private static readonly Vocabulary Wired = Vocabulary.Choose(
    [
        SchemeRuns.Scenario("network.wired-rate=1 Gbit/s", "compare.variants={My phone: {scheme: flchain}}").Settings,
    ]);

    [Theory]
    [InlineData("Devices per MEC node", "Participants per site")]
    [InlineData("MEC nodes fail. MEC node 1 is down.", "Sites fail. Site 1 is down.")]
    [InlineData("MEC node 2 sent to device 6", "site 2 sent to participant 6")]
    [InlineData("My phone beats a phone", "My phone beats a participant")]
    public void Mobile_terms_are_replaced(string text, string expected) => Assert.Equal(expected, Wired.Reword(text));

    [Theory]
    [InlineData("set devices.cpu-min, network.cell-radius or --devices")]
    [InlineData("attacks.knowledge=cell and attacks.knowledge = cell")]
    [InlineData("devices_selected in out/devices/cells.csv")]
    [InlineData("cell")]
    public void Keys_values_and_paths_stay(string text) => Assert.Equal(text, Wired.Reword(text));

    [Theory]
    [InlineData("network.wired-rate=1 Gbit/s", "Clients per server")]
    [InlineData("environment=cross-silo", "Participants per site")]
    public void A_contract_has_clients_and_servers_except_between_silos(string setting, string expected)
    {
        var words = Vocabulary.Choose([SchemeRuns.Scenario("scheme=smart-contract", setting).Settings]);

        Assert.Equal(expected, words.Reword("Devices per MEC node"));
    }

    [Fact]
    public void A_quotation_stays_as_it_is()
    {
        const string Error = "the cell's weights are on another device";
        var words = Vocabulary.Choose([SchemeRuns.Scenario("environment=cross-silo").Settings], [Error]);

        Assert.Equal($"A participant failed: {Error}", words.Reword($"A device failed: {Error}"));
    }

    [Fact]
    public void A_contract_on_a_mobile_network_has_sites() => Assert.Equal(
        "device 1 sent to site 2",
        Vocabulary.Choose([SchemeRuns.Scenario("scheme=smart-contract").Settings])
            .Reword("device 1 sent to MEC node 2"));

    [Fact]
    public void A_study_with_any_radio_keeps_its_devices_and_cells()
    {
        var mixed = Vocabulary.Choose(
            [SchemeRuns.Scenario("network.wired-rate=1 Gbit/s").Settings, SchemeRuns.Scenario().Settings]);

        Assert.Equal("Devices in the cell of site 2", mixed.Reword("Devices in the cell of MEC node 2"));
    }
}
