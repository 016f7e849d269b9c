using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Learning;

namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>A scheme without a global model.</summary>
internal interface IHasSiteModels
{
    IReadOnlyDictionary<int, GlobalModel> ModelsBySite { get; }
}

/// <summary>The scores of the models that the sites hold after an episode; null in runs without training.</summary>
/// <param name="sites">Null if all sites hold the global model.</param>
internal sealed class SiteEvaluation(FederatedTask task, GlobalModel global, IHasSiteModels? sites)
{
    /// <summary>Returns the result on the whole test set. Sites with their own models give their mean.</summary>
    public EvaluationResult? ScoreOnAllRows()
    {
        if (sites is null)
        {
            return task.Learning.Evaluate(global);
        }

        var results = sites.ModelsBySite.Values.Select(task.Learning.Evaluate).OfType<EvaluationResult>().ToArray();
        return results is [] ? null : EvaluationResult.Average(results);
    }

    /// <summary>Returns the result of each site that has test rows, by its position in the table.</summary>
    public Dictionary<int, EvaluationResult>? ScoreOnOwnRows(SimulatedWorld world)
    {
        if (task.Learning is not RealLearning learning || !world.Options.HasRowsOfSites)
        {
            return null;
        }

        var scores =
            from site in task.Cells
            let place = world.TablePlaces[site]
            let test = world.Options.Learning.Table!.Sites[place].Test
            where test.Count > 0
            let model = sites?.ModelsBySite[site] ?? global
            select (place, learning.Trainer.Evaluate(model.Parameters!, test));
        return scores.ToDictionary();
    }
}
