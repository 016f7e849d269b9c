using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>
/// Is down for a time and then continues with the state it had, as if it wrote everything to disk. What arrives while it is
/// down is lost, and a timer that runs out starts anew when it is up again.
/// </summary>
/// <param name="window">When it is down; it is up again at the end.</param>
/// <param name="pauses">
/// True for a replica that only stands still: what arrives waits for the end, and a timer that runs out does so at the end.
/// </param>
public sealed class CrashedReplica(FaultWindow window, bool pauses = false) : IReplicaFault
{
    /// <summary>Works until it stops for good.</summary>
    /// <param name="after">Time from the start of the run to the crash; 0 for a replica that is down from the start.</param>
    public CrashedReplica(SimDuration after)
        : this(FaultWindow.From(SimTime.Zero + after))
    {
    }

    /// <summary>The misbehaviour.</summary>
    public static MisbehaviourEntry Entry { get; } = new(
        "crash", "Crashes and later resumes with its state; with pause, messages wait instead of being lost",
        "[P] crash and recovery with stable storage", scene => Of(scene.Fault, forgets: false))
    {
        Apply = scene =>
        {
            scene.Behave();
            scene.GiveUp(scene.Replicas, scene.Fault.Window.Start);
        },
        Takes = ["pause"],
    };

    private int AfterInputs { get; init; }

    private int AfterOutputs { get; init; }

    private bool Forgets { get; init; }

    /// <summary>The outage that a fault describes.</summary>
    /// <param name="forgets">True when the replica begins anew without any memory.</param>
    internal static CrashedReplica Of(FaultSpec fault, bool forgets) => new(fault.Window, fault.Pauses)
    {
        AfterInputs = fault.AfterInputs,
        AfterOutputs = fault.AfterOutputs,
        Forgets = forgets,
    };

    /// <inheritdoc/>
    public IConsensusProtocol Build(ReplicaParts parts) => new Machine(parts, new(parts, this, window), this, window, pauses);

    /// <summary>
    /// What it can do: nothing while it is down. Remembers how each timer was set last, and sets none that would run out when the
    /// replica is down for good.
    /// </summary>
    private sealed class Context(ReplicaParts parts, CrashedReplica fault, FaultWindow window) : ReplicaContextDecorator(parts.Context)
    {
        private readonly Dictionary<int, (SimDuration? Delay, int Setting)> _timers = [];
        private int _inputs;
        private int _outputs;

        public bool IsDown => HasBegun(parts.Simulator.Now) && parts.Simulator.Now < window.End;

        public void CountInput() => _inputs++;

        public override void Send(int receiver, in ConsensusMessage message)
        {
            _outputs++;
            if (fault.AfterOutputs == 0 || !IsDown)
            {
                base.Send(receiver, message);
            }
        }

        public override void Broadcast(in ConsensusMessage message)
        {
            if (fault.AfterOutputs == 0)
            {
                base.Broadcast(message);
                return;
            }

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
            _timers[timer] = (delay, Setting(timer) + 1);
            if (window.End == FaultWindow.Never && HasBegun(parts.Simulator.Now + delay))
            {
                base.CancelTimer(timer);
            }
            else
            {
                base.SetTimer(timer, delay);
            }
        }

        public override void CancelTimer(int timer)
        {
            _timers[timer] = (null, Setting(timer) + 1);
            base.CancelTimer(timer);
        }

        public int Setting(int timer) => _timers.GetValueOrDefault(timer).Setting;

        public void Restart(int timer) => SetTimer(timer, _timers[timer].Delay!.Value);

        public void CancelAll() => _timers.Keys.ToList().ForEach(CancelTimer);

        private bool HasBegun(SimTime at) => fault.AfterInputs > 0 ? _inputs > fault.AfterInputs
            : fault.AfterOutputs > 0 ? _outputs > fault.AfterOutputs
            : at >= window.Start;
    }

    private sealed class Machine(ReplicaParts parts, Context context, CrashedReplica fault, FaultWindow window, bool pauses)
        : IConsensusProtocol
    {
        private readonly Queue<Action> _postponed = new();
        private IConsensusProtocol _inner = parts.BuildWith(context);

        private bool IsUp => !context.IsDown && _postponed.Count == 0;

        public void Start()
        {
            if (fault.Forgets && window.End > parts.Simulator.Now && window.End < FaultWindow.Never)
            {
                parts.Simulator.After(window.End - parts.Simulator.Now, BeginAnew);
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
                var waiting = message;
                Postpone(() => _inner.Receive(waiting));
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

            var setting = context.Setting(timer);
            Postpone(() =>
            {
                if (context.Setting(timer) != setting)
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

        private void BeginAnew()
        {
            context.CancelAll();
            _inner = parts.BuildWith(context);
            _inner.Start();
        }
    }
}
