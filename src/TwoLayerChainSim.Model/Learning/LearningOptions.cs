using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Digits;
using TwoLayerChainSim.Model.Learning.Networks;
using TwoLayerChainSim.Model.Learning.Partitions;
using TwoLayerChainSim.Model.Learning.Training;

namespace TwoLayerChainSim.Model.Learning;

/// <summary>The source of the training data, which are images or a table.</summary>
public enum ImageOrigin
{
    [Choice("Synthetic handwritten digits, generated from the seed", "[P] no download")]
    Generated,

    [Choice("Files in learning.data-directory: IDX (as of MNIST), Keras's .npz, Kaggle's CSV or CIFAR-10 binaries",
        "LeCun 1998; Krizhevsky 2009")]
    Idx,

    [Choice("The data of learning.program, which reports only their labels", "[P] any kind of data")]
    Program,
}

/// <summary>The way samples are divided among devices.</summary>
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

    // An owner is the origin of a sample in the data set, such as the writer of a handwritten character.
    [Choice("Each device has the samples of one owner, as learning.program names them", "Caldas 2018 (LEAF)")]
    Natural,
}

/// <summary>The origin of the clean samples with which a MEC node checks updates.</summary>
public enum ValidationSource
{
    [Choice("Samples of the whole data set that no device has; of a table, the site's rows, class by class in turn",
        "Cao 2021 (FLTrust)")]
    Balanced,

    [Choice("Copies of samples of the site's devices, as skewed as they are together", "[P]")]
    Site,

    [Choice("Copies of samples of one of the site's devices", "[P]")]
    Device,
}

/// <summary>The architecture of the built-in model.</summary>
public enum ModelKind
{
    [Choice("784, hidden units with ReLU, 10 outputs", "[P] 25,450 parameters at 32 units")]
    Mlp,

    [Choice("Softmax regression, 7,850 parameters", "[P]")]
    Softmax,

    [Choice("Two convolutions and two dense layers, 27,690 parameters for digits", "McMahan 2017, Sec. 3; [P] smaller")]
    Cnn,
}

/// <summary>Whether devices really train or only spend the time.</summary>
public enum LearningMode
{
    [Choice("Every device trains its model", "[P]")]
    Real,

    [Choice("Training takes its time, but nothing is learned", "[P] for studies of delay")]
    TimingOnly,
}

/// <summary>Settings of the data, the model and its training.</summary>
/// <remarks>A user's <see cref="Program"/> can replace the built-in model.</remarks>
public sealed record LearningOptions
{
    [Setting("Where the data come from", "Feng 2022, Simulation setting (MNIST)",
        When = "learning.mode=real or learning.label!=none or learning.program!=none")]
    public ImageOrigin Data { get; init; } = ImageOrigin.Generated;

    [Setting("Folder or file with the images, a CSV table, or a folder of tables; --data sets it", "LeCun 1998",
        Form = TextForm.Folder, When = "learning.data=idx")]
    public string? DataDirectory { get; init; }

    /// <summary>The columns of a table.</summary>
    [Section]
    public TableOptions Columns { get; init; } = new();

    /// <summary>The user's table; null for other data, and if it cannot be read.</summary>
    internal EncodedTable? Table { get; init; }

    /// <summary>True if the devices share all training samples, whose mean is <see cref="SamplesPerDevice"/>.</summary>
    internal bool UsesAllSamples { get; init; }

    /// <summary>The profile of the user's files, which are read only if it is needed.</summary>
    internal Lazy<DataProfile?>? FileProfile { get; init; }

    /// <summary>The profile of the user's data; null for generated digits, and for data that are not known.</summary>
    internal DataProfile? OwnProfile => ProgramFacts?.Data?.Profile ?? FileProfile?.Value;

    internal DataProfile Profile => OwnProfile ?? DataProfile.Digits;

    // The value "none" is for a folder that holds only one data set.
    [Setting(
        "Which set to use if the folder has several, such as EMNIST's digits or mnist; none if there is only one",
        "Cohen 2017",
        When = "learning.data=idx")]
    public string Split { get; init; } = "none";

