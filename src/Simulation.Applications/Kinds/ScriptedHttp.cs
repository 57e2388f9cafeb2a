using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.Json.Nodes;
using Simulation.Histories;

namespace Simulation.Applications.Kinds;

/// <summary>Converts the argument and the result of a script's call to an application.</summary>
internal static class ScriptedHttp
{
    /// <summary>Returns a script's argument, or null if it is absent or an integer, which only fills {value}.</summary>
    public static JsonNode? ArgumentOf(Value argument) => argument.AsText is { } json ? Parse(json) : null;

    /// <summary>Returns a response as an object. Traces leave out the headers and cookies, which come last.</summary>
    public static Value ResultOf(HttpResponseMessage response, string body)
    {
        JsonObject headers = [];
        JsonObject cookies = [];
        foreach (
            (string name, HeaderStringValues values) in response.Headers.NonValidated.Concat(
                response.Content.Headers.NonValidated
            )
        )
        {
            headers[name.ToLowerInvariant()] = values.ToString();
        }

        response.Headers.NonValidated.TryGetValues("Set-Cookie", out HeaderStringValues lines);
        foreach (string line in lines)
        {
            if (line.Split(';')[0].Split('=', 2, StringSplitOptions.TrimEntries) is [var name, var text])
            {
                cookies[name] = text;
            }
        }

        bool isJson =
            response.Content.Headers.ContentType?.MediaType?.EndsWith(
                "json",
                StringComparison.OrdinalIgnoreCase
            ) == true;
        var result = new JsonObject
        {
            ["status"] = (int)response.StatusCode,
            ["body"] = isJson ? Parse(body) : body,
            ["headers"] = headers,
            ["cookies"] = cookies,
        };
        return Value.Of(result.ToJsonString());
    }

    private static JsonNode? Parse(string text)
    {
        try
        {
            return JsonNode.Parse(text);
        }
        catch (JsonException)
        {
            return text;
        }
    }
}
