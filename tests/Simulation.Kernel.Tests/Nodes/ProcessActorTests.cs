using Akka.Actor;
using Simulation.Kernel.Actors;
using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Testing;

namespace Simulation.Kernel.Tests.Nodes;

/// <summary>
/// Tests that Akka actor features work in processes, although delivery bypasses the mailbox.
/// </summary>
public sealed class ProcessActorTests
{
    /// <summary>
    /// Fails if an Akka update renames a member. Delivery uses the slow path until the name is fixed.
    /// </summary>
    [Fact]
    public void Akka_has_the_non_public_members_that_the_kernel_uses() =>
        Assert.Empty(AkkaMembers.MissingMembers);

    [Fact]
    public void Become_switches_the_message_handler() =>
        Assert.Equal(
            ["first one", "second two"],
            SendAndLog((log, _) => new BecomeProcess(log), "one", "two")
        );

    [Fact]
    public void Receive_timeout_fires_when_the_process_is_idle() =>
        Assert.Equal(
            ["one", "two", "timed out at 3.501s"],
            SendAndLog((log, _) => new ReceiveTimeoutProcess(log), "one", "two")
        );

    [Fact]
    public void AroundReceive_runs_for_every_message() =>
        Assert.Equal(
            ["before", "one", "before", "two"],
            SendAndLog((log, _) => new AroundReceiveProcess(log), "one", "two")
        );

    [Fact]
    public void Message_to_self_is_handled_before_messages_to_other_actors() =>
        Assert.Equal(
            ["one", "itself", "told by tested@b", "two", "itself", "told by tested@b"],
            SendAndLog((log, other) => new SelfSendingProcess(log, other), "one", "two")
        );

    [Fact]
    public void Stopped_process_receives_no_more_messages() =>
        Assert.Equal(["one", "stopped"], SendAndLog((log, _) => new SelfStoppingProcess(log), "one", "two"));

    [Fact]
    public void Forward_preserves_the_sender() =>
        Assert.Equal(
            ["one by p@a", "two by p@a"],
            SendAndLog((log, other) => new Forwarding(log, other), "one", "two")
        );

    [Fact]
    public void Messages_that_arrive_during_RunTask_are_handled_afterwards() =>
        Assert.Equal(
            ["one begins", "one by p@a, 2.501s", "two begins", "two by p@a, 4.001s"],
            SendAndLog((log, _) => new Awaiting(log), "one", "two")
        );

    [Fact]
    public void Disposing_the_world_calls_PostStop()
    {
        List<string> log = [];
        using (var test = new TestWorld())
        {
            Deploy(test, () => new PostStopProcess(log));
            test.RunTo(1.Seconds);
        }

        Assert.Equal(["stopped"], log);
    }

    [Fact]
    public void Exception_in_a_process_factory_fails_the_run()
    {
        using var test = new TestWorld();
        Deploy(test, () => throw new InvalidOperationException("no such file"));

        SimulationFailure failure = Assert.Throws<SimulationFailure>(() => test.RunTo(1.Seconds));

        Assert.Contains("no such file", failure.Message, StringComparison.Ordinal);
    }

    /// <summary>Sends the process one message per second and returns its log.</summary>
    private static List<string> SendAndLog(
        Func<List<string>, IActorRef, Process> create,
        params string[] messages
    )
    {
        List<string> log = [];
        using var test = new TestWorld();
        IActorRef other = test.World.Actors.ActorOf(Props.Create(() => new PlainActor(log)));
        ProcessRef target = Deploy(test, () => create(log, other));
        test.Add("a", start: process =>
        {
            for (int index = 0; index < messages.Length; index++)
            {
                string word = messages[index];
                process.RunAfter((index + 1).Seconds, () => process.SendMessage(target, word));
            }
        });
        test.RunTo(10.Seconds);
        return log;
    }

    private static ProcessRef Deploy(TestWorld test, Func<Process> create)
    {
        Node node = test.World.Topology.AddNode("b", new Place("", "lab", ""));
        return test.World.Deploy(node, "tested@b", create);
    }

    private abstract class LoggingProcess(List<string> log) : Process
    {
        protected void Log(object line) => log.Add(line.ToString()!);

        protected override void OnStart() { }

        protected override void OnMessage(ProcessRef source, object message) => Log(message);
    }

    private sealed class BecomeProcess(List<string> log) : LoggingProcess(log)
    {
        protected override void OnMessage(ProcessRef source, object message)
        {
            Log($"first {message}");
            Become(next => Log($"second {next}"));
        }
    }

    private sealed class Awaiting(List<string> log) : LoggingProcess(log)
    {
        protected override void OnMessage(ProcessRef source, object message)
        {
            Log($"{message} begins");
            RunTask(async () =>
            {
                await Task.Delay(TimeSpan.FromSeconds(1.5), World.TimeProvider);
                Log($"{message} by {((ProcessRef)Sender).Name}, {Now}");
            });
        }
    }

    private sealed class ReceiveTimeoutProcess(List<string> log) : LoggingProcess(log)
    {
        protected override void OnStart() => SetReceiveTimeout(TimeSpan.FromSeconds(1.5));

        protected override void OnMessage(ProcessRef source, object message)
        {
            bool isOver = message is ReceiveTimeout;
            Log(isOver ? $"timed out at {World.Loop.Now}" : message);
            if (isOver)
            {
                SetReceiveTimeout(null);
            }
        }
    }

    private sealed class AroundReceiveProcess(List<string> log) : LoggingProcess(log)
    {
        protected override bool AroundReceive(Receive receive, object message)
        {
            Log("before");
            return base.AroundReceive(receive, message);
        }
    }

    private sealed class SelfSendingProcess(List<string> log, IActorRef other) : LoggingProcess(log)
    {
        protected override void OnMessage(ProcessRef source, object message)
        {
            Log(message);
            if (message is not "itself")
            {
                other.Tell("told", Address);
                Self.Tell("itself");
            }
        }
    }

    private sealed class SelfStoppingProcess(List<string> log) : LoggingProcess(log)
    {
        protected override void OnMessage(ProcessRef source, object message)
        {
            Log(message);
            Context.Stop(Self);
        }

        protected override void PostStop() => Log("stopped");
    }

    private sealed class Forwarding(List<string> log, IActorRef other) : LoggingProcess(log)
    {
        protected override void OnMessage(ProcessRef source, object message) => other.Forward(message);
    }

    /// <summary>A plain Akka actor that is not a simulated process.</summary>
    private sealed class PlainActor(List<string> log) : UntypedActor
    {
        protected override void OnReceive(object message) =>
            log.Add($"{message} by {((ProcessRef)Sender).Name}");
    }

    private sealed class PostStopProcess(List<string> log) : LoggingProcess(log)
    {
        protected override void PostStop() => Log("stopped");
    }
}
