using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.Stackelberg;

namespace TwoLayerChainSim.Papers.Games;

/// <summary>A round of the Stackelberg game between a model owner and its clients.</summary>
internal sealed class StackelbergRound() : Game(
    "stackelberg", "A model owner prices training and mining, clients choose CPU frequencies", Wang)
{
    private const string Wang = "arXiv:2202.10938";

    [Setting("Deadline T for training and mining together", Wang + " (15 min)", "1 ms", "10000 h", Unit = "min")]
    public double DeadlineSeconds { get; init; } = 900;

    [Section]
    public StackelbergOptions Options { get; init; } = new();

    public override ClientGroup NewClient() => new StackelbergClient();

    public override GameResult? Play(GameFile file)
    {
        if (ClientGroup.Of(file) is not { } clients)
        {
            return null;
        }

        var works = clients
            .Select(client => ((StackelbergClient)client.Item.Record).Work(client.Training, DeadlineSeconds / 60)).ToArray();
        foreach (var (item, problem) in clients.Zip(works, (client, work) => (client.Item, work.Problem)).Distinct())
        {
            if (problem is not null)
            {
                file.Diagnostics.Error(item.Origin, item.Around.TrimEnd('.'), problem);
            }
        }

        if (Options.MiningBudget > Options.Budget)
        {
            file.Refuse("at most the budget", "mining-budget", "budget");
        }

        if (file.Diagnostics.HasErrors)
        {
            return null;
        }

        var outcome = new StackelbergGame(Options, works).Play(new RandomStreams(Seed, 0).Stream("shapley"));
        if (outcome.Clients.All(client => client.Decision == ClientDecision.Abstains))
        {
            // The shortest deadline at which a client can be paid; infinite when none is long enough.
            var least = outcome.Clients.Min(client => Bisection.Of(
                client.Work.DeadlineMinutes, 2 * client.Work.DeadlineMinutes,
                minutes => LeaderOptimum.Of(client.Work with { DeadlineMinutes = minutes }, client.Bounds) is null).First);
            file.Refuse(
                double.IsFinite(least)
                    ? $"at least {Judge.Text(least)} min, from when on the budget pays for some client"
                    : "none: the budget leaves no client a payment",
                "deadline");
            return null;
        }

        var table = Table(outcome);
        return new()
        {
            Findings = Findings(outcome),
            Table = table,
            Digest = ClientGroup.Merged(Short(table)),
            Figures = [Figure(outcome)],
        };
    }

    private ImmutableArray<string> Findings(StackelbergOutcome outcome)
    {
        var taking = outcome.Clients.Count(client => client.TakesPart);
        var isOver = outcome.Payment > Options.Budget * (1 + 1e-9);
        return
        [
            $"{taking} of {outcome.Clients.Count} clients take part.",
            $"They are paid {Judge.Text(outcome.Payment)} of a budget of {Judge.Text(Options.Budget)}"
                + $"{(isOver ? ", more than there is: payments to this client strategy have no cap" : "")}.",
            $"Utility of the model owner {Judge.Text(outcome.ModelOwnerUtility)}, of the clients "
                + $"{Judge.Text(outcome.ClientUtility)} in sum.",
        ];
    }

    private static ResultTable Table(StackelbergOutcome outcome) => new(
        "clients", "Clients",
        [
            "client", "training_ghz_min", "decision", "training_price", "mining_price", "training_ghz", "mining_ghz", "training_min",
            "mining_min", "paid", "utility", "reason",
        ],
        [
            .. outcome.Clients.Select((client, i) => ImmutableArray.Create<ResultCell>(
                i + 1, client.Work.TrainingGhzMinutes, KeyChoice.Word(client.Decision.ToString()).Replace('-', ' '),
                client.Prices?.TrainingPerMinute, client.Prices?.MiningPerMinute,
                Shown(client, client.Reply.TrainingGhz), Shown(client, client.Reply.MiningGhz),
                Shown(client, client.Reply.TrainingMinutes), Shown(client, client.Reply.MiningMinutes),
                client.TakesPart ? client.Reply.Payment : 0, client.TakesPart ? client.Reply.Utility : 0, client.Reason)),
        ]);

    /// <summary>For people: the reason without its numbers.</summary>
    private static ResultTable Short(ResultTable table) => table with
    {
        Rows = [.. table.Rows.Select(row => row.SetItem(row.Length - 1, row[^1].Text!.Split(';')[0]))],
    };

    private static double? Shown(ClientOutcome client, double value) => client.TakesPart ? value : null;

    private static Figure Figure(StackelbergOutcome outcome)
    {
        Curve Of(string label, int color, CurveLine line, Func<ClientReply, double> of) => CurveChart.Curve(
            label, color, line, outcome.Clients.Select((client, i) => (i + 1.0, client.TakesPart ? of(client.Reply) : 0)));
        return CurveChart.WithBars(CurveChart.Of(
            "clients",
            "Payment and cost of each client",
            "What each client is paid for training and for mining, and what its energy costs; 0 where it takes no part.",
            new("client", "Client", "1"),
            new("money", "Money", "1"),
            Of("paid, all", 0, CurveLine.Solid, reply => reply.Payment),
            Of("paid for training", 1, CurveLine.Dashed, reply => reply.TrainingPaid),
            Of("paid for mining", 2, CurveLine.Dashed, reply => reply.MiningPaid),
            Of("cost of energy", 4, CurveLine.Dotted, reply => reply.Payment - reply.Utility)));
    }
}

/// <summary>An item of the list <c>clients</c> of this game.</summary>
internal sealed class StackelbergClient : ClientGroup
{
    private const string Wang = "arXiv:2202.10938";

    [Setting("Mining work psi in GHz min", Wang + " (up to 5)", 0, 1e9)]
    public double MiningGhzMin { get; init; } = 5;

    [Setting("Chip constant: a GHz min of work at q GHz costs rho q^2 money", Wang + " (0.01)", 1e-9, 1e9)]
    public double Rho { get; init; } = 0.01;

    [Setting("Highest CPU frequency", "[P] none in the paper", "1 MHz", "1000 GHz", Unit = "GHz")]
    public double FrequencyMaxHz { get; init; } = 1e12;

    /// <summary>What one of these clients has to do.</summary>
    public ClientWork Work(double training, double deadlineMinutes) => new()
    {
        TrainingGhzMinutes = training,
        MiningGhzMinutes = MiningGhzMin,
        DeadlineMinutes = deadlineMinutes,
        ChipConstant = Rho,
        FrequencyMaxGhz = FrequencyMaxHz / 1e9,
    };
}
