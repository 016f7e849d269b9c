namespace TwoLayerChainSim.Scenarios.Files.Inputs;

/// <summary>A public data set in the format of MNIST that the option <c>--data</c> accepts by name.</summary>
/// <param name="Name">The name on the command line and in results.</param>
/// <param name="TorchvisionName">The name of the folder in which torchvision stores the data set.</param>
/// <param name="Source">The address of the folder from which the files are downloaded.</param>
/// <param name="ApproximateBytes">The total size of the files, for the progress display.</param>
/// <param name="Sha256">The published SHA-256 of each file, in the order of <see cref="FileNames"/>.</param>
internal sealed record NamedDataSet(
    string Name, string TorchvisionName, Uri Source, long ApproximateBytes, ImmutableArray<string> Sha256)
{
    /// <summary>The names of the four files, which are the same for every such data set.</summary>
    public static ImmutableArray<string> FileNames { get; } =
    [
        "train-images-idx3-ubyte.gz", "train-labels-idx1-ubyte.gz",
        "t10k-images-idx3-ubyte.gz", "t10k-labels-idx1-ubyte.gz",
    ];

    /// <summary>The known data sets. Their sources are those that torchvision uses.</summary>
    public static ImmutableArray<NamedDataSet> All { get; } =
    [
        new NamedDataSet(
            Name: "mnist",
            TorchvisionName: "MNIST",
            Source: new Uri("https://ossci-datasets.s3.amazonaws.com/mnist/"),
            ApproximateBytes: 11_600_000,
            Sha256:
            [
                "440fcabf73cc546fa21475e81ea370265605f56be210a4024d2ca8f203523609",
                "3552534a0a558bbed6aed32b30c495cca23d567ec52cac8be1a0730e8010255c",
                "8d422c7b0a1c1c79245a5bcf07fe86e33eeafee792b84584aec276f5a2dbc4e6",
                "f7ae60f92e00ec6debd23a6088c31dbd2371eca3ffa0defaefb259924204aec6",
            ]),
        new NamedDataSet(
            Name: "fashion-mnist",
            TorchvisionName: "FashionMNIST",
            Source: new Uri("http://fashion-mnist.s3-website.eu-central-1.amazonaws.com/"),
            ApproximateBytes: 30_900_000,
            Sha256:
            [
                "3aede38d61863908ad78613f6a32ed271626dd12800ba2636569512369268a84",
                "a04f17134ac03560a47e3764e11b92fc97de4d1bfaf8ba1a3aa29af54cc90845",
                "346e55b948d973a97e58d2351dde16a484bd415d4595297633bb08f03db6a073",
                "67da17c76eaffca5446c3361aaab5c3cd6d1c2608764d35dfb1850b086bf8dd5",
            ]),
    ];

    /// <summary>Returns the data set with a name, such as <c>fashion-mnist</c> or <c>FashionMNIST</c>.</summary>
    public static NamedDataSet? Find(string name) => All.FirstOrDefault(
        dataSet => dataSet.Name.Equals(name.Replace('_', '-'), StringComparison.OrdinalIgnoreCase)
            || dataSet.TorchvisionName.Equals(name, StringComparison.OrdinalIgnoreCase));
}
