using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;
using Simulation.Scenarios.Running;

namespace Simulation.Tests.Scenarios.Running;

public sealed class FinalReadsTests
{
    private readonly HistoryRecorder _recorder = new("users");
    private int _time;

    [Fact]
    public void Write_is_lost_if_the_final_read_returns_an_older_value()
    {
        Record(Functions.Write, 1);
        Record(Functions.Write, 2);

        FoundLosses losses = Compare(Value.Of(1));

        Assert.Equal([1], losses.Lost.Select(write => write.Index));
        Assert.False(losses.AreAll);
    }

    [Fact]
    public void Possibly_overwritten_write_is_not_lost()
    {
        Record(Functions.Write, 1);
        Record(Functions.Write, 2, Outcome.Lost);
        Record(Functions.Write, 3);

        Assert.Empty(Compare(Value.Of(3)).Lost);
        Assert.Empty(Compare(Value.Of(2)).Lost);
    }

    [Fact]
    public void Write_is_lost_if_the_final_read_returns_nil() =>
        Assert.Equal(
            [0],
            After(() => Record(Functions.Write, 1), Value.Nil).Lost.Select(write => write.Index)
        );

    [Fact]
    public void Element_missing_from_the_final_set_is_lost()
    {
        Record(Functions.Add, 1);
        Record(Functions.Add, 2);

        FoundLosses losses = Compare(Value.Of(Value.Of(2)));

        Assert.Equal([0], losses.Lost.Select(write => write.Index));
        Assert.True(losses.AreAll);
    }

    /// <summary>An indeterminate dequeue may have removed one missing element.</summary>
    [Fact]
    public void Indeterminate_dequeue_accounts_for_one_missing_element()
    {
        Record(Functions.Enqueue, 1);
        Record(Functions.Enqueue, 2);
        Record(Functions.Dequeue, null, Outcome.Lost);

        Assert.Single(Compare(Value.Of([])).Lost);
        Assert.Empty(Compare(Value.Of(Value.Of(2))).Lost);
    }

    [Fact]
    public void Indeterminate_dequeue_leaves_no_doubt_if_no_element_is_missing()
    {
        Record(Functions.Enqueue, 1);
        Record(Functions.Dequeue, null, Outcome.Lost);

        Assert.True(Compare(Value.Of(Value.Of(1))).AreAll);
        Assert.False(Compare(Value.Of([])).AreAll);
    }

    private FoundLosses After(Action record, Value last)
    {
        record();
        return Compare(last);
    }

    private FoundLosses Compare(Value last) =>
        FinalReads.FindLosses(_recorder.ToHistory(), new Dictionary<string, Value> { ["k0"] = last });

    private void Record(string function, long? argument, Outcome outcome = Outcome.Succeeded)
    {
        Value value = argument is { } number ? Value.Of(number) : Value.Nil;
        int operation = _recorder.Invoke(_time, function, "k0", value, SimTime.Zero + (++_time).Milliseconds);
        _recorder.Complete(operation, outcome, Value.Nil, SimTime.Zero + (++_time).Milliseconds);
    }
}
