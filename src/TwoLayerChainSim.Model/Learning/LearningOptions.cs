namespace TwoLayerChainSim.Model.Learning;

/// <summary>Where the images come from.</summary>
public enum ImageOrigin
{
    [Choice("Handwritten-like digits, drawn from the seed", "[P] no download")]
    Generated,

    [Choice("Files of learning.data-directory: IDX as of MNIST, Fashion-MNIST and EMNIST digits, or the binary ones of CIFAR-10",
        "LeCun 1998; Krizhevsky 2009")]
    Idx,

    [Choice("Data of the program of learning.program, which tells their labels only", "[P] any kind of data")]
    Program,
}

/// <summary>How samples are dealt to devices.</summary>
public enum PartitionKind
{
    [Choice("At random, equal sizes", "McMahan 2017")]
    Iid,

    [Choice("Class shares of a device from a Dirichlet distribution", "Hsu 2019")]
    Dirichlet,

    [Choice("A few shards of the set sorted by label", "McMahan 2017")]
    LabelShards,

    [Choice("Log-normal sizes", "[P]")]
    QuantitySkew,
}

/// <summary>The trained model.</summary>
public enum ModelKind
{
    [Choice("784, hidden units with ReLU, 10 outputs", "[P] 25,450 parameters at 32 units")]
    Mlp,

    [Choice("Softmax regression, 7,850 parameters", "[P]")]
    Softmax,

    [Choice("Two convolutions and two dense layers, 27,690 parameters for digits", "McMahan 2017, Sec. 3; [P] smaller")]
    Cnn,
}

/// <summary>Whether devices train.</summary>
public enum LearningMode
{
    [Choice("Every device trains its model", "[P]")]
    Real,

    [Choice("Only the time of training passes", "[P] for studies of delay")]
    TimingOnly,
}

/// <summary>The data, the model and its training.</summary>
public sealed record LearningOptions
{
    [Setting("Where the digits come from", "Feng 2022, Simulation setting (MNIST)", When = "learning.mode=real")]
    public ImageOrigin Data { get; init; } = ImageOrigin.Generated;

    [Setting("Folder with the four IDX files, plain or .gz; --data DIR sets it", "LeCun 1998", Form = TextForm.Folder,
        When = "learning.data=idx")]
    public string? DataDirectory { get; init; }

    [Setting("Set to take where the folder has several, such as digits or mnist of EMNIST; none for the only one", "Cohen 2017",
        When = "learning.data=idx")]
    public string Split { get; init; } = "none";

    [Setting("Name of the IDX files in results; none for that of their folder", "[P] results hold no path",
        When = "learning.data=idx")]
    public string DataName { get; init; } = "none";

    [Setting("SHA-256 that results give for the IDX files; other files are refused", "[P] results hold no path",
        When = "learning.data=idx")]
    public string DataSha256 { get; init; } = "any";

    [Setting("Training samples of the generated set; unless written, more where devices need more", "[P]", 10, 1e6,
        When = "learning.data=generated")]
    public int TrainSamples { get; init; } = 10_000;

    [Setting("Test samples of the generated set", "[P]", 10, 1e6, When = "learning.data=generated")]
    public int TestSamples { get; init; } = 5_000;

    [Setting("Mean number of training samples of a device", "[P]", 1, 1e6)]
    public int SamplesPerDevice { get; init; } = 300;

    [Setting("Samples that each MEC node keeps for the quality check", "[P] as many as a device holds", 1, 1e6)]
    public int ValidationSamples { get; init; } = 300;

    [Setting("How samples are dealt to devices", "[P] not given by Feng 2022", When = "learning.mode=real")]
    public PartitionKind Partition { get; init; } = PartitionKind.Iid;

    /// <summary>The partition with class shares.</summary>
    [Section]
    public DirichletPartition Dirichlet { get; init; } = new();

    /// <summary>The partition with shards of labels.</summary>
    [Section]
    public LabelShardPartition LabelShards { get; init; } = new();

    /// <summary>The partition with unequal sizes.</summary>
    [Section]
    public QuantitySkewPartition QuantitySkew { get; init; } = new();

