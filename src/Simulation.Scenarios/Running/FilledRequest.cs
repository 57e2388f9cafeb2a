using System.Net.Http.Headers;
using System.Text;

namespace Simulation.Scenarios.Running;

/// <summary>An HTTP request without placeholders.</summary>
/// <param name="Body">The body, or null for an empty one.</param>
internal sealed record FilledRequest(string Method, string Path, string? Body)
{
    public IReadOnlyList<KeyValuePair<string, string>> Headers { get; init; } = [];

    /// <summary>Returns the message for a server such as <c>http://localhost:8080</c>.</summary>
    public HttpRequestMessage ToMessage(string origin)
    {
        // If the connection closes before the response, .NET resends a request that has no content, whatever its
        // method (HttpConnection.SendAsync). Empty content prevents that.
        var content = new ByteArrayContent(Encoding.UTF8.GetBytes(Body ?? ""));
        content.Headers.ContentType = Method == "GET" ? null : new MediaTypeHeaderValue("application/json");
        var message = new HttpRequestMessage(new HttpMethod(Method), origin + Path) { Content = content };
        foreach ((string name, string value) in Headers)
        {
            if (!message.Headers.TryAddWithoutValidation(name, value.Trim()))
            {
                content.Headers.Remove(name);
                content.Headers.TryAddWithoutValidation(name, value.Trim());
            }
        }

        return message;
    }
}
