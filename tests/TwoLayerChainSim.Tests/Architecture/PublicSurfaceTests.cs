using System.Reflection;

namespace TwoLayerChainSim.Tests.Architecture;

public class PublicSurfaceTests
{
    private static Type[] PublicTypes =>
    [
        .. Directory.GetFiles(AppContext.BaseDirectory, "TwoLayerChainSim.*.dll").Select(Assembly.LoadFrom)
            .Where(assembly => assembly != typeof(PublicSurfaceTests).Assembly)
            .Append(typeof(TwoLayerChain).Assembly)
            .SelectMany(assembly => assembly.GetExportedTypes()),
    ];

    [Fact]
    public void Each_public_type_is_shown_to_users_or_reached_from_one_that_is()
    {
        var unneeded = PublicSurface.FindUnneeded(PublicTypes, PublicSurface.ReadShownNames());
        var names = string.Join(", ", unneeded.Select(type => type.Name));

        Assert.True(names.Length == 0, $"make these types internal, or show them in the manual: {names}");
    }

    [Fact]
    public void A_type_that_nothing_shows_or_reaches_is_found()
    {
        var unneeded = PublicSurface.FindUnneeded(PublicTypes, shownNames: ["SchemeEntry"]).Select(type => type.Name);

        Assert.Contains("TwoLayerChain", unneeded);
        Assert.DoesNotContain("SchemeContext", unneeded);
    }
}
