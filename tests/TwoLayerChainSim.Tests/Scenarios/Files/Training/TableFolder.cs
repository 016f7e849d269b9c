using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Scenarios.Files.Training;

namespace TwoLayerChainSim.Tests.Scenarios.Files.Training;

/// <summary>A temporary folder in which a test writes and reads tables.</summary>
internal sealed class TableFolder : IDisposable
{
    public string Path { get; } = Directory.CreateTempSubdirectory().FullName;

    public string Write(string name, params IEnumerable<string> lines)
    {
        var file = System.IO.Path.Combine(Path, name);
        Directory.CreateDirectory(System.IO.Path.GetDirectoryName(file)!);
        File.WriteAllLines(file, lines);
        return file;
    }

    /// <summary>Reads 600 rows with a measurement, the given column, and the label y.</summary>
    public EncodedTable ReadWith(string heading, Func<int, object> cell, TableOptions? options = null)
    {
        var rows = Enumerable.Range(0, 600).Select(row => $"{row % 37}.5,{cell(row)},{(row % 7 < 3 ? "yes" : "no")}");
        return TableReader.Read(Write("table.csv", rows.Prepend($"x,{heading},y")), options ?? new() { Label = "y" });
    }

    public void Dispose() => Directory.Delete(Path, recursive: true);
}
