using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Compare.Studies;

/// <summary>The removal of a file's city, table or Fig. 5b if the options ask a question of their own.</summary>
internal sealed class FileStudies
{
    /// <summary>The keys with which a user asks about a deployment other than the city.</summary>
    private static readonly string[] DeploymentKeys =
    [
        .. CityStudy.LayoutKeys, Flag.Sites.Key, Flag.Devices.Key, "gmuc.shard-mec-nodes", Flag.Network.Key,
        CompareSettings.SizesKey, CompareSettings.DelayNodesKey, "incentive",
    ];

    /// <summary>The keys with which a user asks about other designs, networks or data than the table has.</summary>
    private static readonly string[] QuestionKeys =
    [
        Variant.Key, CompareSettings.StudiesKey, CompareSettings.DesignsKey, "compare.delay-schemes",
        Flag.Environment.Key, "d2d.enabled", "network.wired-rate", "learning.program", "device-rules",
        // Smaller data may not suffice for the size of a column.
        "learning.train-samples", "learning.samples-per-device",
    ];

    /// <summary>The keys with which a user asks for another answer than the paper's.</summary>
    private static readonly string[] AnswerKeys =
    [
        TwoLayerOptions.CrossChainKey, CompareSettings.StudiesKey, CompareSettings.TradeOffKey,
        ComparisonTerms.DelayReplicationsKey,
    ];

    private readonly Question _question;
    private readonly ScenarioLayers _layers;

    private FileStudies(Question question, ScenarioLayers layers) => (_question, _layers) = (question, layers);

    private CompareSettings Compare => _layers.Draft.Settings.Compare;

    private bool HasOwnDeployment => _question.Has(Flag.Transactions) || DeploymentKeys.Any(key =>
        _question.Names(key) || (!_question.Variants.IsEmpty && Compare.Variants.Any(variant => variant.Sets(key))));

    public static void YieldToOptions(Question question, ScenarioLayers layers)
    {
        if (question.File is not null)
        {
            new FileStudies(question, layers).Apply();
        }
    }

    private void Apply()
    {
        if (_question.Attackers.Length > 0)
        {
            Remove(CompareSettings.SharesKey);
            Remove(CompareSettings.DelayAttackersKey);
        }

        if (AnswerKeys.Any(_question.Sets))
        {
            Remove("compare.answer");
        }

        var hadCity = !Compare.CitySites.IsEmpty;
        if (hadCity && HasOwnDeployment)
        {
            Remove(CityStudy.SitesKey);
        }

        var isCityChanged = _question.Sets(CityStudy.SitesKey) || (hadCity && Compare.CitySites.IsEmpty);
        var hasLostCity = isCityChanged && !CityStudy.IsPlanned(_layers.Draft);
        var hasTable = !Compare.TradeOff.IsEmpty && !_question.Sets(CompareSettings.TradeOffKey);
        if ((hasTable || PaperStudies.IsOnlySubject(_layers.Draft)) && (hasLostCity || AsksOwnQuestion()))
        {
            Remove(CompareSettings.TradeOffKey);
            Remove(CompareSettings.StudiesKey);
        }
    }

    private bool AsksOwnQuestion()
    {
        var draft = _layers.Draft;
        var contradictsPaper = PaperStudies.FixedKeys.Any(_question.Sets) || _question.Varied.Contains(Flag.Attackers)
            || (_question.Sets(CompareSettings.SharesKey) && Compare.MaliciousFractions.Length > 1);
        var lacksTimes = Compare.DelayReplications == 0
            && (HasOwnDeployment || _question.Sets(ComparisonTerms.DelayReplicationsKey) || !draft.Trains);
        return (contradictsPaper && PaperStudies.IsOnlySubject(draft))
            || lacksTimes
            || Compare.Incentives.Length > 1
            || !_question.Variants.IsEmpty
            || QuestionKeys.Any(_question.Names)
            || _question.Keys.Any(set => set.Key.StartsWith("radio.", StringComparison.Ordinal));
    }

    private void Remove(string key)
    {
        if (!_question.Sets(key))
        {
            _layers.Unset(key);
        }
    }
}
