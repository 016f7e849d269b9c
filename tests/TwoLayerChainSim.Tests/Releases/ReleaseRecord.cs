namespace TwoLayerChainSim.Tests.Releases;

/// <summary>The file with what each release gave for one command.</summary>
/// <remarks>A line has an observation after the releases that share it, so a release adds few lines.</remarks>
internal sealed class ReleaseRecord(string path)
{
    public (string Release, Observation Observation)[] Read() =>
    [
        .. from line in File.ReadLines(path)
           let parts = line.Split('\t', count: 2)
           from release in parts[0].Split(' ')
           select (release, Observation.Parse(parts[1])),
    ];

    /// <summary>Stores the observations of one release, and keeps those of the others.</summary>
    public void Write(string release, IEnumerable<Observation> observations)
    {
        var entries = observations.Select(observation => (Release: release, Observation: observation)).ToList();
        if (File.Exists(path))
        {
            entries.AddRange(Read().Where(entry => entry.Release != release));
        }

        var lines = entries.GroupBy(entry => $"{entry.Observation}", entry => entry.Release)
            .OrderBy(shared => shared.Key, StringComparer.Ordinal)
            .Select(shared => $"{string.Join(' ', shared.OrderBy(Version.Parse))}\t{shared.Key}\n");
        File.WriteAllText(path, string.Concat(lines));
    }

    /// <summary>Lists the differences from all releases. Each begins with the release and the command's name.</summary>
    public IEnumerable<string> ListDifferences(IReadOnlyList<Observation> now) =>
        from entry in Read()
        from difference in entry.Observation.ListDifferences(now)
        select $"{entry.Release} {Path.GetFileNameWithoutExtension(path)}: {difference}";
}
