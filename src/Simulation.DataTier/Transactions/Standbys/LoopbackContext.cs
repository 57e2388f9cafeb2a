using Simulation.Components;
using Simulation.Components.Transactions;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions.Standbys;

/// <summary>
/// A process context that queues the messages that a process sends to itself, so that they bypass the network.
/// </summary>
internal sealed class LoopbackContext(IProcessContext process) : IProcessContext
{
    /// <summary>The queued messages, which the process must handle before its current event ends.</summary>
    public Queue<object> Messages { get; } = new();

    public ProcessRef Address => process.Address;

    public World World => process.World;

    public SimTime Now => process.Now;

    public Disk Disk => process.Disk;

    public RandomStream Random => process.Random;

    public void Send(ProcessRef target, object message)
    {
        // A client inside the server, such as the expiry job, uses the network like any other.
        if (ReferenceEquals(target, Address) && message is not TransactionReply)
        {
            Messages.Enqueue(message);
        }
        else
        {
            process.Send(target, message);
        }
    }

    public bool IsCongested(ProcessRef target) => process.IsCongested(target);

    public ProcessTimer CreateTimer(string name, Action due) => process.CreateTimer(name, due);

    public void Announce(string happening, string detail = "") => process.Announce(happening, detail);

    public void TakeRole(string role) => process.TakeRole(role);
}
