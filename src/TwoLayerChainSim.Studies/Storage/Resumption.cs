using TwoLayerChainSim.Scenarios.Migrating;

namespace TwoLayerChainSim.Studies.Storage;

/// <summary>The rules of <c>--resume</c>, which never mixes the numbers of two builds.</summary>
internal static class Resumption
{
    /// <summary>Checks that a study can continue the work of an earlier command.</summary>
    /// <exception cref="ResultFolderException">The builds or the settings differ.</exception>
    public static void Check(EarlierStudy earlier, ResultPlan plan, string folder)
    {
        var refusal = $"--resume cannot continue {folder}";

        // The build is named before any setting, because its defaults explain differences that the user did not make.
        if (FindObstacle(earlier, folder) is { } obstacle)
        {
            throw new ResultFolderException($"{refusal}: {obstacle}; --force moves the folder aside", isBadInput: true);
        }

        earlier.RequireSame(plan.Basis, $"{refusal}, which was begun differently");
    }

    private static string? FindObstacle(EarlierStudy earlier, string folder)
    {
        if (earlier.Finished is not { } manifest)
        {
            return earlier.Build == ToolVersion.Build
                ? null
                : $"{earlier.DescribeBuild()} began it, and the numbers of this build can differ; "
                    + $"'twolayerchain collect {folder} --output DIR' writes the tables of its finished runs";
        }

        if (manifest.Status == Manifest.Interrupted)
        {
            return "it has no journal, but only the tables of an unfinished study";
        }

        return manifest.Version == ToolVersion.Text
            ? null
            : $"{earlier.DescribeBuild()} finished it, and the numbers of this build can differ; its files need no "
                + "--resume to be read";
    }
}
