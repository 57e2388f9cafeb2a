using System.Buffers;
using System.Text.RegularExpressions;

namespace Simulation.Import.Traces;

/// <summary>Removes ids, query strings, credentials and statement text from the names found in traces.</summary>
internal static partial class SafeNames
{
    /// <summary>The placeholder for a path parameter.</summary>
    public const string Id = "{id}";

    private const int LengthMax = 120;
    private const int WordsMax = 5;

    private static readonly SearchValues<char> DataCharacters = SearchValues.Create("@%=+,'\" ");

    /// <summary>Returns a span name up to the first word that may carry data, with ids replaced.</summary>
    public static string OfSpan(string name)
    {
        name = Shorten(name.Trim(), 1000);
        if (Method().Match(name) is { Success: true, Value: [.., '/'] } request)
        {
            return $"{MethodOf(name)} {OfPath(PathOf(name[(request.Length - 1)..].Split(' ')[0]))}";
        }

        if (Statement().Match(name) is { Success: true } statement && !VerbAndNoun().IsMatch(name))
        {
            return statement.Groups["verb"].Value;
        }

        List<string> words = [];
        foreach (
            string word in name.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Take(WordsMax)
        )
        {
            bool isUrl = word.Contains("://", StringComparison.Ordinal) || word.StartsWith('/');
            string kept = isUrl ? PathOf(word) : WithoutQuery(word);
            if (!isUrl && Data().IsMatch(kept))
            {
                break;
            }

            words.Add(OfPath(kept));
            if (isUrl || kept.Length < word.Length)
            {
                break;
            }
        }

        return Shorten(string.Join(' ', words).Trim(), LengthMax) is { Length: > 0 } safe ? safe : "unnamed";
    }

    /// <summary>Returns the first word of a statement or command, or "query" if it is not a plain word.</summary>
    public static string VerbOf(string statement) =>
        Verb().Match(statement) is { Success: true } verb ? verb.Groups["verb"].Value : "query";

    /// <summary>Returns the HTTP method with which a span name starts, or null.</summary>
    public static string? MethodOf(string name) =>
        Method().Match(name) is { Success: true } method
            ? method.Groups["method"].Value.ToUpperInvariant()
            : null;

    /// <summary>Returns whether a span name starts with a host and a port.</summary>
    public static bool StartsWithAddress(string name) =>
        name.Split('/', 2) is [var address, _] && Address().Match(address).Groups["port"].Success;

    /// <summary>Returns a route template with a leading slash.</summary>
    public static string OfRoute(string route)
    {
        string template = WithoutQuery(
            route[Math.Max(route.IndexOf(" /", StringComparison.Ordinal), 0)..].Trim()
        );
        template = template.Contains("://", StringComparison.Ordinal) ? PathOf(template) : template;
        return OfPath(template.StartsWith('/') ? template : "/" + template);
    }

    /// <summary>Replaces the segments of a path that look like ids or tokens.</summary>
    public static string OfPath(string path) =>
        Shorten(
            string.Join('/', Array.ConvertAll(path.Split('/'), segment => IsId(segment) ? Id : segment)),
            LengthMax
        );

    /// <summary>Returns the path of an absolute or relative URL, without parameters, query or fragment.</summary>
    public static string PathOf(string url)
    {
        ReadOnlySpan<char> rest = url.AsSpan(
            0,
            url.AsSpan().IndexOfAny("?#;&") is >= 0 and var end ? end : url.Length
        );
        rest =
            rest is not ['/', ..] && rest.IndexOf("://") is >= 0 and var scheme ? rest[(scheme + 3)..] : rest;
        return rest.IndexOf('/') is >= 0 and var start ? rest[start..].ToString() : "/";
    }

    /// <summary>Returns the host and port of an absolute URL, or null.</summary>
    public static string? AuthorityOf(string? url)
    {
        if (
            url is null or ['/', ..]
            || url.IndexOf("://", StringComparison.Ordinal) is not (>= 0 and var scheme)
        )
        {
            return null;
        }

        ReadOnlySpan<char> rest = url.AsSpan(scheme + 3);
        rest = rest.IndexOfAny("/?#") is >= 0 and var end ? rest[..end] : rest;
        return rest[(rest.LastIndexOf('@') + 1)..].ToString();
    }

    /// <summary>
    /// Returns a host name without its port and Kubernetes suffix, or null if the text is no address.
    /// </summary>
    public static string? OfHost(string address, string? port)
    {
        if (MatchAddress(address) is not { Success: true } match)
        {
            return null;
        }

        string host = match.Groups["host"].Value;
        port = match.Groups["port"].Success ? match.Groups["port"].Value : port;
        if (
            host == "localhost"
            || !host.Any(char.IsAsciiLetter)
            || host.Contains(':', StringComparison.Ordinal)
        )
        {
            return port is not null && port.All(char.IsAsciiDigit) ? $"{host}:{port}" : host;
        }

        return host.Split('.') is [var name, _, "svc", ..] ? name : host;
    }

