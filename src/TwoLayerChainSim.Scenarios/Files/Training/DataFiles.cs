using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Training;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios.Files.Images;

namespace TwoLayerChainSim.Scenarios.Files.Training;

/// <summary>The table or the images that <c>learning.data-directory</c> names.</summary>
/// <remarks>A table shapes the scenario, so it is read once and kept. Of images, only the profile is kept.</remarks>
internal sealed class DataFiles
{
    public const string PathKey = "learning.data-directory";
    public const string LabelKey = "learning.label";
    public const string DeviceKey = "learning.device-column";
    public const string SiteKey = "learning.site-column";
    public const string IgnoreKey = "learning.ignore";
    public const string CategoriesKey = "learning.categories";
    public const string SamplesKey = "learning.samples-per-device";

    /// <summary>The readings of each path. The scenarios of a study share the object of its value.</summary>
    private static readonly ConditionalWeakTable<ScenarioValue, ConcurrentDictionary<string, DataFiles>> Known = [];

    private readonly LearningOptions _options;
    private readonly Lazy<DataProfile?> _profile;
    private DataProfile? _loadedProfile;

    private DataFiles(LearningOptions options)
    {
        _options = options;
        _profile = new(() => _loadedProfile ?? TryRead(Load)?.Profile);
        if (options.Columns.Label != TableOptions.NoColumn)
        {
            Table = TryRead(() => TableReader.Read(options.DataDirectory!, options.Columns));
        }
    }

    public EncodedTable? Table { get; }

    /// <summary>The reason why the files could not be read; null if that has not happened.</summary>
    public string? Problem { get; private set; }

    /// <summary>Returns the files of a scenario; null if its data come from elsewhere.</summary>
    public static DataFiles? Find(ResolvedScenario scenario) =>
        Find(scenario.Settings.World.Learning, scenario[PathKey].Value);

    /// <summary>Returns the world with what its files decide.</summary>
    public static WorldOptions AddTo(WorldOptions world, Func<string, ResolvedValue> getValue)
    {
        if (Find(world.Learning, getValue(PathKey).Value) is not { } files)
        {
            return world;
        }

        var learning = world.Learning with { FileProfile = files._profile, Table = files.Table };
        world = world with { Learning = learning };
        if (files.Table is not { Data.Profile: var profile } table)
        {
            return world;
        }

        var namesDevices = table.DeviceCount > 0;
        var usesAll = namesDevices || !getValue(SamplesKey).IsSet;
        var devices = namesDevices ? table.DeviceCount : Math.Max(1, world.DeviceCount);
        learning = learning with
        {
            UsesAllSamples = usesAll,
            SamplesPerDevice = usesAll ? Rounding.Up((double)profile.TrainCount / devices) : learning.SamplesPerDevice,
            Partition = namesDevices ? PartitionKind.Natural : learning.Partition,
            Training = learning.Training with { Balance = new ClassBalance(profile.Inequality) },

            // A table has no pixels to convolve. DataRules reports that, after other rules have sized the model.
            Model = learning.Model == ModelKind.Cnn ? ModelKind.Mlp : learning.Model,
        };
        return world with { Learning = learning };
    }

    /// <exception cref="DataFormatException">The files cannot be used.</exception>
    public DigitData Load()
    {
        var data = Table?.Data ?? LoadImages(_options.DataDirectory!);
        _loadedProfile = data.Profile;
        return data;
    }

    private static DataFiles? Find(LearningOptions learning, ScenarioValue path)
    {
        if (learning is not { Data: ImageOrigin.Idx, DataDirectory: not null, Columns: var columns })
        {
            return null;
        }

        string[] reading =
        [
            learning.Split, columns.Label, columns.DeviceColumn, columns.SiteColumn,
            .. columns.Ignore, CategoriesKey, .. columns.Categories,
        ];
        return Known.GetOrCreateValue(path).GetOrAdd(string.Join('\n', reading), _ => new DataFiles(learning));
    }

    private DigitData LoadImages(string path)
    {
        try
        {
            var split = _options.Split == "none" ? null : _options.Split;
            var images = ImageFiles.Load(path, DataProfile.Digits.Classes.Length, split);

            // A stored study has the hash of its images, and so says what the file is.
            return images.LooksLikeTable && _options.DataSha256 == "any"
                ? throw new DataFormatException(
                    $"{path}: neither the headings nor the values look like pixels; {TableReader.PixelAdvice}")
                : images;
        }
        catch (DataFormatException) when (TableFiles.MayBeTable(path) && TableReader.AskForLabel(path) is { } text)
        {
            throw new DataFormatException(text);
        }
    }

    private T? TryRead<T>(Func<T> read)
        where T : class
    {
        try
        {
            return read();
        }
        catch (DataFormatException failure)
        {
            Problem ??= failure.Message;
            return null;
        }
    }
}
