using System.Reflection;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Tests.Architecture;

/// <summary>A program that was compiled against a release keeps running without being compiled again.</summary>
public class BinaryCompatibilityTests
{
    private const BindingFlags DeclaredOrInherited = BindingFlags.Public | BindingFlags.NonPublic
        | BindingFlags.Instance | BindingFlags.Static | BindingFlags.FlattenHierarchy;

    /// <summary>The build guards PublicAPI.Shipped.txt, but a *REMOVED* line would switch that guard off.</summary>
    [Fact]
    public void No_public_member_is_listed_as_removed()
    {
        var lists = Directory.GetDirectories(Path.Combine(SourceTree.Root, "src"))
            .SelectMany(project => Directory.GetFiles(project, "PublicAPI.*.txt"))
            .ToArray();

        Assert.NotEmpty(lists);
        Assert.DoesNotContain(
            lists.SelectMany(File.ReadLines), line => line.Contains("*REMOVED*", StringComparison.Ordinal));
    }

    /// <summary>
    /// The list has the members of the first release that later moved to a base type or got another signature. The
    /// runtime binds a call by name, parameter types and return type, in the named type and its base classes.
    /// </summary>
    [Fact]
    public void Members_that_moved_since_the_first_release_still_bind()
    {
        var list = Path.Combine(SourceTree.Root, "tests/TwoLayerChainSim.Tests/Architecture/Data/moved-members.txt");
        var members = File.ReadAllLines(list);

        Assert.NotEmpty(members);
        Assert.All(members, member =>
        {
            var typeAndSignature = member.Split(": ");
            var type = typeof(IScheme).Assembly.GetType(typeAndSignature[0])
                ?? typeof(Simulator).Assembly.GetType(typeAndSignature[0], throwOnError: true)!;
            Assert.Contains(typeAndSignature[1], type.GetMembers(DeclaredOrInherited).Select(Describe));
        });

        static string Describe(MemberInfo member) => member.ToString()!;
    }

    [Fact]
    [Obsolete("Uses the signatures of the first release.")]
    public void Former_overloads_give_the_same_values_and_do_not_make_calls_ambiguous()
    {
        var delay = new DelayLaw(new NormalDistribution(5, 0), SimDuration.FromMilliseconds(1));
        var link = new BackboneLink(0, 1, 1e6, delay);

        var (_, _, _, current) = link;
        var former = new object?[4];
        typeof(BackboneLink).GetMethods()
            .Single(method => method.Name == "Deconstruct" && method.IsDefined(typeof(ObsoleteAttribute)))
            .Invoke(link, former);

        Assert.Equal(0.005, Assert.IsType<DelayDistribution>(current).MeanSeconds, 12);
        Assert.Equal([0, 1, 1e6, delay], former);
    }
}
