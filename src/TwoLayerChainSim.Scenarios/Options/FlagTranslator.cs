using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Options;

/// <summary>The translation of a question's flags into keys. Sizes are derived here and nowhere else.</summary>
/// <param name="isKept">Tells the keys that a flag must not change as a side effect.</param>
internal sealed class FlagTranslator(Question question, ScenarioLayers layers, Predicate<string> isKept)
{
    public const string TaskCellsKey = "load.task-cells";
    private const string RateKey = "transactions.rate";

    /// <summary>Each shard is the chain of one area, and its sites divide the sending to other shards.</summary>
    public static readonly (string Key, string Value)[] AreaShards =
        [("gmuc.chains", "area"), ("gmuc.shared-sending", "true")];

    /// <summary>The keys of the layouts that shards by area replace.</summary>
    private static readonly string[] OtherLayoutKeys = ["gmuc.strategy", "gmuc.shard-mec-nodes"];

    private WorldOptions World => layers.Draft.Settings.World;

    /// <summary>Applies the flags that are not <see cref="Flag.IsLiteral"/>. Each size needs those before.</summary>
    public void ApplyFlags()
    {
        var hadTasks = World.Load.Tasks > 0;
        var devicesOfTable = question.Sets(Flag.Devices.Key) ? null : World.TableDevices?.Sum();
        var shards = ChooseShards();
        ChooseConsensus();
        Set(Flag.Sites, question.Sites);
        Set(SizeFlag, question.Parameters);
        SizeTasks();
        Set(Flag.Tasks, question.Tasks);
        Set(Flag.Shards, shards);
        if (question.Has(Flag.Network))
        {
            AssumeNetwork(Flag.Network.Option);
            Set(Flag.Sites, CountSitesOfNetwork());
        }

        if (question.Has(Flag.Tasks))
        {
            SetKeys(Flag.Tasks.Option, hadTasks ? [] : [.. AreaShards, (TaskCellsKey, "0")]);
        }

        if (shards is not null)
        {
            ShardByArea(Flag.Shards.Option);
        }

        OfferTransactions();
        RequireValidValues();
        Set(Flag.Devices, devicesOfTable is { } total ? CountPerCell(World, total) : null);
        SetAll(Flag.Devices, CompareSettings.SizesKey, question.Devices.Select(one => (double)DivideDevices(one)));
        RequireValidValues();
        ApplyLearning(World.DeviceCount);
        new AttackFlags(question, layers, this).Apply();
        Crash();
    }

    /// <summary>Lets the protocol choose how leaders change. A file without that key keeps its results.</summary>
    public void AssumeLeaders()
    {
        if (question.File is null)
        {
            SetKeys(ValueOrigin.BuiltInQuestion, (ChainOptions.LeaderKey, "auto"));
        }
    }

    /// <summary>Applies <c>--transactions</c>, with the shards and the chain that it assumes.</summary>
    public void OfferTransactions()
    {
        if (question.Transactions is { } load)
        {
            Set(Flag.Transactions, NumberText.FormatShortest(load));
            if (load > 0 && World.Transactions.Rate > 0 && IsReplaceable(RateKey))
            {
                // A calibrated scenario has the load of its measurements, and may have a task on only one site.
                Warn(Flag.Transactions, $"it replaces {RateKey}, and the tasks use all sites");
                Reset(RateKey);
                SetKeys(Flag.Transactions.Option, (TaskCellsKey, "0"));
            }

            ShardByArea(Flag.Transactions.Option);
            LoadAssumptions.AssumeChain(layers, hasLoad: load > 0);
        }
    }

    /// <summary>Adds the fault of <c>--crashed</c>, in place of an earlier one for another size.</summary>
    public void Crash()
    {
        if (question.Crashed?.ToCount(World.MecNodes) is not { } count)
        {
            return;
        }

        if (count == 0)
        {
            ReplaceFault(Flag.Crashed, fields: null);
            return;
        }

        var sites = ServerSite.ListSitesFrom(layers.Draft, count);
        ReplaceFault(Flag.Crashed, $"kind: mec-down, nodes: {sites}, from-episode: 2");
    }

    /// <summary>Replaces the fault that is named after a flag.</summary>
    /// <param name="fields">The new fault's fields in YAML; null to only remove the earlier one.</param>
    public void ReplaceFault(Flag flag, string? fields)
    {
        List<string> faults =
            [.. from fault in layers.Draft.Settings.Faults where fault.Spec.Name != flag.Name select fault.Yaml];
        if (fields is not null)
        {
            // The order is the same whether an option or a point of a list adds the fault.
            faults.Insert(flag == Flag.Crashed ? faults.Count : 0, $"{{name: {flag.Name}, {fields}}}");
        }

        var changed = new ScenarioOverride(Flag.Crashed.Key, $"[{string.Join(", ", faults)}]", flag.Option);
        var isCrash = flag == Flag.Crashed && fields is not null;
        layers.Set(isCrash ? changed with { Replaced = layers.Draft[Flag.Crashed.Key] } : changed);
    }