    // A result folder stores no local file paths, so it identifies the data by this name and the hash below.
    [Setting("Name of the data set in results; none uses the folder name", "[P] results hold no path",
        When = "learning.data=idx")]
    public string DataName { get; init; } = "none";

    // The hash ensures that a repeated study uses the same data. The value "any" turns this check off.
    [Setting("SHA-256 of the data files, as recorded in results; other files are refused", "[P] results hold no path",
        When = "learning.data=idx")]
    public string DataSha256 { get; init; } = "any";

    // If the scenario does not set this key, the default is raised to the number of samples that the run needs.
    [Setting("Training samples in the generated set; the default grows if devices need more", "[P]", 10, 1e6,
        When = "learning.data=generated")]
    public int TrainSamples { get; init; } = 10_000;

    [Setting("Test samples in the generated set", "[P]", 10, 1e6, When = "learning.data=generated")]
    public int TestSamples { get; init; } = 5_000;

    [Setting("Mean training samples per device; unless it is set, the devices share all rows of a table",
        "[P]", 1, 1e6)]
    public int SamplesPerDevice { get; init; } = 300;

    [Setting(
        "Samples that each MEC node keeps for the update check; of a table, auto is a tenth of a site's rows, from "
            + "100 to 300",
        "[P] as many as a device holds", 1, 1e6)]
    public int ValidationSamples { get; init; } = 300;

    [Setting("Where the samples for the update check come from", "[P] the best case for the check",
        When = "learning.mode=real")]
    public ValidationSource ValidationSource { get; init; }

    /// <summary>True if the samples for the update check are copies of the devices' samples.</summary>
    internal bool CopiesValidationSamples => Table is not null || ValidationSource != ValidationSource.Balanced;

    [Setting("How samples are divided among devices", "[P] not given by Feng 2022",
        When = "learning.mode=real or learning.partition=quantity-skew|natural and learning.device-column=none")]
    public PartitionKind Partition { get; init; } = PartitionKind.Iid;

    /// <summary>The settings of the Dirichlet partition.</summary>
    [Section]
    public DirichletPartition Dirichlet { get; init; } = new();

    /// <summary>The settings of the label-shards partition.</summary>
    [Section]
    public LabelShardPartition LabelShards { get; init; } = new();

    /// <summary>The settings of the quantity-skew partition.</summary>
    [Section]
    public QuantitySkewPartition QuantitySkew { get; init; } = new();

    [Setting("Model to train", "[P] not given by Feng 2022")]
    public ModelKind Model { get; init; } = ModelKind.Mlp;

    [Setting("Hidden units of the MLP", "[P]", 1, 4096, When = "learning.model=mlp")]
    public int HiddenUnits { get; init; } = 32;

    // Transfers and training take as long as for a model with this many parameters, while the accuracy still comes from
    // training learning.model. With 0, the times follow the real size of learning.model.
    [Setting(
        "Model size used to time transfers and training, while learning.model stands in for accuracy; 0 uses "
            + "its own size",
        "[P]", 0, 1e9)]
    public int Parameters { get; init; }

    [Setting(
        "Multiply-adds to classify one sample; 0 uses those of learning.model, or one per parameter if "
            + "learning.parameters is set. docs/recipes.md has both keys for ResNet and other known models",
        "[P]", 0, 1e15)]
    public double Operations { get; init; }

    [Setting(
        "Program that trains and scores in place of the built-in model, or has only rules, such as "
            + "[python, my_model.py]; runs in the scenario's folder",
        "[P] a model of your own")]
    public ProgramCommand Program { get; init; } = ProgramCommand.None;

    [Setting(
        "Folder in which learning.program runs and finds its files, in place of the scenario's folder",
        "[P] a scenario may be stored apart from its program", Form = TextForm.Folder)]
    public string? ProgramDirectory { get; init; }

    // The hash ensures that a repeated study uses the same program. The value "any" turns this check off.
    [Setting(
        "SHA-256 of the files in learning.program, as recorded in results; other files are refused",
        "[P] results hold no path")]
    public string ProgramSha256 { get; init; } = "any";

