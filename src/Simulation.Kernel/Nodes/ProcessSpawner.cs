using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Dispatch;
using Akka.Dispatch.SysMsg;
using Akka.Util;
using Simulation.Kernel.Actors;
using Simulation.Kernel.Events;

namespace Simulation.Kernel.Nodes;

/// <summary>
/// Creates the actors of a world's processes. A normal Akka parent keeps its children in a map by name, which
/// takes half of the creation time. Processes instead share lightweight supervisors that only handle
/// failures.
/// </summary>
internal sealed class ProcessSpawner : IIndirectActorProducer
{
    /// <summary>The number of processes per supervisor. Supervisors take turns creating their actors.</summary>
    private const int ProcessesPerSupervisor = 128;

    private readonly EventLoop _loop;
    private readonly List<Supervisor> _supervisors = [];

    public ProcessSpawner(ExtendedActorSystem actors, EventLoop loop)
    {
        _loop = loop;
        System = (ActorSystemImpl)actors;
        Props = Props.CreateBy(this);
        Dispatcher = actors.Dispatchers.DefaultGlobalDispatcher;
        MailboxType = new ProcessMailbox(actors.Settings, actors.Settings.Config);
        HasPlugins = actors.ActorPipelineResolver.TotalPluginCount > 1;
    }

    public ActorSystemImpl System { get; }

    public Props Props { get; }

    public MessageDispatcher Dispatcher { get; }

    public MailboxType MailboxType { get; }

    /// <summary>
    /// Whether a custom actor pipeline plugin is registered. Akka's built-in plugin is ignored, because it
    /// serves only stashes, which need a different mailbox.
    /// </summary>
    public bool HasPlugins { get; }

    /// <summary>The process whose actor is created next.</summary>
    public ProcessRef? NextProcess { get; set; }

    /// <inheritdoc/>
    public Type ActorType => typeof(Process);

    /// <summary>Schedules creation of a process's actor before the next event.</summary>
    public void Spawn(ProcessRef process)
    {
        int supervisorIndex = process.Index / ProcessesPerSupervisor;
        while (_supervisors.Count <= supervisorIndex)
        {
            _supervisors.Add(
                new Supervisor(this, _loop, ChildPath(System.Guardian.Path, $"nursery-{_supervisors.Count}"))
            );
        }

        _supervisors[supervisorIndex].Add(process);
    }

    /// <inheritdoc/>
    public ActorBase Produce() => NextProcess!.CreateProcess();

    /// <inheritdoc/>
    public void Release(ActorBase actor)
    {
        // The process ends with its actor.
    }

    /// <summary>Encodes a name for an actor path. Different names get different elements.</summary>
    public static string PathElementOf(string name) =>
        ActorPath.IsValidPathElement(name) && !name.Contains('%') ? name : Uri.EscapeDataString(name);

    private static ChildActorPath ChildPath(ActorPath parent, string name) =>
        new(parent, name, ThreadLocalRandom.Current.Next());

    /// <summary>Supervises a group of processes and creates their actors in batches, as a parent actor would.</summary>
    private sealed class Supervisor(ProcessSpawner spawner, EventLoop loop, ActorPath path)
        : MinimalActorRef,
            IRunnable
    {
        private const int SpawnBatchSize = 31;

        private readonly Queue<(ProcessRef Process, int Incarnation)> _pendingSpawns = [];

        public override ActorPath Path => path;

        public override IActorRefProvider Provider => spawner.System.Provider;

        public void Add(ProcessRef process)
        {
            _pendingSpawns.Enqueue((process, process.Incarnation));
            if (_pendingSpawns.Count == 1)
            {
                loop.Enqueue(this);
            }
        }

        public void Run()
        {
            for (int count = 0; count < SpawnBatchSize && _pendingSpawns.Count > 0; count++)
            {
                (ProcessRef process, int incarnation) = _pendingSpawns.Peek();

                // Skip the process if its node crashed or its slot was emptied in the meantime.
                if (
                    process.Incarnation == incarnation
                    && process.Node.State != NodeState.Down
                    && process.IsOccupied
                    && process.Faults?.IsCrashed != true
                )
                {
                    string name = PathElementOf(process.ActorName);
                    process.AttachActor(new ProcessActor(process, spawner, this, ChildPath(path, name)));
                }

                _pendingSpawns.Dequeue();
            }

            if (_pendingSpawns.Count > 0)
            {
                loop.Enqueue(this);
            }
        }

        public void Execute() => Run();

        /// <summary>Fails the run if an actor cannot be created. Akka would otherwise continue without it.</summary>
        public override void SendSystemMessage(ISystemMessage message)
        {
            if (message is Failed failed)
            {
                loop.Fail(failed.Cause.GetBaseException());
            }
        }
    }
}
