using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Stress.Limits;

namespace TwoLayerChainSim.Commands.Stress.Answer;

/// <summary>The opening of the answer of <c>stress</c> if the user has an attack: how many devices it needs.</summary>
internal sealed class OwnAttackAnswer(LimitDecision decision, Legend legend)
{
    public const string Id = "own-attack";

    private const int MaxNames = 3;

    /// <summary>The share of rejected updates from which an attack does little more than send none.</summary>
    private const double NearlyAll = 0.9;

    private readonly DesignLimits[] _designs =
        [.. decision.Designs.Eligible.Where(design => design.OwnAttack is { Own.IsUnknown: false })];

    /// <summary>Puts the user's attack first. The answer about all attacks becomes a section.</summary>
    public StudyAnswer Lead(StudyAnswer general)
    {
        if (decision.Designs.All.All(design => design.OwnAttack is null))
        {
            return general;
        }

        var section = new StudyAnswer(general.Verdict, general.Table)
        {
            Question = "Which design takes the most attackers of any kind?",
            Explanation = general.Explanation,
            FigureId = general.FigureId,
        };
        var tables = new LimitTables(decision, legend);
        string[] conditions = _designs.Length == 0 ? [] : [.. ListIdentities()];
        return general with
        {
            Verdict = _designs.Length == 0
                ? "The effect of your attack could not be measured."
                : string.Join(' ', [.. ListLimits(), .. ListComparisons()]),
            Table = tables.OfOwnAttack,
            BriefTable = tables.BuildBriefOfOwnAttack(conditions),
            Explanation = [.. conditions, .. ListRejections(), .. ListWeakerPoints()],
            FigureId = _designs.Length == 0 ? general.FigureId : Id,
            Sections = [section, .. general.Sections],
        };
    }

    private string Name(IEnumerable<DesignLimits> designs, string conjunction = "and") =>
        Phrases.Join(designs.Select(design => legend.Label(design.Id)), conjunction);

    private IEnumerable<string> ListLimits()
    {
        var broken = _designs.Where(design => design.OwnAttack!.Own.Count is not null)
            .OrderBy(design => design.OwnAttack!.Own.Count)
            .GroupBy(design => LimitTables.FormatRange(design.OwnAttack!.Own))
            .ToArray();
        foreach (var (index, same) in broken.Index())
        {
            var names = Phrases.JoinFirst(same.Select(design => legend.Label(design.Id)));
            yield return index == 0
                ? $"Your attack needs {Phrases.AddNoun(same.Key, "malicious device")} to break {names}."
                : $"It needs {same.Key} to break {names}.";
        }

        DesignLimits[] held = [.. _designs.Where(design => design.OwnAttack!.Own.Count is null)];
        if (held.Length > 0)
        {
            var most = LimitAnswer.CountAttackers(held.Select(one => one.OwnAttack!.Own.MostTried), areSites: false);
            var names = held.Length > MaxNames ? $"{held.Length} designs" : Name(held, "or");
            yield return $"{(broken.Length > 0 ? "It" : "Your attack")} does not break {names} with up to {most}.";
        }
    }

    /// <summary>Says that the counts are of devices with several identities, if they are.</summary>
    private IEnumerable<string> ListIdentities()
    {
        var question = _designs[0].OwnAttack!.Own.Question;
        var identities = question.Plan(question.FirstTrial).Scenario.Settings.World.Attacks.SybilIdentities;
        return identities > 1 ? [$"An attacker has up to {identities} identities."] : [];
    }

    private IEnumerable<string> ListComparisons()
    {
        DesignLimits[] known = [.. _designs.Where(design => !design.OwnAttack!.BuiltIn.IsUnknown)];
        DesignLimits[] weaker = [.. known.Where(design => design.OwnAttack!.NeedsMoreThanBuiltIn)];
        DesignLimits[] stronger = [.. known.Where(design => design.OwnAttack!.NeedsFewerThanBuiltIn)];
        string Locate(DesignLimits[] some) => some.Length == _designs.Length ? "" : $" against {Name(some)}";
        if (weaker.Length > 0)
        {
            yield return $"A built-in attack needs fewer{Locate(weaker)}.";
        }

        if (stronger.Length > 0)
        {
            yield return $"Every built-in attack needs more{Locate(stronger)}.";
        }

        if (weaker.Length == 0 && stronger.Length < known.Length)
        {
            yield return "No built-in attack needs fewer.";
        }
    }

    /// <summary>Names the designs that reject the attack, where its harm comes from the missing data.</summary>
    private IEnumerable<string> ListRejections()
    {
        static double GetKeptOut(DesignLimits design) =>
            design.OwnAttack!.Own.Decisive?.Runs.Average(run => run.KeptOut) ?? 0;
        DesignLimits[] rejecting = [.. _designs.Where(design => GetKeptOut(design) >= NearlyAll)];
        if (rejecting.Length > 0)
        {
            var percent = Phrases.FormatRange(rejecting.Select(design => 100 * GetKeptOut(design)), format: "0");
            yield return $"In {Name(rejecting)}, {percent} % of its updates are rejected, "
                + "so the model mainly lacks the attackers' data.";
        }
    }

    /// <summary>Names the designs whose ledger falls to fewer devices than the table shows.</summary>
    private IEnumerable<string> ListWeakerPoints() =>
        from design in _designs
        let weakest = design.Find(ofSites: false)
        where weakest is { Question.IsOfModel: false, Count: not null, IsUnknown: false }
        select $"With {LimitTables.NameAttack(weakest)}, {Phrases.Count([weakest.Count!.Value], "device")} can break "
            + $"a local chain of {legend.Label(design.Id)}.";
}
