using System.Runtime.InteropServices;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Scenarios.Files.Images;

/// <summary>
/// The loader for data sets in the IDX format of MNIST: <c>train-images-idx3-ubyte</c>, <c>train-labels-idx1-ubyte</c>
/// and the two test files, whose names have <c>t10k</c> in place of <c>train</c>. Files may be gzipped, have a dot
/// instead of the hyphen before <c>idx</c>, or lie in subfolders as torchvision and Kaggle store them.
/// </summary>
internal static class IdxReader
{
    /// <summary>Loads the training and the test images of a directory.</summary>
    /// <param name="classCount">Number of classes; labels must be below it. Default 10.</param>
    /// <exception cref="DataFormatException">The directory or a file in it cannot be used.</exception>
    public static DigitData LoadDirectory(string directory, int classCount = 10) =>
        LoadDirectory(directory, classCount, split: null);

    /// <summary>Loads the training and the test images of one of several data sets in a directory.</summary>
    /// <param name="classCount">Number of classes; labels must be below it.</param>
    /// <param name="split">
    /// The name of the data set, such as "digits" for EMNIST; null if the directory holds only one data set.
    /// </param>
    /// <exception cref="DataFormatException">The directory or a file in it cannot be used.</exception>
    public static DigitData LoadDirectory(string directory, int classCount, string? split)
    {
        if (!Directory.Exists(directory))
        {
            throw new DataFormatException($"{directory}: there is no such directory, expected one with IDX files");
        }

        var folder = new IdxFolder(directory, split);
        var (train, trainShape) = Load(folder, "train", classCount);
        var (test, testShape) = Load(folder, "t10k", classCount);
        if (trainShape != testShape)
        {
            throw new DataFormatException(
                $"{directory}: test images are {testShape}, expected {trainShape} as the training images");
        }

        return new DigitData(train, test);
    }

    /// <summary>Loads the images and labels of one set: "train", or "t10k" for the test set.</summary>
    /// <remarks>
    /// The messages give byte offsets. Every file has its number of items at offset 4. At offset 8, an image file has
    /// the size of its images, and a label file has its first label.
    /// </remarks>
    private static (LabelledImages Images, string Shape) Load(IdxFolder folder, string set, int classCount)
    {
        var imageFile = IdxFile.Open(folder.Find(set, "images", "idx3-ubyte"), dimensions: 3);
        var rows = imageFile.Sizes[1];
        var columns = imageFile.Sizes[2];
        if ((long)rows * columns > ImageLimits.MaximumPixels)
        {
            throw imageFile.CreateError(
                $"offset 8, size of an image: found {rows} x {columns}, "
                    + $"expected at most {ImageLimits.MaximumPixels} pixels");
        }

        var labelFile = IdxFile.Open(folder.Find(set, "labels", "idx1-ubyte"), dimensions: 1);
        if (labelFile.Sizes[0] != imageFile.Sizes[0])
        {
            throw labelFile.CreateError(
                $"offset 4, number of labels: found {labelFile.Sizes[0]}, expected {imageFile.Sizes[0]}, "
                    + $"one per image");
        }

        var labels = labelFile.ReadContent();
        for (var i = 0; i < labels.Length; i++)
        {
            if (labels[i] >= classCount)
            {
                throw labelFile.CreateError(
                    $"offset {8 + i}, label of image {i}: found {labels[i]}, expected 0..{classCount - 1}");
            }
        }

        var images = new LabelledImages(
            ImmutableCollectionsMarshal.AsImmutableArray(imageFile.ReadContent()),
            ImmutableCollectionsMarshal.AsImmutableArray(labels),
            rows * columns,
            classCount);
        return (images, $"{rows} x {columns}");
    }
}
