using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Findings.Failures;
using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes.Learning;
using TwoLayerChainSim.Model.Schemes.World.Shards;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>The caveats on committees with more faulty members than their protocol tolerates.</summary>
/// <remarks>A run may survive such faults by luck, so it gets the caveat too.</remarks>
internal static class ToleranceText
{
    /// <summary>The probability of too many colluding devices below which it is not mentioned.</summary>
    private const double NegligibleRisk = 0.01;

    /// <summary>Returns at most one sentence for each kind of faulty member, about the worst case.</summary>
    public static IEnumerable<StudyFinding> ListViolations(IEnumerable<ObservedPoint> points) =>
        from point in points
        where !point.Scheme.IgnoresAttacks
        from found in point.Scheme.Committees.SelectMany(committee => FindViolations(point, committee))
            .Concat(FindLostMajorities(point))
        let violation = found.Kind == "colluders" ? found with { Place = LocateShare(point, points) } : found
        group (point.Label, Violation: violation) by violation.Kind into kind
        let worst = kind.MaxBy(entry => (entry.Violation.HasCaptured, entry.Violation.Size)).Violation
        let designs = kind.Where(entry => entry.Violation == worst).Select(entry => entry.Label)
        select new Caveat(
            worst.HasCaptured ? CaveatKind.CapturedBlocks : CaveatKind.Tolerance,
            $"{worst.Heading} in {Phrases.JoinFirst(designs)}{worst.Place}: {worst.Text}.");

    /// <summary>Names the designs that have a malicious MEC node and no defence against it; empty for none.</summary>
    public static string DescribeBadSite(IEnumerable<ObservedPoint> points) => Phrases.JoinFirst(
        from point in points
        where point is { Attacks.MaliciousMecNodes: > 0, Attacks.MecAttack: not MecAttack.Corrupt }
        where !point.Status.HasFailed() && !point.HasUpdateAttack
        where point.Settings is { SurvivesBadSite: false, Trust.IncludesSingleNode: false }
        select point.Label) is [_, ..] designs
        ? $"With a device that scales up its update, one compromised site can ruin the model of {designs}, even if "
            + "the ledger is safe. In compare, --compromised 1 trains with this attack."
        : string.Empty;

    /// <summary>Returns a phrase such as " with 60 % attackers"; empty if all points have the same share.</summary>
    private static string LocateShare(ObservedPoint point, IEnumerable<ObservedPoint> points)
    {
        var shares = points.Where(other => other.Label == point.Label).Select(other => other.Attacks.MaliciousFraction);
        return shares.Distinct().Count() > 1
            ? $" with {100 * point.Attacks.MaliciousFraction:0.#} % attackers"
            : string.Empty;
    }

    private static IEnumerable<Violation> FindViolations(ObservedPoint point, CommitteeOf committee)
    {
        var entry = point.GetProtocol(committee);
        var (world, attacks) = (point.Settings.World, point.Attacks);
        var members = point.CountMembers(committee);
        if (entry.Committee is not { } protocol || members == 0)
        {
            yield break;
        }

        var ofNodes = !committee.Members.Contains(FaultTarget.Devices);
        var listed = BackboneFile.ListFaults(point.Run.Scenario).Select(fault => SelectCutOff(fault, world.MecNodes));
        FaultSpec[] faults = [.. listed.Where(fault => Hits(fault, committee.Layer, ofNodes))];
        var maliciousNodes = ofNodes ? CountMaliciousValidators(point) : 0;
        var victims = CountVictims(faults, members, ofNodes ? ValidatorText.FindValidators(point.Settings) : _ => true);
        var malfunctioning = ofNodes && point.MalfunctioningNodes > 0;
        var faulty =
            Math.Min(members, maliciousNodes + (malfunctioning ? attacks.MalfunctioningMecNodes : 0) + victims);
        var byzantineBound = entry.CountToleratedByzantine(members);
        var areByzantine = maliciousNodes > 0 || faults.Any(fault => fault.Kind.Lies);
        var bound = point.Settings.World.Chain.WeighVotes(entry.Name, members)?.Faults
            ?? (areByzantine ? byzantineBound : protocol.Faults(members));
        var noun = ofNodes ? ValidatorText.NameMember(point) : "voter";
        var subject = $"a vote of {Phrases.Count([members], noun)} ({entry.Name}) tolerates";

        // Named sites of the only chain meet in every run, so the runs show whether their stakes are tolerated.
        var isTolerated = ofNodes && members == world.MecNodes && faulty == victims && point.HasToleratedSites()
            && faults.All(fault => fault.Select is { Count: 0, Fraction: 0 } && !point.IsMissedBy(fault));

        // The opening of the answer has the numbers of a vote that broke.
        if (faulty > bound && !isTolerated && !(ofNodes && point.FindCause() == FailureCause.TooManyFaultySites))
        {
            var isCounted = point.Counts.Any(run => run.SiteVotes?.Worst.Faulty == faulty);
            var isCertain = ofNodes && (isCounted || (members == world.MecNodes && faults.Length == 0));
            var text = $"{subject} {bound} faulty, but {(isCertain ? "has" : "can have")} {faulty}";
            var violation = new Violation(noun, faulty - bound, text);
            yield return ofNodes ? AddOutcome(violation, point, $"{subject} {bound} faulty") : violation;
        }

        if (!ofNodes && attacks.Votes().Any() && point.Counts.MaxBy(run => run.Attackers) is { Attackers: > 0 } counts)
        {
            var hasMecVote =
                committee.Members.Contains(FaultTarget.MecNodes) && point.Settings.Schemes.TwoLayer.HasMecVotes;
            var sample = (Math.Min(protocol.Voters(members) - (hasMecVote ? 1 : 0), counts.Devices), byzantineBound);
            if (point.Counts.SelectMany(run => run.Votes ?? []).ToArray() is [_, ..] votes)
            {
                if (CountOutvoted(votes, entry, siteVotes: hasMecVote ? 1 : 0) is { } outvoted)
                {
                    yield return point.IsAttackedOnlyBySites() ? BlameSites(outvoted, votes) : outvoted;
                }
            }
            else if (FindCollusion(counts, sample, hasAllDevices: members == counts.Devices) is var (risk, violation))
            {
                yield return new Violation("colluders", risk, $"{subject} {byzantineBound}, but {violation}");
            }
        }
    }

