using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Testing;

namespace Simulation.Kernel.Tests.Nodes;

public sealed class NodeTests
{
    [Fact]
    public void Restarted_node_runs_a_new_incarnation_without_old_timers()
    {
        using var test = new TestWorld();
        ProcessRef target = test.Add("b", start: process =>
        {
            process.Log("starts");
            process.RunAfter(10.Seconds, () => process.Log("rings"));
        });

        test.RunTo(5.Seconds);
        target.Node.Crash();
        test.RunTo(6.Seconds);
        target.Node.Restart();
        test.RunTo(20.Seconds);

        Assert.Equal(["0s b starts", "6s b starts", "16s b rings"], test.Lines);
    }

    [Fact]
    public void Timer_set_in_the_past_fires_immediately()
    {
        using var test = new TestWorld();
        test.Add("a", process => process.RunAfter(1.Seconds - 3.Seconds, () => process.Log("rings")));

        test.RunTo(1.Seconds);

        Assert.Equal(["0s a rings"], test.Lines);
    }

    [Fact]
    public void Message_to_a_crashed_node_is_dropped()
    {
        using var test = new TestWorld();
        ProcessRef target = test.Add("b", message: (process, _, said) => process.Log(said.ToString()!));
        test.Add("a", process =>
        {
            process.RunAfter(1.Seconds, () => process.SendMessage(target, "while down"));
            process.RunAfter(3.Seconds, () => process.SendMessage(target, "after"));
        });

        test.RunTo(500.Milliseconds);
        target.Node.Crash();
        test.RunTo(2.Seconds);
        target.Node.Restart();
        test.RunTo(4.Seconds);

        Assert.Equal(["3.001s b after"], test.Lines);
        Assert.Equal(1, test.World.Metrics.Counter("network.dropped").Value);
    }

    [Fact]
    public void Node_name_may_be_an_invalid_Akka_actor_name()
    {
        using var test = new TestWorld();
        test.Add("x y/*\u03a9", start: process => process.Log("starts"));

        test.RunTo(1.Seconds);

        Assert.Equal(["0s x y/*\u03a9 starts"], test.Lines);
    }

    [Fact]
    public void Limited_processor_handles_messages_sequentially()
    {
        using var test = new TestWorld();
        ProcessRef target = test.Add("b", message: (process, _, said) => process.Log(said.ToString()!));
        test.Add("a", process =>
        {
            process.RunAfter(1.Seconds, () => process.SendMessage(target, "first"));
            process.RunAfter(1.Seconds, () => process.SendMessage(target, "second"));
            process.RunAfter(2.Seconds, () => process.SendMessage(target, "third"));
        });
        target.Node.LimitProcessor(100.Milliseconds);

        test.RunTo(4.Seconds);

        Assert.Equal(["1.101s b first", "1.201s b second", "2.101s b third"], test.Lines);
    }

    [Fact]
    public void Crash_drops_messages_queued_for_the_processor()
    {
        using var test = new TestWorld();
        ProcessRef target = test.Add("b", message: (process, _, said) => process.Log(said.ToString()!));
        test.Add("a", process => process.RunAfter(1.Seconds, () => process.SendMessage(target, "queued")));
        target.Node.LimitProcessor(1.Seconds);

        test.RunTo(1500.Milliseconds);
        target.Node.Crash();
        target.Node.Restart();
        test.RunTo(4.Seconds);

        Assert.Empty(test.Lines);
        Assert.Equal(1, test.World.Metrics.Counter("network.dropped").Value);
    }

    [Fact]
    public void Resumed_node_handles_pending_messages_and_timers_in_order()
    {
        using var test = new TestWorld();
        ProcessRef target = test.Add(
            "b",
            start: process => process.RunAfter(1500.Milliseconds, () => process.Log("timer")),
            message: (process, _, said) => process.Log(said.ToString()!)
        );
        test.Add("a", process =>
        {
            process.RunAfter(1.Seconds, () => process.SendMessage(target, "first"));
            process.RunAfter(2.Seconds, () => process.SendMessage(target, "second"));
        });

        test.RunTo(500.Milliseconds);
        target.Node.Pause();
        test.RunTo(5.Seconds);
        target.Node.Resume();
        test.RunTo(6.Seconds);

        Assert.Equal(["5s b first", "5s b timer", "5s b second"], test.Lines);
    }

    [Fact]
    public void Node_stays_down_until_all_overlapping_crashes_end()
    {
        using var test = new TestWorld();
        ProcessRef target = test.Add("b", start: process => process.Log("starts"));

        test.RunTo(1.Seconds);
        target.Node.Crash();
        target.Node.Crash();
        target.Node.Restart();
        NodeState between = target.Node.State;
        target.Node.Restart();
        test.RunTo(2.Seconds);

        Assert.Equal(NodeState.Down, between);
        Assert.Equal(["0s b starts", "1s b starts"], test.Lines);
    }

    [Fact]
    public void Timer_reset_to_a_later_time_fires_once()
    {
        using var test = new TestWorld();
        test.Add("a", process =>
        {
            ProcessTimer timer = process.RunAfter(1.Seconds, () => process.Log("rings"));
            process.RunAfter(500.Milliseconds, () => timer.Set(2.Seconds));
        });

        test.RunTo(10.Seconds);

        Assert.Equal(["2.5s a rings"], test.Lines);
    }

    [Fact]
    public void Timer_reset_to_an_earlier_time_fires_once()
    {
        using var test = new TestWorld();
        test.Add("a", process =>
        {
            ProcessTimer timer = process.RunAfter(5.Seconds, () => process.Log("rings"));
            timer.Set(1.Seconds);
        });

        test.RunTo(10.Seconds);

        Assert.Equal(["1s a rings"], test.Lines);
    }

    [Fact]
    public void Cancelled_timer_does_not_fire()
    {
        using var test = new TestWorld();
        test.Add("a", process =>
        {
            ProcessTimer timer = process.RunAfter(1.Seconds, () => process.Log("rings"));
            process.RunAfter(1.Seconds, timer.Cancel);
            timer.Set(1.Seconds);
            timer.Cancel();
        });

        test.RunTo(10.Seconds);

        Assert.Empty(test.Lines);
    }

    [Fact]
    public void Timer_fires_early_on_a_fast_clock()
    {
        using var test = new TestWorld();
        ProcessRef process = test.Add("a", self =>
            self.RunAfter(10.Seconds, () => self.Log($"rings at {self.Now}"))
        );
        process.Node.Clock.SetDrift(250_000);

        test.RunTo(20.Seconds);

        Assert.Equal(["8s a rings at 10s"], test.Lines);
    }

    [Fact]
    public void Clock_offset_changes_the_time_but_not_timer_durations()
    {
        using var test = new TestWorld();
        ProcessRef process = test.Add("a", self =>
            self.RunAfter(10.Seconds, () => self.Log($"rings at {self.Now}"))
        );
        process.Node.Clock.Shift(3.Seconds);

        test.RunTo(20.Seconds);

        Assert.Equal(["10s a rings at 13s"], test.Lines);
    }
}