    /// <summary>Returns the Kubernetes namespace and the port that <see cref="OfHost"/> leaves out, or nulls.</summary>
    public static (string? Namespace, string? Port) RestOfHost(string address, string? port)
    {
        Match match = MatchAddress(address);
        port = match.Groups["port"].Success ? match.Groups["port"].Value : port;
        bool hasPort =
            port?.All(char.IsAsciiDigit) == true
            && OfHost(address, port)?.Contains(':', StringComparison.Ordinal) == false;
        return (
            match.Groups["host"].Value.Split('.') is [_, var space, "svc", ..] ? space : null,
            hasPort ? port : null
        );
    }

    /// <summary>
    /// Returns a service name on one line, without text that looks like credentials, a URL's query or a setting.
    /// </summary>
    public static string OfService(string name)
    {
        name = AuthorityOf(name) ?? (name.LastIndexOf('@') is > 0 and var at ? name[(at + 1)..] : name);
        name = name.AsSpan().IndexOfAny("?=;") is >= 0 and var end ? name[..end] : name;
        return Shorten(name.Trim(), LengthMax) is { Length: > 0 } safe ? safe : Resource.Unknown.Service;
    }

    private static Match MatchAddress(string address) =>
        Address().Match(AuthorityOf(address) ?? address[(address.LastIndexOf('@') + 1)..]);

    /// <summary>Cuts at a question mark, except one that makes a route parameter optional.</summary>
    private static string WithoutQuery(string text) =>
        Query().Match(text) is { Success: true } query ? text[..query.Index] : text;

    /// <summary>Limits the length, and replaces the characters that YAML does not allow or that end a line.</summary>
    private static string Shorten(string text, int lengthMax)
    {
        text = text.Length > lengthMax ? text[..lengthMax] : text;
        return text.AsSpan().ContainsAnyExceptInRange(' ', '~') ? Unprintable().Replace(text, " ") : text;
    }

    private static bool IsId(string segment)
    {
        if (segment.Length == 0 || RouteParameter().IsMatch(segment))
        {
            return false;
        }

        if (
            !segment.AsSpan().ContainsAnyExceptInRange('0', '9')
            || segment.AsSpan().ContainsAny(DataCharacters)
        )
        {
            return true;
        }

        foreach (Range range in segment.AsSpan().SplitAny(".-_:~"))
        {
            if (IsRandom(segment.AsSpan(range)))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns whether a word looks generated. Words such as v1, oauth2 and v1beta1 do not.</summary>
    private static bool IsRandom(ReadOnlySpan<char> word)
    {
        (int digits, int lower, int upper) = (0, 0, 0);
        foreach (char letter in word)
        {
            digits += char.IsAsciiDigit(letter) ? 1 : 0;
            lower += char.IsAsciiLetterLower(letter) ? 1 : 0;
            upper += char.IsAsciiLetterUpper(letter) ? 1 : 0;
        }

        return (digits >= 3 && (digits == word.Length || word.Length >= 7))
            || (
                digits >= 1
                && word.Length >= 8
                && (lower == 0 || (digits >= 2 && word.Length >= 12 && upper == 0))
            )
            || (word.Length >= 16 && (upper + digits) * 3 > word.Length && lower > 0)
            || word.Length > 48;
    }

    [GeneratedRegex(
        @"^(?:[\w.:-]+\s+){0,2}?[\s(]*(?:/\*.*?\*/\s*)?"
            + "(?<verb>select|insert|update|delete|merge|upsert|replace|with|call|exec|execute|"
            + @"create|alter|drop|truncate|grant|set|auth)(?:\s+(?!/|https?://|\s)|[(*])",
        RegexOptions.IgnoreCase | RegexOptions.Singleline | RegexOptions.CultureInvariant
    )]
    private static partial Regex Statement();

    [GeneratedRegex(
        @"^(?i:select|insert|update|delete|create|call|execute) [A-Za-z_.]+\z",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex VerbAndNoun();

    [GeneratedRegex(@"^[\s(]*(?<verb>[A-Za-z_]{1,24})(?![\w=@])")]
    private static partial Regex Verb();

    [GeneratedRegex(
        "^(?:HTTP )?(?<method>GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS)(?:$| /)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Method();

    [GeneratedRegex("""[='"`;&]|^[({\[]|\(.*[^)]|^(?i:bearer|basic|token|password|secret):?$""")]
    private static partial Regex Data();

    [GeneratedRegex(@"\?(?![}/]|$)")]
    private static partial Regex Query();

    [GeneratedRegex(@"^(?:\{[^""' ]*\}|<[\w:]+>|:\w+\??)$")]
    private static partial Regex RouteParameter();

    [GeneratedRegex(
        @"^(?:(?<host>[\w.-]{1,120})|\[(?<host>[\da-fA-F:.]+)\])(?::(?<port>\d+))?\z|^(?<host>[\da-fA-F:]+)\z"
    )]
    private static partial Regex Address();

    [GeneratedRegex(@"[\p{C}\p{Zl}\p{Zp}\uFFFD]")]
    private static partial Regex Unprintable();
}
