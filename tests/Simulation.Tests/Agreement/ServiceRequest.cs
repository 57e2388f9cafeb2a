using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Tests.Agreement;

/// <summary>A client's request with all its attempts, in the form in which the recorder sees a real one.</summary>
/// <param name="Sent">The second of the first attempt.</param>
/// <param name="Ended">The second of the reply. It is used only if the request succeeded.</param>
/// <param name="Ok">Whether the request succeeded.</param>
/// <param name="Key">The key.</param>
/// <param name="IsWrite">Whether the request is a write.</param>
/// <param name="Value">The value that was written or read. No value is written to a key by two requests.</param>
internal sealed record ServiceRequest(
    double Sent,
    double Ended,
    bool Ok,
    string Key,
    bool IsWrite,
    long Value
)
{
    /// <summary>The value of a key that has not been written.</summary>
    public const long InitialValue = 0;

    public static ServiceRequest[] AllOf(History history) => [.. history.Operations.Select(Of)];

    private static ServiceRequest Of(Operation operation)
    {
        bool isWrite = operation.Function == Functions.Write;
        Value value = isWrite ? operation.Argument : operation.Result;
        return new(
            (operation.Invoked - SimTime.Zero).TotalSeconds,
            ((operation.Completed ?? operation.Invoked) - SimTime.Zero).TotalSeconds,
            operation.Outcome == Outcome.Succeeded,
            operation.Key!,
            isWrite,
            value.IsNil ? InitialValue : value.AsNumber
        );
    }
}
