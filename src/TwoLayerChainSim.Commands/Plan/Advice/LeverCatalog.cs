using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Studies.Grids.Forecasts;
using TwoLayerChainSim.Studies.Running.Faults;
using static System.FormattableString;

namespace TwoLayerChainSim.Commands.Plan.Advice;

/// <summary>
/// The levers of an operator's question: the changes that may meet a missed deadline (remedies), and the ways in which
/// a system that meets its deadline may grow (headroom).
/// </summary>
/// <param name="usedLinks">The used links of a network file; null if no lever needs them.</param>
internal sealed class LeverCatalog(ResolvedScenario scenario, UsedLink[]? usedLinks = null)
{
    public const string OtherChainName = "other-chain";
    public const string DevicesName = "devices";
    public const string ModelName = "model-size";

    private const string CompressionName = "compression";
    private const string SamplingName = "sampling";

    /// <summary>The minimum share of the updates that is worth keeping when late ones are ignored.</summary>
    private const double MinTimelyShare = 0.25;

    /// <summary>The most links that the words of a step name.</summary>
    private const int MaxNamedLinks = 3;

    /// <summary>The leading digits of round numbers. Neighbours differ by about 12 %.</summary>
    private static readonly decimal[] RoundDigits =
        [10, 11, 12, 14, 16, 18, 20, 22, 25, 28, 30, 35, 40, 45, 50, 55, 60, 70, 80, 90];

    private static readonly PlanVariation ElectedLeader =
        new("elected-leader", "a leader that stays in office", [new("consensus.leader", "elected")]);

    private static readonly int[] VoterCounts = [64, 32, 16, 8, 4];
    private static readonly int[] UpdateBits = [16, 12, 8, 6, 4, 3, 2];
    private static readonly double[] AwaitedShares = [0.98, 0.95, 0.9, 0.8, 0.7, 0.6, 0.5, 0.4, 0.3, MinTimelyShare];

    private readonly WorldOptions _world = scenario.Settings.World;

    /// <summary>The lever of fewer validators. By default it has no steps.</summary>
    public PlanLever FewerValidators { get; init; } = new(ValidatorLever.Name, Steps: []);

    private double Parameters => ScenarioWork.Parameters(_world.Learning);

    /// <summary>Lists the remedies in the order in which they are recommended.</summary>
    /// <remarks>
    /// Changes that keep all updates come before those that can cost accuracy. Radio spectrum comes last because an
    /// operator can rarely get more of it.
    /// </remarks>
    public IEnumerable<PlanLever> ListRemedies() =>
    [
        .. ListChangesOfChains(), CreateFasterBackhaul(), CreateCutOff(), CreateCompression(), CreateSampling(),
        CreateSmallerModel(), CreateLessTraining(), CreateFastestShare(),
        _world.IsWired ? CreateFasterCables() : CreateMoreSpectrum(),
    ];

    /// <summary>True with secure aggregation, which needs its design and nearly all members of each group.</summary>
    private bool IsMasked => _world.Privacy.Group > 0;

    /// <summary>
    /// Lists the fixed changes that are added to a remedy that does not suffice alone. A change is omitted if the
    /// scenario already samples as few devices or uses as few bits.
    /// </summary>
    public IEnumerable<SecondChange> ListSecondChanges()
    {
        const double Share = 0.2;
        if (_world.Collection.Sample > Share && !IsMasked)
        {
            var keptShare = Share / _world.Collection.Sample;
            yield return new SecondChange(SamplingName, CreateSamplingStep(Share), UpdateShare: keptShare);
        }

        const int Bits = 4;
        if (_world.Compression.Bits > Bits)
        {
            yield return new SecondChange(CompressionName, CreateCompressionStep(Bits), UpdateShare: 1);
        }
    }

    /// <summary>Creates the lever of models that are up to <paramref name="maxFactor"/> times as large.</summary>
    public PlanLever CreateLargerModel(double maxFactor) => new(
        ModelName, [.. ListWholeNumbers(start: maxFactor * Parameters, end: Parameters).Select(CreateModelStep)]);

