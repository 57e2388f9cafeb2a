using System.Text.Encodings.Web;
using System.Text.Json;
using Simulation.Cli;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Reports;

namespace Simulation.Tests.Cli;

/// <summary>Checks the shortcuts that keep the start of a command fast.</summary>
public sealed class StartUpTests
{
    private static readonly JsonSerializerOptions Relaxed = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    [Fact]
    public void A_command_line_creates_only_the_command_that_it_names()
    {
        using Shell shell = InProcessCli.CreateShell(TextWriter.Null, TextWriter.Null);
        IEnumerable<string> CreatedFor(string verb) =>
            CommandLine
                .CreateRootCommand(shell, Laboratory.Create(), verb)
                .Subcommands.Select(command => command.Name);

        Assert.Contains("run", CreatedFor("misspelled"), StringComparer.Ordinal);
        Assert.All(CreatedFor("misspelled"), name => Assert.Equal(name, Assert.Single(CreatedFor(name))));
    }

    [Fact]
    public void Every_character_is_quoted_as_by_the_JSON_serializer()
    {
        string text = string.Concat(Enumerable.Range(0, char.MaxValue + 1).Select(code => (char)code));

        Assert.Equal(JsonSerializer.Serialize(text, Relaxed), JsonText.Quote(text));
    }
}
