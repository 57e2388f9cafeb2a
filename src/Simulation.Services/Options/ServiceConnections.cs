using Simulation.Components;

namespace Simulation.Services.Options;

/// <summary>Checks a service's options against the components that it calls.</summary>
internal static class ServiceConnections
{
    /// <summary>Returns why the service cannot call a component as its options say, or null if it can.</summary>
    public static ConnectionProblem? FindProblem(ServiceOptions options, CalledComponent target)
    {
        if (target.FindUncallable(options.Endpoints.Count == 0 ? "calls" : "endpoints") is { } uncallable)
        {
            return uncallable;
        }

        if (options.Calls.SkipLast(1).Contains(target.Name) && !target.ServesReads)
        {
            return new(
                "calls",
                $"'{target.Name}' accepts only writes, but a service only reads from the entries of 'calls' "
                    + "before the last",
                $"move '{target.Name}' to the end of 'calls'; to write to a database and to '{target.Name}', "
                    + $"call a derived-store with 'sink: {target.Name}'"
            );
        }

        bool isForwardedTo =
            options.Calls.Count > 0
                ? target.Name == options.Calls[^1]
                : CallSite.OutlinesOf(options).Any(endpoint => endpoint.Forwarded?.Component == target.Name);
        if (!isForwardedTo)
        {
            return null;
        }

        if (
            options.Idempotent
            && (!target.ServesReads || target.Options is ServiceOptions || !target.HoldsData())
        )
        {
            return new(
                "idempotent",
                $"'idempotent' has no effect because '{target.Name}' does not store idempotency keys",
                target.ServesReads
                    ? "set it on the service that writes to the store, database or event-store"
                    : "remove it, and set 'once: true' on the consumers, which receive the key with each message"
            );
        }

        return options.Dependencies.All(target.HasOwnClientByName)
            ? FindUnusedBalancing(options, target.Name)
            : null;
    }

    private static ConnectionProblem? FindUnusedBalancing(ServiceOptions options, string target)
    {
        string cause = $"has no effect because the client library of '{target}' chooses the replica";
        return !options.Balance.IsDefault ? new("balance", $"'balance' {cause}", "remove 'balance'")
            : options.CallOrder == CallOrder.FanOut
                ? new("call-order", $"'fan-out' {cause}", "use 'call-order: parallel'")
            : null;
    }
}
