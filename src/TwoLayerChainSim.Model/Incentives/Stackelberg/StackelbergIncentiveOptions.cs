using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Incentives.Shapley;

namespace TwoLayerChainSim.Model.Incentives.Stackelberg;

/// <summary>
/// Settings of the Stackelberg incentive (Wang et al. 2022, arXiv:2202.10938): the task publisher (leader) prices CPU
/// time and the devices (clients) choose their frequencies.
/// </summary>
/// <remarks>
/// Money is in tokens, and work in GHz min (one minute of computing at 1 GHz). The paper's amounts are for 10 GHz min
/// of work, but an episode here needs about 0.01 GHz min, so the default amounts differ. A number in parentheses in a
/// source is the paper's value.
/// </remarks>
internal sealed record StackelbergIncentiveOptions
{
    private const string Wang = "arXiv:2202.10938";

    [Setting("How the task publisher prices a minute of training and of consensus", Wang)]
    public LeaderRule Leader { get; init; } = LeaderRule.Exact;

    [Setting("How a device responds to prices", Wang)]
    public ClientRule Client { get; init; } = ClientRule.Exact;

    [Setting("Chip constant in tokens / (GHz^3 min): a GHz min of work at q GHz costs a device rho q^2 tokens",
        Wang + " (0.01)", 1e-9, 1e9, Name = "rho")]
    public double ChipConstant { get; init; } = 1;

    [Setting(
        "Tokens per episode and task. For the exact leader only a cap, with no effect until payments reach it "
            + "(the default is far above them); the published leaders spend it",
        Wang + " (1500 for works of 10 GHz min)", 1e-6, 1e9, AlsoNeeds = "budget=0")]
    public double Budget { get; init; } = 150;

    [Setting(
        "Part of the budget for consensus, split evenly; the rest is split by Shapley shares. Like stackelberg.budget, "
            + "only a cap for the exact leader. Unless set, it is two thirds of a budget below 100",
        Wang, 0, 1e9, AlsoNeeds = "budget=0")]
    public double MiningBudget { get; init; } = 100;

    // The publisher's cost of a device is this weight times the sum of the device's computing minutes and its payment.
    [Setting(
        "Weight of minutes and tokens against the model's value; no effect until a device costs more than it adds and "
            + "is turned away",
        Wang, 0, 1e6, Name = "xi")]
    public double TimeAndMoneyWeight { get; init; } = 0.1;

    [Setting(
        "Value of a fully trained model in tokens; never changes prices, and has no effect until a device costs more "
            + "than it adds",
        "[P]", 1e-6, 1e9)]
    public double ModelValue { get; init; } = 100;

    // The model's value saturates as the training work grows, and this setting says how fast.
    [Setting(
        "Number of average devices whose training yields 1 - 1/e of stackelberg.model-value; matters only "
            + "when that does", "[P]",
        0.001, 1e6)]
    public double ModelValueDevices { get; init; } = 100;

    [Setting(
        "Computing time allowed for training and consensus per episode; late updates are dropped; 0 s derives it from "
            + "stackelberg.pace",
        Wang, "0 s", "24 h")]
    public double DeadlineSeconds { get; init; }

    // The busiest device is the one with the most work. The default lies within the default range of device speeds, 1
    // to 3 GHz. If the scenario uses measured device speeds, the default becomes the speed of the slowest device.
    [Setting("Frequency at which the busiest device just meets the deadline, if stackelberg.deadline is 0 s",
        "[P] within 1 to 3 GHz; with measured speeds, that of the slowest device", "1 kHz", "1000 GHz")]
    public double PaceHz { get; init; } = 1.5e9;

    // At the optimal prices a device is indifferent between working and abstaining (on a "knife's edge"). The markup
    // makes working strictly better.
    [Setting("Markup on the optimal prices; changes payments only",
        "[P] no knife's edge; with the incentive joint, 0.25 covers unpaid work", 0, 10)]
    public double Margin { get; init; } = 1e-3;

    [Setting(
        "How to value a set of devices for the Shapley shares of the budget; no effect unless workloads differ and the "
            + "budget binds",
        Wang,
        Name = "shapley-reading", AlsoNeeds = "budget=0")]
    public ContributionReading Reading { get; init; } = ContributionReading.Mean;

    // The target contribution is the amount of training work at which a set of devices is worth most.
    [Setting(
        "Target contribution as a multiple of the largest training workload; no effect unless workloads differ and the "
            + "budget binds",
        Wang + " (1)", 0.001, 1000, AlsoNeeds = "budget=0")]
    public double ContributionTarget { get; init; } = 1;

    [Setting("Smallest share of its samples a device may train on to fit deadline and budget; 1 never cuts",
        "[P]", 0.001, 1)]
    public double WorkShareMin { get; init; } = 1;
}
