using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Model;

namespace TwoLayerChainSim.Commands.Plan.Answer.Figures;

/// <summary>The name and colour of a user's variant in the figures of its plan. Other designs get neither.</summary>
internal sealed class VariantStyle(PlanStudy study)
{
    private readonly Legend _legend = Legend.OfLastVariant(study.Scenario);
    private readonly string _scheme = study.Scenario.Settings.Scheme;

    private PlotStyle? Own => _legend.IsOwn(_scheme) ? _legend.Style(_scheme) : null;

    /// <summary>Returns the label of something that was measured for the planned design.</summary>
    public string Name(string label) => Own is { } own ? $"{own.Label}: {label}" : label;

    /// <summary>Marks the curve that stands for the planned design.</summary>
    public Curve Mark(Curve curve) => Own is { } own
        ? curve with { Style = curve.Style with { Label = Name(curve.Style.Label), Color = own.Color } }
        : curve;

    public Figure AddToTitle(Figure figure) =>
        Own is { } own ? figure with { Title = $"{figure.Title} ({own.Label})" } : figure;
}
