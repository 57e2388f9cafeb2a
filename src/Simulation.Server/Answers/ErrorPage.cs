using Microsoft.AspNetCore.Http;
using Simulation.Reports.Html.Parts;

namespace Simulation.Server.Answers;

/// <summary>The HTML error page.</summary>
internal static class ErrorPage
{
    /// <summary>Sends an error page with an HTTP status, a heading and one paragraph.</summary>
    public static Task WriteAsync(HttpContext context, int status, string title, string text)
    {
        context.Response.StatusCode = status;
        HtmlText body = new();
        body.Raw("<section>\n").Element("p", text).Raw("<p><a href=\"/\">All runs</a></p>\n</section>\n");
        return Layout.SendAsync(context, Layout.Write("simlab", title, body, "status.js"));
    }

    /// <summary>Sends a 404 page that does not echo the requested path.</summary>
    public static Task WriteNotFoundAsync(HttpContext context) =>
        WriteAsync(
            context,
            StatusCodes.Status404NotFound,
            "Not found",
            "There is no such page, or the run is no longer in the results folder."
        );
}
