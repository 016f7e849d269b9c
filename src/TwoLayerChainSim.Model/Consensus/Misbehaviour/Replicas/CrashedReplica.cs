using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>A replica that is down for a period and then resumes with its state, as if it had stable storage.</summary>
/// <remarks>
/// Messages that arrive during the outage are lost. A timer that expires during it restarts at recovery. The outage
/// begins at the start of the window, or after a given number of inputs (messages and timer expiries) or sent messages.
/// The misbehaviour "amnesia" uses this class for a replica that restarts without its state.
/// </remarks>
/// <param name="window">The period of the outage.</param>
/// <param name="pauses">
/// True if the outage is a pause. Its messages and timer expiries are then kept and delivered at recovery.
/// </param>
public sealed class CrashedReplica(FaultWindow window, bool pauses = false) : IReplicaFault
{
    /// <summary>Creates a replica that crashes permanently.</summary>
    /// <param name="after">
    /// Time from the start of the run to the crash; 0 for a replica that is down from the start.
    /// </param>
    public CrashedReplica(SimDuration after)
        : this(FaultWindow.From(SimTime.Zero + after))
    {
    }

    /// <summary>The entry in <see cref="MisbehaviourCatalog"/>.</summary>
    public static MisbehaviourEntry Entry { get; } = new(
        "crash", "Crashes and later resumes with its state; with pause, messages wait instead of being lost",
        "[P] crash and recovery with stable storage", scene => FromFault(scene.Fault, forgets: false))
    {
        Apply = scene =>
        {
            scene.Behave();

            scene.GiveUp(scene.Replicas, scene.Fault.Window.Start);
        },
        Takes = ["pause"],
    };

    /// <summary>Number of inputs after which the outage begins; 0 if unused.</summary>
    private int AfterInputs { get; init; }

    /// <summary>Number of sent messages after which the outage begins; 0 if unused.</summary>
    private int AfterOutputs { get; init; }

    /// <summary>True if the replica restarts without its state.</summary>
    private bool Forgets { get; init; }

    /// <summary>Creates the outage that a fault describes.</summary>
    /// <param name="forgets">True if the replica restarts without its state.</param>
    internal static CrashedReplica FromFault(FaultSpec fault, bool forgets) => new(fault.Window, fault.Pauses)
    {
        AfterInputs = fault.AfterInputs,
        AfterOutputs = fault.AfterOutputs,
        Forgets = forgets,
    };

    /// <inheritdoc/>
    public IConsensusProtocol Build(ReplicaParts parts) =>
        new Machine(parts, new Context(parts, this, window), this, window, pauses);

    /// <summary>The replica's context, which suppresses its output during the outage and records its timers.</summary>
    private sealed class Context(ReplicaParts parts, CrashedReplica fault, FaultWindow window)
        : ReplicaContextDecorator(parts.Context)
    {
        /// <summary>
        /// Each timer's delay (null if cancelled) and generation. The generation counts how often the timer was set or
        /// cancelled, so that a postponed expiry can be recognized as outdated.
        /// </summary>
        private readonly Dictionary<int, (SimDuration? Delay, int Generation)> _timers = [];
        private int _inputs;
        private int _outputs;

        public bool IsDown => HasOutageBegun(parts.Simulator.Now) && parts.Simulator.Now < window.End;

        private bool CrashesWhileSending => fault.AfterOutputs != 0;

        public void CountInput() => _inputs++;

        public override void Send(int receiver, in ConsensusMessage message)
        {
            _outputs++;

            // A crash after a number of sent messages can begin between two sends. During any other outage, the state
            // machine gets no input and thus never calls this method.
            var isSuppressed = CrashesWhileSending && IsDown;
            if (!isSuppressed)
            {
                base.Send(receiver, message);
            }
        }

        public override void Broadcast(in ConsensusMessage message)
        {
            if (!CrashesWhileSending)
            {
                base.Broadcast(message);
                return;
            }

            // Send to one receiver at a time, so that the crash can interrupt the broadcast.
            for (var receiver = 0; receiver < parts.Settings.Replicas; receiver++)
            {
                if (receiver != parts.Settings.Index)
                {
                    Send(receiver, message);
                }
            }
        }

        public override void Commit(Decision decision)
        {
            if (!IsDown)
            {
                base.Commit(decision);
            }
        }

        public override void SetTimer(int timer, SimDuration delay)
        {
            _timers[timer] = (delay, Generation(timer) + 1);
            var expiresAfterPermanentCrash =
                window.End == FaultWindow.Never && HasOutageBegun(parts.Simulator.Now + delay);
            if (expiresAfterPermanentCrash)
            {
                // The replica could never handle this expiry, so it is not scheduled.
                base.CancelTimer(timer);
            }
            else
            {
                base.SetTimer(timer, delay);
            }
        }

        public override void CancelTimer(int timer)
        {
            _timers[timer] = (null, Generation(timer) + 1);
            base.CancelTimer(timer);
        }

        public int Generation(int timer) => _timers.GetValueOrDefault(timer).Generation;

        public void Restart(int timer) => SetTimer(timer, _timers[timer].Delay!.Value);

        public void CancelAll() => _timers.Keys.ToList().ForEach(CancelTimer);

        private bool HasOutageBegun(SimTime time)
        {
            if (fault.AfterInputs > 0)
            {
                return _inputs > fault.AfterInputs;
            }

            return fault.AfterOutputs > 0 ? _outputs > fault.AfterOutputs : time >= window.Start;
        }
    }

