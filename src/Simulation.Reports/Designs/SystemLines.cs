using Simulation.Reports.Documents;
using Simulation.Results.Running;

namespace Simulation.Reports.Designs;

/// <summary>Describes the components and workloads that were built. Every command's setup has these lines.</summary>
internal static class SystemLines
{
    private const int ComponentsMax = 5;
    private const int WorkloadsMax = 3;

    /// <summary>The length of the ten lines that all components share on the first screen, at 80 columns.</summary>
    private const int LengthMax = 650;

    /// <summary>Returns the setup of a command that derives its own runs from the designs.</summary>
    public static Section Of(IReadOnlyList<BuiltDesign> designs)
    {
        LabelledLines Lines(bool isFull) =>
            new([
                .. LabelledLine.Under("System", Components(designs, isFull)),
                .. LabelledLine.Under("Load", Workloads(designs, isFull)),
            ]);
        return new(
            "Setup",
            [
                Lines(isFull: false) with
                {
                    In = Formats.Terminal,
                },
                Lines(isFull: true) with
                {
                    In = Formats.Files,
                },
            ]
        )
        {
            TitleIn = Formats.Files,
        };
    }

    /// <summary>Returns a line for each component, in the order of a request.</summary>
    public static IEnumerable<string> Components(IReadOnlyList<BuiltDesign> designs, bool isFull)
    {
        Member[] components = MembersOf(designs, areClients: false);
        int shown = isFull || components.Length == ComponentsMax + 1 ? components.Length : ComponentsMax;
        foreach (Member component in components.Take(shown))
        {
            string title = string.Join(
                " or ",
                component.Designs.Select(one => one.Member.Title).Distinct(StringComparer.Ordinal)
            );
            string? where = BuiltDesign.NameOf(
                [.. component.Designs.Select(one => one.Cell)],
                [.. designs.Select(one => one.Cell)]
            );
            string scope = component.Designs.Length == designs.Count ? "" : $" [{where ?? "some designs"}]";
            yield return $"{component.Name}{scope}: "
                + component.Describe(title, isFull, LengthMax / Math.Min(shown, components.Length));
        }

        if (components.Length > shown)
        {
            yield return "and " + Prose.List(components.Skip(shown).Select(one => one.Name), ComponentsMax);
        }
    }

    /// <summary>Returns a line for each workload. Workloads with the same facts share one.</summary>
    public static IEnumerable<string> Workloads(IReadOnlyList<BuiltDesign> designs, bool isFull)
    {
        IGrouping<string, string>[] alike =
        [
            .. MembersOf(designs, areClients: true)
                .GroupBy(one => one.Describe("", isFull, LengthMax), one => one.Name, StringComparer.Ordinal),
        ];
        return alike
            .Where(same => same.Key.Length > 0)
            .Take(isFull ? int.MaxValue : WorkloadsMax)
            .Select(same =>
                alike is [_] && same.Count() == 1 ? same.Key : $"{Prose.List(same, WorkloadsMax)}: {same.Key}"
            );
    }

    /// <summary>Returns the facts of one member of one design.</summary>
    public static string Describe(TopologyMember member) =>
        MemberFacts.Describe(
            member.Title,
            [([], member.Facts.Where(one => !one.Fact.IsDetail))],
            isFull: true,
            LengthMax
        );

    private static Member[] MembersOf(IReadOnlyList<BuiltDesign> designs, bool areClients) =>
        [
            .. designs
                .SelectMany(design => design.Members, (design, member) => (design.Cell, Member: member))
                .Where(one => one.Member.Role == MemberRole.Clients == areClients)
                .GroupBy(
                    one => one.Member.Name,
                    (name, same) => new Member(name, [.. same]),
                    StringComparer.Ordinal
                ),
        ];

    /// <summary>A component or workload in each design that has it.</summary>
    private sealed record Member(
        string Name,
        (IReadOnlyList<CellValue> Cell, TopologyMember Member)[] Designs
    )
    {
        public string Describe(string title, bool isFull, int lengthMax) =>
            MemberFacts.Describe(
                title,
                [.. Designs.Select(one => (one.Cell, one.Member.Facts.AsEnumerable()))],
                isFull,
                lengthMax
            );
    }
}
