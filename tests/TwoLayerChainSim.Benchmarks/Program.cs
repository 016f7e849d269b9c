using BenchmarkDotNet.Running;
using TwoLayerChainSim.Benchmarks;

if (args is ["--time-updates"])
{
    UpdateTimer.Serve();
    return;
}

BenchmarkSwitcher.FromAssembly(typeof(Program).Assembly).Run(args);