    /// <summary>Creates the lever of up to four times as many devices.</summary>
    public PlanLever CreateMoreDevices() =>
        CreateDevices(most: CrowdedSites.LimitTotal(scenario, 4 * _world.DevicesPerMec), above: _world.DeviceCount);

    /// <summary>Creates a lever of the total of devices. It has no steps if a file places the devices.</summary>
    /// <remarks>
    /// Equal sites serve the most devices for their delay, so they are always steps. With few devices each, they lie
    /// far apart, and round totals fill the gaps.
    /// </remarks>
    public PlanLever CreateDevices(int most, int above)
    {
        var cells = _world.CellsOfAllTasks;
        var equal = ListWholeNumbers(start: most, end: 0).Select(perCell => perCell * cells);
        var between = ListWholeNumbers(start: (double)RoundDigits[0] * cells, end: cells);
        var totals = equal.Union(between).Where(total => total > above && total <= most && _world.DeviceFile is null);
        return new PlanLever(DevicesName, [.. totals.OrderDescending().Select(CreateDeviceStep)]);
    }

    public static PlanVariation CreateDeviceStep(double total) =>
        CreateStep(Shorthands.Devices, total, Invariant($"{total:N0} devices"));

    /// <summary>Lists the improvements of the operator's network.</summary>
    public IEnumerable<PlanLever> ListUpgrades() => _world.IsWired
        ? [CreateFasterBackhaul(), CreateFasterCables()]
        : [CreateFasterBackhaul(), CreateMoreSpectrum("downlink"), CreateMoreSpectrum("uplink"), CreateMoreSpectrum()];

    /// <summary>Lists the remedies that need no new hardware, and with which all devices still take part.</summary>
    public IEnumerable<PlanLever> ListSoftwareChanges() =>
    [
        .. ListChangesOfChains(), CreateCompression(),
        .. _world.Load.Parameters.IsEmpty ? [CreateSmallerModel()] : Array.Empty<PlanLever>(), CreateLessTraining(),
    ];

    /// <summary>Lists the round numbers between two positive limits, in order from the start to the end.</summary>
    private static IEnumerable<double> ListRoundNumbers(double start, double end)
    {
        var low = Math.Min(start, end);
        var high = Math.Max(start, end);

        // The exponents run from -6 to 13. The arithmetic is decimal, so that a number such as 0.14 is written without
        // rounding errors.
        var numbers =
            from exponent in Enumerable.Range(-6, 20)
            from digits in RoundDigits
            let number = (double)(digits * Rounding.ToDecimal(Math.Pow(10, exponent)))
            where number >= low && number <= high
            select number;
        return start < end ? numbers : numbers.Reverse();
    }

    /// <summary>Lists the whole round numbers from the start to the end, without the end itself.</summary>
    public static IEnumerable<double> ListWholeNumbers(double start, double end) =>
        ListRoundNumbers(start, end).Where(number => double.IsInteger(number) && number != end);

    /// <summary>Lists the whole round numbers below a current value, in descending order.</summary>
    private static IEnumerable<double> ListWholeNumbersBelow(double current, double maxDivisor) =>
        ListWholeNumbers(start: current / maxDivisor, end: current).Reverse();

    private static PlanVariation CreateStep(string key, double value, string words, string unit = "")
    {
        // The name labels the runs in result files, for example "bits-4" for compression.bits.
        var number = Invariant($"{value:0.######}");
        var name = $"{key.Split('.')[^1]}-{number}";
        return new PlanVariation(name, words, new ScenarioOverride(key, $"{number} {unit}".TrimEnd()));
    }

    private static PlanVariation CreateCompressionStep(int bits) =>
        CreateStep("compression.bits", bits, $"{bits}-bit updates");

    private static PlanVariation CreateSamplingStep(double share) =>
        CreateStep("collection.sample", share, Invariant($"{share:0.## %} of the devices per episode"));

