using System.Reflection;
using Simulation.Reports.Html;

namespace Simulation.Server.Answers;

/// <summary>The scripts and style sheets, which are embedded in the assembly.</summary>
internal static class Assets
{
    private const string ScriptContentType = "text/javascript; charset=utf-8";
    private const string StyleContentType = "text/css; charset=utf-8";

    private static readonly Dictionary<string, (string Type, string Text)> ByName = new(
        from name in Assembly.GetExecutingAssembly().GetManifestResourceNames()
        where name.EndsWith(".js", StringComparison.Ordinal)
        select KeyValuePair.Create(name, (ScriptContentType, ReadEmbeddedText(name))),
        StringComparer.Ordinal
    )
    {
        ["report.css"] = (StyleContentType, HtmlReport.Style),
        ["serve.css"] = (StyleContentType, ReadEmbeddedText("serve.css")),
        ["lab.css"] = (StyleContentType, ReadEmbeddedText("views.css") + ReadEmbeddedText("lab.css")),
        ["player.js"] = (ScriptContentType, HtmlReport.PlayerScript),
    };

    /// <summary>Returns the content type and text of an asset, or null if the name is unknown.</summary>
    public static (string Type, string Text)? Find(string name) =>
        ByName.TryGetValue(name, out var file) ? file : null;

    public static string ReadEmbeddedText(string name)
    {
        using Stream stream = Assembly.GetExecutingAssembly().GetManifestResourceStream(name)!;
        using StreamReader reader = new(stream);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }
}
