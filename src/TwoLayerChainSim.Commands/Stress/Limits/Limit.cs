namespace TwoLayerChainSim.Commands.Stress.Limits;

/// <summary>An attacked run, judged against the same run without attackers.</summary>
/// <param name="Partner">The run without attackers.</param>
/// <param name="Harm">The accuracy that the run lost, or the success that its backdoor adds if that is larger.</param>
internal sealed record JudgedRun(RunKey Key, RunKey Partner, AttackOutcome Outcome, double Harm)
{
    public RunLikeness Likeness { get; init; }

    public bool IsBroken => Outcome is not (AttackOutcome.Holds or AttackOutcome.Unknown);

    /// <summary>True if the model stayed within half of the harm that would break it.</summary>
    public bool IsFarFromBreak { get; init; }

    public bool HasStopped { get; init; }

    public bool IsBrokenUnattacked { get; init; }

    /// <summary>True if the attack cost too much accuracy in a judged episode, but no longer in the last.</summary>
    public bool HasCaughtUp { get; init; }

    /// <summary>The share of the attackers' updates that did not get into the model; null if it is unknown.</summary>
    public double? KeptOut { get; init; }
}

/// <summary>The stored runs of a trial, in the order of their replications.</summary>
internal sealed record TrialSample(AttackTrial Trial, JudgedRun[] Runs)
{
    public LimitAttack Attack => Trial.Attack!;

    public JudgedRun[] Broken { get; } = [.. Runs.Where(run => run.IsBroken)];

    public bool BreaksMostRuns => 2 * Broken.Length > Runs.Length;

    public bool IsDisputed => Broken.Length > 0 && Broken.Length < Runs.Length;

    public bool IsUnknown => Runs.Any(run => run.Outcome == AttackOutcome.Unknown);

    public double Harm => Runs.Average(run => run.Harm);

    /// <summary>A broken run with the most frequent outcome; of equally frequent ones, the most severe.</summary>
    public JudgedRun Typical => Broken.GroupBy(run => run.Outcome).MaxBy(same => (same.Count(), same.Key))!.First();
}

/// <summary>The fewest attackers of one kind with which any tried attack breaks most runs of a design.</summary>
/// <param name="Samples">Everything that was tried, the fewest attackers first.</param>
internal sealed record Limit(LimitQuestion Question, TrialSample[] Samples)
{
    public TrialSample? Break { get; } = Samples.FirstOrDefault(sample => sample.BreaksMostRuns);

    /// <summary>The trials of the other limits for which this one stands, because it is the lowest.</summary>
    public TrialSample[] Covered { get; init; } = [];

    /// <summary>The number of attackers; null if none that was tried breaks the design.</summary>
    public int? Count => Break is { Typical.IsBrokenUnattacked: true }
        ? 0
        : new[] { Break?.Trial.Count, Question.Bound }.Where(count => count <= MostTried).Min();

    public bool IsShownByAttack => Break is not null && Count > 0;

    /// <summary>The episodes of the longer runs if only they broke the design with so few; otherwise null.</summary>
    public int? LongEpisodes => Break is { Trial: { IsLong: true } trial } && trial.Count == Count
        ? Question.LongEpisodes
        : null;

    /// <summary>True if the attack that broke the model only delayed its learning, in most broken runs.</summary>
    /// <remarks>Other attacks by as many attackers may do lasting harm.</remarks>
    public bool IsOnlySlower =>
        IsShownByAttack && 2 * Break!.Broken.Count(run => run.HasCaughtUp) > Break.Broken.Length;

    /// <summary>The trial that broke the design, or else the most harmful one; null if none has run.</summary>
    public TrialSample? Decisive => Break ?? Samples.Where(sample => !sample.IsUnknown).MaxBy(sample => sample.Harm);

    /// <summary>The fewest attackers that got their own block decided in most runs; null if none did.</summary>
    public int? CapturedAt => Samples
        .FirstOrDefault(sample => sample is { BreaksMostRuns: true, Typical.Outcome: AttackOutcome.Unsafe })
        ?.Trial.Count;

    public int MostTried => Question.Counts[^1];

    /// <summary>The most attackers that the design withstood.</summary>
    public int Held => Question.Counts.LastOrDefault(count => !(count >= Count));

    public bool IsUnknown => Samples is [] || Samples.Any(sample => sample.IsUnknown && !(sample.Trial.Count >= Count));

    /// <summary>The trial that came closest to a lower limit, or else the break if some of its runs held.</summary>
    /// <value>Null if the runs up to the limit agree.</value>
    public TrialSample? Dispute => Samples.Concat(Covered)
        .Where(sample => sample.IsDisputed && (sample == Break || sample.Trial.Count <= Held))
        .MaxBy(sample => (sample != Break, (double)sample.Broken.Length / sample.Runs.Length, sample.Runs.Length));

    /// <summary>True if runs up to the limit disagree with each other, or with the protocol's bound.</summary>
    public bool IsUncertain =>
        Dispute is not null || (Question.Bound <= MostTried && Break?.Trial.Count != Question.Bound);

    /// <summary>True if longer runs with new random numbers were made, and no run broke below the limit.</summary>
    public bool HasHeldInLongRuns =>
        Held > 0 && Samples.Any(sample => sample.Trial.IsLong) && (Dispute is null || Dispute == Break);

    public bool IsConfirmed => Question.Confirms && HasHeldInLongRuns && !IsUncertain;
}