    /// <summary>Counts the compromised sites that can vote. Drawn ones could all be validators.</summary>
    private static int CountMaliciousValidators(ObservedPoint point)
    {
        var counted = point.Counts.Max(run => run.CompromisedValidators);
        var areDrawn = point.Attacks.Placement == AttackerPlacement.Random;
        return counted is null || areDrawn ? point.Attacks.MaliciousMecNodes : counted.Value;
    }

    /// <summary>Says why a chain is safe and live although the scenario has more faulty sites than its bound.</summary>
    private static Violation AddOutcome(Violation violation, ObservedPoint point, string bound)
    {
        if (point.HasToleratedSites())
        {
            return violation with
            {
                Heading = "A risk of too many faulty voters",
                Text = $"{bound}. No vote of these runs had more, but the faulty sites could meet in one",
            };
        }

        var hasHeld = !point.Counts.IsEmpty && !point.Status.HasFailed()
            && point.Counts.All(run => run.SiteVotes is { HasHeld: true });
        if (!hasHeld)
        {
            return violation;
        }

        const string Outcome = "It lost no block in these runs, but that is not guaranteed";
        return violation with { Text = $"{violation.Text}. {Outcome}" };
    }

    /// <summary>One device outvotes no committee, until its compromised site has shut the honest voters out.</summary>
    private static Violation BlameSites(Violation outvoted, LocalVotes[] votes)
    {
        var (captured, all) = (votes.Sum(one => one.Captured), votes.Sum(one => one.Count));
        return outvoted with
        {
            Kind = "own chains",
            Heading = "A compromised site controls its own local chain",
            Text = captured > 0 ? $"attackers chose {captured:N0} of all {all:N0} local blocks" : outvoted.Text,
        };
    }

    /// <summary>Describes the local committees that sat with too many attackers; null for hardly any.</summary>
    private static Violation? CountOutvoted(LocalVotes[] votes, ConsensusEntry entry, int siteVotes)
    {
        // A protocol may let only some members vote.
        double ComputeRisk(LocalVotes one) => HypergeometricLaw.SomeHasMore(one.Voters, one.Attackers,
        [
            (Math.Clamp(entry.Committee!.Voters(one.Voters + siteVotes) - siteVotes, 0, one.Voters),
                entry.CountToleratedByzantine(one.Voters + siteVotes)),
        ]);
        var (total, captured) = (votes.Sum(group => group.Count), votes.Sum(group => group.Captured));
        var share = votes.Sum(group => group.Count * ComputeRisk(group)) / total;

        // A committee within its tolerance stalls for other reasons than its attackers.
        var stalled = votes.Where(group => ComputeRisk(group) > 0).Sum(group => group.Stalled);
        var text = stalled > 0
            ? $"attackers stalled {stalled:N0} of {total:N0} local votes"
            : $"attackers had too many seats in {100 * share:0} % of {total:N0} local votes";
        text += captured > 0 ? $", and chose the block in {captured:N0}" : string.Empty;
        var violation = new Violation("colluders", share, text) { HasCaptured = captured > 0 };
        return share >= NegligibleRisk || captured > 0 ? violation : null;
    }

