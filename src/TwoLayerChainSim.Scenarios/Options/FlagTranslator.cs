using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Scenarios.Deriving;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Options;

/// <summary>The translation of a question's flags into keys. What follows from those keys is derived later.</summary>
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

    private bool HasTasks => layers.Draft[Flag.Tasks.Key].Value.Number > 0;

    /// <summary>Applies the flags that are not <see cref="Flag.IsLiteral"/>.</summary>
    public void ApplyFlags()
    {
        foreach (var key in Flag.All.Where(question.Has).Select(flag => flag.PlanKey).OfType<string>())
        {
            Reset(key);
        }

        Set(Flag.Sites, question.Sites);
        SizeModels();
        DivideTasks();
        if (question.Shards is { } shards)
        {
            Set(Flag.Shards, shards);
            ShardByArea(question.Locate(Flag.Shards));
        }

        OfferTransactions();
        if (question.Consensus is { } protocol)
        {
            var origin = question.Locate(Flag.Consensus);
            layers.Set(Flag.Consensus.Keys.Select(key => new ScenarioOverride(key, protocol, origin)));
        }

        Set(Flag.NonIid, question.Has(Flag.NonIid) ? "dirichlet" : null);
        SetShorthands();
    }

    /// <summary>Applies <c>--as-published</c>. A design that is named later keeps its own keys.</summary>
    public void RestorePublished()
    {
        if (question.Has(Flag.AsPublished))
        {
            Set(Flag.AsPublished, "own");
            Reset("aggregation.check");
            Reset(TwoLayerOptions.CrossChainKey);
        }
    }

    /// <summary>Removes the values that would change the named attacks into others. A file keeps the rest.</summary>
    public void MakeWayFor(IEnumerable<SuiteAttack> attacks)
    {
        var present = layers.Draft[AttackSuite.UpdateKey];
        foreach (var (key, value, _) in attacks.SelectMany(attack => attack.Settings).Select(ScenarioOverride.Parse))
        {
            Reset(key);

            // A strength belongs to the attack on updates that the scenario names.
            if (key == AttackSuite.UpdateKey && present.IsSet && present.Value.Text != value)
            {
                Reset(AttackSuite.StrengthKey);
            }
        }
    }

    /// <summary>Lets all shards train the same tasks, in place of a file's other layout.</summary>
    public void ShardByArea(string origin)
    {
        Array.ForEach(OtherLayoutKeys, Reset);
        SetKeys(origin, HasTasks ? AreaShards : [.. AreaShards, (Flag.Tasks.Key, "1"), (TaskCellsKey, "0")]);
    }

    /// <summary>Sets the keys that a flag brings.</summary>
    public void SetKeys(string origin, params (string Key, string Value)[] values) => layers.Set(
        values.Where(one => !isKept(one.Key)).Select(one => new ScenarioOverride(one.Key, one.Value, origin)));

    /// <summary>Removes a value that would contradict a flag.</summary>
    public void Reset(string key)
    {
        if (!isKept(key))
        {
            layers.Unset(key);
        }
    }

    public void Warn(Flag flag, string problem) =>
        layers.Diagnostics.Add(new(Severity.Warning, new(question.Locate(flag)), Key: "", problem));

    /// <summary>Stops at a wrong value, because a size derived from its default would bring false errors.</summary>
    public void RequireValidValues()
    {
        if (!layers.CheckValues())
        {
            throw new InputException(layers.Diagnostics.Sorted());
        }
    }

    private void Set(Flag flag, object? value) =>
        layers.Set(value is null ? [] : [flag.Set(value) with { Option = question.Locate(flag) }]);

    /// <summary>Gives the tasks their own models, or the same one in place of a file's.</summary>
    private void SizeModels()
    {
        var (flag, sizes) = (question.Has(Flag.ModelSize) ? Flag.ModelSize : Flag.Parameters, question.TaskSizes);
        var learning = layers.Draft.Settings.World.Learning;
        var setsOperations = question.Sets(SizeValues.OperationsKey);
        var hasOwnSize = learning.Parameters > 0 || question.File is not null;
        if (sizes.Length > 0 && hasOwnSize && !setsOperations
            && SizeValues.ScaleOperations(learning, sizes.Max()) is { } operations)
        {
            layers.Set(new ScenarioOverride(SizeValues.OperationsKey, operations, flag.Option));
        }

        Set(flag, question.Parameters);
        if (setsOperations && question.Varied.Contains(flag))
        {
            // These operations hold for all listed sizes, so they belong to none.
            layers.Unset(flag.Key);
        }

        if (sizes.Distinct().Count() > 1)
        {
            SetKeys(question.Locate(flag), (Flag.TaskSizesKey, $"[{string.Join(", ", sizes)}]"));
        }
        else if (sizes.Length > 0)
        {
            layers.Unset(Flag.TaskSizesKey);
        }
    }

    private void DivideTasks()
    {
        if (question.Tasks is { } tasks)
        {
            SetKeys(question.Locate(Flag.Tasks), HasTasks ? [] : [.. AreaShards, (TaskCellsKey, "0")]);
            Set(Flag.Tasks, tasks);
        }
    }

    private void OfferTransactions()
    {
        if (question.Transactions is not { } load)
        {
            return;
        }

        Set(Flag.Transactions, NumberText.FormatShortest(load));
        if (load > 0 && layers.Draft.IsSet(RateKey) && !isKept(RateKey))
        {
            // A calibrated scenario has the load of its measurements, and may have a task on only one site.
            Warn(Flag.Transactions, $"it replaces {RateKey}, and the tasks use all sites");
            Reset(RateKey);
            SetKeys(question.Locate(Flag.Transactions), (TaskCellsKey, "0"));
        }

        ShardByArea(question.Locate(Flag.Transactions));
    }

    private void SetShorthands()
    {
        (Flag Flag, string? Text)[] texts =
        [
            (Flag.Devices, question.Devices.Select(total => $"{total}").FirstOrDefault()),
            (Flag.Attackers, question.Attackers.Select(amount => amount.Text).FirstOrDefault()),
            (Flag.Attack, question.GetWord(Flag.Attack)),
            (Flag.Compromised, question.Compromised?.Text),
            (Flag.Crashed, question.Crashed?.Text),
        ];
        layers.Set(
            from pair in texts
            where pair.Text is not null
            select new ScenarioOverride(pair.Flag.Shorthand!, pair.Text, question.Locate(pair.Flag)));
    }
}
