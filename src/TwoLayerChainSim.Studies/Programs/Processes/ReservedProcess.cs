namespace TwoLayerChainSim.Studies.Programs.Processes;

/// <summary>The process in which a program's rules keep their state during one run. It starts on first use.</summary>
/// <param name="run">A number that is unique to this run.</param>
/// <param name="log">Receives what the rules print; null to drop it.</param>
internal sealed class ReservedProcess(LearningProgram program, int run, RuleLog? log)
{
    private readonly Lock _gate = new();
    private readonly ProcessPool _pool = program.OpenPool();
    private ProgramProcess? _process;

    public int Run => run;

    public T Request<T>(Func<ProgramProcess, T> request)
    {
        lock (_gate)
        {
            _process ??= _pool.Reserve(model: null);
            _process.Log = log;
            try
            {
                return request(_process);
            }
            catch
            {
                // End the failed process, so that no other run gets it.
                program.Remove(_process);
                _process = null;
                throw;
            }
        }
    }

    public void Release()
    {
        if (_process is { } process)
        {
            _pool.Return(process);
        }

        _pool.Release();
    }
}
