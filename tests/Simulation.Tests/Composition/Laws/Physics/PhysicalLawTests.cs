using System.Text.RegularExpressions;
using Simulation.Testing;

namespace Simulation.Tests.Composition.Laws.Physics;

/// <summary>Checks each physical law on every protocol, product, broker and front, in four surroundings.</summary>
public sealed class PhysicalLawTests
{
    private static readonly string[][] Exceptions =
    [
        .. File.ReadLines(Repository.PathOf("tests", "data", "physical-law-exceptions.tsv"))
            .Skip(1)
            .Select(line => line.Split('\t')),
    ];

    public static TheoryData<PhysicalLaw, string, Surroundings> All => [.. Cells];

    /// <summary>Each law on each generic protocol, with the surroundings in rotation.</summary>
    public static TheoryData<PhysicalLaw, string, Surroundings> Sample =>
        [
            .. from law in Enum.GetValues<PhysicalLaw>()
            from protocol in Subject.Protocols.Index()
            let turn = ((int)law + protocol.Index) % Enum.GetValues<Surroundings>().Length
            select (law, protocol.Item.Name, (Surroundings)turn),
        ];

    private static IEnumerable<(PhysicalLaw Law, string Subject, Surroundings Surroundings)> Cells =>
        from law in Enum.GetValues<PhysicalLaw>()
        from subject in Subject.All
        where PhysicalLaws.Covers(law, subject)
        from surroundings in Enum.GetValues<Surroundings>()
        select (law, subject.Name, surroundings);

    [SlowTheory]
    [MemberData(nameof(All))]
    public void A_law_holds_apart_from_its_listed_exceptions(
        PhysicalLaw law,
        string subject,
        Surroundings surroundings
    ) => Check(law, subject, surroundings);

    [SlowTheory]
    [LandingSample]
    [MemberData(nameof(Sample))]
    public void A_law_holds_for_each_protocol(PhysicalLaw law, string subject, Surroundings surroundings) =>
        Check(law, subject, surroundings);

    [Fact]
    public void Each_exception_names_a_tested_cell_and_gives_a_reason() => Assert.All(Exceptions, row =>
        {
            Assert.Contains(Cells, cell => Matches(row, cell.Law, cell.Subject, cell.Surroundings));
            Assert.NotEmpty(row[4]);
        });

    private static void Check(PhysicalLaw law, string subject, Surroundings surroundings)
    {
        Statement[] statements = PhysicalLaws.Check(law, new(Subject.Named(subject), surroundings));
        string[] excepted =
        [
            .. from row in Exceptions where Matches(row, law, subject, surroundings) select row[1],
        ];
        Statement[] broken = Array.FindAll(statements, one => !one.Holds);
        string[] problems =
        [
            .. from one in broken
            where !excepted.Contains(one.Name)
            select $"'{one.Name}' is broken: {one.Comparison}\n{one.Scenario}",
            .. from name in excepted.Except(broken.Select(one => one.Name))
            select $"'{name}' holds; remove it from physical-law-exceptions.tsv",
        ];
        Assert.NotEmpty(statements);
        Assert.True(problems.Length == 0, string.Join('\n', problems));
    }

    private static bool Matches(string[] row, PhysicalLaw law, string subject, Surroundings surroundings)
    {
        static bool IsMatch(string text, string pattern) =>
            Regex.IsMatch(text, $"^(?:{pattern})$", RegexOptions.NonBacktracking);
        return row[0] == law.ToString()
            && IsMatch(subject, row[2])
            && IsMatch(surroundings.ToString(), row[3]);
    }
}
