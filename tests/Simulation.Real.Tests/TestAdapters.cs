using System.Net;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Language.Format;
using Simulation.Real.Adapters;

namespace Simulation.Real.Tests;

/// <summary>Settings and requests for tests that call an adapter directly.</summary>
internal static class TestAdapters
{
    public static Demand Read { get; } = new(KvFunction.Read, "k0", default, default);

    public static Demand Write(long value, string key = "k0") =>
        new(KvFunction.Write, key, Value.Of(value), default);

    /// <summary>Returns settings for a server on loopback, with a timeout that a busy machine does not reach.</summary>
    public static AdapterSettings Setting(RealLanguage protocol, int port) =>
        new()
        {
            Options = new RealOptions { Speaks = protocol, Nodes = [] },
            Address = new IPEndPoint(IPAddress.Loopback, port),
            Prefix = "test",
            IsStartedBySimlab = true,
            Functions = [KvFunction.Read, KvFunction.Write, KvFunction.Cas],
            KeyCount = 1,
            Connections = 16,
            Timeout = 60.Seconds,
        };

    public static void AssertError(Outcome outcome, string text, Answer answer)
    {
        Assert.Contains(text, answer.Error);
        Assert.Equal(outcome, answer.Outcome);
    }
}
