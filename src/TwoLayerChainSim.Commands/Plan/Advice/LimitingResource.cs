using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Studies.Assumptions;

namespace TwoLayerChainSim.Commands.Plan.Advice;

/// <summary>Something that can be a <see cref="Bottleneck"/>, with its tenfold upgrade.</summary>
/// <param name="Quantity">The quantity that an upgrade multiplies.</param>
/// <param name="Stages">The metrics of the stages that use the resource.</param>
internal record LimitingResource(string Name, string Quantity, string[] Stages, params string[] Keys)
{
    protected const double SpeedUp = 10;

    /// <summary>The quantity of a resource whose keys are costs, and so fall with an upgrade.</summary>
    private const string Speed = "speed";

    private static readonly string[] Radio =
        ["delay_upload", "delay_to_voters", "delay_lmuc", "delay_download", "delay_recovery"];

    private static readonly string[] Chain = ["delay_cross_chain", "delay_gmuc", "delay_restart"];

    private static readonly LimitingResource[] WithinSites =
    [
        new("the downlink", "spectrum", Radio, "radio.downlink-bandwidth"),
        new("the uplink", "spectrum", Radio, "radio.uplink-bandwidth"),
        new("the devices' downlinks", "rate", Radio, "devices.downlink-factor"),
        new("the devices' uplinks", "rate", Radio, "devices.uplink-factor"),
        new("the local cables", "rate", Radio, "network.wired-rate"),
        new("training and checking", Speed, ["delay_train", "delay_lmuc"], "devices.cycles-per-operation"),
        new("the processing of votes", Speed, [.. Chain, "delay_lmuc"], "consensus.processing"),
        new("the storing of blocks", Speed, [.. Chain, "delay_lmuc"], "consensus.store"),
        new("the block period", Speed, [.. Chain, "delay_lmuc"], ChainOptions.PeriodKey),
    ];

    private static readonly LimitingResource Access =
        new("the access latency", Speed, Radio, "radio.access-mean", "radio.access-deviation");

    /// <summary>An operator cannot buy more power, so it is tried only if no other resource explains much.</summary>
    public static LimitingResource Signals { get; } =
        new("weak radio signals", "power", Radio, "radio.device-power", "radio.bs-power");

    /// <summary>The stages in which a server's updates and models, or those of a chain, cross links.</summary>
    protected static string[] OnLinks => [.. Chain, "delay_upload", "delay_download", "delay_recovery"];

    /// <summary>Lists the resources other than <see cref="Signals"/>.</summary>
    /// <param name="links">The used links of a network file; empty for any other backbone.</param>
    public static LimitingResource[] List(UsedLink[] links)
    {
        if (links.Length == 0)
        {
            LimitingResource latency =
                new("the latency between sites", Speed, Chain, "backbone.delay-mean", "backbone.delay-deviation");
            return [OfLinkRates(links), .. WithinSites, latency, Access];
        }

        LimitingResource window = new("the TCP window", "size", OnLinks, "backbone.tcp-window");
        return [OfLinkRates(links), window, .. WithinSites, LinkResource.OfDelays(links), Access];
    }

    /// <param name="links">The used links of a network file; empty for any other backbone.</param>
    public static LimitingResource OfLinkRates(UsedLink[] links) => links.Length > 0
        ? LinkResource.OfRates(links)
        : new LimitingResource("the links between sites", "rate", Chain, "backbone.rate", "backbone.tcp-window");

    public double BoundSaving(PlanCandidate candidate) =>
        candidate.Stages.Where(one => Stages.Contains(one.Stage.Metric.Name)).Sum(one => one.Seconds)
        / candidate.MeanSeconds;

    /// <returns>Null if the scenario does not use the resource.</returns>
    public virtual PlanVariation? CreateUpgrade(ResolvedScenario scenario)
    {
        // With measured rates, spectrum and power only concern D2D.
        if (Quantity is "spectrum" or "power" && scenario.Settings.World.MeasuredRates is not null)
        {
            return null;
        }

        ScenarioOverride[] changes =
        [
            .. from key in Keys
               let number = scenario[key].Value.Number
               where number != 0 && ScenarioKeys.Get(key).When.HoldsIn(scenario)
               select new ScenarioOverride(key, SettingText.Format(key, Improve(key, number))),
        ];
        return changes is [] ? null : new("bottleneck", $"ten times the {Quantity}", [.. changes]);
    }

    private double Improve(string key, double number) => key switch
    {
        _ when Quantity == Speed => number / SpeedUp,
        _ when ScenarioKeys.Get(key).Dimension?.SiUnit == "dBm" => number + (10 * Math.Log10(SpeedUp)),
        _ => number * SpeedUp,
    };
}

/// <summary>The rates or the delays of some links of a network file.</summary>
/// <param name="Links">The most suspect first.</param>
internal sealed record LinkResource(UsedLink[] Links, bool IsDelay)
    : LimitingResource("the links between sites", IsDelay ? "delay" : "rate", OnLinks)
{
    /// <summary>A list in a scenario has at most 1,000 items, of which the user may need some.</summary>
    private const int MaxLinks = 500;

    public static LinkResource OfRates(UsedLink[] links)
    {
        var mostLines = links.Select(link => link.Lines.Length).Append(1).Max();
        var busiest = links.OrderByDescending(link => link.SendingSeconds).Take(MaxLinks / mostLines);
        return new([.. busiest], IsDelay: false);
    }

    public static LinkResource OfDelays(UsedLink[] links)
    {
        var twoWay = links.Select(link => link.JoinDirections()).DistinctBy(link => (link.From, link.To));
        return new([.. twoWay.OrderByDescending(link => link.DelaySeconds).Take(MaxLinks)], IsDelay: true);
    }

    public override PlanVariation CreateUpgrade(ResolvedScenario scenario)
    {
        var items = Links.SelectMany(link => IsDelay
            ? [link.SetDelay(link.DelaySeconds / SpeedUp)]
            : link.SetRate(link.RateBitsPerSecond * SpeedUp));
        var words = IsDelay ? "a tenth of the delay" : "ten times the rate";
        return new("bottleneck", words, LinkChanges.Add(scenario, items));
    }
}
