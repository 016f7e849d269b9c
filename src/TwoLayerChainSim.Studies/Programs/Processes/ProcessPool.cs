namespace TwoLayerChainSim.Studies.Programs.Processes;

/// <summary>Processes of a learning program, of which any idle one can serve a request. It grows on demand.</summary>
/// <param name="isShared">True if several runs use the pool, so that its processes outlast each of them.</param>
internal sealed class ProcessPool(LearningProgram program, bool isShared)
{
    private readonly List<ProgramProcess> _idle = [];

    /// <summary>Runs a request on a process of the pool. The process is ended if the request fails.</summary>
    /// <param name="model">The model that the request needs; a process that already holds it is preferred.</param>
    public T Run<T>(float[] model, Func<ProgramProcess, T> request)
    {
        var process = Reserve(model);
        var result = program.RemoveOnFailure(process, request);
        Return(process);
        return result;
    }

    /// <summary>Reserves an idle process, or starts one. The caller returns it, or removes it if it fails.</summary>
    /// <param name="model">A process that already holds this model is preferred.</param>
    public ProgramProcess Reserve(float[]? model)
    {
        lock (_idle)
        {
            if (_idle.Count > 0)
            {
                var process = _idle.Find(candidate => candidate.LastSentParameters == model) ?? _idle[0];
                _idle.Remove(process);
                return process;
            }
        }

        return program.StartWorker();
    }

    public void Return(ProgramProcess process)
    {
        lock (_idle)
        {
            _idle.Add(process);
        }
    }

    /// <summary>Ends the processes after a run, unless other runs share them.</summary>
    public void Release()
    {
        if (!isShared)
        {
            Parallel.ForEach(_idle, program.Remove);
            _idle.Clear();
        }
    }
}
