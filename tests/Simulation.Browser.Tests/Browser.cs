using Microsoft.Playwright;
using Simulation.Reports.Designs;
using Simulation.Reports.Html;
using Simulation.Reports.SpaceTime;
using Simulation.Reports.Traces;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Browser.Tests;

/// <summary>A test fixture with a headless browser and an on-disk report that compares two designs.</summary>
public sealed class Browser : IAsyncLifetime
{
    private static readonly string[] ChromiumPaths =
    [
        "/usr/bin/chromium",
        "/usr/bin/chromium-browser",
        "/usr/bin/google-chrome",
    ];

    private static readonly TimeSpan WaitLimit = TimeSpan.FromMinutes(1);

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-browser-").FullName;
    private IPlaywright? _playwright;
    private IBrowser? _browser;

    private string Page => Path.Combine(_folder, "report.html");

    /// <inheritdoc/>
    public async ValueTask InitializeAsync()
    {
        string? program = Array.Find(ChromiumPaths, File.Exists);
        Requirement.Installed("chromium", program);

        await File.WriteAllTextAsync(Page, HtmlReport.Write(MakeReport()));
        // Use a long timeout so that a busy machine does not fail a test.
        Assertions.SetDefaultExpectTimeout((float)WaitLimit.TotalMilliseconds);
        _playwright = await Playwright.CreateAsync();
        _browser = await _playwright.Chromium.LaunchAsync(
            new() { ExecutablePath = program, Args = ["--no-sandbox"] }
        );
    }

    /// <summary>Opens the report from disk.</summary>
    /// <param name="isDark">Whether the browser prefers a dark color scheme.</param>
    public Task<OpenReport> OpenAsync(bool isDark = false) => OpenAsync("file://" + Page, isDark);

    /// <summary>Opens a URL in a new page.</summary>
    /// <param name="address">The URL.</param>
    /// <param name="isDark">Whether the browser prefers a dark color scheme.</param>
    public async Task<OpenReport> OpenAsync(string address, bool isDark = false)
    {
        IBrowserContext context = await _browser!.NewContextAsync(
            new() { ColorScheme = isDark ? ColorScheme.Dark : ColorScheme.Light }
        );
        IPage page = await context.NewPageAsync();
        var open = new OpenReport(page);
        await page.GotoAsync(address);
        return open;
    }

    private Report MakeReport()
    {
        List<RunResult> runs = [];
        List<IReadOnlyList<SpaceTimeDiagram>> diagrams = [];
        foreach (ScenarioCell cell in TestScenario.LoadFile("hello-partition.yaml"))
        {
            string path = Path.Combine(_folder, $"events-{runs.Count}.gz");
            using (EventsJsonl events = new(path))
            {
                runs.Add(ScenarioRunner.Run(cell, new RunOptions { Sink = events }));
            }

            diagrams.Add(DiagramComposer.Of(runs[^1], path));
        }

        return new Report(runs) { Diagrams = DiagramChoice.Of(diagrams) };
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_browser is not null)
        {
            await _browser.DisposeAsync();
        }

        _playwright?.Dispose();
        Directory.Delete(_folder, recursive: true);
    }
}

/// <summary>A browser page with its recorded errors and requests.</summary>
public sealed class OpenReport
{
    /// <summary>Subscribes to the page's events. Call this before navigating.</summary>
    public OpenReport(IPage page)
    {
        Page = page;
        page.Console += (_, message) =>
        {
            if (message.Type is "error" or "warning")
            {
                ConsoleErrors.Add(message.Text);
            }
        };
        page.PageError += (_, error) => ConsoleErrors.Add(error);
        page.Request += (_, request) => Requests.Add(request.Url);
    }

    /// <summary>The Playwright page.</summary>
    public IPage Page { get; }

    /// <summary>The console errors, console warnings and uncaught exceptions.</summary>
    public List<string> ConsoleErrors { get; } = [];

    /// <summary>The URLs that the page requested.</summary>
    public List<string> Requests { get; } = [];
}
