using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands;

/// <summary>A command's choice of the length and number of its runs, and of whether they train.</summary>
internal sealed class RunChoices(ScenarioLayers layers, CommandTerms terms)
{
    private const string ModeKey = TrainingNeed.ModeKey;

    /// <summary>The keys with which a user asks about learning beside a load.</summary>
    private static readonly string[] LearningKeys = ["learning.data", "learning.program", ModeKey];

    private ResolvedScenario Draft => layers.Draft;

    public void Apply()
    {
        // Without training, stress would have no model to attack.
        if (Draft.Settings.World.Transactions.Total > 0 && terms != CommandTerms.Stress)
        {
            ShortenForLoad();
        }

        if (terms.NeedsOnlyTimes)
        {
            layers.Set(Draft.Trains ? [TrainingNeed.Defer(Draft)] : []);
            return;
        }

        SkipTrainingOfTooMany();
        if (terms.SettlesBaselines && BaselineLength.Choose(Draft) is { } episodes)
        {
            layers.Choose("the baselines", (Flag.Episodes.Key, $"{episodes}"));
        }

        if (terms.Lists == ListUse.Comparison)
        {
            ComparedLists.AddCheckedControl(layers);
        }
    }

    /// <remarks>The work of a load grows with the simulated time.</remarks>
    private void ShortenForLoad()
    {
        var origin = $"{Draft[Flag.Transactions.Key].Origin}";
        var isComparison = terms.Lists == ListUse.Comparison;
        var hasTarget = isComparison && Draft.Trains && Draft.IsSet(CompareSettings.TargetsKey);
        var learns = hasTarget || (Draft.Trains && LearningKeys.Any(Draft.IsSet));
        var hasFaults = !Draft.Settings.Faults.IsEmpty || Draft.IsSet(Flag.Crashed.Name);

        // The time to a target moves in whole episodes, so one run can be far off.
        layers.Choose(origin, isComparison && !hasTarget ? [(ScenarioSettings.ReplicationsKey, "1")] : []);
        layers.Choose(origin, learns ? [] : [(ModeKey, "timing-only")]);
        layers.Choose(origin, learns || hasFaults ? [] : [(Flag.Episodes.Key, "1")]);
    }

    private void SkipTrainingOfTooMany()
    {
        var world = Draft.Settings.World;
        if (Draft[ModeKey].IsOpen && world.Learning.Data == ImageOrigin.Generated
            && ScenarioWork.SamplesNeeded(world) > ScenarioWork.MaxGeneratedSamples)
        {
            var origin = Draft.FindOrigin([Flag.Devices.Key, Flag.Sites.Key]);
            var problem = $"{world.DeviceCount} devices are too many to train, so only delays are simulated; to train, "
                + "lower learning.samples-per-device";
            layers.Diagnostics.Add(new(Severity.Warning, origin, Key: "", problem));
            layers.Choose($"{origin}", (ModeKey, "timing-only"));
        }
    }
}
