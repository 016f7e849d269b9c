using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>A scheme without a global model.</summary>
internal interface IHasSiteModels
{
    IReadOnlyDictionary<int, GlobalModel> ModelsBySite { get; }
}

/// <summary>The scores of the models that the sites hold after an episode; null in runs without training.</summary>
internal static class SiteEvaluation
{
    /// <summary>Returns the result on the whole test set. Sites with their own models give their mean.</summary>
    public static EvaluationResult? ScoreOnAllRows(FederatedTask task, IScheme scheme)
    {
        if (scheme is not IHasSiteModels sites)
        {
            return task.Learning.Evaluate(scheme.Model);
        }

        var results = sites.ModelsBySite.Values.Select(task.Learning.Evaluate).OfType<EvaluationResult>().ToArray();
        return results is [] ? null : EvaluationResult.Average(results);
    }

    /// <summary>Returns the result of each site that has test rows of its own.</summary>
    public static Dictionary<int, EvaluationResult>? ScoreOnOwnRows(
        WorldOptions world, FederatedTask task, IScheme scheme)
    {
        if (task.Learning is not RealLearning learning || !world.HasSitesOfTable)
        {
            return null;
        }

        var scores =
            from site in task.Cells
            let test = world.Learning.Table!.Sites[site].Test
            where test.Count > 0
            let model = (scheme as IHasSiteModels)?.ModelsBySite[site] ?? scheme.Model
            select (site, learning.Trainer.Evaluate(model.Parameters!, test));
        return scores.ToDictionary();
    }
}
