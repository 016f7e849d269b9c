using TwoLayerChainSim.Model.Schemes.Episodes.Tallies;

namespace TwoLayerChainSim.Commands.Run.Answer;

/// <summary>The figure of each device's frequency and pay against its work, which decides both in the game.</summary>
internal static class WorkFigure
{
    private const string Id = "work";

    private static readonly FigureAxis Work = new("work", "Work per episode", "Gcycles") { Includes = [0] };

    /// <summary>Draws the figure; none if no device worked.</summary>
    public static IEnumerable<Figure> Draw(IEnumerable<DeviceTotals> devices, bool hasContract)
    {
        DeviceTotals[] workers = [.. devices.Where(device => device.Episodes > 0)];
        if (workers.Length == 0)
        {
            yield break;
        }

        Figure[] panels =
        [
            DrawPanel("(a) Training", new("frequency", "Frequency", "GHz"), workers, one => one.TrainingHz / 1e9),
            DrawPanel("(b) Pay", new("payment", "Tokens per episode", Unit: "1"), workers, one => one.Pay),
        ];
        var floor = hasContract ? " No device trains more slowly than its item of the contract demands." : "";
        yield return panels[0] with
        {
            Title = "Frequency and pay by a device's work",
            Description = $"Each marker is one of {workers.Length} devices of replication 0, averaged over the "
                + "episodes in which it took part. Work is its training and expected consensus work, in billions of "
                + $"processor cycles. The markers of equal devices coincide.{floor}",
            Curves = [.. panels[0].Curves.Select(curve => curve with { Points = [] })],
            Subplots = [.. panels],
            HasSummaryTable = false,
        };
    }

    private static Figure DrawPanel(
        string title, FigureAxis axis, DeviceTotals[] workers, Func<DeviceTotals, double> getSum)
    {
        Curve DrawGroup(string name, int color, bool isMalicious)
        {
            var markers = workers.Where(one => one.IsMalicious == isMalicious)
                .Select(one => (one.Cycles / 1e9 / one.Episodes, getSum(one) / one.Episodes));
            return CurveChart.Curve(name, color, CurveLine.Dotted, markers.Distinct().Order()) with { HasLine = false };
        }

        return CurveChart.Create(
            Id, title, string.Empty, Work, axis with { Includes = [0] },
            DrawGroup("Honest", color: 0, isMalicious: false), DrawGroup("Malicious", color: 1, isMalicious: true));
    }
}
