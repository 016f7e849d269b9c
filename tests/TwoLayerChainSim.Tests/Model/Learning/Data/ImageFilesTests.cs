using System.IO.Compression;
using System.Text;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Scenarios.Files.Images;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Model.Learning.Data;

/// <summary>Images in NumPy archives and CSV files, and the messages about other formats.</summary>
public sealed class ImageFilesTests : IDisposable
{
    private static readonly byte[] Pixels = [0, 1, 2, 255, 4, 5, 6, 7];
    private static readonly byte[] Labels = [3, 9];

    private readonly string _folder = Directory.CreateTempSubdirectory("images").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData(CompressionLevel.NoCompression, "(2, 2, 2)", "|u1", new byte[] { 3, 9 })]
    [InlineData(CompressionLevel.Optimal, "(2L, 4L)", "<i4", new byte[] { 3, 0, 0, 0, 9, 0, 0, 0 })]
    [InlineData(CompressionLevel.Optimal, "(2, 2, 2, 1)", ">u2", new byte[] { 0, 3, 0, 9 })]
    public void An_archive_gives_its_images(CompressionLevel level, string shape, string labelType, byte[] labels)
    {
        var path = WriteNpz(CreateNpy("|u1", shape, Pixels), CreateNpy(labelType, "(2,)", labels), level);

        AssertImages(_folder);
        AssertImages(path);
    }

    [Theory]
    [InlineData("<f4", "(2,)", "found the type '<f4'")]
    [InlineData("|O", "(2,)", "found the type '|O'")]
    [InlineData("|u1", "(2, 999999999, 999999999)", "found 8 bytes for the shape")]
    [InlineData("|u1", "(1, 2, 2, 2)", "expected (images, height, width)")]
    [InlineData("|u1", "(4, 2)", "y_train.npy: found the shape (2), expected (4)")]
    [InlineData("|i1", "(2, 4)", "value 3: found -1")]
    [InlineData("<u2", "(2, 2)", "value 0: found 256")]
    [InlineData("|u1", "(2, 4), 'fortran_order': True", "Fortran order")]
    public void An_unusable_array_is_refused(string type, string shape, string expected)
    {
        WriteNpz(CreateNpy(type, shape, Pixels), CreateNpy("|u1", "(2,)", Labels));

        AssertRefused(expected);
    }

    [Fact]
    public void A_damaged_archive_gives_a_message_or_the_same_images()
    {
        var path = WriteNpz(CreateNpy("|u1", "(2, 4)", Pixels), CreateNpy("|u1", "(2,)", Labels));
        var intact = File.ReadAllBytes(path);
        for (var i = 0; i < intact.Length; i++)
        {
            File.WriteAllBytes(path, [.. intact[..i], (byte)(intact[i] ^ 0xFF), .. intact[(i + 1)..]]);

            var failure = Record.Exception(() => AssertImages(path));

            Assert.True(failure is null or DataFormatException, $"byte {i}: {failure}");
        }
    }

    [Fact]
    public void An_archive_that_expands_too_much_is_refused()
    {
        WriteNpz(CreateNpy("|u1", "(20000, 1000)", new byte[20_000_000]), labels: [], CompressionLevel.Optimal);

        AssertRefused("expected at most 16777216");
    }

    [Theory]
    [InlineData("mnist_train.csv", "mnist_test.csv", "3,0,1,2,255\n9,4,5,6,7\n")]
    [InlineData("mnist_train_small.csv", "mnist_test.csv", "label,1x1,1x2,2x1,2x2\r\n3,0,1,2,255\r\n9,4,5,6,7")]
    [InlineData("train.csv", "test.csv", "Digits\n\nLabel;p0;p1;p2;p3\n3;0;1;2;255\n;;;;\n9;4;5;6;7")]
    [InlineData("Train.csv", "Test.csv", ",0,1,2,3,class\n0,0.0,1.0,2.0,255.0,3\n1,4.0,5.0,6.0,7.0,9")]
    public void A_pair_of_tables_gives_its_images(string train, string test, string text)
    {
        var paths = new[] { Write(train, text), Write(test, text), _folder };

        Assert.All(paths, AssertImages);
    }

    [Fact]
    public void Without_test_labels_every_seventh_image_is_held_out()
    {
        var rows = Enumerable.Range(0, 14).Select(row => $"\n{row % 10},{row},0,0,0");
        Write("train.csv", $"label,p0,p1,p2,p3{string.Concat(rows)}");
        Write("test.csv", "p0,p1,p2,p3\n1,2,3,4");

        var data = ImageFiles.Load(_folder, classCount: 10, split: null);

        Assert.Equal([6, 0, 0, 0, 13, 0, 0, 0], data.Test.Pixels.ToArray());
        Assert.Equal([6, 3], data.Test.Labels.ToArray());
        Assert.Equal([0, 1, 2, 3, 4, 5, 7, 8, 9, 0, 1, 2], data.Train.Labels.ToArray());
        Assert.StartsWith("test.csv has no labels", data.Note, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("3,0,1,2,255\n9,4,5", "train.csv:2: found 3 cells, expected 5")]
    [InlineData("3,0,1,2,255\n9,4,5,6,7,8", "train.csv:2: found 6 cells, expected 5")]
    [InlineData("3,0,0.5,1,1", "train.csv:1: column 3, pixel: found '0.5'")]
    [InlineData("3,0,1,2,255\n#DIV/0!,4,5,6,7", "train.csv:2: column 1, label")]
    [InlineData("24,0,1,2,3", "column 1, label: found '24'")]
    [InlineData("0,1,2,255,3\n0,5,6,7,9", "found only the label 0")]
    [InlineData("1,2,3,4,5,6", "found 6 columns")]
    [InlineData("p0,p1,p2,p3\n1,2,3,4", "found only pixels")]
    [InlineData("", "found no row")]
    public void An_unusable_table_is_refused(string text, string expected)
    {
        Write("train.csv", text);

        AssertRefused(expected);
    }

    [Fact]
    public void One_of_several_data_sets_must_be_named()
    {
        Write("emnist-letters-train.csv", "");
        Write("emnist-digits-train.csv", "3,0,1,2,255\n9,4,5,6,7");
        Write("emnist-digits-test.csv", "3,0,1,2,255");

        AssertRefused("emnist-digits-train.csv, emnist-letters-train.csv; name one");
        Assert.Equal(1, ImageFiles.Load(_folder, classCount: 10, split: "digits").Test.Count);
    }

    [Theory]
    [InlineData("cifar-10-batches-py/data_batch_1", "pickled batches")]
    [InlineData("data/train-00000-of-00001.parquet", "Parquet")]
    [InlineData("training/7/1.png", "PNG")]
    [InlineData("MNIST/processed/training.pt", "torchvision")]
    [InlineData("x_train.npy", "unpacked .npz")]
    public void Another_format_is_named_with_a_way_to_use_it(string file, string format)
    {
        Write(file, "");

        AssertRefused(format);
        AssertRefused("learning.data: program");
    }

    [Fact]
    public void A_scenario_may_name_the_file_itself()
    {
        var path = WriteNpz(CreateNpy("|u1", "(2, 4)", Pixels), CreateNpy("|u1", "(2,)", Labels));

        var source = DataSource.Load(SchemeRuns.Scenario("learning.data=idx", $"learning.data-directory={path}"));

        Assert.Equal(("mnist", 2), (source.Name, source.Images.Train.Count));
    }

    private static void AssertImages(string path)
    {
        var (train, test) = ImageFiles.Load(path, classCount: 10, split: null);
        Assert.All([train, test], images => Assert.Equal(Pixels, images.Pixels.ToArray()));
        Assert.All([train, test], images => Assert.Equal(Labels, images.Labels.ToArray()));
    }

    private static byte[] CreateNpy(string type, string shape, byte[] data)
    {
        var header = Encoding.ASCII.GetBytes($"{{'descr': '{type}', 'fortran_order': False, 'shape': {shape}, }}\n");
        return [0x93, .. "NUMPY"u8, 1, 0, (byte)header.Length, 0, .. header, .. data];
    }

    private void AssertRefused(string expected) => Assert.Contains(
        expected,
        Assert.Throws<DataFormatException>(() => ImageFiles.Load(_folder, classCount: 10, split: null)).Message,
        StringComparison.Ordinal);

    private string WriteNpz(byte[] images, byte[] labels, CompressionLevel level = CompressionLevel.NoCompression)
    {
        var path = Path.Combine(_folder, "mnist.npz");
        using var archive = ZipFile.Open(path, ZipArchiveMode.Create);
        foreach (var name in (string[])["x_train", "y_train", "x_test", "y_test"])
        {
            using var entry = archive.CreateEntry($"{name}.npy", level).Open();
            entry.Write(name[0] == 'x' ? images : labels);
        }

        return path;
    }

    private string Write(string name, string text)
    {
        var path = Path.Combine(_folder, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
        return path;
    }
}
