using System.Collections.Immutable;
using FsCheck;
using FsCheck.Fluent;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Crowdsensing;

namespace TwoLayerChainSim.Tests.Model.Schemes.Crowdsensing;

/// <summary>Tests of which submissions a leader accepts.</summary>
public class SubmissionValidatorTests
{
    private const int Task = 3;
    private const int Round = 7;
    private const int Servers = 6;

    private static readonly KeyRing Keys = new(1);
    private static readonly ImmutableArray<int> Registered = [.. Enumerable.Range(0, Servers)];

    [Fact]
    public void With_k_invalid_signatures_the_aggregate_is_FedAvg_of_the_others()
    {
        var run = SchemeRuns.Create("vanilla-plain", SchemeRuns.Training, "learning.samples-per-device=20");
        var learning = run.Tasks[0].Task.Learning;
        var updates =
            learning.Train(learning.InitialModel, [.. Registered.Select(device => new Trainee(device))], episode: 1);
        Prop.ForAll(Arb.From(Gen.Elements(true, false).ArrayOf(Servers)), isForged =>
        {
            var validator = Intake();
            foreach (var update in updates)
            {
                // A forger does not have the key of the server in whose name it writes.
                var signer = isForged[update.Device] ? Servers + 1 : update.Device;
                validator.Take(SignedUpdate.Sign(Keys, Task, Round, signer, update) with { Sender = update.Device });
            }

            var aggregate =
                learning.Aggregate(learning.InitialModel, [.. validator.Valid.Select(valid => valid.Update)]);
            var expected =
                learning.Aggregate(learning.InitialModel, [.. updates.Where(update => !isForged[update.Device])]);
            return aggregate.Model.Digest == expected.Model.Digest
                && validator.Count(SubmissionVerdict.BadSignature) == isForged.Count(forged => forged);
        }).QuickCheckThrowOnFailure();
    }

    [Fact]
    public void A_signature_holds_for_its_task_round_and_update_only()
    {
        var signed = Signed(sender: 0);
        Assert.Equal(SubmissionVerdict.Valid, Intake().Take(signed));
        Assert.Equal(SubmissionVerdict.BadSignature, Intake().Take(signed with { Round = Round - 1 }));
        Assert.Equal(SubmissionVerdict.BadSignature, Intake().Take(signed with { Task = Task + 1 }));
        Assert.Equal(SubmissionVerdict.BadSignature, Intake().Take(signed with { Sender = 1 }));
        Assert.Equal(
            SubmissionVerdict.BadSignature, Intake().Take(signed with { Update = Update(sender: 0, variant: 1) }));
    }

    [Fact]
    public void A_valid_update_of_another_round_or_task_is_a_replay()
    {
        Assert.Equal(SubmissionVerdict.Replayed, Intake().Take(SignedUpdate.Sign(Keys, Task, Round - 1, 0, Update(0))));
        Assert.Equal(SubmissionVerdict.Replayed, Intake().Take(SignedUpdate.Sign(Keys, Task + 1, Round, 0, Update(0))));
    }

    [Fact]
    public void Of_two_updates_of_a_sender_in_a_round_the_first_counts()
    {
        var validator = Intake();
        Assert.Equal(SubmissionVerdict.Valid, validator.Take(Signed(2)));
        Assert.Equal(
            SubmissionVerdict.Duplicate,
            validator.Take(SignedUpdate.Sign(Keys, Task, Round, 2, Update(2, variant: 1))));
        Assert.Equal(Update(2).Digest, Assert.Single(validator.Valid).Update.Digest);
    }

    [Fact]
    public void A_forgery_does_not_block_the_genuine_update_of_that_server()
    {
        var validator = Intake();
        Assert.Equal(SubmissionVerdict.BadSignature, validator.Take(Signed(2) with { Signature = default }));
        Assert.Equal(SubmissionVerdict.Valid, validator.Take(Signed(2)));
    }

    [Fact]
    public void An_unregistered_sender_is_rejected() =>
        Assert.Equal(SubmissionVerdict.BadSignature, Intake().Take(Signed(Servers)));

    [Fact]
    public void A_closed_validator_accepts_nothing()
    {
        var validator = Intake();
        validator.Close();
        Assert.Equal(SubmissionVerdict.Late, validator.Take(Signed(0)));
        Assert.Empty(validator.Valid);
    }

    [Fact]
    public void Invalid_submissions_are_verified_like_valid_ones()
    {
        // Two servers, three forgeries before them and one second each: the leader is through after 5 s.
        var (simulator, validator) = (new Simulator(), Intake());
        var inbox = new LeaderInbox(simulator, validator, SimDuration.FromSeconds(1), awaited: 2);
        var closedAt = SimTime.Zero;
        simulator.Spawn(async () =>
        {
            inbox.Open(SimDuration.FromSeconds(60));
            for (var i = 0; i < 3; i++)
            {
                _ = simulator.Spawn(() => inbox.Verify(Signed(0) with { Signature = default }));
            }

            _ = simulator.Spawn(() => inbox.Receive(Signed(0)));
            _ = simulator.Spawn(() => inbox.Receive(Signed(1)));
            await inbox.Closed;
            closedAt = simulator.Now;
        });
        simulator.Run(cancellation: TestContext.Current.CancellationToken);
        Assert.Equal(5, closedAt.TotalSeconds);
        Assert.Equal(SimDuration.FromSeconds(5), inbox.VerificationTime);
        Assert.Equal((2, 3), (validator.Valid.Length, validator.Count(SubmissionVerdict.BadSignature)));
    }

    [Fact]
    public void At_the_deadline_the_leader_proceeds_without_missing_servers()
    {
        var (simulator, validator) = (new Simulator(), Intake());
        var inbox = new LeaderInbox(simulator, validator, SimDuration.Zero, awaited: 3);
        var (closedAt, missing) = (SimTime.Zero, 0);
        simulator.Spawn(async () =>
        {
            inbox.Open(SimDuration.FromSeconds(10));
            _ = simulator.Spawn(() => inbox.Receive(Signed(0)));
            inbox.CountResponse();
            await inbox.Closed;
            (closedAt, missing) = (simulator.Now, inbox.Missing);
            await inbox.Receive(Signed(1));
        });
        simulator.Run(cancellation: TestContext.Current.CancellationToken);
        Assert.Equal((10, 1), (closedAt.TotalSeconds, missing));
        Assert.Equal((1, 1), (validator.Valid.Length, validator.Count(SubmissionVerdict.Late)));
    }

    private static SubmissionValidator Intake() => new(Keys, Task, Round, Registered);

    private static LocalUpdate Update(int sender, int variant = 0) =>
        LocalUpdate.StandIn(sender, samples: 5, Round, variant);

    private static SignedUpdate Signed(int sender) => SignedUpdate.Sign(Keys, Task, Round, sender, Update(sender));
}
