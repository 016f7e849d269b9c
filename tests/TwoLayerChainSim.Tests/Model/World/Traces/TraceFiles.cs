namespace TwoLayerChainSim.Tests.Model.World.Traces;

/// <summary>Temporary files of traces, and of listed devices with the ids d0, d1, ... at three sites.</summary>
internal sealed class TraceFiles : IDisposable
{
    public const string Headings = "device_id,time (s),uplink (Mbit/s),downlink (Mbit/s)";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    /// <summary>Returns traces of 20 Mbit/s up and 80 down, in which d1 has other rates for 100 hours.</summary>
    public static string StallOne(int devices, int uplink, int downlink) => string.Join(
        '\n',
        [
            Headings, $"d1,0,{uplink},{downlink}", "d1,360000,20,80",
            .. Enumerable.Range(0, devices).Where(id => id != 1).Select(id => $"d{id},0,20,80"),
        ]);

    public string Write(string name, string text)
    {
        var path = Path.Combine(_folder.FullName, name);
        File.WriteAllText(path, text);
        return path;
    }

    public string Set(string traces) => $"devices.trace-file={Write("traces.csv", traces)}";

    /// <summary>Returns the settings of a list whose devices fill one site after the other.</summary>
    /// <param name="column">The heading of a further column, and each device's cell in it.</param>
    public string[] ListDevices(int devices, int perSite, (string Heading, Func<int, string> GetCell)? column = null)
    {
        var rows = Enumerable.Range(0, devices).Select(id =>
            $"d{id},48.0{id / perSite}03,16.00{id % perSite:00},{column?.GetCell(id)}");
        return
        [
            $"backbone.file={Write("sites.csv", "lat,lon\n48.00,16\n48.01,16\n48.02,16")}",
            $"network.device-file={Write("list.csv", string.Join('\n', [$"id,lat,lon,{column?.Heading}", .. rows]))}",
        ];
    }

    public void Dispose() => _folder.Delete(recursive: true);
}
