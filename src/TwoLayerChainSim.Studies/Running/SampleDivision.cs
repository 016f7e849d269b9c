using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Partitions;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The division of the samples among the devices of one run, which is the same without training.</summary>
internal sealed class SampleDivision(ScenarioSettings settings, SimulatedWorld world)
{
    private readonly LearningOptions _learning = settings.World.Learning;
    private readonly int _devices = world.Topology.PhysicalDeviceCount;

    /// <summary>The cells that get a validation set: all that belong to a task, even those without devices.</summary>
    public int[] Cells =>
        field ??= [.. FederatedTask.CellsOfTasks(world.Options).SelectMany(cells => cells).Distinct().Order()];

    /// <exception cref="NotEnoughSamplesException">The training set is too small.</exception>
    public DataPartition Divide(LabelledImages train)
    {
        var random = world.Streams.Stream("partition");
        if (_learning.Table is { } table)
        {
            var devices = DivideTable(table, random);
            return CopyValidationSets(train, devices, random);
        }

        var options = new PartitionOptions
        {
            Devices = _devices,
            SamplesPerDevice = _learning.SamplesPerDevice,
            ValidationSets = Cells.Length,
            ValidationSize = _learning.ValidationSamples,
            UsesValidationSets = settings.UsesValidationSets,
        };
        var partition = DataPartition.Create(train, options, _learning.Partitioner, random);
        return _learning.CopiesValidationSamples ? CopyValidationSets(train, partition.Devices, random) : partition;
    }

    /// <summary>Counts the samples of each identity (null if equal) and of the largest validation set.</summary>
    public (int[]? ByDevice, int Validation) Count()
    {
        var counts = CountUnequalSamples();
        var validation = _learning.ValidationSamples;
        if (_learning.CopiesValidationSamples)
        {
            long CountRows(int device) => counts?[device] ?? _learning.SamplesPerDevice;
            var available = _learning.ValidationSource == ValidationSource.Device
                ? Enumerable.Range(0, _devices).Max(CountRows)
                : Cells.Max(cell => ListDevices(cell).Sum(CountRows));
            validation = (int)Math.Min(validation, available);
        }

        var identities = world.Topology.Devices;
        return (counts is null ? null : [.. identities.Select(one => counts[one.SybilOwner ?? one.Id])], validation);
    }

    /// <summary>Returns the table's name of each identity; empty if the table names no devices.</summary>
    public static string[] NameDevices(SimulatedWorld world) =>
        TableOwners.NameDevices(world.Options, world.Topology, world.Streams);

    private int[]? CountUnequalSamples()
    {
        if (!settings.HasUnequalData)
        {
            return null;
        }

        if (_learning.Table is not { DeviceCount: > 0 } && TryDivideLabels() is { } shares)
        {
            return [.. shares.Select(samples => samples.Length)];
        }

        // A deployment may have more devices than the data could fill. Its devices are then like those of the data.
        var random = world.Streams.Stream("partition");
        return _learning.Partition switch
        {
            PartitionKind.Natural when _learning.Profile.SamplesByOwner is [_, ..] owned =>
                [.. ListOwners(owned.Length, random).Select(owner => owned[owner])],
            PartitionKind.QuantitySkew =>
                _learning.QuantitySkew.DrawSizes((long)_devices * _learning.SamplesPerDevice, _devices, random),
            _ => null,
        };
    }

    /// <summary>Divides the samples as a run that trains would; null if such a run could not.</summary>
    private ImmutableArray<ImmutableArray<int>>? TryDivideLabels()
    {
        // No size depends on a label, so any labels can stand for those of images.
        var generated = Math.Clamp(
            ScenarioWork.SamplesNeeded(settings.World), _learning.TrainSamples, ScenarioWork.MaxGeneratedSamples);
        var count = _learning.OwnProfile?.TrainCount ?? (int)generated;
        try
        {
            return _learning.Table is { } table
                ? DivideTable(table, world.Streams.Stream("partition"))
                : Divide(LabelledImages.OfLabels([.. new byte[count]], classCount: 2)).Devices;
        }
        catch (NotEnoughSamplesException)
        {
            return null;
        }
    }