    [Setting("How long to wait for the program's reply before stopping it", "[P]", "1 s", "1000 h")]
    public SimDuration ProgramTimeout { get; init; } = SimDuration.FromSeconds(600);

    /// <summary>
    /// The properties that the user's program reported; null without a program or before it was queried.
    /// </summary>
    public ProgramFacts? ProgramFacts { get; init; }

    /// <summary>The facts of a program that replaces the built-in model; null if it has only rules.</summary>
    internal ProgramFacts? ProgramModel => ProgramFacts is { HasOnlyRules: false } ? ProgramFacts : null;

    /// <summary>The trainable parameters. Only the model of a user's program can have others.</summary>
    internal TrainableParameters Trainable => ProgramFacts?.Trainable ?? TrainableParameters.All;

    /// <summary>Local training.</summary>
    [Section]
    public TrainingOptions Training { get; init; } = new();

    [Setting("Whether devices train", "[P]")]
    public LearningMode Mode { get; init; } = LearningMode.Real;

    [Setting(
        "Training time allowed per episode, in every scheme; slower devices give up and are left out; 0 s for no limit",
        "Nishio 2019, arXiv 1804.08333", "0 s", "1000 h")]
    public SimDuration Deadline { get; init; }

    /// <summary>Returns whether the owners that the user's data name may hold different classes.</summary>
    internal bool MayOwnersDiffer() =>
        Table?.DoOwnersDiffer() ?? (Partition == PartitionKind.Natural || ProgramFacts is { LoadsOwnData: true });

    /// <summary>The deadline in seconds; infinite for no limit.</summary>
    internal double DeadlineSeconds => Deadline == SimDuration.Zero ? double.PositiveInfinity : Deadline.TotalSeconds;

    /// <summary>Creates the built-in model that the settings select.</summary>
    /// <param name="features">Features per image. Default: 28 × 28.</param>
    /// <exception cref="DataFormatException">The model does not fit the images.</exception>
    public IModel CreateModel(int features = GeneratedDigits.Side * GeneratedDigits.Side)
    {
        var classes = Table?.ClassNames.Length ?? DataProfile.Digits.Classes.Length;
        features = Table?.Features.Length ?? features;
        return Model switch
        {
            ModelKind.Mlp => DenseNetwork.Mlp(features, HiddenUnits, classes),
            ModelKind.Softmax => DenseNetwork.SoftmaxRegression(features, classes),
            _ => new ConvolutionalNetwork(features, classes),
        };
    }

    /// <summary>
    /// Returns the model size that determines transfer and training times, for the built-in model or the user's
    /// program.
    /// </summary>
    /// <param name="features">Features per image. Default: 28 × 28.</param>
    public IModelSize SizeOfModel(int features = GeneratedDigits.Side * GeneratedDigits.Side) =>
        Counted(ProgramModel is { } facts ? facts : CreateModel(features));

    /// <summary>
    /// Returns a model's size, overridden by <see cref="Parameters"/> and <see cref="Operations"/> where they are set.
    /// </summary>
    public IModelSize Counted(IModelSize model)
    {
        if (Parameters == 0 && Operations == 0)
        {
            return model;
        }

        return new ModelSize(
            ParameterCount: Parameters > 0 ? Parameters : model.ParameterCount,
            OperationCount: Operations > 0 ? Operations : Parameters);
    }

    /// <summary>
    /// Passes over the samples per episode, for timing. It is 1 for a user's program, whose operation count includes
    /// all passes.
    /// </summary>
    public int Passes => ProgramModel is null ? Training.LocalEpochs : 1;

    /// <summary>The partitioner of <see cref="Partition"/>.</summary>
    public IDataPartitioner Partitioner => Partition switch
    {
        PartitionKind.Dirichlet => Dirichlet,
        PartitionKind.LabelShards => LabelShards,
        PartitionKind.QuantitySkew => QuantitySkew,
        PartitionKind.Natural => new NaturalPartition(ProgramFacts?.Data?.Owners ?? []),
        _ => new IidPartition(),
    };
}
