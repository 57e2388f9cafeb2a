using Simulation.Components.Stores;
using Simulation.Services.Mesh.Sidecars;

namespace Simulation.Services.Policies;

/// <summary>Applies the <c>retry-on</c> of a policy to the failure of an attempt.</summary>
/// <param name="options">The retry settings.</param>
internal sealed class RetryFilter(PolicyRetryOptions options)
{
    private readonly RetryConditions? _http = options.RetryOn is { } list
        ? RetryConditions.Of(list, isRpc: false)
        : null;
    private readonly RetryConditions? _rpc = options.RetryOn is { } list
        ? RetryConditions.Of(list, isRpc: true)
        : null;

    /// <summary>
    /// Returns whether a failure is retried. HTTP's and gRPC's names both apply, whatever the call uses.
    /// </summary>
    /// <param name="failure">The failure, or null if the policy itself has rejected the attempt.</param>
    public bool Allows(FailureKind? failure) =>
        _http is null || (failure is { } kind && (_http.Matches(kind) || _rpc!.Matches(kind)));
}
