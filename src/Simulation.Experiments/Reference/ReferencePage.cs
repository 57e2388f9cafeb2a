namespace Simulation.Experiments.Reference;

/// <summary>
/// A generated Markdown page of the reference. Its text depends only on the simlab version.
/// </summary>
/// <param name="File">The file name.</param>
/// <param name="Title">The page's title.</param>
/// <param name="Summary">A short description of the contents.</param>
/// <param name="Body">The text after the summary, ending in a line feed.</param>
internal sealed record ReferencePage(string File, string Title, string Summary, string Body)
{
    /// <summary>The command that regenerates all pages from the root of a clone.</summary>
    public const string Command = "simlab list --reference results/reference";

    /// <summary>The file's contents. The first line names the command that generates it.</summary>
    public string Text => $"<!-- Made by `{Command}`; do not edit. -->\n# {Title}\n\n{Summary}\n\n{Body}";
}
