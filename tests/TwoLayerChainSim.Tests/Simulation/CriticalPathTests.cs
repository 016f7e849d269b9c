using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Engine.Causes;
using TwoLayerChainSim.Studies.Explaining;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>
/// Properties of the critical path: it sums to the delay, recording it changes no result, and slowing a step on it
/// lengthens the episode by the same time.
/// </summary>
public class CriticalPathTests
{
    private const double Slower = 1e-6;

    /// <summary>Rates do not change, so that a later start meets the same conditions.</summary>
    private static readonly string[] Steady =
        ["radio.fading=none", "radio.contention=dedicated", "network.devices-per-mec=6", "episodes=1"];

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    [InlineData("blockfl-bft")]
    [InlineData("vanilla-plain")]
    public void A_resource_that_is_slower_makes_the_episode_longer_by_its_time_on_the_path(string scheme)
    {
        const double rounding = 100e-9;
        var wrong = new List<string>();
        for (var replication = 0; replication < 3; replication++)
        {
            var scenario = SchemeRuns.Scenario([.. Steady, $"scheme={scheme}"]);
            var first = RecordedRun.Of(scenario, replication);
            var (report, path) = first.Episodes[0];
            var used = path!.Segments.GroupBy(segment => segment.Cause.Resource, segment => segment.Time.TotalSeconds)
                .OrderByDescending(times => times.Sum()).Take(5);
            foreach (var resource in used)
            {
                var slow = RecordedRun.Of(scenario, replication, new ResourceChange(resource.Key, 1 + Slower));
                var grown = (slow.Episodes[0].Report.Delay.Total - report.Delay.Total).TotalSeconds;
                var expected = resource.Sum() * Slower;
                if (Math.Abs(grown - expected) > rounding + (0.02 * expected))
                {
                    wrong.Add($"replication {replication}: {new CauseNames(first.World).Describe(resource.Key)}, "
                        + $"{resource.Sum():0.000000} s: expected {expected * 1e9:0} ns, got {grown * 1e9:0} ns");
                }
            }
        }

        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
    }

    [Fact]
    public void A_change_leaves_the_episodes_before_it_alone()
    {
        var scenario = SchemeRuns.Scenario("episodes=3");
        var first = RecordedRun.Of(scenario, 0).Episodes;
        var processors = new Cause("the processor of device {0}");

        var second =
            RecordedRun.Of(scenario, 0, new ResourceChange(processors, 1000, first[1].Report.EndedAt)).Episodes;

        Assert.Equal(first[..2].Select(episode => episode.Report), second[..2].Select(episode => episode.Report));
        Assert.True(second[2].Report.Delay.Total > first[2].Report.Delay.Total);
    }

    public static TheoryData<string, string> Cases
    {
        get
        {
            var cases = new TheoryData<string, string>();
            foreach (var scheme in SchemeRuns.AllSchemes)
            {
                cases.Add(scheme, "attacks.malfunctioning-mec-nodes=1");
                cases.Add(scheme, "network.mec-nodes=4;gmuc.shards=2");
                cases.Add(scheme, "network.mec-nodes=4;load.tasks=3");
                cases.Add(scheme, "backbone.delay-mean=0 t;backbone.delay-deviation=0 t;consensus.processing=0 t");
            }

            return cases;
        }
    }

    [Theory]
    [MemberData(nameof(Cases))]
    public void Recording_changes_nothing_and_the_segments_sum_to_the_delay(string scheme, string settings)
    {
        var scenario = SchemeRuns.Scenario([.. settings.Split(';'), $"scheme={scheme}", "episodes=3"]);
        var plain = SchemeRuns.Execute(new RunFactory(scenario, data: null).Create(0));
        var recorded = RecordedRun.Of(scenario, 0);
        Assert.Equal(plain.Reports, recorded.Episodes.Select(episode => episode.Report));
        Assert.All(recorded.Episodes, episode => Assert.Equal(episode.Report.Delay.Total, episode.Path?.Total));
        var segments = recorded.Episodes.SelectMany(episode => episode.Path!.Segments)
            .ToLookup(segment => segment.Cause.What is null);
        var (unnamed, named) = (segments[true].Sum(Seconds), segments[false].Sum(Seconds));
        Assert.True(unnamed < 0.01 * named, $"{unnamed} s without a name");
    }

    private static double Seconds(PathSegment segment) => segment.Time.TotalSeconds;
}