    [Setting("Model that is trained", "[P] not given by Feng 2022")]
    public ModelKind Model { get; init; } = ModelKind.Mlp;

    [Setting("Hidden units of the MLP", "[P]", 1, 4096, When = "learning.model=mlp")]
    public int HiddenUnits { get; init; } = 32;

    [Setting("Parameters of the model whose sending and training take time; where devices train, learning.model learns in its place; "
        + "0 for learning.model itself", "[P]", 0, 1e9, Before = "0")]
    public int Parameters { get; init; }

    [Setting("Multiply-adds with which that model classifies a sample; 0 for those of learning.model, or one for each of "
        + "learning.parameters", "[P]", 0, 1e15, Before = "0")]
    public double Operations { get; init; }

    [Setting("Program that trains and scores in place of the built-in model, such as [python, my_model.py]; its folder is that of "
        + "the scenario", "[P] a model of your own")]
    public ProgramCommand Program { get; init; } = ProgramCommand.None;

    [Setting("SHA-256 that results give for the files named in learning.program; others are refused", "[P] results hold no path")]
    public string ProgramSha256 { get; init; } = "any";

    [Setting("Time after which a program that does not answer is ended", "[P]", "1 s", "1000 h")]
    public SimDuration ProgramTimeout { get; init; } = SimDuration.FromSeconds(600);

    /// <summary>What the program said of itself; null without a program, and before it was asked.</summary>
    public ProgramFacts? ProgramFacts { get; init; }

    /// <summary>Local training.</summary>
    [Section]
    public TrainingOptions Training { get; init; } = new();

    [Setting("Whether devices train", "[P]")]
    public LearningMode Mode { get; init; } = LearningMode.Real;

    [Setting("Time that a device has to train in an episode, in every scheme; one that needs more gives up then and is left out; "
        + "0 s for as long as it takes", "Nishio 2019, arXiv 1804.08333", "0 s", "1000 h")]
    public SimDuration Deadline { get; init; }

    /// <summary>The model that is trained.</summary>
    /// <param name="features">Features of an image. Default those of a digit.</param>
    /// <exception cref="DataFormatException">The model does not fit the images.</exception>
    public IModel CreateModel(int features = GeneratedDigits.Side * GeneratedDigits.Side)
    {
        const int classes = 10;
        return Model switch
        {
            ModelKind.Mlp => DenseNetwork.Mlp(features, HiddenUnits, classes),
            ModelKind.Softmax => DenseNetwork.SoftmaxRegression(features, classes),
            _ => new ConvolutionalNetwork(features, classes),
        };
    }

    /// <summary>What links and processors see of the model, whoever trains it.</summary>
    /// <param name="features">Features of an image. Default those of a digit.</param>
    public IModelSize SizeOfModel(int features = GeneratedDigits.Side * GeneratedDigits.Side) =>
        Counted(ProgramFacts is { } facts ? facts : CreateModel(features));

    /// <summary>The size that counts where a model is trained: its own, unless it stands for another one.</summary>
    public IModelSize Counted(IModelSize model) => Parameters == 0 && Operations == 0 ? model : new ModelSize(
        Parameters > 0 ? Parameters : model.ParameterCount,
        Operations > 0 ? Operations : Parameters);

    /// <summary>Passes over the samples that the operations of <see cref="SizeOfModel"/> are multiplied by.</summary>
    public int Passes => ProgramFacts is null ? Training.LocalEpochs : 1;

    /// <summary>The partitioner of <see cref="Partition"/>.</summary>
    public IDataPartitioner Partitioner => Partition switch
    {
        PartitionKind.Dirichlet => Dirichlet,
        PartitionKind.LabelShards => LabelShards,
        PartitionKind.QuantitySkew => QuantitySkew,
        _ => new IidPartition(),
    };

    /// <summary>The former name of <see cref="Partitioner"/>.</summary>
    [Obsolete("Use Partitioner.")]
    public IPartitionLaw PartitionLaw => new FormerPartitioner(Partitioner);
}
