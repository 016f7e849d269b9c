using TwoLayerChainSim.Model.Incentives.Payments;

namespace TwoLayerChainSim.Model.Incentives.Contracts;

/// <summary>The parts of the contract that need no types: admission, and the rewards for blocks and relaying.</summary>
internal static class ContractRules
{
    public const double BitsPerMegabyte = 8e6;

    /// <summary>Returns the terms of a device whose reputation is too low.</summary>
    public static DeviceTerms Distrust(ContractIncentiveOptions options, DeviceJob job)
    {
        FormattableString reason = $"reputation {job.Reputation:g3} is below {options.Clustering.ReputationMin}";
        return new(job.Device) { TakesPart = false, Reason = FormattableString.Invariant(reason), IsDistrusted = true };
    }

    /// <summary>Adds the rewards for blocks and relaying to those for training.</summary>
    /// <remarks>A device whose update was rejected or is not fresh loses all three.</remarks>
    public static Payment[] AddRewards(
        ContractIncentiveOptions options, EpisodeWork work, IEnumerable<Payment> training)
    {
        var blocks = work.Proposers.Select(proposer => new Payment(proposer, Tokens.FromTokens(options.BlockReward)));
        var relays = work.D2dBits.Select(sent =>
            CreatePayment(sent.Device, Tokens.FromTokens(options.RelayReward * sent.Bits / BitsPerMegabyte)));
        var isPayable = TestPayees(work);
        return
        [
            .. training.Concat(blocks).Concat(relays)
                .Where(due => isPayable(due.Payee))
                .OrderBy(due => due.Payee, Account.Order),
        ];
    }

    public static int CountRewardedBlocks(EpisodeWork work) => work.Proposers.Count(TestPayees(work));

    public static Payment CreatePayment(int device, Tokens amount) => new(new(AccountOwner.Device, device), amount);

    /// <summary>Returns the test of whether an account may be paid for some work.</summary>
    private static Func<Account, bool> TestPayees(EpisodeWork work)
    {
        var rejected = work.Refused.Concat(work.NotFresh).ToHashSet();
        return payee => payee.Owner != AccountOwner.Device || !rejected.Contains(payee.Number);
    }
}