    /// <summary>
    /// The wrapper of the protocol's state machine that drops or postpones its inputs during the outage.
    /// </summary>
    private sealed class Machine(
        ReplicaParts parts, Context context, CrashedReplica fault, FaultWindow window, bool pauses)
        : IConsensusProtocol
    {
        private readonly Queue<Action> _postponed = new();
        private IConsensusProtocol _inner = parts.BuildWith(context);

        /// <summary>
        /// True if the replica is running and has handled all inputs that were postponed during the outage.
        /// </summary>
        private bool IsUp => !context.IsDown && _postponed.Count == 0;

        public void Start()
        {
            if (fault.Forgets && window.End > parts.Simulator.Now && window.End < FaultWindow.Never)
            {
                parts.Simulator.After(window.End - parts.Simulator.Now, RestartWithoutState);
            }

            if (IsUp)
            {
                _inner.Start();
            }
            else
            {
                Postpone(() => _inner.Start());
            }
        }

        public void Receive(in ConsensusMessage message)
        {
            context.CountInput();
            if (IsUp)
            {
                _inner.Receive(message);
            }
            else if (pauses || !context.IsDown)
            {
                // Either the outage is a pause, or it has just ended and earlier inputs are still waiting.
                var copy = message; // A lambda cannot capture an "in" parameter.
                Postpone(() => _inner.Receive(copy));
            }
        }

        public void TimerExpired(int timer)
        {
            context.CountInput();
            if (IsUp)
            {
                _inner.TimerExpired(timer);
                return;
            }

            var generation = context.Generation(timer);
            Postpone(() =>
            {
                // Ignore the expiry if the timer was set again or cancelled in the meantime.
                if (context.Generation(timer) != generation)
                {
                    return;
                }

                if (pauses)
                {
                    _inner.TimerExpired(timer);
                }
                else
                {
                    context.Restart(timer);
                }
            });
        }

        /// <summary>
        /// Queues an input for the end of the outage. Discards it if the crash is permanent or the replica restarts
        /// without its state.
        /// </summary>
        private void Postpone(Action action)
        {
            if (window.End == FaultWindow.Never || fault.Forgets)
            {
                return;
            }

            _postponed.Enqueue(action);
            if (_postponed.Count == 1)
            {
                parts.Simulator.After(window.End - parts.Simulator.Now, CatchUp);
            }
        }

        private void CatchUp()
        {
            while (_postponed.TryDequeue(out var action))
            {
                action();
            }
        }

        private void RestartWithoutState()
        {
            context.CancelAll();
            _inner = parts.BuildWith(context);
            _inner.Start();
        }
    }
}
