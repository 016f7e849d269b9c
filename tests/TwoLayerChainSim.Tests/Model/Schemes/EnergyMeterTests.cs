using TwoLayerChainSim.Model.Schemes.Episodes;

namespace TwoLayerChainSim.Tests.Model.Schemes;

public class EnergyMeterTests
{
    [Theory]
    [InlineData(2016, 153.09)]
    [InlineData(1536, 86.15)]
    [InlineData(739.2, 56.56)] // Halfway between two frequencies of the profile.
    [InlineData(100, 48.12)]
    public void A_slowed_phone_draws_the_power_of_its_profile(double megahertz, double coreMilliamperes)
    {
        var meter = new EnergyMeter(SchemeRuns.Scenario("environment=metro-5g").Settings.World);

        meter.Compute(device: 0, cycles: megahertz * 1e6, frequencyHz: megahertz * 1e6, fullSpeedHz: 2016e6);

        Assert.Equal(3.7e-3 * (27.18 + (2 * coreMilliamperes)), meter.DeviceJoules, tolerance: 1e-9);
    }

    [Theory]
    [InlineData("cross-silo", 1)]
    [InlineData("feng2022", 0.25)]
    public void Half_the_speed_saves_energy_only_by_the_papers_formula(string environment, double ratio)
    {
        double Measure(double frequencyHz)
        {
            var meter = new EnergyMeter(SchemeRuns.Scenario($"environment={environment}").Settings.World);
            meter.Compute(device: 0, cycles: 1e9, frequencyHz, fullSpeedHz: 2e9);
            return meter.DeviceJoules;
        }

        Assert.Equal(ratio, Measure(1e9) / Measure(2e9), tolerance: 1e-9);
    }
}
