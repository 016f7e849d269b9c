using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The validation of an <see cref="OperatorQuestion"/> against the rest of its scenario.</summary>
internal static class OperatorRules
{
    public const int MaxSites = 1000;

    /// <param name="sites">The number of sites to plan for; 0 if nothing determines it.</param>
    /// <exception cref="InputException">The question is incomplete or contradicts the scenario.</exception>
    public static void Validate(ResolvedScenario scenario, int sites)
    {
        ScenarioDiagnostic[] errors =
        [
            .. from problem in ListProblems(scenario, sites)
               let origin = scenario.IsSet(problem.Key) ? scenario[problem.Key].Origin : new ValueOrigin("plan")
               select new ScenarioDiagnostic(Severity.Error, origin, problem.Key, problem.Text),
        ];
        if (errors.Length > 0)
        {
            throw new InputException(errors);
        }
    }

    private static IEnumerable<(string Key, string Text)> ListProblems(ResolvedScenario scenario, int sites)
    {
        var plan = scenario.Settings.Plan;
        if (sites == 0)
        {
            yield return ("plan.sites", $"is missing; {AdviseOnSites(plan)}");
        }

        if (!AsksOnlyForShards(scenario) && plan.Deadline == SimDuration.Zero)
        {
            yield return ("plan.deadline", "is missing; say how long an episode may take, such as --deadline 10s. "
                + "Without it, plan only compares numbers of shards of two-layer or FLchain");
        }

        if (sites > MaxSites)
        {
            yield return ("plan.sites", $"the file has {sites} sites, and at most {MaxSites} are allowed; "
                + "choose a number, such as --sites 120");
        }

        if (FindProblemOfDevices(scenario, sites) is { } ofDevices)
        {
            yield return ("plan.devices", ofDevices);
        }

        if (sites > 0 && plan.Outages > 0 && sites < ShardAxis.CountFewestMembers(scenario))
        {
            var survived = Enumerable.Range(0, sites)
                .LastOrDefault(down => ShardAxis.CountFewestMembers(scenario, down) <= sites);
            var limit = sites < PlanSettings.MinSites
                ? $"fewer than {PlanSettings.MinSites} sites tolerate no faulty one; leave --outages out"
                : $"a chain of {sites} sites survives at most {survived} outages";
            yield return ("plan.outages", $"found {plan.Outages}; {limit}");
        }

        if (sites > 0 && plan.ByzantineMecNodes > sites)
        {
            yield return (CompromisedSites.Key, $"found {plan.ByzantineMecNodes}; allowed: at most the {sites} sites");
        }

        var variesSize = PlanStudy.IsVaried(scenario, Flag.Sites.Key) || PlanStudy.IsVaried(scenario, Flag.Devices.Key);
        if (variesSize && !PlanAssumptions.SeeksSites(scenario))
        {
            yield return ("plan.vary",
                "plan.devices fixes the sites and their devices; to vary them, ask with plan.targets instead");
        }
    }

    private static string AdviseOnSites(PlanSettings plan)
    {
        if (plan.Devices == 0 || plan.Deadline > SimDuration.Zero)
        {
            return "give the number of sites, such as --sites 120, or --network FILE";
        }

        var command = $"twolayerchain plan --devices {plan.Devices}";
        return $"for the fewest sites, run '{command} --deadline 1min'; for the shards of your own sites, run "
            + $"'{command} --sites {Math.Min(plan.Devices, Math.Clamp(plan.Devices / 50, 20, MaxSites))}', or give "
            + "--network FILE";
    }

    private static bool AsksOnlyForShards(ResolvedScenario scenario)
    {
        var variesOnlyShards =
            PlanStudy.ParseAxes(scenario) is [] or [{ Keys: ["gmuc.shards"] or ["gmuc.shards", "gmuc.chains"] }];
        return variesOnlyShards
            && new PlanDesign(scenario).HasShards
            && scenario.Settings.Plan.Targets.All(PlanTarget.IsCaptureLimit);
    }

    private static string? FindProblemOfDevices(ResolvedScenario scenario, int sites)
    {
        var devices = scenario.Settings.Plan.Devices;
        var listed = scenario.Settings.World.DeviceList?.Devices.Length;
        if (devices == 0 || listed == devices)
        {
            return null;
        }

        if (listed is not null)
        {
            return $"found {devices}, but network.device-file lists {listed}; leave --devices out";
        }

        return devices < sites ? $"found {devices}; each of the {sites} sites needs a device" : null;
    }
}
