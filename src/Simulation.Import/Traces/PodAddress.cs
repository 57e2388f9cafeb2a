using System.Globalization;
using System.Text.RegularExpressions;

namespace Simulation.Import.Traces;

/// <summary>The DNS name of a StatefulSet's pod, such as <c>mongo-0.mongo.data.svc.cluster.local</c>.</summary>
internal sealed partial record PodAddress(string Set, int Ordinal, string Service, string? Namespace)
{
    /// <summary>Returns the parts of a host, or null if it may be a name such as <c>db-1.example.com</c>.</summary>
    public static PodAddress? Parse(string? host)
    {
        if (
            host?.Contains('.', StringComparison.Ordinal) != true
            || Pattern().Match(host) is not { Success: true } match
        )
        {
            return null;
        }

        (string set, string service) = (match.Groups["set"].Value, match.Groups["domain"].Value);
        return match.Groups["svc"].Success || service.Split('-')[0] == set.Split('-')[0]
            ? new(
                set,
                int.Parse(match.Groups["ordinal"].Value, CultureInfo.InvariantCulture),
                service,
                match.Groups["space"] is { Success: true } space ? space.Value : null
            )
            : null;
    }

    [GeneratedRegex(
        @"^(?<set>[a-z][^.]*)-(?<ordinal>[0-9]{1,3})\.(?<domain>[^.]+)(?:\.(?<space>[^.]+)(?<svc>\.svc\b.*)?)?\z"
    )]
    private static partial Regex Pattern();
}
