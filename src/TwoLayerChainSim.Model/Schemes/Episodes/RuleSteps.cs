using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Learning;
using TwoLayerChainSim.Model.Schemes.World.Devices;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>The steps of an episode in which rules select, allocate to, reward and rate devices.</summary>
internal static class RuleSteps
{
    /// <summary>The largest payment of a rule. Sums of many such payments still fit into an amount.</summary>
    private const double MaxTokens = 1e6;

    /// <summary>Limits the devices of the running episode, or of the next, to the user's selection.</summary>
    /// <param name="model">The global model that the selected devices will train.</param>
    /// <param name="onRenewed">Called with each device that returns under a new identity. Optional.</param>
    /// <returns>Null if the user has no such rule.</returns>
    public static SelectedDevices? SelectByOwnRule(
        this Episode episode, int number, GlobalModel model, Action<int>? onRenewed = null)
    {
        var (world, book) = (episode.World, episode.Task.Book);
        if (book.Own.Selection is not { } rule)
        {
            return null;
        }

        var sample = episode.GetSample(number);
        if (book.Selected?.Episode != number)
        {
            int[] connected =
                [.. world.DevicesOf(episode.Task).Where(device => world.CellOf(device) != CellularNetwork.Nowhere)];

            // An attacker does not know the rule, so it gives up an identity that the rule has passed over.
            var passedOver = book.Selected?.PassedOver.ToHashSet() ?? [];
            var present = episode.RenewIdentities(connected, number, passedOver.Contains, onRenewed);
            var input =
                episode.Observe("select", number, sample.Filter(present), episode.Work, episode.Log.Verdicts, model);
            var chosen = input.Devices.Count > 0 ? RuleCalls.CallForChoice(input, rule) : new(number, [], null, []);
            book.Selected = chosen with { PassedOver = [.. chosen.PassedOver, .. connected.Except(present)] };
        }

        sample.LimitTo(book.Selected.Trainers);
        episode.Log.Excluded.UnionWith(number == episode.Number ? book.Selected.PassedOver : []);
        return book.Selected;
    }

    /// <summary>Returns the frequencies that the user's rule gives some devices; none without such a rule.</summary>
    public static IEnumerable<(int, DeviceFrequencies)> AllocateByOwnRule(
        this Episode episode, Episode? previous, IEnumerable<int> devices)
    {
        if (episode.Task.Book.Own.Allocation is not { } rule || !devices.Any())
        {
            return [];
        }

        // The first episode has recorded nothing yet, so it can stand in for its missing predecessor.
        var observed = previous ?? episode;
        var input = observed.Observe(
            "allocate", episode.Number, devices, previous?.Work, observed.Log.Verdicts, episode.Log.Model,
            episode.Participation);
        return RuleCalls.CallForFrequencies(input, rule);
    }

    /// <summary>Lets excluded attackers replace their identities, if they whitewash.</summary>
    /// <returns>The devices without those that wait for a new identity.</returns>
    public static List<int> RenewIdentities(
        this Episode episode, IEnumerable<int> devices, int number, Func<int, bool> isExcluded, Action<int>? onRenewed)
    {
        var (world, book) = (episode.World, episode.Task.Book);
        book.Whitewashing ??= new Whitewashing(world.Options.Attacks, world.IsMalicious);
        var present = new List<int>();
        foreach (var device in devices)
        {
            var identity = book.Whitewashing.Advance(device, number, isExcluded);
            if (identity == IdentityState.Renewed)
            {
                episode.Task.RenewIdentity(world, device, number);
                onRenewed?.Invoke(device);
            }

            if (identity != IdentityState.Abandoned)
            {
                present.Add(device);
            }
        }

        return present;
    }

    /// <summary>Gives a device a new id, by which neither a rule nor the incentive recognises it.</summary>
    public static void RenewIdentity(this FederatedTask task, SimulatedWorld world, int device, int episode)
    {
        task.Book.Renew(device, firstId: world.Topology.Devices.Length + task.Index, world.Options.Tasks, episode);
        (task.Learning as RealLearning)?.Ids[device] = task.Book[device].Id;
        (task.Incentive as IRemembersDevices)?.Forget(device);
    }

    /// <summary>Returns the payments of the user's rule for one block; none without such a rule.</summary>
    /// <param name="devices">The block's devices; null for all that trained or scored.</param>
    public static Payment[] ComputeOwnRewards(this Episode episode, EpisodeWork work, IEnumerable<int>? devices = null)
    {
        if (episode.Task.Book.Own.Reward is not { } rule)
        {
            return [];
        }

        devices ??= work.Updates.Select(update => update.Device).Union(episode.Log.Voters);
        var input = episode.Observe("reward", episode.Number, devices, work, ListVerdicts(episode, work));
        return input.Devices.Count == 0 ? [] :
        [
            .. from due in RuleCalls.CallForNumbers("reward", input, rule.Reward, -MaxTokens, MaxTokens)
               orderby due.Device
               let tokens = Math.Max(due.Value, -episode.Task.Book[due.Device].TotalPay.InTokens)
               select new Payment(new Account(AccountOwner.Device, due.Device), Tokens.FromTokens(tokens)),
        ];
    }

    /// <summary>Adds the episode's verdicts and payments to the records, and computes the new reputations.</summary>
    public static void RateDevices(this Episode episode, Dictionary<int, bool> verdicts)
    {
        var book = episode.Task.Book;
        episode.Log.Verdicts = verdicts;
        foreach (var (device, hasPassed) in verdicts)
        {
            var record = book[device];
            record.TimesPassed += hasPassed ? 1 : 0;
            record.TimesRejected += hasPassed ? 0 : 1;
        }

        // The episode is settled only after the next selection, which must already know its payments.
        var participation = episode.Participation;
        Payment[] payments = book.HasOwnRules
            ? [.. participation.ListDue(episode.Work), .. participation.PaidByIncentive, .. episode.Rewards]
            : [];
        foreach (var (payee, amount) in payments.Where(payment => payment.Payee.Owner == AccountOwner.Device))
        {
            book[payee.Number].TotalPay += amount;
        }

        if (book.ReputationRule is { } rule && episode.World.DevicesOf(episode.Task) is [_, ..] devices)
        {
            var input = episode.Observe("reputation", episode.Number, devices, episode.Work, verdicts);
            var reputations = RuleCalls.CallForNumbers("reputation", input, rule.Rate, minimum: 0, maximum: 1);
            foreach (var (device, reputation) in reputations)
            {
                book[device].Reputation = reputation;
            }
        }
    }

    /// <summary>Ends the episode of a scheme without built-in reputations, before it sends the next model.</summary>
    /// <param name="isRecorded">Tells the devices whose verdicts are in a decided block.</param>
    public static void RateAndSelectByOwnRules(this Episode episode, GlobalModel next, Func<int, bool> isRecorded)
    {
        if (episode.Task.Book.HasOwnRules)
        {
            episode.RateDevices(ListVerdicts(episode, episode.Work).Where(one => isRecorded(one.Key)).ToDictionary());
            episode.SelectByOwnRule(episode.Number + 1, next);
        }
    }

    /// <summary>An update that arrived has passed unless it was rejected. An abandoned episode checks none.</summary>
    private static Dictionary<int, bool> ListVerdicts(Episode episode, EpisodeWork work)
    {
        var refused = work.Refused.ToHashSet();
        var arrived = episode.Log.ArrivedAt.Keys
            .Where(device => !episode.Minimum.IsAbandoned && !episode.Participation.IsOut(device));
        return arrived.Union(work.Used).Union(refused).ToDictionary(device => device, one => !refused.Contains(one));
    }
}
