using TwoLayerChainSim.Scenarios.Files.Movement;
using TwoLayerChainSim.Scenarios.Files.Positions;
using TwoLayerChainSim.Scenarios.Files.Tables;

namespace TwoLayerChainSim.Tests.Model.World;

/// <summary>Thousands separators and decimal signs, in the parser and in the readers that share it.</summary>
public sealed class CellNumbersTests : IDisposable
{
    private readonly string _path = Path.GetTempFileName();

    public void Dispose() => File.Delete(_path);

    [Theory]
    [InlineData(',', "0.5", "1,800", 1800.0)]
    [InlineData(';', "0.5", "1,800", 1800.0)]
    [InlineData(';', "0,5", "1.800", 1800.0)]
    [InlineData(';', "1.234,5", "1,800", 1.8)]
    [InlineData(';', "2", "1,800", 1.8)]
    [InlineData(',', "950", "1.800", 1.8)]
    [InlineData(' ', "10.100.200.123", "1.800", 1.8)]
    [InlineData(',', "", "1 800", 1800.0)]
    [InlineData(',', "", "1\u202F800,5", 1800.5)]
    [InlineData(',', "", "\u22121'800.5", -1800.5)]
    [InlineData(',', "", "1.800.000", 1.8e6)]
    [InlineData(',', "0.5", "0,125", 0.125)]
    [InlineData(',', "", "18 00", null)]
    [InlineData(',', "", "1,80,0", null)]
    public void A_number_is_read_as_its_table_writes_numbers(char separator, string other, string cell, double? value)
    {
        var numbers = Observe(separator, other, cell);

        Assert.False(numbers.IsAmbiguous(cell));
        Assert.Equal(value, numbers.Read(cell));
    }

    [Theory]
    [InlineData(',', "1,800")]
    [InlineData('\t', "1,800")]
    [InlineData(';', "1.800", "950")]
    [InlineData(';', "1,800", "950")]
    [InlineData(';', "1,800", "2.400")]
    [InlineData(';', "1,800", "0.5", "0,5")]
    public void A_number_is_ambiguous_if_its_table_does_not_decide(char separator, params string[] cells) =>
        Assert.True(Observe(separator, cells).IsAmbiguous(cells[0]));

    [Theory]
    [InlineData("lat,lon,cpu (MHz)\n48.2004,16.371,\"1,800\"")]
    [InlineData("lat;lon;cpu (MHz)\n48,200;16,371;1.800")]
    [InlineData("lat;lon;cpu (MHz)\n48.200;16.371;1,800")]
    [InlineData("lat;lon;cpu (GHz)\n48.2004;16.371;1,800")]
    [InlineData("lat,lon,cpu\n48,16,1'800 MHz")]
    [InlineData("lat,lon,frequency (GHz)\n48,16,1.8")]
    [InlineData("lat,lon,Clock\n48,16,1 800 MHz")]
    [InlineData("lat,lon,frequency (GHz),cpu_mhz\n48,16,3.5,1800")]
    public void A_device_gets_its_processor(string text)
    {
        File.WriteAllText(_path, text);

        Assert.Equal(1.8e9, DeviceListReader.ReadFile(_path).Devices[0].CpuHz!.Value, precision: 3);
    }

    [Theory]
    [InlineData("time;id;x;y\n0;a;1.200;0\n10;a;0;0,5")]
    [InlineData("time\tid\tx\ty\n0\ta\t1,200\t0\n10\ta\t0\t0.5")]
    [InlineData("time,id,x,y\n0,a,1 200,0\n10,a,0,0")]
    public void A_trace_gets_its_metres(string text)
    {
        File.WriteAllText(_path, text);

        Assert.Equal(1200, MovementTraceReader.ReadFile(_path).WidthMetres);
    }

    [Fact]
    public void An_ambiguous_cell_is_named()
    {
        const string Advice = "is '1,800', and its comma may separate thousands or decimals; write 1800 or 1.8000";
        File.WriteAllText(_path, "time,id,x,y,lat,lon,cpu (MHz)\n0,a,\"1,800\",0,48,16,\"1,800\"");

        Assert.Equal(
            $"{_path}:2: cpu (MHz) {Advice}",
            Assert.ThrowsAny<FormatException>(() => DeviceListReader.ReadFile(_path)).Message);
        Assert.Equal(
            $"{_path}:2: x {Advice}", Assert.Throws<TraceException>(() => MovementTraceReader.ReadFile(_path)).Message);
    }

    private static CellNumbers Observe(char separator, params string[] cells)
    {
        var numbers = new CellNumbers(separator);
        Array.ForEach(cells, cell => numbers.Observe(cell, column: 0));
        return numbers;
    }
}
