using CsCheck;
using Simulation.Checkers.Linearizability;
using Simulation.Checkers.Specifications;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Checkers.Tests.Specifications;

public sealed class ObjectOracleTests
{
    private static int Samples => TestScale.Iterations(3_000);

    [ScaledTheory]
    [InlineData("queue", true)]
    [InlineData("queue", false)]
    [InlineData("stack", true)]
    [InlineData("stack", false)]
    [InlineData("priority-queue", true)]
    [InlineData("priority-queue", false)]
    [InlineData("set", false)]
    [InlineData("readable-set", true)]
    [InlineData("counter", false)]
    [InlineData("mutex", false)]
    public void Checker_agrees_with_brute_force(string kind, bool isUnique)
    {
        int accepted = 0;
        int rejected = 0;
        JudgeOptions options = JudgeOptions.Default with
        {
            Specification = SpecificationCatalog.All.Single(one => one.Name == kind),
        };

        Histories(kind, isUnique)
            .Sample(
                history =>
                {
                    bool expected = PlainObject.IsLinearizable(kind, history);
                    Verdict verdict = Judge.Check(history, "linearizable", options);
                    accepted += expected ? 1 : 0;
                    rejected += expected ? 0 : 1;
                    return expected
                        ? verdict is Verdict.Holds
                        : verdict is Verdict.Violated violated
                            && !PlainObject.IsLinearizable(
                                kind,
                                history with
                                {
                                    Operations = violated.Operations,
                                }
                            );
                },
                iter: Samples,
                threads: 1
            );

        TestScale.AssertEnoughCases(
            accepted > Samples / 40 && rejected > Samples / 40,
            $"{accepted} accepted, {rejected} rejected"
        );
    }

    [ScaledTheory]
    [InlineData("queue")]
    [InlineData("stack")]
    [InlineData("priority-queue")]
    [InlineData("growing-set")]
    public void Unique_value_check_agrees_with_the_search_when_applicable(string kind)
    {
        Specification specification = SpecificationCatalog.All.Single(one =>
            one.Name == (kind == "growing-set" ? "readable-set" : kind)
        );
        int applied = 0;
        int broken = 0;

        Histories(kind, isUnique: true, lengthMax: 10)
            .Sample(
                history =>
                {
                    ObjectHistory one = KeyPartitioner.Build(
                        [.. history.Operations],
                        specification,
                        FailedCas.DidNotHappen
                    );
                    long budget = 50_000;
                    LinearizabilityResult finding = Unique(kind, one);
                    applied += finding.IsLinearizable is null ? 0 : 1;
                    broken += finding.IsLinearizable == false ? 1 : 0;
                    bool? searched = finding.IsLinearizable is null
                        ? null
                        : LinearizabilityChecker.Search(one, ref budget).IsLinearizable;
                    return searched is null
                        || (
                            searched == finding.IsLinearizable
                            && (searched == true || IsBrokenBy(finding, one, specification))
                        );
                },
                iter: TestScale.Iterations(12_000),
                threads: 1,
                print: Show
            );

        TestScale.AssertEnoughCases(applied > 6_000 && broken > 600, $"{applied} applied, {broken} broken");
    }

    [Theory]
    [InlineData("queue", "enqueue", "dequeue")]
    [InlineData("stack", "push", "pop")]
    [InlineData("priority-queue", "insert", "pop-min")]
    public void Long_histories_of_unique_values_need_no_search(string kind, string put, string take)
    {
        const int Count = 20_000;
        List<Operation> operations = [];
        for (int i = 0; i < Count; i++)
        {
            // In each wave, 100 concurrent clients each insert a value and then each remove one.
            int wave = i / 200;
            bool isPut = i % 200 < 100;
            int value =
                (wave * 100)
                + (
                    isPut ? i % 100
                    : kind == "stack" ? 99 - (i % 100)
                    : i % 100
                );
            operations.Add(
                new Operation
                {
                    Index = i,
                    Process = i % 100,
                    Function = isPut ? put : take,
                    Argument = isPut ? Value.Of(value) : Value.Nil,
                    Result = isPut ? Value.Nil : Value.Of(value),
                    Outcome = Outcome.Succeeded,
                    InvokedOrder = (i / 100 * 200) + (i % 100),
                    CompletedOrder = (i / 100 * 200) + 100 + (i % 100),
                }
            );
        }

        Verdict verdict = Judge.Check(
            new History("long", operations) { HasTimes = false },
            "linearizable",
            JudgeOptions.Default with
            {
                Specification = SpecificationCatalog.All.Single(one => one.Name == kind),
                ConfigurationsMax = 1,
            }
        );

        Assert.IsType<Verdict.Holds>(verdict);
    }

    [Fact]
    public void Search_that_exceeds_the_memory_limit_reports_its_progress()
    {
        Operation[] operations =
        [
            .. Enumerable
                .Range(0, 8_000)
                .Select(i => new Operation
                {
                    Index = i,
                    Process = 0,
                    Function = "enqueue",
                    Argument = Value.Of(1),
                    Outcome = Outcome.Succeeded,
                    InvokedOrder = 2 * i,
                    CompletedOrder = (2 * i) + 1,
                }),
        ];

        Verdict verdict = Judge.Check(
            new History("long", operations) { HasTimes = false },
            "linearizable",
            JudgeOptions.Default with
            {
                Specification = SpecificationCatalog.All.Single(one => one.Name == "queue"),
            }
        );

        Assert.Matches(
            "^the search would need too much memory; the first [0-9]{4} of 8000 completed operations are",
            Assert.IsType<Verdict.Undecided>(verdict).Reason
        );
    }

