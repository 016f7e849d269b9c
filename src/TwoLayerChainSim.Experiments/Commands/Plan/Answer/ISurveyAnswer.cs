using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The tables and the figure with which a plan shows its survey.</summary>
internal interface ISurveyAnswer
{
    ResultTable Exact { get; }

    ResultTable Rounded { get; }

    Figure? Draw();
}
