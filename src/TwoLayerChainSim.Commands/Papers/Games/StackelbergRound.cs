using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.Stackelberg;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Papers.Games;

/// <summary>
/// The game kind <c>stackelberg</c>: one round in which a model owner prices the training and mining time of its
/// clients, and each client chooses its CPU frequencies or abstains.
/// </summary>
/// <remarks>Work is in GHz min: one minute of computing at 1 GHz.</remarks>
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
        if (ClientGroup.Expand(file) is not { } clients)
        {
            return null;
        }

        var works = clients
            .Select(client => ((StackelbergClient)client.Item.Record).Work(client.Training, DeadlineSeconds / 60))
            .ToArray();
        // Report a problem once per list item.
        foreach (var (item, problem) in clients.Zip(works, (client, work) => (client.Item, work.Problem)).Distinct())
        {
            if (problem is not null)
            {
                file.Diagnostics.Error(item.Origin, item.KeyPrefix.TrimEnd('.'), problem);
            }
        }

        if (Options.MiningBudget > Options.Budget)
        {
            file.Reject(allowed: "at most the budget", keys: ["mining-budget", "budget"]);
        }

        if (file.Diagnostics.HasErrors)
        {
            return null;
        }

        // The budget is divided among the clients by their Shapley values, which may have to be sampled.
        var shapleyDraws = new RandomStreams(Seed, replication: 0).Stream("shapley");
        var outcome = new StackelbergGame(Options, works).Play(shapleyDraws);
        if (outcome.Clients.All(client => client.Decision == ClientDecision.Abstains))
        {
            // Nobody takes part. Report the deadline as invalid, with the shortest one that would admit a client.
            var shortestDeadline = outcome.Clients.Min(FindShortestDeadline);
            file.Reject(
                double.IsFinite(shortestDeadline)
                    ? $"at least {Judge.Text(shortestDeadline)} min, from when on the budget pays for some client"
                    : "none: the budget leaves no client a payment",
                "deadline");
            return null;
        }

        var table = CreateTable(outcome);
        return new GameResult
        {
            Findings = Summarise(outcome),
            Table = table,
            Rounded = ClientGroup.MergeEqualRows(ShortenReasons(table)),
            Figures = [PlotPayments(outcome)],
        };
    }

    /// <summary>Returns the shortest deadline in minutes at which the client can be paid; infinite if none.</summary>
    private static double FindShortestDeadline(ClientOutcome client)
    {
        bool IsTooShort(double minutes) =>
            LeaderOptimum.Of(client.Work with { DeadlineMinutes = minutes }, client.Bounds) is null;
        return Bisection.Of(client.Work.DeadlineMinutes, 2 * client.Work.DeadlineMinutes, IsTooShort).First;
    }

    private ImmutableArray<string> Summarise(StackelbergOutcome outcome)
    {
        var participants = outcome.Clients.Count(client => client.TakesPart);
        // Prices are per minute, so a client strategy that works slowly can earn more than the budget. The factor
        // allows for rounding errors.
        var isOverBudget = outcome.Payment > Options.Budget * (1 + 1e-9);
        return
        [
            $"{participants} of {outcome.Clients.Count} clients take part.",
            $"They are paid {Judge.Text(outcome.Payment)} of a budget of {Judge.Text(Options.Budget)}"
                + $"{(isOverBudget ? ", more than there is: payments to this client strategy have no cap" : "")}.",
            $"Utility of the model owner {Judge.Text(outcome.ModelOwnerUtility)}, of the clients "
                + $"{Judge.Text(outcome.ClientUtility)} in sum.",
        ];
    }

    private static ResultTable CreateTable(StackelbergOutcome outcome) => new(
        "clients", "Clients",
        [
            "client", "training_ghz_min", "decision", "training_price", "mining_price", "training_ghz", "mining_ghz",
            "training_min", "mining_min", "paid", "utility", "reason",
        ],
        [
            .. outcome.Clients.Select((client, i) => ImmutableArray.Create<ResultCell>(
                i + 1, client.Work.TrainingGhzMinutes, KeyChoice.Word(client.Decision.ToString()).Replace('-', ' '),
                client.Prices?.TrainingPerMinute, client.Prices?.MiningPerMinute,
                IfTakingPart(client, client.Reply.TrainingGhz), IfTakingPart(client, client.Reply.MiningGhz),
                IfTakingPart(client, client.Reply.TrainingMinutes), IfTakingPart(client, client.Reply.MiningMinutes),
                client.TakesPart ? client.Reply.Payment : 0, client.TakesPart ? client.Reply.Utility : 0,
                client.Reason)),
        ]);

    /// <summary>Cuts the reason in the last column to its first clause, for display.</summary>
    private static ResultTable ShortenReasons(ResultTable table) => table with
    {
        Rows = [.. table.Rows.Select(row => row.SetItem(row.Length - 1, row[^1].Text!.Split(';')[0]))],
    };

    private static double? IfTakingPart(ClientOutcome client, double value) => client.TakesPart ? value : null;

    private static Figure PlotPayments(StackelbergOutcome outcome)
    {
        Curve CreateBars(string label, int color, CurveLine line, Func<ClientReply, double> amount) => CurveChart.Curve(
            label, color, line,
            outcome.Clients.Select((client, i) => (i + 1.0, client.TakesPart ? amount(client.Reply) : 0)));
        return CurveChart.WithBars(CurveChart.Create(
            "clients",
            "Payment and cost of each client",
            "What each client is paid for training and for mining, and what its energy costs; 0 where it "
                + "takes no part.",
            new FigureAxis("client", "Client", Unit: "1"),
            new FigureAxis("money", "Money", Unit: "1"),
            CreateBars("paid, all", color: 0, CurveLine.Solid, reply => reply.Payment),
            CreateBars("paid for training", color: 1, CurveLine.Dashed, reply => reply.TrainingPaid),
            CreateBars("paid for mining", color: 2, CurveLine.Dashed, reply => reply.MiningPaid),
            CreateBars("cost of energy", color: 4, CurveLine.Dotted, reply => reply.Payment - reply.Utility)));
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

    /// <summary>Creates the work of one client of this group.</summary>
    public ClientWork Work(double training, double deadlineMinutes) => new()
    {
        TrainingGhzMinutes = training,
        MiningGhzMinutes = MiningGhzMin,
        DeadlineMinutes = deadlineMinutes,
        ChipConstant = Rho,
        FrequencyMaxGhz = FrequencyMaxHz / 1e9,
    };
}