    /// <summary>Applies <c>--consensus</c> to every design whose sites vote.</summary>
    public void ChooseConsensus()
    {
        if (question.Consensus is { } protocol)
        {
            layers.Set(Flag.Consensus.Keys.Select(key => new ScenarioOverride(key, protocol, Flag.Consensus.Option)));
        }
    }

    /// <summary>Takes the model, the sites and the devices from a table. Flags that come later may differ.</summary>
    /// <param name="plans">True to give the sizes to <c>plan</c> too, which has its own keys for them.</param>
    public void ApplyTable(bool plans)
    {
        if (World.Learning.Table is not { } table)
        {
            return;
        }

        layers.Assume(DataFiles.LabelKey, World.Load.Parameters.IsEmpty ? [(Flag.Parameters.Key, "0")] : []);
        var siteKey = table.HasFileSites ? DataFiles.PathKey : DataFiles.SiteKey;
        var column = table.Sites.IsEmpty ? DataFiles.DeviceKey : siteKey;
        if (table is { Sites.IsEmpty: true, DeviceCount: 0 })
        {
            return;
        }

        // A file that has both the columns and a size means that size, even if a rerun names the folder again.
        var isTyped = layers.Draft[table.HasFileSites ? DataFiles.LabelKey : column].IsOverride;
        bool IsOpen(string key) => isTyped || !layers.Draft.IsWritten(key);
        void Derive(string key, int value) => SetKeys(column, IsOpen(key) ? [(key, $"{value}")] : []);

        var sites = Math.Min(World.MecNodes, table.DeviceCount);
        if (plans && !layers.Draft.IsWritten(Flag.Sites.Key))
        {
            sites = Math.Min(PlanSettings.MinSites, table.DeviceCount);
        }

        Derive(Flag.Sites.Key, table.Sites.IsEmpty ? sites : table.Sites.Length);
        RequireValidValues();
        Derive(Flag.Devices.Key, table.DeviceCount > 0
            ? CountPerCell(World, table.DeviceCount)
            : Math.Min(World.DevicesPerMec, table.Sites.Min(site => site.Samples.Length)));
        if (plans && question.File is null && table.DeviceCount > 0)
        {
            Derive("plan.devices", table.DeviceCount);
        }
    }

    public static int CountPerCell(WorldOptions world, int devices) =>
        ((devices - 1) / Math.Max(1, world.Tasks * world.CellsPerTask)) + 1;

    private Flag SizeFlag => question.Has(Flag.ModelSize) ? Flag.ModelSize : Flag.Parameters;

    /// <summary>Gives the tasks their own models, or the same one in place of a file's.</summary>
    public void SizeTasks()
    {
        var sizes = question.TaskSizes;
        if (sizes.Distinct().Count() > 1)
        {
            SetKeys(SizeFlag.Option, (Flag.TaskSizesKey, $"[{string.Join(", ", sizes)}]"));
        }
        else if (sizes is not [] && !World.Load.Parameters.IsEmpty)
        {
            layers.Unset(Flag.TaskSizesKey);
        }
    }

    /// <summary>Applies the flags on data, attackers and defences.</summary>
    /// <param name="devices">The total to which a number of attackers refers.</param>
    public void ApplyLearning(int devices)
    {
        SetAll(Flag.Attackers, CompareSettings.SharesKey, question.Attackers.Select(one => one.ToShare(devices)));
        Set(Flag.NonIid, question.Has(Flag.NonIid) ? "dirichlet" : null);
        if (question.Has(Flag.AsPublished))
        {
            Set(Flag.AsPublished, "own");

            // A check that is part of the named design stays.
            const string Check = "aggregation.check";
            if (!layers.Draft[Check].IsOverride)
            {
                Reset(Check);
            }

            SendAsPublished();
        }
    }

    /// <summary>Lets all shards train the same tasks, in place of a file's other layout.</summary>
    public void ShardByArea(string origin)
    {
        Array.ForEach(OtherLayoutKeys, Reset);
        var hasTasks = World.Load.Tasks > 0;
        SetKeys(origin, hasTasks ? AreaShards : [.. AreaShards, (Flag.Tasks.Key, "1"), (TaskCellsKey, "0")]);
    }

