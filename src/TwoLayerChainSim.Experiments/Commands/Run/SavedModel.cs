using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Baselines;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>The file of <c>run --save-model</c>, with the final model of a run's first task.</summary>
internal static class SavedModel
{
    public const string FileName = "model.npz";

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
        archive.Add("classes", table.ClassNames.ToArray());
        archive.Add("columns", table.Features.Select(feature => feature.Column).ToArray());
        archive.Add("categories", table.Features.Select(feature => feature.Category).ToArray());
        archive.Add("means", table.Features.Select(feature => feature.Mean).ToArray());
        archive.Add("scales", table.Features.Select(feature => feature.Scale).ToArray());
        archive.Add("test_lines", table.TestLines.ToArray());
    }
}
