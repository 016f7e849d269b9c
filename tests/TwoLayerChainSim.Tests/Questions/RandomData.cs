using TwoLayerChainSim.Engine;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The paths of small data files for random questions. They are written once, and always alike.</summary>
internal static class RandomData
{
    private const int Rows = 1400;

    public static string Folder { get; } = CreateFolder();

    /// <summary>Grey images of 8 × 8 pixels in three classes of 70, 20 and 10 %.</summary>
    public static string UnequalImages { get; } = Write("unequal.csv", ListHeadings("pixel", 64), random =>
    {
        var label = RandomQuestion.Pick(random, 0, 0, 0, 0, 0, 0, 0, 1, 1, 2);
        return DrawImage(random, label, pixels: 64, white: 255);
    });

    /// <summary>Images of 5 × 5 pixels that are 0 or 1, under headings that a table might have too.</summary>
    public static string DarkImages { get; } = Write("dark.csv", ListHeadings("x", 25), random =>
        DrawImage(random, RandomQuestion.Pick(random, 0, 1, 2), pixels: 25, white: 1));

    /// <summary>A table with the columns fault (in a fifth of the rows), machine (40) and plant (4).</summary>
    public static string Table { get; } = Write("table.csv", "fault,machine,plant,heat,noise", random =>
    {
        var (fault, machine) = (RandomQuestion.Pick(random, 0, 0, 0, 0, 1), (int)(random.NextDouble() * 40));
        return $"{fault},M{machine},P{machine % 4},{fault + (2 * random.NextDouble()):0.00},{random.NextDouble():0.00}";
    });

    /// <summary>A table whose column fault follows from the two others without error.</summary>
    public static string EasyTable { get; } = Write("easy.csv", "fault,heat,load", random =>
    {
        var (heat, load) = (random.NextDouble(), random.NextDouble());
        return $"{(heat > load ? 1 : 0)},{heat:0.000},{load:0.000}";
    });

    /// <summary>A large table of two noisy columns, which a model learns in its first episode.</summary>
    public static string LargeTable { get; } = Write("large.csv", "fault,heat,load", rows: 8000, drawRow: random =>
    {
        var fault = RandomQuestion.Pick(random, 0, 1);
        return $"{fault},{fault + (3 * random.NextDouble()):0.000},{fault + (2 * random.NextDouble()):0.000}";
    });

    /// <summary>A large table of five classes, each of which raises another column.</summary>
    public static string FiveClasses { get; } = Write("five.csv", "fault,a,b,c,d,e", rows: 12000, drawRow: random =>
    {
        var fault = RandomQuestion.Pick(random, 0, 1, 2, 3, 4);
        var values = Enumerable.Range(0, 5).Select(column => (column == fault ? 1 : 0) + (2 * random.NextDouble()));
        return $"{fault},{string.Join(',', values.Select(value => $"{value:0.000}"))}";
    });

    private static string CreateFolder()
    {
        var folder = Directory.CreateTempSubdirectory("tlc-data-");
        AppDomain.CurrentDomain.ProcessExit += (_, _) => folder.Delete(recursive: true);
        return folder.FullName;
    }

    private static string ListHeadings(string prefix, int pixels) =>
        string.Join(',', Enumerable.Range(0, pixels).Select(pixel => $"{prefix}{pixel}").Prepend("label"));

    /// <summary>Returns a row in which every third pixel, counted from the label, is more often white.</summary>
    private static string DrawImage(RandomStream random, int label, int pixels, int white)
    {
        var values = Enumerable.Range(0, pixels)
            .Select(pixel => random.NextDouble() < (pixel % 3 == label ? 0.6 : 0.3) ? white : 0);
        return string.Join(',', values.Prepend(label));
    }

    private static string Write(string name, string headings, Func<RandomStream, string> drawRow, int rows = Rows)
    {
        var (path, random) = (Path.Combine(Folder, name), new RandomStreams(1, 0).Stream(name));
        File.WriteAllLines(path, Enumerable.Range(0, rows).Select(_ => drawRow(random)).Prepend(headings));
        return path;
    }
}
