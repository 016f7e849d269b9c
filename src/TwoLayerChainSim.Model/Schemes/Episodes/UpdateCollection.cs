using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// Devices train and bring their updates to the MEC nodes at which they begin; from there each update may go on to a server. A
/// device is no process here but a number in the tokens of events: there may be a million.
/// </summary>
public sealed class UpdateCollection : IEventHandler
{
    /// <summary>Fewer are not worth a second thread.</summary>
    private const int FewDevices = 1000;

    private readonly SimulatedWorld _world;
    private readonly Episode _episode;
    private readonly int? _server;
    private readonly LocalUpdate?[] _updates;
    private readonly Dictionary<int, Arrivals> _arrivals = [];
    private readonly ImmutableArray<CellUploads> _cells = [];

    /// <summary>Begins now.</summary>
    internal UpdateCollection(SimulatedWorld world, Episode episode, bool uplinksAreIdle, int? server)
    {
        (_world, _episode, _server, _updates) = (world, episode, server, [.. episode.Work.Updates]);
        foreach (var update in _updates)
        {
            var destination = server ?? world.CellOf(update!.Device);
            if (!_arrivals.TryGetValue(destination, out var arrivals))
            {
                _arrivals.Add(destination, arrivals = new(new(world.Simulator), []));
            }

            arrivals.Ends.Expect();
        }

        if (uplinksAreIdle && world.HasCellsApart)
        {
            _cells = BeginApart();
        }
        else
        {
            Begin();
        }
    }

    private enum Step
    {
        Trained,
        Uploaded,
        UploadedApart,
        AtServer,
    }

    /// <summary>Awaits the updates that go to a MEC node until no more can come.</summary>
    /// <returns>Those that came, at a server as they were forwarded and in order of arrival, else in order of devices.</returns>
    public async Task<IReadOnlyList<LocalUpdate>> At(int mecNode)
    {
        if (!_arrivals.TryGetValue(mecNode, out var arrivals))
        {
            return [];
        }

        await arrivals.Ends.End();
        if (_server is null)
        {
            arrivals.Indices.Sort();
        }

        return [.. arrivals.Indices.Select(index => _updates[index]!)];
    }

    /// <inheritdoc/>
    void IEventHandler.Handle(long token)
    {
        var (step, index, cell) = ((Step)(token >> 56), (int)(token & int.MaxValue), (int)(token >> 32) & 0xFFFFFF);
        switch (step)
        {
            case Step.Trained:
                Trained(index, cell);
                break;
            case Step.Uploaded when _world.CellOf(_updates[index]!.Device) != cell:
                _world.Simulator.Spawn(() => Carry(index, cell));
                break;
            case Step.Uploaded:
                Arrived(index, _updates[index]!.Device, cell);
                break;
            case Step.UploadedApart:
                UploadedApart(cell);
                break;
            default:
                ArrivedAtServer(index, cell);
                break;
        }
    }

    private static long Token(Step step, int index, int cell) => ((long)step << 56) | ((long)cell << 32) | (long)index;

    private void Begin()
    {
        for (var i = 0; i < _updates.Length; i++)
        {
            var device = _updates[i]!.Device;
            var (time, cause) = _episode.BeginTraining(device);
            _world.Simulator.After(time, cause, this, Token(Step.Trained, i, _world.CellOf(device)));
        }
    }

    private void Trained(int index, int cell)
    {
        var device = _updates[index]!.Device;
        _episode.EndTraining(device, _world.Simulator.Now);
        if (_episode.Handovers.Sends(device))
        {
            _episode.Upload(device, _episode.UpdateBits, this, Token(Step.Uploaded, index, cell));
        }
        else
        {
            End(index, cell, isLost: true);
        }
    }

