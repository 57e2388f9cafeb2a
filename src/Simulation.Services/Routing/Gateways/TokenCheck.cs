using Simulation.Components.Calls;
using Simulation.Kernel;
using Simulation.Kernel.Events;
using Simulation.Kernel.Time;

namespace Simulation.Services.Routing.Gateways;

/// <summary>Validates a client's token against a gateway's clock, which may be skewed.</summary>
/// <param name="options">The authentication options.</param>
/// <param name="loop">Provides the true time, at which tokens are issued.</param>
internal sealed class TokenCheck(GatewayAuth options, EventLoop loop)
{
    /// <summary>Returns the reason for rejecting a token, or null if it is valid.</summary>
    /// <param name="client">The client's number, which determines when it renews its token.</param>
    /// <param name="now">The gateway's local time.</param>
    public string? RejectionReason(int client, SimTime now)
    {
        long lifetime = options.Life.Nanoseconds;
        SimDuration phase = EvenSpread.OffsetOf(Math.Abs((long)client), options.Life);
        long age = (loop.Now + phase).Nanoseconds % lifetime;
        // The token's age according to the gateway's clock.
        Int128 apparentAge = (Int128)age + now.Nanoseconds - loop.Now.Nanoseconds;
        Invariant.That(age >= 0);
        return apparentAge < -options.Skew.Nanoseconds ? "the token is not valid yet"
            : apparentAge > (Int128)lifetime + options.Skew.Nanoseconds ? "the token has expired"
            : null;
    }
}
