using System.Xml.Linq;
using Simulation.Reports.Documents;
using Simulation.Reports.Rendering;
using Simulation.Reports.Terminal;
using Simulation.Results.Running;

namespace Simulation.Tests.Reports;

/// <summary>Tests the renderers that all reports share.</summary>
public sealed class DocumentTests
{
    private const string Markup = "<i>*x*|\u001b";

    [Fact]
    public void One_table_appears_in_every_format()
    {
        (string Name, string Count)[] rows = [("eu", "7"), ("us-east", "1,200")];
        Document document = InSection(
            new ReportTable([
                Column.Names("region", rows, row => row.Name),
                Column.Numbers("lost", rows, row => row.Count),
            ])
        );

        Assert.Equal(
            "Title\n\nPart\n  region    lost\n  eu           7\n  us-east  1,200\n",
            Terminal(document)
        );
        Assert.Equal(
            "# Title\n\n## Part\n\n| region | lost |\n| --- | --: |\n| eu | 7 |\n| us-east | 1,200 |\n",
            MarkdownRenderer.Render(document)
        );
        Assert.Contains(">us-east</th><td class=\"number\">1,200</td>", HtmlRenderer.Render(document));
    }

    [Fact]
    public void Every_kind_of_block_is_escaped_in_every_format()
    {
        Column column = new(Markup, [new Cell(Markup) { Note = Markup }]) { Group = Markup };
        Block[] blocks =
        [
            new Section(Markup, [new Paragraph(Markup)]) { Subtitle = Markup },
            new BlockGroup([new Conclusion(Markup)]),
            new Details(Markup, [BulletList.Of([Markup])]),
            new Notice(Markup, [Markup], [new CodeLine(Markup, "code")]),
            new Caption(Markup),
            new ReportTable([column, column]),
            new ReportTable([column, column]) { IsCompact = true },
            new ImageFile("a.svg", Markup),
        ];
        Document document = new(Markup, [new Section(Markup, blocks)]) { Kind = Markup };
        string markdown = MarkdownRenderer.Render(document);
        string html = HtmlRenderer.Render(document);

        Assert.All([markdown, html, Terminal(document)], text => Assert.DoesNotContain('\u001b', text));
        Assert.All([markdown, html], text => Assert.DoesNotContain("<i>", text));
        Assert.DoesNotMatch(@"[^\\]\*x|x\\\*\|", markdown);
    }

    // CommonMark 0.31, sections 4.1, 4.2, 4.5, 5.1 and 5.2: these start a block unless they are escaped.
    [Theory]
    [InlineData("# one", @"\# one")]
    [InlineData("> one", @"\> one")]
    [InlineData("- one", @"\- one")]
    [InlineData("---", @"\---")]
    [InlineData("~~~", @"\~\~\~")]
    [InlineData("12. one", @"12\. one")]
    [InlineData("    one", "one")]
    [InlineData("1.5 s", "1.5 s")]
    [InlineData("--fail-on", "--fail-on")]
    public void A_Markdown_paragraph_stays_a_paragraph(string text, string expected) =>
        Assert.EndsWith($"\n\n{expected}\n", MarkdownRenderer.Render(InSection(new Paragraph(text))));

    [Fact]
    public void A_listing_cannot_close_its_own_fence() =>
        Assert.EndsWith("````text\n```\n````\n", MarkdownRenderer.Render(InSection(new Listing(["```"]))));

    [Fact]
    public void A_section_without_content_in_a_format_has_no_heading_there()
    {
        Document document = InSection(new Paragraph("text") { In = Formats.Verbose }, new Figure(_ => { }));

        Assert.All(
            [Terminal(document), MarkdownRenderer.Render(document), HtmlRenderer.Render(document)],
            text => Assert.DoesNotContain("Part", text)
        );
        Assert.Contains(
            "Part",
            TerminalReport.Plain(TerminalRenderer.RenderBelow(document.Blocks, null, Formats.Verbose))
        );
    }

    [Fact]
    public void A_wide_table_is_split_between_its_groups()
    {
        static Column Of(string group, string heading) => new(heading, ["12345"]) { Group = group };
        ReportTable table = new([Of("", "row"), Of("a", "a1"), Of("b", "b1"), Of("b", "b2")]);

        Assert.Matches("row +a1\n(.*\n){2} +row +b1 +b2\n", Terminal(InSection(table), width: 22));
    }

    [Fact]
    public void CI_formats_report_only_the_cases_that_did_not_pass()
    {
        TestCase[] cases =
        [
            new("a", Judgement.Held),
            new(Markup, Judgement.Failed, "was 3", "one\ntwo"),
            new("c", Judgement.Unknown, "unknown", "no data"),
        ];
        TestReport report = new("all", [new TestSuite("suite", cases)]);

        Assert.Equal(
            ["all", "3", "1", "1"],
            XElement.Parse(TestRenderer.JUnit(report)).Attributes().Select(one => one.Value)
        );
        Assert.Equal(
            "::error title=suite%3A <i>*x*|\u241b::was 3: one%0Atwo\n::error title=suite%3A c::unknown: no data\n",
            TestRenderer.GitHub(report)
        );
    }

    private static Document InSection(params Block[] blocks) => new("Title", [new Section("Part", blocks)]);

    private static string Terminal(Document document, int? width = null) =>
        TerminalReport.Plain(TerminalRenderer.Render(document, width));
}