    /// <summary>Lists the remedies that change only how the chains work, and so leave the model as it is.</summary>
    private IEnumerable<PlanLever> ListChangesOfChains() =>
    [
        CreateElectedLeader(), CreateShorterTimeout(), CreateSiteAveraging(), CreateOtherChain(), CreateEdgeAveraging(),
        CreateShorterPeriod(), FewerValidators, CreateFewerVoters(),
    ];

    private PlanLever CreateSiteAveraging()
    {
        var step = PlanVariation.SendMeans(scenario.Settings);
        var isVaried = PlanStudy.IsVaried(scenario, "scheme")
            || PlanStudy.IsVaried(scenario, TwoLayerOptions.CrossChainKey);
        return new PlanLever(BuiltInVariants.TwoLayerAveragedId, step is null || isVaried ? [] : [step])
        {
            AffectsLearning = false,
        };
    }

    private PlanLever CreateFewerVoters()
    {
        var current = PlanStudy.IsVaried(scenario, Flag.Voters.Key) ? 0 : CrowdedSites.CountVoters(scenario);
        var steps = VoterCounts.Where(voters => voters < current)
            .Select(voters => CreateStep(Flag.Voters.Key, voters, $"{voters} voters per site"));
        return new PlanLever("voters", [.. steps]) { AffectsLearning = false };
    }

    private PlanLever CreateCompression() => new(
        CompressionName, [.. UpdateBits.Where(bits => bits < _world.Compression.Bits).Select(CreateCompressionStep)]);

    /// <summary>Creates the lever that keeps a working leader. It has no step unless faulty ones lead.</summary>
    private PlanLever CreateElectedLeader()
    {
        var hasFaultyLeaders = LongOperation.CoversRotations(scenario)
            || (scenario.RotatesLeaders && LastingFaults.ListEndingOfSites(scenario).Any());
        return new(ElectedLeader.Name, hasFaultyLeaders ? [ElectedLeader] : []) { AffectsLearning = false };
    }

    /// <summary>Creates the lever that replaces a failed leader sooner. It has no steps without outages.</summary>
    private PlanLever CreateShorterTimeout()
    {
        const string Key = "consensus.view-timeout";
        var steps = scenario.Settings.Plan.Outages > 0 ? ListShorterTimes(Key, "a leader timeout", maxDivisor: 10) : [];

        // Under a load, a failed site's turn comes every few blocks, so a short timeout alone does not help.
        if (_world.Transactions.Total > 0 && scenario.RotatesLeaders)
        {
            steps = steps.Select(ElectedLeader.Add);
        }

        return new PlanLever("leader-timeout", [.. steps]) { AffectsLearning = false };
    }

    private PlanLever CreateShorterPeriod()
    {
        const string Key = "consensus.block-period";
        var applies = scenario.Uses(Key) && !PlanStudy.IsVaried(scenario, Key);
        var steps = applies ? ListShorterTimes(Key, "a block period", maxDivisor: 100) : [];
        return new PlanLever("block-period", [.. steps]) { AffectsLearning = false };
    }

    private IEnumerable<PlanVariation> ListShorterTimes(string key, string noun, double maxDivisor)
    {
        var current = scenario[key].Value.Number;
        return ListRoundNumbers(start: current, end: current / maxDivisor).Where(seconds => seconds < current)
            .Select(seconds => CreateStep(key, seconds, Invariant($"{noun} of {seconds} s"), "s"));
    }

    /// <summary>Creates the lever whose only step is the other chain, unless the plan varies the scheme.</summary>
    private PlanLever CreateOtherChain()
    {
        const string Key = "scheme";
        var design = new PlanDesign(scenario);
        if (IsMasked || PlanStudy.IsVaried(scenario, Key) || design.FindOtherChain() is not { } other)
        {
            return new PlanLever(OtherChainName, Steps: []);
        }

        var check = design.KeepCheckAgainstAttackers();
        var words = $"{other.Name}{(check.Length > 0 ? " with the update check" : "")} instead of {design.Name}";
        var step = new PlanVariation($"{Key}-{other.Scheme}", words, [new(Key, other.Scheme), .. check]);
        return new PlanLever(OtherChainName, [step]) { AffectsLearning = false, SwitchesChain = true };
    }

