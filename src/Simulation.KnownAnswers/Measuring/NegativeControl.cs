using System.Text.RegularExpressions;

namespace Simulation.KnownAnswers.Measuring;

/// <summary>A deliberately wrong model or configuration, which shows that a validation case can fail.</summary>
/// <param name="description">What is wrong, in one sentence.</param>
/// <param name="edits">
/// Replacements in the scenario's YAML. A row that builds its model in code checks
/// <see cref="Experiment.Applies"/> instead.
/// </param>
internal sealed class NegativeControl(string description, params (string Old, string New)[] edits)
{
    public string Description => description;

    /// <summary>Applies all replacements in one pass, so that two of them can swap values.</summary>
    public string Apply(string scenario) =>
        edits.Length == 0
            ? scenario
            : Regex.Replace(
                scenario,
                string.Join('|', edits.Select(edit => Regex.Escape(edit.Old))),
                match => edits.First(edit => edit.Old == match.Value).New,
                RegexOptions.None,
                Regex.InfiniteMatchTimeout
            );
}
