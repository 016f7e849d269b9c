using System.Runtime.InteropServices;
using System.Security.Cryptography;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>The images of a scenario with what identifies them.</summary>
/// <param name="Name">Name for people, e.g. <c>generated digits</c>, or that of the folder with the files.</param>
internal sealed record DataSource(string Name, DigitData Images)
{
    /// <summary>What the images of a scenario follow from, beside its seed.</summary>
    internal static (DigitData?, ImageOrigin, string?, string, int, int) IdentityOf(ResolvedScenario scenario) => (
        scenario.Settings.World.Learning.ProgramFacts?.Data,
        scenario.Settings.World.Learning.Data, scenario.Settings.World.Learning.DataDirectory, scenario.Settings.World.Learning.Split,
        scenario.Settings.World.Learning.TrainSamples, scenario.Settings.World.Learning.TestSamples);

    /// <summary>Whether there is something to load: the data of a program are known when it was asked.</summary>
    internal static bool IsKnown(ResolvedScenario scenario) =>
        scenario.Settings.World.Learning is not { Data: ImageOrigin.Program, ProgramFacts: null };

    /// <summary>Loads or generates the images that a scenario asks for.</summary>
    /// <exception cref="InputException">The files of the data directory cannot be used.</exception>
    public static DataSource Load(ResolvedScenario scenario)
    {
        if (scenario.Settings.World.Learning.Data == ImageOrigin.Generated)
        {
            var images = GeneratedDigits.Create(
                scenario.Settings.World.Learning.TrainSamples, scenario.Settings.World.Learning.TestSamples, scenario.Seed);
            return new("generated digits", images);
        }

        if (scenario.Settings.World.Learning.ProgramFacts?.Data is { } own)
        {
            return new DataSource("program-data", own).Checked(scenario, "learning.program");
        }

        var directory = scenario.Settings.World.Learning.DataDirectory
            ?? throw new InputException("learning.data is idx, so learning.data-directory (or --data DIR) must name a folder");
        try
        {
            var split = scenario.Settings.World.Learning.Split;
            var images = CifarReader.FolderIn(directory) is { } folder
                ? CifarReader.LoadDirectory(folder)
                : IdxReader.LoadDirectory(directory, classCount: 10, split == "none" ? null : split);
            var source = new DataSource(NameOf(scenario, directory), images);
            _ = scenario.Settings.World.Learning.CreateModel(source.Images.Train.FeatureCount); // It may not fit the images.
            return source.Checked(scenario, directory);
        }
        catch (DataFormatException exception)
        {
            throw new InputException(exception.Message, exception);
        }
    }

    /// <summary>SHA-256 over features and labels of both sets, in hexadecimal.</summary>
    public string Sha256 => field ??= Hash();

    /// <summary>The scenario with what identifies its files, so that they are found and checked on any machine.</summary>
    public ResolvedScenario RecordIn(ResolvedScenario scenario) => scenario.Settings.World.Learning.Data == ImageOrigin.Generated
        ? scenario
        : scenario.With(new("learning.data-name", Name), new("learning.data-sha256", Sha256)).Scenario!;

    private static string NameOf(ResolvedScenario scenario, string directory)
    {
        var given = scenario.Settings.World.Learning.DataName;
        var folder = Path.GetFileName(Path.TrimEndingDirectorySeparator(directory));
        return given != "none" ? given : NameRule.IsName(folder) ? folder : "idx-files";
    }

    private DataSource Checked(ResolvedScenario scenario, string directory)
    {
        var expected = scenario.Settings.World.Learning.DataSha256;
        return expected == "any" || expected == Sha256
            ? this
            : throw new InputException(
                $"{directory}: the data do not match learning.data-sha256: SHA-256 {Sha256}, not {expected}; "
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

        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }
}
