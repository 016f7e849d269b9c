#:package TwoLayerChainSim@0.12.*
#:property PublishAot=false
using SimSharp;
using TwoLayerChainSim;
using TwoLayerChainSim.Model.Schemes;

// dotnet run my-process.cs -- run --set attacks.malfunctioning-mec-nodes=0
return await TwoLayerChain.RunAsync(args, new SimSharpProcess("maintenance", Maintenance));

// Every MEC node needs regular service, and there is one crew for all of them.
static IEnumerable<Event> Maintenance(Simulation env, SimulatedWorld world)
{
    var crew = new Resource(env, capacity: 1);
    var nodes = Enumerable.Range(0, world.Options.MecNodes);
    yield return new AllOf(env, nodes.Select(mec => env.Process(Service(env, world, crew, mec))).ToList());
}

static IEnumerable<Event> Service(Simulation env, SimulatedWorld world, Resource crew, int mec)
{
    while (true)
    {
        yield return env.Timeout(TimeSpan.FromSeconds(10));      // the node works until its service is due
        using var request = crew.Request();
        yield return request;                                    // it goes on working until the crew is free
        using (world.TakeDown(mec))                              // its devices move to other cells
        {
            yield return env.Timeout(TimeSpan.FromSeconds(30));
        }
    }
}
