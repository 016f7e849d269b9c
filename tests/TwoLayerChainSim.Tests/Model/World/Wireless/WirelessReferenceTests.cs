using System.Text.Json;
using TwoLayerChainSim.Model.World.Wireless;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Model.World.Wireless;

/// <summary>The wireless vectors of the reference file, to 1e-6 relative.</summary>
public class WirelessReferenceTests
{
    private const double Size = 814_400;

    /// <summary>The reference means 100 m between antennas at heights of 10 and 1.5 m.</summary>
    private static readonly double Ground = Math.Sqrt((100 * 100) - (8.5 * 8.5));

    private static readonly JsonElement[] Rows = [.. ReferenceData.Load("wireless.json").EnumerateArray()];

    public static IEnumerable<ITheoryDataRow> Links => new TheoryData<string, PathLoss, double, bool>
    {
        { "BS->UE macro 200m", PathLoss.MacroCell, 200, true },
        { "UE->BS macro 200m", PathLoss.MacroCell, 200, true },
        { "BS->UE macro 500m", PathLoss.MacroCell, 500, true },
        { "UE->BS macro 500m", PathLoss.MacroCell, 500, true },
        { "UE->BS UMi-NLOS 100m", new UrbanMicroPathLoss(), Ground, false },
        { "UE->BS UMi-LOS 100m", new UrbanMicroPathLoss(), Ground, true },
        { "D2D 148+40log 50m", PathLoss.DeviceToDevice, 50, true },
        { "D2D 148+40log 20m", PathLoss.DeviceToDevice, 20, true },
        { "D2D 36.843 LOS 50m", new WinnerB1PathLoss(), 50, true },
        { "D2D 36.843 NLOS 50m", new WinnerB1PathLoss(), 50, false },
    };

    [Theory]
    [MemberData(nameof(Links))]
    internal void A_link_has_the_loss_rate_and_times_of_the_reference(
        string name, PathLoss model, double distanceMetres, bool lineOfSight)
    {
        var row = Rows.Single(candidate => candidate.GetProperty("link").GetString() == name);
        double Expected(string property) => row.GetProperty(property).GetDouble();
        var bandwidth = Expected("BW");

        var loss = model.LossDb(distanceMetres, lineOfSight);
        var noise = ShannonRate.NoiseDbm(bandwidth, Expected("NF_dB"));
        var snr = Decibel.ToRatio(Expected("Ptx_dBm") - loss - noise);

        AssertClose(Expected("PL_dB"), loss);
        AssertClose(Expected("SNR_dB"), Decibel.FromRatio(snr));
        AssertClose(Expected("rate_awgn"), ShannonRate.BitsPerSecond(bandwidth, snr));
        AssertClose(Expected("rate_rayleigh_mean"), ShannonRate.RayleighMeanBitsPerSecond(bandwidth, snr));
        AssertClose(Expected("T_814400bit_awgn"), Size / ShannonRate.BitsPerSecond(bandwidth, snr));
        AssertClose(
            Expected("T_814400bit_median"), RayleighTransfer.Quantile(Size, bandwidth, snr, 0.5));
        AssertClose(Expected("T_814400bit_p90"), RayleighTransfer.Quantile(Size, bandwidth, snr, 0.9));
    }

    [Fact]
    public void Every_vector_of_the_reference_is_tested() => Assert.Equal(Rows.Length, Links.Count());

    private static void AssertClose(double expected, double actual) =>
        Assert.InRange(actual, expected - (1e-6 * Math.Abs(expected)), expected + (1e-6 * Math.Abs(expected)));
}