    /// <summary>Spreads the sites over a network file, which may be disconnected or lack coordinates.</summary>
    public void AssumeNetwork(string origin)
    {
        const string Position = "backbone.missing-position";
        layers.Assume(origin, World.BackboneFile is null ? [] : [("backbone.sites", "spread")]);
        if (World.BackboneFile is null || BackboneFile.FindSiteList(layers.Draft) is not null)
        {
            return;
        }

        // Only plan gets here without the flag, and its server must be where the other commands have it.
        var hasFlag = origin == Flag.Network.Option || question.Has(Flag.Network);
        if (hasFlag)
        {
            layers.Assume(origin, (ServerSite.Key, MecSites.BestConnected));
        }

        var isPositionOpen = !layers.Draft.IsWritten(Position);
        layers.Assume(origin, ("backbone.largest-component", "true"), (Position, "median-of-neighbours"));
        try
        {
            _ = BackboneFile.DescribeOverriddenKeys(layers.Draft);
        }
        catch (InputException) when (isPositionOpen)
        {
            // A node cannot be placed. Any other error is raised again when the file is loaded.
            layers.Set(new ScenarioOverride(Position, "delay-mean", origin));
        }
    }

    /// <summary>Returns the sites of the network file; null if the question has its own number.</summary>
    public int? CountSitesOfNetwork() => question is { File: null, Sites: null } && !isKept(Flag.Sites.Key)
        ? BackboneFile.CountSites(layers.Draft)
        : null;

    /// <summary>Returns the devices of a task at each of its sites, rounded up.</summary>
    public int DivideDevices(int devices)
    {
        var cells = Math.Max(1, World.Tasks * World.CellsPerTask);
        if (World.DeviceFile is not null || (devices < cells && question.Has(Flag.Devices)))
        {
            throw new InputException($"{Flag.Devices.Option}: found {devices}, but " + World switch
            {
                { DeviceFile: not null } => "network.device-file lists the devices; leave the option out",
                { Load.Tasks: > 1 } => $"each task needs a device at each of its {World.CellsPerTask} sites; give at "
                    + $"least {cells} devices, fewer tasks, or fewer sites per task with --set {TaskCellsKey}=N",
                _ => $"it is the total, and each site needs a device; give at least {cells}",
            });
        }

        var perCell = CountPerCell(World, devices);
        var isAsked = question.Has(Flag.Devices) && !question.HasVariedSize;
        if (perCell * cells != devices && isAsked && devices != World.Learning.Table?.DeviceCount)
        {
            Warn(Flag.Devices, $"{devices} is rounded up to {perCell * cells}, so that all sites are equal");
        }

        return perCell;
    }

    /// <summary>Sets the keys that a flag brings with any value. They are never withdrawn.</summary>
    public void SetKeys(string origin, params (string Key, string Value)[] values) => layers.Set(
        values.Where(one => !isKept(one.Key)).Select(one => new ScenarioOverride(one.Key, one.Value, origin)));

    /// <summary>Sets the keys that a flag brings only with its present value.</summary>
    public void Imply(Flag flag, params (string Key, string Value)[] values) =>
        layers.Imply(flag, values.Where(one => !isKept(one.Key)));

    /// <summary>Removes a value that would contradict a flag.</summary>
    public void Reset(string key)
    {
        if (!isKept(key))
        {
            layers.Unset(key);
        }
    }

    public void Warn(Flag flag, string problem) =>
        layers.Diagnostics.Add(new(Severity.Warning, new(flag.Option), Key: "", problem));

    public void Set(Flag flag, object? value) => layers.Set(value is null ? [] : [flag.Set(value)]);

    /// <summary>Stops at a wrong value, because a size derived from its default would bring false errors.</summary>
    public void RequireValidValues()
    {
        if (!layers.CheckValues())
        {
            throw new InputException(layers.Diagnostics.Sorted());
        }
    }

    /// <summary>Gives the deployment the first value of a flag, and a comparison the whole list.</summary>
    private void SetAll(Flag flag, string listKey, IEnumerable<double> values)
    {
        double[] all = [.. values];
        Set(flag, all.Select(NumberText.FormatShortest).FirstOrDefault());
        var list = string.Join(", ", all.Distinct().Order().Select(NumberText.FormatShortest));
        Imply(flag, all.Length > 1 ? [(listKey, $"[{list}]")] : []);
    }

    /// <summary>Returns the shards of the deployment; null to leave its layout as it is.</summary>
    /// <remarks>The variants of a list would keep a file's layout, so one shard by area replaces that here.</remarks>
    private int? ChooseShards()
    {
        if (question.ShardList.Length < 2)
        {
            return question.Shards;
        }

        var keys = AreaShards.Select(one => one.Key).Concat(OtherLayoutKeys).Append(TaskCellsKey);
        return World.Shards > 1 || keys.Any(IsReplaceable) ? 1 : null;
    }

    /// <summary>Returns whether a key has a chosen value that a flag may replace.</summary>
    public bool IsReplaceable(string key) => layers.Draft.IsChosen(key) && !isKept(key);

    private void SendAsPublished()
    {
        const string Key = TwoLayerOptions.CrossChainKey;
        if (layers.Draft.HasDefault(Key))
        {
            SetKeys(Flag.AsPublished.Option, (Key, "published"));
        }
    }
}