    private int[] ListOwners(int owners, RandomStream random) => _learning.Table is { DeviceCount: > 0 }
        ? TableOwners.ListOwners(world.Options, world.Topology, world.Streams, random)
        : TableOwners.Draw(_devices, owners, random);

    private ImmutableArray<ImmutableArray<int>> DivideTable(EncodedTable table, RandomStream random)
    {
        var all = Enumerable.Range(0, table.Data.Train.Count);
        if (table.DeviceCount == 0)
        {
            return world.Options.HasRowsOfSites ? DealBySite() : Deal([.. all], _devices);
        }

        if (_devices > table.DeviceCount)
        {
            throw new NotEnoughSamplesException(
                $"the table names {table.DeviceCount} devices, but the scenario has {_devices}; give fewer sites, "
                + "devices or tasks, or leave out --device-column");
        }

        var owners = ListOwners(table.DeviceCount, random);
        var byOwner = Shuffle([.. all], random).ToLookup(sample => table.Data.Owners[sample]);
        return [.. owners.Select(owner => byOwner[owner].ToImmutableArray())];

        // The sites draw in the table's order, so that a site's devices get the same rows wherever it lies.
        ImmutableArray<ImmutableArray<int>> DealBySite()
        {
            var places = world.TablePlaces;
            var dealt = table.Sites
                .Select((site, place) => Deal([.. site.Samples], ListDevices(Array.IndexOf(places, place)).Count()))
                .ToArray();
            return [.. places.SelectMany(place => dealt[place])];
        }

        ImmutableArray<ImmutableArray<int>> Deal(int[] rows, int devices)
        {
            // A list may leave a site empty in a run without training.
            if (devices == 0)
            {
                return [];
            }

            var needed = (long)devices * (_learning.UsesAllSamples ? 1 : _learning.SamplesPerDevice);
            if (needed > rows.Length)
            {
                throw new NotEnoughSamplesException(
                    $"{devices} devices need {needed} training rows, but have only {rows.Length}; lower --devices");
            }

            var total = _learning.UsesAllSamples ? rows.Length : (int)needed;
            return _learning.Partitioner.Assign(Shuffle(rows, random), total, devices, table.Data.Train, random);
        }
    }

    private DataPartition CopyValidationSets(
        LabelledImages train, ImmutableArray<ImmutableArray<int>> devices, RandomStream random) =>
        new(devices, [.. Cells.Select(cell => CopyReferenceRows(train, devices, cell, random))]);

    /// <summary>Draws clean copies of a site's own rows.</summary>
    private ImmutableArray<int> CopyReferenceRows(
        LabelledImages train, ImmutableArray<ImmutableArray<int>> samplesByDevice, int cell, RandomStream random)
    {
        int[] owners = [.. ListDevices(cell).DefaultIfEmpty()];
        if (_learning.ValidationSource == ValidationSource.Device)
        {
            owners = Shuffle(owners, random)[..1];
        }

        var rows = Shuffle([.. owners.SelectMany(one => samplesByDevice[one])], random);
        var size = _learning.ValidationSamples;
        if (_learning.ValidationSource != ValidationSource.Balanced)
        {
            return [.. rows.Take(size)];
        }

        // Taking the classes in turn includes a rare one.
        var inTurn = rows.GroupBy(row => train.Labels[row]).SelectMany(ofClass => ofClass.Take(size).Index());
        return [.. inTurn.OrderBy(row => row.Index).Take(size).Select(row => row.Item)];
    }

    private IEnumerable<int> ListDevices(int cell) => world.Topology.DevicesOf(cell).Where(one => one < _devices);

    private static int[] Shuffle(int[] numbers, RandomStream random)
    {
        random.Shuffle<int>(numbers);
        return numbers;
    }
}