    private PlanLever CreateEdgeAveraging()
    {
        const string Name = "edge-averaging";
        var step = new PlanVariation(
            Name, "FLchain with one mean per site", [.. new PlanDesign(scenario).ListChangesToEdgeAveraging()]);
        var applies = !step.Changes.IsEmpty && !PlanStudy.IsVaried(scenario, "scheme");
        return new PlanLever(Name, applies ? [step] : []) { AffectsLearning = false };
    }

    private PlanLever CreateFasterBackhaul()
    {
        // In a network file, backbone.rate applies only to the unrated links, which have no rate of their own.
        var unratedLinks = BackboneFile.CountUnratedLinks(scenario);
        var hasOwnRates = unratedLinks is not null
            && (unratedLinks < BackboneFile.Load(scenario).Links.Length || !_world.Backbone.LinkChanges.IsEmpty);
        if (hasOwnRates)
        {
            return CreateFasterLinks(usedLinks ?? []);
        }

        if (unratedLinks == 0)
        {
            return new PlanLever("backhaul", Steps: []);
        }

        var links = unratedLinks is null ? "backhaul links" : "unrated links";
        var megabits = _world.Backbone.RateBitsPerSecond / 1e6;
        var rates = ListRoundNumbers(start: megabits, end: 100 * megabits).Where(rate => rate > megabits);
        var steps = rates.Select(rate =>
            CreateStep("backbone.rate", rate, Invariant($"{links} of {rate:#,0.###} Mbit/s"), "Mbit/s"));
        return new PlanLever("backhaul", [.. steps]) { AffectsLearning = false };
    }

    /// <summary>Creates the lever that relieves the busiest link, and every link that would then be busier.</summary>
    private PlanLever CreateFasterLinks(UsedLink[] used)
    {
        var links = LinkResource.OfRates(used).Links;
        PlanVariation Relieve(double factor)
        {
            var limit = links[0].SendingSeconds / factor;
            (UsedLink Link, double Megabits)[] raised =
            [
                .. from link in links
                   where link.SendingSeconds > limit
                   select (link, RoundUp(link.RateBitsPerSecond / 1e6 * link.SendingSeconds / limit)),
            ];
            string[] rates = [.. raised.Select(one => one.Link.DescribeRate(one.Megabits))];
            var words = rates.Length <= MaxNamedLinks
                ? string.Join(" and ", rates)
                : $"{rates.Length} faster links, such as {rates[0]}";
            var change = LinkChanges.Add(scenario, raised.SelectMany(one => one.Link.SetRate(1e6 * one.Megabits)));
            return new PlanVariation(Invariant($"links-{factor}"), words, change);
        }

        // The slack keeps a rounding error from raising a round number to the next one.
        static double RoundUp(double number) => ListRoundNumbers(start: 0.999 * number, end: 2 * number).First();

        var factors = links.Length == 0 ? [] : ListRoundNumbers(start: 1.1, end: 100);
        var steps = factors.Select(Relieve).DistinctBy(step => step.Changes[0].Value);
        return new PlanLever("backhaul", [.. steps]) { AffectsLearning = false };
    }

