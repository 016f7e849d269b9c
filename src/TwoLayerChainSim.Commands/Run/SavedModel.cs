using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Schemes.Baselines;
using TwoLayerChainSim.Model.Schemes.Learning;
using TwoLayerChainSim.Scenarios.Files.Images;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Files.Training;

namespace TwoLayerChainSim.Commands.Run;

/// <summary>The file of <c>run --save-model</c>, with the final model of a run's first task.</summary>
internal static class SavedModel
{
    public const string FileName = "model.npz";

    /// <summary>The characters of a text that are always saved.</summary>
    private const int WholeTextLength = 200;

    /// <summary>The characters that an array may have before longer texts are cut. Each takes 4 bytes.</summary>
    private const int ArrayCharacters = 250_000;

    /// <exception cref="InputException">The runs will have no model to save.</exception>
    public static void Validate(ResolvedScenario scenario)
    {
        if (!scenario.Trains || scenario.Settings.Scheme == SitesAlone.Entry.Name)
        {
            throw new InputException("--save-model needs a trained global model; "
                + (scenario.Trains ? "choose a design other than local" : "set learning.mode to real"));
        }
    }

    public static byte[] Encode(SchemeRun run)
    {
        using var bytes = new MemoryStream();
        using (var archive = new NpzWriter(bytes))
        {
            var (task, scheme) = run.Tasks[0];
            AddParameters(archive, scheme.Model.Parameters!, ((RealLearning)task.Learning).Trainer.Model as IModel);
            if (run.World.Options.Learning.Table is { } table)
            {
                AddEncoding(archive, table);
            }
        }

        return bytes.ToArray();
    }

    /// <param name="model">Null for a user's program, whose layers are unknown.</param>
    private static void AddParameters(NpzWriter archive, float[] parameters, IModel? model)
    {
        archive.Add("parameters", parameters);
        foreach (var (index, layer) in (model?.Layers ?? []).Index())
        {
            archive.Add($"weights_{index}", parameters[layer.Weights], rows: layer.Inputs);
            archive.Add($"biases_{index}", parameters[layer.Biases]);
        }
    }

    private static void AddEncoding(NpzWriter archive, EncodedTable table)
    {
        archive.Add("classes", Shorten(table.ClassNames));
        archive.Add("columns", Shorten(table.Features.Select(feature => feature.Column)));
        archive.Add("categories", Shorten(table.Features.Select(feature => feature.Category)));
        archive.Add("means", table.Features.Select(feature => feature.Mean).ToArray());
        archive.Add("scales", table.Features.Select(feature => feature.Scale).ToArray());
        archive.Add("test_lines", table.TestLines.ToArray());
        if (!table.TestPaths.IsEmpty)
        {
            archive.Add("test_files", table.TestPaths.Select(TableFiles.GetName).ToArray());
        }
    }

    /// <summary>Cuts very long texts, because NumPy pads all texts of an array to the longest.</summary>
    private static string[] Shorten(IEnumerable<string> texts)
    {
        string[] all = [.. texts];
        var length = Math.Max(WholeTextLength, ArrayCharacters / all.Length);
        return Array.ConvertAll(all, text => UserText.Shorten(text, length));
    }
}
