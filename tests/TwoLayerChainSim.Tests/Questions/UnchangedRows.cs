using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The rows of one design or study in metrics.csv that an input did not change.</summary>
/// <param name="Column">The column that selects them: scheme or study.</param>
/// <param name="ActsElsewhere">True if the input changed other rows of the same command.</param>
internal sealed record UnchangedRows(
    QuestionInput Input, string Column, IGrouping<string, Dictionary<string, string>> Rows, bool ActsElsewhere)
{
    /// <summary>Null for the rows of a study.</summary>
    public SchemeEntry? Design => Column == "scheme" ? SchemeCatalog.Find(DesignNames.GetScheme(Rows.Key)) : null;

    public bool Trains => Rows.Any(IsAccuracy);

    /// <summary>True if no run in which the input could act used an update.</summary>
    public bool DecidesNothing => Rows.GroupBy(row => row["run_id"])
        .Where(run => !Input.NeedsTraining || run.Any(IsAccuracy))
        .All(run => run.Where(row => row["metric"] == "updates_aggregated").All(row => row["value"] == "0"));

    public static UnchangedRows[] Find(QuestionInput input, CommandReply with, CommandReply without)
    {
        var (after, before) = (with.ReadRows("metrics.csv"), without.ReadRows("metrics.csv"));
        var actsElsewhere = !Format(after).SequenceEqual(Format(before));
        return
        [
            .. from column in new[] { "scheme", "study" }
               where after[0].ContainsKey(column)
               from rows in after.GroupBy(row => row[column])
               where Format(rows).SequenceEqual(Format(before.Where(row => row.GetValueOrDefault(column) == rows.Key)))
               select new UnchangedRows(input, column, rows, actsElsewhere),
        ];
    }

    public bool AreOf(params string[] designs) => Rows.All(row => designs.Contains(row["scheme"]));

    /// <summary>Returns whether a sentence covers these rows. Beside changed ones, it must name them.</summary>
    public bool IsCoveredBy(string sentence) => !ActsElsewhere || Design is null
        || new[] { Design.Name, SchemeStyle.Get(Rows.Key).Label }.Any(sentence.Contains);

    public override string ToString() => $"{Column} {Rows.Key}";

    private static bool IsAccuracy(Dictionary<string, string> row) => row["metric"] == "accuracy" && row["value"] != "";

    /// <remarks>
    /// The id of a run is a hash of all its settings, so it always changes. A count that appears with the value 0 is
    /// no change either.
    /// </remarks>
    private static IEnumerable<string> Format(IEnumerable<Dictionary<string, string>> rows) =>
        from row in rows
        where row["value"] != "0"
        select string.Join(',', row.Where(cell => cell.Key != "run_id").Select(cell => cell.Value));
}
