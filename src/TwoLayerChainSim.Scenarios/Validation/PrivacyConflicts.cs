using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Crowdsensing;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Validation;

/// <summary>The settings with which DP-SGD, the probe or secure aggregation cannot work.</summary>
internal static class PrivacyConflicts
{
    private const string Noise = "privacy.noise", Probe = "privacy.probe";

    /// <summary>Returns the first conflict of a simulated point; null if there is none.</summary>
    public static SettingConflict? Find(ScenarioSettings settings) => settings.World switch
    {
        { Privacy.Noise: PrivacyNoise.DpSgd, Learning.ProgramModel: not null } => new(
            [Noise], "learning.program trains by itself, so the simulator cannot clip each sample's gradient",
            "gaussian with privacy.protects device, or a built-in model"),
        { Privacy.Noise: PrivacyNoise.DpSgd } when settings.Scheme == CrowdsensingFl.Entry.Name => new(
            [Noise], "in crowdsensing, devices hand over their samples", "none, or other --designs"),
        { Privacy.Probe: true, Learning.ProgramModel.LoadsOwnData: true } => new(
            [Probe], "learning.program loads its own data, so the devices' classes are unknown",
            "false, or a program that uses task.samples and task.labels"),
        _ => SecureSumConflicts.Find(settings),
    };

    /// <summary>Returns the conflict of a whole study. Timing runs that a command adds ignore the probe.</summary>
    public static SettingConflict? FindInStudy(ResolvedScenario study) =>
        study.Settings.World.Privacy.Probe && !study.Trains && study.IsSet("learning.mode")
            ? new([Probe], "without training, updates have no content", "false, or learning.mode real")
            : null;
}
