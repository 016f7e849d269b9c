using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Scenarios.Files.Images;
using TwoLayerChainSim.Tests.Model.Learning;

namespace TwoLayerChainSim.Tests.Scenarios.Files.Images;

public sealed class CifarReaderTests : IDisposable
{
    private const int Record = 3073;
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("tlc-cifar-");

    [Fact]
    public void Records_become_images_with_the_channels_of_a_pixel_side_by_side()
    {
        var record = new byte[Record];
        (record[0], record[1 + 5], record[1 + 1024 + 5], record[1 + 2048 + 5]) = (7, 255, 51, 102);
        Write("data_batch_1.bin", record);
        Write("data_batch_2.bin", new byte[2 * Record]);
        Write("test_batch.bin", record);

        var data = CifarReader.LoadDirectory(_folder.FullName);

        Assert.Equal((3, 1), (data.Train.Count, data.Test.Count));
        Assert.Equal([7, 0, 0], data.Train.Labels.ToArray());
        Assert.Equal([1f, 0.2f, 0.4f], data.Train.Image(0).AsSpan(15, 3).ToArray());
        Assert.Equal(1.6f, data.Train.Features().Sum(), 1e-6);
    }

    [Theory]
    [InlineData(3072, 0, "3072 bytes, expected 1 to 100000 records of 3073 bytes")]
    [InlineData(3073, 10, "offset 0, label: found 10, expected 0..9")]
    public void An_invalid_file_is_rejected_with_the_location_of_the_error(int length, byte label, string problem)
    {
        var content = new byte[length];
        content[0] = label;
        Write("data_batch_1.bin", content);
        Write("test_batch.bin", new byte[Record]);

        var exception = Assert.Throws<DataFormatException>(() => CifarReader.LoadDirectory(_folder.FullName));

        Assert.Contains(problem, exception.Message, StringComparison.Ordinal);
        Assert.Contains("data_batch_1.bin", exception.Message, StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private void Write(string name, byte[] content) =>
        File.WriteAllBytes(Path.Combine(_folder.FullName, name), content);
}
