namespace Simulation.Import.Model;

/// <summary>Finds the calls without which a request cannot commit its transactions.</summary>
internal sealed class Transactions
{
    private readonly Dictionary<EndpointModel, bool> _commitsWrites = [];

    /// <summary>Returns whether a call is part of a transaction, or leads to one that writes.</summary>
    public bool Need(Dependency call) => IsStatement(call) || CommitsWrites(call.Target);

    private static bool IsStatement(Dependency call) =>
        call.Caller.Dependencies.Exists(other => other.Target.IsCommit && other.Edge == call.Edge);

    private bool CommitsWrites(EndpointModel endpoint)
    {
        if (_commitsWrites.TryAdd(endpoint, false))
        {
            _commitsWrites[endpoint] = endpoint
                .Dependencies.Where(call => !call.IsAsync.Value && !call.IsOptional.Value)
                .Any(call =>
                    call.Target is { MayWrite: true, IsCommit: false }
                        ? IsStatement(call)
                        : CommitsWrites(call.Target)
                );
        }

        return _commitsWrites[endpoint];
    }
}
