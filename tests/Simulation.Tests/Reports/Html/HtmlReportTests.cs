using Simulation.DataTier.Caches;
using Simulation.DataTier.Transactions.Deployment;
using Simulation.Kernel.Metrics;
using Simulation.Reports.Designs;
using Simulation.Reports.Html;
using Simulation.Scenarios.Running;

namespace Simulation.Tests.Reports.Html;

public sealed class HtmlReportTests
{
    [Fact]
    public void The_page_is_self_contained()
    {
        string page = HtmlReport.Write(new Report(SampleRuns.Matrix(42)));

        Assert.DoesNotContain("http://", WithoutNamespaces(page));
        Assert.DoesNotContain("https://", WithoutNamespaces(page));
        Assert.DoesNotContain("<script src", page);
        Assert.DoesNotContain("@import", page);
    }

    [Fact]
    public void The_same_runs_give_the_same_page()
    {
        Assert.Equal(
            HtmlReport.Write(new Report(SampleRuns.Matrix(42))),
            HtmlReport.Write(new Report(SampleRuns.Matrix(42)))
        );
    }

    [Theory]
    [InlineData(RunResult.SimulatedWorld, true)]
    [InlineData("real", false)]
    public void Simulated_time_is_mentioned_only_if_all_runs_were_simulated(string world, bool isSimulated)
    {
        RunResult run = SampleRuns.Run("session", 42);

        string page = HtmlReport.Write(new Report([run, run with { World = world }]));

        Assert.Contains(" ran ", page);
        Assert.Equal(
            !isSimulated,
            page.Contains("Runs on real systems have none.", StringComparison.Ordinal)
        );
        Assert.Equal(isSimulated, page.Contains(" of simulated time", StringComparison.Ordinal));
    }

    [Fact]
    public void The_description_ends_the_verdict()
    {
        RunResult run = SampleRuns.Run("session", 42) with { Description = "A shop & its bank." };

        string page = HtmlReport.Write(new Report([run]));

        Assert.Contains("<p class=\"about\">A shop &amp; its bank.</p>\n</div></div>\n</section>", page);
    }

    [Theory]
    [InlineData("<script>alert(1)</script>")]
    [InlineData("\"><img src=x onerror=alert(1)>")]
    [InlineData("a & b < c")]
    public void Markup_in_a_title_is_escaped(string title)
    {
        Report report = new([SampleRuns.Run("session", 42) with { Title = title }]);

        string page = HtmlReport.Write(report);

        Assert.DoesNotContain(title, page);
        Assert.Contains(System.Security.SecurityElement.Escape(title), page);
    }

    [Theory]
    [InlineData("verdict")]
    [InlineData("watch")]
    [InlineData("results")]
    [InlineData("guarantees")]
    [InlineData("timeline")]
    [InlineData("latency")]
    [InlineData("trade-off")]
    [InlineData("reproduce")]
    [InlineData("words")]
    public void Each_section_is_present_and_linked(string id)
    {
        string page = HtmlReport.Write(new Report(SampleRuns.Matrix(42)));

        Assert.Contains($"<section id=\"{id}\">", page);
        Assert.Contains($"<a href=\"#{id}\">", page);
    }

    [Fact]
    public void Sections_without_data_are_omitted()
    {
        string page = HtmlReport.Write(new Report(SampleRuns.Matrix(42)));

        Assert.DoesNotContain("<section id=\"recovery\">", page);
        Assert.DoesNotContain("<section id=\"cost\">", page);
    }

    [Fact]
    public void Shard_load_and_cache_hit_rate_tables_are_shown()
    {
        Dictionary<string, double> measured = new()
        {
            ["db.reads{shard=0}"] = 900,
            ["db.reads{shard=1}"] = 100,
            ["db.rejected{shard=0}"] = 77,
            ["pages.gets"] = 1_000,
            ["pages.hits"] = 873,
        };
        RunResult run = SampleRuns.Run("session", 42) with
        {
            Tables =
            [
                Database.Kind.Tables[0](new ComponentNumbers("db", measured))!,
                Cache.Kind.Tables[0](new ComponentNumbers("pages", measured))!,
            ],
        };

        string page = HtmlReport.Write(new Report([run]));

        Assert.Contains("<td>shard 0</td><td class=\"number\">90.0%</td>", page);
        Assert.Contains("<td class=\"number bad\">77</td>", page);
        Assert.Contains("<td class=\"number\">87.3%</td>", page);
    }

    [Fact]
    public void The_glossary_defines_only_terms_that_the_page_uses()
    {
        string page = HtmlReport.Write(new Report(SampleRuns.Matrix(42)));

        Assert.Contains("<dt>stale read</dt>", page);
        Assert.Contains("<dt>linearizable</dt>", page);
        Assert.DoesNotContain("<dt>RPO</dt>", page);
    }

    private static string WithoutNamespaces(string page) =>
        page.Replace("http://www.w3.org/2000/svg", "", StringComparison.Ordinal)
            .Replace("/*! https://github.com/leeoniya/uPlot", "", StringComparison.Ordinal);
}