    private static string Show(History history) =>
        string.Join(
            '\n',
            history.Operations.Select(operation =>
                $"{operation.Function} {operation.Argument} {operation.Result} {operation.Outcome} "
                + $"{operation.InvokedOrder}..{operation.CompletedOrder}"
            )
        );

    private static LinearizabilityResult Unique(string kind, ObjectHistory history) =>
        kind switch
        {
            "queue" => QueueCheck.Check(history),
            "stack" => StackCheck.Check(history),
            "growing-set" => GrowingSetCheck.Check(history),
            _ => PriorityQueueCheck.Check(history),
        };

    /// <summary>Returns whether the reported witnesses are non-linearizable on their own.</summary>
    private static bool IsBrokenBy(
        LinearizabilityResult finding,
        ObjectHistory history,
        Specification specification
    )
    {
        long budget = 1_000_000;
        ObjectHistory blamed = KeyPartitioner.Build(
            [.. finding.Witnesses!.Distinct().Order().Select(witness => history.Operations[witness])],
            specification,
            FailedCas.DidNotHappen
        );
        return LinearizabilityChecker.Search(blamed, ref budget).IsLinearizable != true;
    }

    /// <summary>
    /// Generates histories by applying each operation at a random point in its interval and then corrupting
    /// some results.
    /// </summary>
    private static Gen<History> Histories(string kind, bool isUnique, int lengthMax = 8) =>
        Gen.Select(
                Gen.Int[0, 9],
                Gen.Int[0, 2],
                Gen.Int[0, 19],
                Gen.Int[0, 14],
                Gen.Int[0, 11],
                Gen.Int[0, 11]
            )
            .Array[1, lengthMax]
            .Select(steps => Build(kind, isUnique, steps));

    private static History Build(
        string kind,
        bool isUnique,
        (int Kind, int Value, int Chance, int Start, int Left, int Right)[] steps
    )
    {
        string[] functions = PlainObject.Functions[kind];
        var drafts = steps
            .Select(
                (step, i) =>
                    (
                        Function: functions[step.Kind < 5 ? 0 : 1 + (step.Kind % (functions.Length - 1))],
                        Value: Value.Of(isUnique ? (i * 5 % 13) + 1 : step.Value),
                        At: step.Start + step.Left
                    )
            )
            .ToArray();
        var results = new Value?[steps.Length];
        List<long> state = [];
        foreach (int i in Enumerable.Range(0, steps.Length).OrderBy(i => (At(i), i)))
        {
            results[i] = PlainObject.Apply(kind, state, drafts[i].Function, drafts[i].Value);
            if (steps[i].Chance == 0 && results[i] is { IsNil: false, AsList: null, AsText: null })
            {
                results[i] = Value.Of(steps[i].Value);
            }
            else if (steps[i].Chance is 4 or 5 or 6 && results[i] is { AsText: { } text })
            {
                results[i] = Value.Of(text == "true" ? "false" : "true");
            }
            else if (steps[i].Chance == 1 && drafts[i].Function is "dequeue" or "pop" or "pop-min")
            {
                results[i] = isUnique ? Value.Nil : Value.Of(steps[i].Value);
            }
        }

        // Half of the operations may take effect outside their interval, so many histories are invalid.
        int At(int i) => drafts[i].At + (steps[i].Chance >= 10 ? 12 * (steps[i].Value - 1) : 0);

        int[] byStart = [.. Enumerable.Range(0, steps.Length).OrderBy(i => (steps[i].Start, i))];
        List<(int Time, int Kind, int Index)> events = [];
        foreach (int i in byStart)
        {
            events.Add((steps[i].Start, 0, i));
            events.Add((drafts[i].At + steps[i].Right, 1, i));
        }

        events.Sort();
        List<Operation> operations = [];
        foreach (int i in byStart)
        {
            bool isQuestion = drafts[i].Function is "dequeue" or "pop" or "pop-min" or "read";
            bool isBare = isQuestion || kind == "mutex";
            Outcome outcome =
                results[i] is null ? Outcome.Succeeded
                : steps[i].Chance is 2 or 3 ? Outcome.Lost
                : Outcome.Succeeded;
            operations.Add(
                new Operation
                {
                    Index = operations.Count,
                    Process = i,
                    Function = drafts[i].Function,
                    Argument = isBare ? Value.Nil : drafts[i].Value,
                    Result = outcome == Outcome.Lost ? Value.Nil : results[i] ?? Value.Nil,
                    Outcome = outcome,
                    Invoked = new SimTime(steps[i].Start),
                    InvokedOrder = events.IndexOf((steps[i].Start, 0, i)),
                    CompletedOrder =
                        outcome == Outcome.Lost
                            ? int.MaxValue
                            : events.IndexOf((drafts[i].At + steps[i].Right, 1, i)),
                }
            );
        }

        return new History("random", operations);
    }
}
