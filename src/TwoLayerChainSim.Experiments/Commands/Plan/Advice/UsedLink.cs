using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies.Assumptions;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>A link of a network file that carried traffic in a candidate's runs.</summary>
/// <param name="SendingSeconds">The time that its busier direction spent sending.</param>
internal sealed record UsedLink(
    string From, string To, double RateBitsPerSecond, double DelaySeconds, double SendingSeconds)
{
    public string Name => $"{From}–{To}";

    /// <summary>Returns the item of <see cref="LinkChanges"/> that gives the link another rate.</summary>
    public (string From, string To, string Value) SetRate(double bitsPerSecond) =>
        (From, To, SettingText.Format(LinkChanges.RateKey, Math.Min(bitsPerSecond, MaxBitsPerSecond)));

    /// <summary>Returns the item of <see cref="LinkChanges"/> that gives the link another delay.</summary>
    public (string From, string To, string Value) SetDelay(double seconds) =>
        (From, To, SettingText.Format(LinkChanges.DelayKey, seconds < 1e-9 ? 0 : seconds));

    private static double MaxBitsPerSecond =>
        SettingText.Parse(LinkChanges.RateKey, ScenarioKeys.Get(LinkChanges.RateKey).Maximum);
}
