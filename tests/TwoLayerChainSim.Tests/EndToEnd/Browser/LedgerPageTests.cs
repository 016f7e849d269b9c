namespace TwoLayerChainSim.Tests.EndToEnd.Browser;

/// <summary>The section "The ledger" in headless Chromium.</summary>
[Trait("Category", "EndToEnd")]
public class LedgerPageTests(TinyStudy study, Chromium chromium) : IClassFixture<TinyStudy>, IClassFixture<Chromium>
{
    private static readonly string[] Sites =
        ["</script><img src=x onerror=alert(1)>", "O'Hara & {0} ]]>", "MEC node 5", new('w', 60)];

    [BrowserFact]
    public async Task Blocks_and_devices_can_be_selected_and_hostile_names_stay_text()
    {
        var network = study.PathOf("hostile.csv");
        File.WriteAllLines(network, ["from,to,rate", .. Sites.Skip(1).Select(site => $"{Sites[0]},{site},1Gbit/s")]);
        var run = CommandReply.Ask(
            $"{LedgerFileTests.Small} --replications 1 --attackers 60% --incentive contract "
                + "--set attacks.malicious-votes=true --network",
            study.NewFolder(), network);
        var blocks = run.ReadRows("blocks.csv");
        await using var page = await chromium.OpenAsync(run.GetPath("report.html"));
        Task<string[]> Read(string selector) => page.EvaluateAsync<string[]>(
            $"[...document.querySelectorAll('.ledger {selector}')].map(element => element.textContent)");

        Assert.Equal(Sites.Order(), (await Read("li.local span")).Select(label => label[3..]).Order());
        Assert.Equal(blocks.Count, (await Read("g:not(.stalled)")).Length);
        Assert.NotEmpty(await Read("g.stalled"));
        Assert.Equal(blocks.Count(block => block["captured"] == "1"), (await Read("g.captured")).Length);
        Assert.Equal(run.ReadRows("entries.csv").Count(row => row["kind"] == "anchor"), (await Read(".anchor")).Length);

        await page.RunAsync("""
            document.querySelector(".ledger g").dispatchEvent(new KeyboardEvent("keydown", {key: " ", bubbles: true}))
            """);
        Assert.Equal(int.Parse(blocks[0]["entries"]), (await Read("tbody tr")).Length);

        // The first entry of the first block links to the device that sent it.
        await page.RunAsync("document.querySelector('.ledger td button').click()");
        var device = run.ReadRows("entries.csv")[0]["device"];
        var pay = run.ReadRows("devices.csv").Where(row => row["device"] == device).Select(row => row["payment"]);
        Assert.Equal(pay, await Read("td:last-child"));
        Assert.Contains("Block 0 of gmuc-shard-0", await Read("g.related title"));

        Assert.Empty(await page.FindOverflowAsync());
        await page.FindHiddenAsync(width: 1300, height: 800, [".ledger"]);
        Assert.Empty(await page.FindOverflowAsync());
        Assert.Empty(page.Errors);
    }
}
