namespace TwoLayerChainSim.Model.Consensus.Committees;

/// <summary>
/// The simulated environment of one replica: it runs the protocol's state machine and provides its processor and
/// timers.
/// </summary>
/// <remarks>The processor serves received messages first come, first served, each for the same time.</remarks>
internal sealed class HostedReplica : IReplicaContext, IEventHandler
{
    /// <summary>
    /// Number of timers. It is twice that of a protocol, because a faulty <c>TwinReplica</c> runs two copies of the
    /// protocol under one identity.
    /// </summary>
    private const int TimerCount = 2 * IReplicaContext.Timers;

    /// <summary>The event token for the end of a message's processing. All other tokens stand for timers.</summary>
    private const long ServiceEnd = -1;

    private readonly MessageHost _host;
    private readonly Simulator _simulator;
    private readonly int _index;
    private readonly SimDuration _processingTime;
    private readonly FifoServer? _sharedProcessor;
    private readonly int[] _others;
    private readonly Queue<Flight> _queue = new();
    private readonly IConsensusProtocol _protocol;

    /// <summary>
    /// How often each timer was set or cancelled. An expiry that belongs to an earlier generation is ignored.
    /// </summary>
    private readonly long[] _generations = new long[TimerCount];

    /// <summary>
    /// The recorder that labels this replica's delays in the causal trace; null if no trace is recorded.
    /// </summary>
    private readonly ReplicaCauses? _causes;

    public HostedReplica(
        MessageHost host, Simulator simulator, ReplicaSettings settings, CommitteeMember member,
        CommitteeProtocol protocol, SimDuration processingTime)
    {
        _host = host;
        _simulator = simulator;
        _index = settings.Index;
        _processingTime = processingTime.Scale(member.ProcessingFactor);
        _sharedProcessor = member.Processor;
        _others = [.. Enumerable.Range(0, settings.Replicas).Where(replica => replica != settings.Index)];
        _causes = simulator.Causes is { } causes ? new ReplicaCauses(causes, member.Node) : null;
        BlocksInTransit = protocol.ChainedBlocks > 0 ? new(simulator, Receive) : null;
        var ingredients = new ReplicaParts(protocol, settings, this, member.Application, simulator);

        _protocol = member.Fault?.Build(ingredients) ?? ingredients.Build();
    }

    /// <summary>The blocks on their way to this replica; null unless the protocol is chained.</summary>
    public BlocksInTransit? BlocksInTransit { get; }

    /// <summary>
    /// The processing time per message. A run that explains delays may scale it to measure its effect.
    /// </summary>
    private SimDuration ServiceTime => _causes?.AdjustProcessingTime(_processingTime) ?? _processingTime;

    public void Start() => _protocol.Start();

    /// <summary>Queues an arriving message for the processor.</summary>
    /// <param name="flight">The message in transit, which all of its receivers share.</param>
    public void Arrive(Flight flight)
    {
        if (_processingTime == SimDuration.Zero)
        {
            Receive(flight);
            return;
        }

        _queue.Enqueue(flight);
        if (_sharedProcessor is not null)
        {
            var serviceEnd = _sharedProcessor.Enter(_processingTime);
            _simulator.After(serviceEnd - _simulator.Now, this, ServiceEnd);
        }
        else if (_queue.Count == 1)
        {
            _simulator.After(ServiceTime, this, ServiceEnd);
        }
    }

    public void Handle(long token)
    {
        if (token == ServiceEnd)
        {
            EndService();
            return;
        }

        var (timer, generation) = DecodeTimerToken(token);
        if (generation == _generations[timer] && !_host.IsFinished)
        {
            _causes?.TimerExpired();
            _host.NoteExpiry(_index);
            _protocol.TimerExpired(timer);
        }
    }

    public void Send(int receiver, in ConsensusMessage message) => _host.Transmit(_index, [receiver], message);

    public void Broadcast(in ConsensusMessage message) => _host.Transmit(_index, _others, message);

    public void Multicast(ReadOnlySpan<int> receivers, in ConsensusMessage message)
    {
        if (!receivers.IsEmpty)
        {
            _host.Transmit(_index, receivers, message);
        }
    }

    public void SetTimer(int timer, SimDuration delay)
    {
        if (!_host.IsFinished)
        {
            var generation = ++_generations[timer];
            _simulator.After(_host.ShortenTimer(delay), this, EncodeTimerToken(timer, generation));
        }
    }

    public void CancelTimer(int timer) => _generations[timer]++;

    public void Commit(Decision decision) => _host.Commit(_index, decision);

    private static long EncodeTimerToken(int timer, long generation) => (generation * TimerCount) + timer;

    private static (int Timer, long Generation) DecodeTimerToken(long token) =>
        ((int)(token % TimerCount), token / TimerCount);

    /// <summary>Takes the processed message off the queue and receives it.</summary>
    private void EndService()
    {
        var flight = _queue.Dequeue();

        // On a shared processor, Arrive has already scheduled the service of every queued message.
        if (_sharedProcessor is null)
        {
            _causes?.Processed();
            if (_queue.Count > 0)
            {
                _simulator.After(ServiceTime, this, ServiceEnd);
            }
        }

        Receive(flight);
    }

    /// <summary>Delays a proposal while it is validated. Other messages may overtake it.</summary>
    private void ReceiveAfter(SimDuration validationTime, Flight flight) =>
        _simulator.After(validationTime, () => Receive(flight));

    private void Receive(Flight flight)
    {
        // The time left is zero when the delayed proposal returns here.
        var validationTime = _host.StartValidation(_index, flight.Message);
        if (validationTime > SimDuration.Zero)
        {
            ReceiveAfter(validationTime, flight);
            return;
        }

        if (BlocksInTransit?.TryHold(flight) == true)
        {
            return;
        }

        var message = flight.Take();
        _causes?.Received(message.Kind, _host.GetNode(message.From));
        _host.Observer?.Delivered(_simulator.Now, _index, message);
        BlocksInTransit?.EndTransit(message);
        if (!_host.IsFinished)
        {
            _protocol.Receive(message);
        }
    }
}