    /// <summary>Creates the lever that widens a radio band, or raises measured rates.</summary>
    /// <remarks>Updates use the downlink too, to reach voters.</remarks>
    /// <param name="link">"uplink" or "downlink"; null for both.</param>
    private PlanLever CreateMoreSpectrum(string? link = null)
    {
        var name = link is null ? "spectrum" : $"{link}-spectrum";
        string[] links = link is null ? ["uplink", "downlink"] : [link];
        var isMeasured = _world.MeasuredRates is not null;
        ScenarioOverride Widen(string one, double factor)
        {
            var key = isMeasured ? $"devices.{one}-factor" : $"radio.{one}-bandwidth";
            var value = factor * scenario[key].Value.Number;
            return new(key, isMeasured ? Invariant($"{value:0.######}") : Invariant($"{value / 1e6:0.######} MHz"));
        }

        var steps = ListRoundNumbers(start: 1.1, end: 16).Select(factor => new PlanVariation(
            Invariant($"{name}-{factor}"),
            Invariant($"{factor} times the {link ?? "radio"} {(isMeasured ? "rates" : "spectrum")}"),
            [.. links.Select(one => Widen(one, factor))]));
        return new PlanLever(name, [.. steps]) { AffectsLearning = false };
    }

    private PlanLever CreateFasterCables()
    {
        var megabits = _world.WiredRateBitsPerSecond / 1e6;
        var steps = ListRoundNumbers(start: 1.1 * megabits, end: 100 * megabits).Select(rate =>
            CreateStep("network.wired-rate", rate, Invariant($"local cables of {rate:#,0.###} Mbit/s"), "Mbit/s"));
        return new PlanLever("cables", [.. steps]) { AffectsLearning = false };
    }

    private PlanLever CreateCutOff()
    {
        var deadline = scenario.Settings.Plan.Deadline.TotalSeconds;
        var steps = ListRoundNumbers(start: deadline, end: deadline / 2).Select(seconds =>
            CreateStep("collection.deadline", seconds, Invariant($"a cut-off for updates at {seconds} s"), "s"));
        return new PlanLever("cut-off", [.. steps]) { MinUpdateShare = MinTimelyShare };
    }

    private PlanLever CreateFastestShare()
    {
        var steps = AwaitedShares.Where(share => share < _world.Collection.Share).Select(share =>
            CreateStep("collection.share", share, Invariant($"the fastest {share:0 %} of the updates")));
        return new PlanLever("fastest-share", IsMasked ? [] : [.. steps]);
    }

    private PlanLever CreateSampling()
    {
        // Shares that round up to the same number of devices in every cell would give the same runs. The current
        // share is put first to eliminate its equivalents, and is then skipped.
        var current = _world.Collection.Sample;
        var cellSizes = CommitteeGroup.ListCellSizes(scenario);
        var shares = ListRoundNumbers(start: current, end: current / 100).Prepend(current)
            .DistinctBy(share => cellSizes.Sum(size => Rounding.Up(share * size)))
            .Skip(1);
        return new PlanLever(SamplingName, IsMasked ? [] : [.. shares.Select(CreateSamplingStep)]);
    }

    private PlanLever CreateLessTraining()
    {
        var steps = ListWholeNumbersBelow(_world.Learning.SamplesPerDevice, maxDivisor: 10).Select(samples =>
            CreateStep("learning.samples-per-device", samples, Invariant($"{samples:N0} samples per device")));
        return new PlanLever("local-training", [.. steps]);
    }

    private PlanLever CreateSmallerModel() =>
        new(ModelName, [.. ListWholeNumbersBelow(Parameters, maxDivisor: 100).Select(CreateModelStep)]);

    /// <summary>Creates a step to a model of another size, with the same training work per parameter.</summary>
    private PlanVariation CreateModelStep(double parameters)
    {
        var step = CreateStep("learning.parameters", parameters, Invariant($"a model of {parameters:N0} parameters"));

        // Without learning.operations, a model takes one operation per parameter, like a dense network.
        var operationsPerParameter = _world.Learning.SizeOfModel().OperationCount / Parameters;
        if (operationsPerParameter == 1 && _world.Learning.Operations == 0)
        {
            return step;
        }

        var operations = Invariant($"{parameters * operationsPerParameter:0}");
        return step with { Changes = step.Changes.Add(new ScenarioOverride("learning.operations", operations)) };
    }
}
