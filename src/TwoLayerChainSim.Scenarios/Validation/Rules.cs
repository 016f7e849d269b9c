using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Validation;

/// <summary>
/// The base of the validation rules that relate several scenario keys. A rule is skipped if one of its keys is invalid.
/// </summary>
/// <param name="scenario">The values to check, with defaults in place of invalid values.</param>
/// <param name="failed">The keys whose values are invalid.</param>
internal abstract class Rules(ResolvedScenario scenario, IReadOnlySet<string> failed, DiagnosticList diagnostics)
{
    protected ScenarioSettings Settings => scenario.Settings;

    protected DiagnosticList Diagnostics => diagnostics;

    /// <summary>Reports every broken rule.</summary>
    public abstract void Check();

    /// <summary>Reports an error for <paramref name="key"/> unless <paramref name="holds"/> is true.</summary>
    /// <param name="problem">The reason why the value is invalid.</param>
    /// <param name="allowed">A description of the valid values.</param>
    /// <param name="others">
    /// The other keys of the rule. If the user did not set <paramref name="key"/>, the error points to the first of
    /// these keys that the user did set. List the most likely cause first.
    /// </param>
    protected void Demand(bool holds, string key, string problem, string allowed, params IEnumerable<string> others)
    {
        string[] keys = [key, .. others];
        if (!holds && !HaveFailed(keys))
        {
            diagnostics.Error(scenario.FindOrigin(keys), key, $"found {GetYaml(key)} ({problem})", allowed);
        }
    }

    protected void CheckOptionalRate(string key, string meaningOfZero) =>
        Demand(Number(key) is 0 or >= 1e3, key, "too slow", $"0 bit/s {meaningOfZero}, or at least 1 kbit/s");

    protected void Warn(string key, string problem) => diagnostics.Add(CreateWarning(key, problem));

    protected ScenarioDiagnostic CreateWarning(string key, string problem) =>
        new(Severity.Warning, Origin(key), key, problem);

    /// <summary>Returns the source location of a key's value.</summary>
    protected ValueOrigin Origin(string key) => scenario[key].Origin;

    protected void Warn(string key, string problem, ValueOrigin origin) =>
        diagnostics.Add(new(Severity.Warning, origin, key, problem));

    /// <summary>Returns whether any of the keys has an invalid value.</summary>
    protected bool HaveFailed(params IEnumerable<string> keys) => failed.Overlaps(keys);

    /// <inheritdoc cref="ResolvedValue.IsSet"/>
    protected bool IsSet(string key) => scenario.IsSet(key);

    /// <summary>Returns the numeric value of a key in SI units.</summary>
    protected double Number(string key) => scenario[key].Value.Number;

    /// <summary>Returns the value of a key as YAML, for messages.</summary>
    protected string GetYaml(string key) => scenario[key].Value.Yaml;
}
