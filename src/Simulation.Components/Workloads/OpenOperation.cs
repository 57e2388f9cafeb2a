using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Workloads;

/// <summary>
/// A logical process of a client and the operation it has open: what was attempted, and whether any attempt
/// may still take effect. A process that lost an operation is done with, and the next takes its place here.
/// </summary>
/// <param name="timer">Runs out when the operation's next step is due.</param>
/// <param name="route">What the client knows of where to go.</param>
internal class OpenOperation(ProcessTimer timer, Route route) : RoutedCall
{
    public ProcessTimer Timer => timer;

    /// <summary>The number of the logical process in the history.</summary>
    public int Process { get; set; }

    /// <summary>Counts the operations of this logical process.</summary>
    public long Sequence { get; set; }

    /// <summary>The operation's index in the history.</summary>
    public int Operation { get; set; }

    /// <summary>What is sent to a replica.</summary>
    public object? Request { get; set; }

    /// <summary>What is sent now, addressed as far as the client knows how.</summary>
    /// <param name="timeLeft">How long the client waits for the answer; null where nobody wants to know.</param>
    public object MessageFor(SimDuration? timeLeft) =>
        route.Wrap(
            timeLeft is not null && Request is KvRequest request
                ? request with
                {
                    TimeLeft = timeLeft,
                }
                : Request!
        );

    /// <inheritdoc/>
    public override KvRequest? KeyRequest => Request as KvRequest;

    /// <summary>What the store wants this logical process to bring along with its next request.</summary>
    public SessionToken? Token { get; set; }

    /// <inheritdoc cref="PlannedOperation.Roam"/>
    public int? Roam { get; set; }

    public SimTime Invoked { get; set; }

    /// <summary>How many further attempts were granted after silence or a refusal.</summary>
    public int Retries { get; set; }

    /// <summary>Whether an attempt may have taken effect, or still may.</summary>
    public virtual bool MayHappen => UnansweredCount > 0;
}
