using System.IO.Enumeration;
using Simulation.Experiments.Invocation;
using Simulation.Reports;

namespace Simulation.Experiments.Surveys;

/// <summary>Selects the faults of a survey by their ids. In a pattern, <c>*</c> matches any text.</summary>
/// <param name="Only">The patterns of <c>--fault</c>. If empty, every fault is selected.</param>
/// <param name="Skip">The patterns of <c>--skip</c>.</param>
internal sealed record FaultFilter(IReadOnlyList<string> Only, IReadOnlyList<string> Skip)
{
    private const int IdsListed = 12;

    private const string SkeletonAdvice =
        "\nThe scenario is a skeleton from manifests, so its survey simulates nothing and has only NAME:down faults. "
        + "To simulate another fault with placeholder times, use 'simlab run FILE --fault ID', "
        + "such as NAME:primary-down. To survey all faults, import traces too.";

    /// <summary>Returns the error for an id or pattern that matches none of the known ids.</summary>
    /// <param name="advice">The text that follows the known ids.</param>
    public static CommandFailure NoMatch(
        string option,
        string pattern,
        IReadOnlyList<string> known,
        string advice = ""
    ) =>
        new(
            ExitCode.WrongCommand,
            $"{option} '{pattern}' matches no fault of the survey; "
                + (
                    Likeness.Nearest(pattern, known) is { } nearest ? $"did you mean {nearest}?"
                    : known.Count == 0 ? "the scenario has nothing that can fail"
                    : $"use {string.Join(", ", known.Take(IdsListed))}"
                        + (known.Count > IdsListed ? " or another id from 'simlab survey --list'" : "")
                )
                + advice
        );

    /// <summary>Returns whether a fault is selected.</summary>
    /// <remarks>
    /// A pattern of <c>--skip</c> applies to aliases only if it matches no id, so that an alias cannot weaken a gate.
    /// </remarks>
    public bool Includes(SingleFault fault, IReadOnlyList<SingleFault> all) =>
        (Only.Count == 0 || Only.Any(pattern => Selects(pattern, fault)))
        && !Skip.Any(pattern =>
            Matches(pattern, fault.Id)
            || (Selects(pattern, fault) && !all.Any(one => Matches(pattern, one.Id)))
        );

    /// <summary>Checks that each pattern matches a fault, so that a typo cannot make a gate pass.</summary>
    /// <param name="isSkeleton">Whether the faults are those of a skeleton, which has fewer.</param>
    /// <exception cref="CommandFailure">A pattern matches nothing, or no fault is selected.</exception>
    public void Check(IReadOnlyList<SingleFault> faults, bool isSkeleton = false)
    {
        string[] ids = [.. faults.Select(fault => fault.Id).Distinct(StringComparer.Ordinal)];
        foreach (
            (string option, IReadOnlyList<string> patterns) in new[] { ("--fault", Only), ("--skip", Skip) }
        )
        {
            if (
                patterns.FirstOrDefault(pattern => !faults.Any(fault => Selects(pattern, fault))) is
                { } unmatched
            )
            {
                throw NoMatch(option, unmatched, ids, isSkeleton ? SkeletonAdvice : "");
            }
        }

        if (!faults.Any(fault => Includes(fault, faults)))
        {
            throw ids.Length == 0
                ? new CommandFailure(ExitCode.WrongInput, "the scenario has nothing that can fail")
                : new CommandFailure(ExitCode.WrongCommand, "--skip leaves no fault to try");
        }
    }

    private static bool Selects(string pattern, SingleFault fault) =>
        fault.Aliases.Prepend(fault.Id).Any(id => Matches(pattern, id));

    private static bool Matches(string pattern, string id) =>
        FileSystemName.MatchesSimpleExpression(pattern, id, ignoreCase: false);
}
