using Simulation.Checkers;
using Simulation.Cli.Lab;
using Simulation.Cli.Reference;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Reference;
using Simulation.Language.Options;
using Simulation.Measurement.Expectations;
using Simulation.Measurement.Measuring;
using Simulation.Testing;

namespace Simulation.Tests.Cli.Reference;

public sealed class ReferenceTests
{
    private static readonly ILaboratory Lab = Laboratory.Create();
    private static readonly IReadOnlyList<ReferencePage> Pages = Lab.Reference;

    public static TheoryData<string> Files => [.. Pages.Select(page => page.File)];

    [Theory]
    [MemberData(nameof(Files))]
    public void The_committed_reference_page_is_up_to_date(string file)
    {
        string path = Repository.PathOf("results", "reference", file);
        string now = Pages.Single(page => page.File == file).Text;

        string then = File.Exists(path) ? File.ReadAllText(path) : "";

        Assert.True(then == now, $"{path} is out of date; run: {ReferencePage.Command}");
    }

    [Fact]
    public void No_obsolete_reference_page_is_committed()
    {
        IEnumerable<string> found = Directory
            .GetFiles(Repository.PathOf("results", "reference"))
            .Select(file => Path.GetFileName(file));

        Assert.Equal(Pages.Select(page => page.File).Order(), found.Order());
    }

    [Fact]
    public void Every_catalogue_entry_appears_in_the_reference()
    {
        string all = string.Concat(Pages.Select(page => page.Text));
        string[] others = ["charts", "outputs", "exports"];

        IEnumerable<string> missing = Lab
            .Entries.Where(entry => !others.Contains(entry.Catalogue))
            .Where(entry => !all.Contains($"`{entry.Name}`") && !all.Contains($"## {entry.Name}\n"))
            .Select(entry => entry.Name);

        Assert.Empty(missing);
    }

    [Fact]
    public void Every_link_leads_to_a_heading_or_a_page()
    {
        IEnumerable<string> dead = Pages.SelectMany(page =>
            Links(page.Text).Where(link => !IsValidLink(page, link)).Select(link => $"{page.File}: {link}")
        );

        Assert.Empty(dead);
    }

    [Fact]
    public void Every_quantity_example_parses()
    {
        IEnumerable<string> refused =
            from form in QuantityForm.All
            from example in form.Examples
            where !QuantityParsers.Standard.TryRead(form.Type, example, out _, out _)
            select example;

        Assert.Empty(refused);
        Assert.All(QuantityForm.All, form => Assert.True(QuantityParsers.Standard.Reads(form.Type)));
    }

    [Fact]
    public void Every_expectation_example_parses()
    {
        MetricVocabulary vocabulary = new()
        {
            Models = [.. ConsistencyModels.All.Select(model => new ModelName(model.Name, model.Aliases))],
            Events = ["leader-elected"],
            Workloads = ["people"],
        };

        Assert.All(ExpectationForm.All, form =>
            Assert.Empty(ExpectationParser.Parse(form.Example, vocabulary).Problems)
        );
    }

    [Fact]
    public void Writing_the_reference_is_reproducible()
    {
        string folder = Directory.CreateTempSubdirectory("simlab-reference-").FullName;
        try
        {
            ReferencePages.Write(Pages, folder);
            byte[] first = File.ReadAllBytes(Path.Combine(folder, "faults.md"));
            ReferencePages.Write(Lab.Reference, folder);

            Assert.Equal(first, File.ReadAllBytes(Path.Combine(folder, "faults.md")));
            Assert.DoesNotContain((byte)'\r', first);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static IEnumerable<string> Links(string text) =>
        text.Split("](").Skip(1).Select(rest => rest[..rest.IndexOf(')', StringComparison.Ordinal)]);

    private static bool IsValidLink(ReferencePage page, string link) =>
        link.StartsWith('#')
            ? page
                .Text.Split('\n')
                .Where(line => line.StartsWith('#'))
                .Any(line => '#' + Anchor(line) == link)
            : Pages.Any(other => other.File == link);

    private static string Anchor(string heading) =>
        string.Concat(
                heading
                    .TrimStart('#')
                    .Trim()
                    .ToLowerInvariant()
                    .Where(letter => char.IsAsciiLetterOrDigit(letter) || letter is ' ' or '-' or '_')
            )
            .Replace(' ', '-');
}