    /// <summary>The device is in another cell now, from where its update goes to the MEC node at which it began.</summary>
    private async Task Carry(int index, int cell)
    {
        var device = _updates[index]!.Device;
        await _world.Simulator.Because(
            EpisodeCauses.Moved(device), _episode.SendBetweenMecNodes(_world.CellOf(device), cell, _episode.UpdateBits));
        Arrived(index, device, cell);
    }

    /// <summary>Nothing connects the cells until an update has reached its MEC node, so each is a run of its own.</summary>
    private ImmutableArray<CellUploads> BeginApart()
    {
        var devices = new Uploader[_updates.Length];
        for (var i = 0; i < devices.Length; i++)
        {
            var device = _updates[i]!.Device;
            var (time, _) = _episode.BeginTraining(device);
            _episode.EndTraining(device, _world.Simulator.Now + time);
            devices[i] = new(i, device, time, _episode.Handovers.Sends(device));
            _episode.Traffic.UplinkBits += devices[i].Sends ? _episode.UpdateBits : 0;
        }

        ImmutableArray<CellUploads> cells = [.. devices.GroupBy(device => _world.CellOf(device.Device))
            .Select(cell => new CellUploads(_world, cell.Key, [.. cell], _episode.UpdateBits))];
        _world.Simulator.RunApart(
            cells.Length, (cell, simulator) => cells[cell].Begin(simulator), devices.Length < FewDevices ? 1 : _world.Threads);
        for (var i = 0; i < cells.Length; i++)
        {
            AwaitNext(cells[i], i);
        }

        return cells;
    }

    private void AwaitNext(CellUploads uploads, int place)
    {
        if (uploads.NextAt is { } next)
        {
            _world.Simulator.After(next - _world.Simulator.Now, this, Token(Step.UploadedApart, 0, place));
        }
    }

    private void UploadedApart(int place)
    {
        var uploads = _cells[place];
        while (uploads.NextAt == _world.Simulator.Now)
        {
            var device = uploads.Take();
            if (device.Sends)
            {
                Arrived(device.Index, device.Device, uploads.Cell);
            }
            else
            {
                End(device.Index, uploads.Cell, isLost: true);
            }
        }

        AwaitNext(uploads, place);
    }

    private void Arrived(int index, int device, int cell)
    {
        _episode.Arrivals.Add(device);
        _episode.Clock.Finish(Stage.Upload);
        if (_server is not { } server)
        {
            End(index, cell, isLost: false);
        }
        else if (server == cell)
        {
            ArrivedAtServer(index, cell);
        }
        else
        {
            _updates[index] = _episode.Forwarding[cell].Forward(_updates[index]!);
            _episode.SendBetweenMecNodes(cell, server, _episode.UpdateBits, this, Token(Step.AtServer, index, cell));
        }
    }

    private void ArrivedAtServer(int index, int cell)
    {
        _episode.Clock.Finish(Stage.CrossChain);
        End(index, cell, isLost: _updates[index] is null);
    }

    private void End(int index, int cell, bool isLost)
    {
        var arrivals = _arrivals[_server ?? cell];
        if (!isLost)
        {
            arrivals.Indices.Add(index);
        }

        arrivals.Ends.Handle();
    }

    /// <summary>What comes to a MEC node.</summary>
    /// <param name="Ends">Counts the devices for which all is done.</param>
    /// <param name="Indices">Which updates have come.</param>
    private sealed record Arrivals(Countdown Ends, List<int> Indices);
}

/// <summary>How an episode begins to collect.</summary>
public static class UpdateCollections
{
    /// <summary>
    /// Lets the devices train and bring the <see cref="Episode.ComputeUpdates">computed</see> updates to the MEC nodes at which they begin.
    /// </summary>
    /// <param name="isQuiet">False where something else may be on the uplinks meanwhile.</param>
    /// <param name="server">A MEC node to which each update is forwarded; null for none.</param>
    public static UpdateCollection Collect(this Episode episode, bool isQuiet = true, int? server = null) =>
        new(episode.World, episode, isQuiet, server);
}