    private static IEnumerable<Violation> FindLostMajorities(ObservedPoint point)
    {
        var (world, attacks) = (point.Settings.World, point.Attacks);
        if (point.Scheme.Majorities(world, point.Settings.Schemes) is not var (servers, scorers))
        {
            yield break;
        }

        var malfunctioning = point.MalfunctioningNodes > 0 ? attacks.MalfunctioningMecNodes : 0;
        var faulty = Math.Min(servers, attacks.MaliciousMecNodes + malfunctioning);
        var bound = (servers - 1) / 2;
        if (faulty > bound)
        {
            var text = $"a majority vote of {Phrases.Count([servers], "server")} tolerates {bound}, "
                + $"but {faulty} can be faulty";
            yield return new Violation("servers", faulty - bound, text);
        }

        if (scorers > 0 && attacks.Votes().Any() && point.Counts.MaxBy(run => run.MaliciousDevices) is { } counts)
        {
            // Half of the scorers suffice to move a median.
            var sample = (Size: Math.Min(scorers, counts.Devices), Bound: (scorers - 1) / 2);
            if (FindCollusion(counts, sample, hasAllDevices: sample.Size == counts.Devices) is var (risk, violation))
            {
                var subject = $"the median of {Phrases.Count([scorers], "scorer")}";
                yield return new Violation("scorers", risk, $"{subject} tolerates {sample.Bound}, but {violation}");
            }
        }
    }

    /// <summary>Returns the risk that drawn devices exceed their bound of attackers; null if negligible.</summary>
    private static (double Risk, string Text)? FindCollusion(
        RunActivity counts, (int Size, int Bound) sample, bool hasAllDevices)
    {
        var risk = HypergeometricLaw.SomeHasMore(counts.Devices, counts.MaliciousDevices, [sample]);
        var text = hasAllDevices
            ? $"{counts.MaliciousDevices} collude"
            : FormattableString.Invariant($"{100 * risk:0} % of random committees have more attackers");
        return risk >= NegligibleRisk ? (risk, text) : null;
    }

    /// <summary>Returns a partition of sites with its smaller side as the victims; other faults stay.</summary>
    private static FaultSpec SelectCutOff(FaultSpec fault, int sites)
    {
        if (!fault.PartitionsSites)
        {
            return fault;
        }

        var chosen = fault.Select;
        ImmutableArray<int> others = [.. Enumerable.Range(0, sites).Except(chosen.Nodes)];
        var smallerSide = new FaultSelection
        {
            Count = Math.Clamp(sites - chosen.Count, 0, chosen.Count),
            Fraction = Math.Min(chosen.Fraction, 1 - chosen.Fraction),
            Nodes = others.Length < chosen.Nodes.Length ? others : chosen.Nodes,
        };
        return fault with { Select = smallerSide };
    }

    private static bool Hits(FaultSpec fault, ChainLayers layer, bool ofNodes) =>
        fault.Layers.HasFlag(layer) && fault.On switch
        {
            FaultTarget.MecNodes => ofNodes,
            FaultTarget.Devices => !ofNodes && !fault.Kind.LastsEpisodes && !fault.PartitionsDevices,
            FaultTarget.Validators or FaultTarget.BestReputed or FaultTarget.Leaders => true,
            _ => false,
        };

    /// <summary>Returns the largest number of members that the faults can hit at the same time.</summary>
    private static int CountVictims(FaultSpec[] faults, int members, Func<int, bool> isMember) => faults
        .Select(latest => faults
            .Where(fault => fault.Includes(latest.FirstEpisode) && fault.Window.Contains(latest.Window.Start))
            .Select(fault => fault.Select).ToArray())
        .Select(active => active.SelectMany(victims => victims.Nodes).Distinct().Count(isMember)
            + active.Sum(victims => victims.Count + Rounding.Nearest(victims.Fraction * members)))
        .DefaultIfEmpty()
        .Max();

    /// <param name="Size">The measure by which violations of one kind are compared.</param>
    private sealed record Violation(string Kind, double Size, string Text)
    {
        public string Heading { get; init; } = "Too many faulty voters";

        public string Place { get; init; } = string.Empty;

        /// <summary>True if attackers chose a block.</summary>
        public bool HasCaptured { get; init; }
    }
}
