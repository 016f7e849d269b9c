using System.Runtime.InteropServices;
using System.Security.Cryptography;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Digits;
using TwoLayerChainSim.Scenarios.Files.Training;

namespace TwoLayerChainSim.Scenarios.Files.Inputs;

/// <summary>The image data set of a scenario, with the name and hash that identify it in results.</summary>
/// <param name="Name">The display name, e.g. <c>generated digits</c> or the name of the data folder.</param>
internal sealed record DataSource(string Name, DigitData Images)
{
    /// <summary>Generates digits for two sizes and a seed. Tests add a cache, as their studies share a few.</summary>
    internal static Func<int, int, ulong, DataSource> GenerateDigits { get; set; } =
        (trainCount, testCount, seed) => new("generated digits", GeneratedDigits.Create(trainCount, testCount, seed));

    /// <summary>Returns the settings that, with the seed, determine the images. Equal tuples mean equal data.</summary>
    internal static (
        DigitData? Loaded, ImageOrigin Origin, string? Directory, string Split, int TrainSamples, int TestSamples)
        GetIdentity(ResolvedScenario scenario)
    {
        var learning = scenario.Settings.World.Learning;
        return (
            learning.ProgramFacts?.Data ?? learning.Table?.Data, learning.Data, learning.DataDirectory, learning.Split,
            learning.TrainSamples, learning.TestSamples);
    }

    /// <summary>
    /// Returns whether the data can be loaded yet. Data from the user's program is known only after that program has
    /// described itself.
    /// </summary>
    internal static bool IsKnown(ResolvedScenario scenario)
    {
        var learning = scenario.Settings.World.Learning;
        return learning.Data != ImageOrigin.Program || learning.ProgramFacts is not null;
    }

    /// <summary>Returns whether a scenario's digits take more than about half a second to generate.</summary>
    internal static bool IsSlowToGenerate(ResolvedScenario scenario) =>
        scenario.Settings.World.Learning is { Data: ImageOrigin.Generated } learning
        && learning.TrainSamples + learning.TestSamples > 30_000;

    /// <summary>Loads or generates the images that a scenario asks for.</summary>
    /// <exception cref="InputException">The files of the data directory cannot be used.</exception>
    public static DataSource Load(ResolvedScenario scenario)
    {
        var learning = scenario.Settings.World.Learning;
        if (learning.Data == ImageOrigin.Generated)
        {
            return GenerateDigits(learning.TrainSamples, learning.TestSamples, scenario.Seed);
        }

        if (learning.ProgramFacts?.Data is { } programData)
        {
            return new DataSource("program-data", programData).VerifyHash(scenario, "learning.program");
        }

        var directory = learning.DataDirectory ?? throw new InputException(
            "learning.data is idx, so learning.data-directory (or --data DIR) must name a folder");
        try
        {
            var source = new DataSource(ChooseName(scenario, directory), DataFiles.Find(scenario)!.Load());
            _ = learning.CreateModel(source.Images.Train.FeatureCount); // Throws if the model does not fit the images.
            return source.VerifyHash(scenario, directory);
        }
        catch (DataFormatException exception)
        {
            throw new InputException(exception.Message, exception);
        }
    }

    /// <summary>
    /// The hexadecimal SHA-256 of all features and labels, and of the samples' owners if the data name them (such as
    /// the writer of each digit).
    /// </summary>
    public string Sha256 => field ??= Hash();

    /// <summary>
    /// Returns the scenario with the name and hash of its data set, so that a rerun can verify the data on any machine.
    /// </summary>
    public ResolvedScenario RecordIn(ResolvedScenario scenario) =>
        scenario.Settings.World.Learning.Data == ImageOrigin.Generated
            ? scenario
            : scenario.With(new("learning.data-name", Name), new("learning.data-sha256", Sha256)).Scenario!;

    /// <summary>
    /// Returns the name that the scenario gives the data set. If that is "none", derives a name from the path.
    /// </summary>
    internal static string ChooseName(ResolvedScenario scenario, string directory)
    {
        var given = scenario.Settings.World.Learning.DataName;
        if (given != "none")
        {
            return given;
        }

        var folder = File.Exists(directory)
            ? Path.GetFileName(directory).Split('.')[0]
            : Path.GetFileName(Path.TrimEndingDirectorySeparator(directory));

        // torchvision keeps the files in a subfolder, such as MNIST/raw. If the parent folder is named after a known
        // data set, use that data set's name instead of "raw".
        var parent = Path.GetFileName(Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(directory)));
        if (folder == "raw" && NamedDataSet.Find(parent ?? "") is { } dataSet)
        {
            return dataSet.Name;
        }

        var fallback = scenario.Settings.World.Learning.Table is null ? "idx-files" : "table";
        return NameRule.IsName(folder) ? folder : fallback;
    }

    /// <summary>
    /// Returns this data set if it has the hash that the scenario requires; otherwise throws. The required hash "any"
    /// accepts all data.
    /// </summary>
    /// <param name="source">The folder or scenario key that the error message names.</param>
    private DataSource VerifyHash(ResolvedScenario scenario, string source)
    {
        var expected = scenario.Settings.World.Learning.DataSha256;
        return expected == "any" || expected == Sha256
            ? this
            : throw new InputException(
                $"{source}: the data do not match learning.data-sha256: SHA-256 {Sha256}, not {expected}; "
                + "--set learning.data-sha256=any takes them");
    }

    private string Hash()
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var images in new[] { Images.Train, Images.Test })
        {
            var features = new float[images.FeatureCount];
            for (var image = 0; image < images.Count; image++)
            {
                images.Read(image, features);
                hash.AppendData(MemoryMarshal.AsBytes<float>(features));
            }

            hash.AppendData(images.Labels);
        }

        hash.AppendData(MemoryMarshal.AsBytes(Images.Owners.AsSpan()));
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }
}
