namespace Simulation.Testing.Schedules;

/// <summary>An isolation level whose model is compared with a real server on random schedules.</summary>
/// <param name="Server">The real server, such as <c>mysql</c>.</param>
/// <param name="Level">The isolation level in SQL, or MongoDB's read concern.</param>
/// <param name="Keys">The keys of the model in YAML.</param>
/// <param name="SameMin">
/// The number of schedules that must have the real commits, reads and final state without any allowance.
/// </param>
public sealed record MeasuredLevel(string Server, string Level, string Keys, int SameMin)
{
    /// <summary>The number of schedules in each comparison.</summary>
    public const int ScheduleCount = 500;

    public static IReadOnlyList<MeasuredLevel> All { get; } =
    [
        Postgres("read uncommitted", 485),
        Postgres("read committed", 485),
        Postgres("repeatable read", 485),
        Postgres("serializable", 475),
        MySql("read uncommitted", 475),
        MySql("read committed", 475),
        MySql("repeatable read", 460),
        MySql("serializable", 415),
        Mongo("default", 500),
        Mongo("snapshot", 500),
    ];

    /// <summary>The recorded schedules, one on each line. All levels share them.</summary>
    private static string SchedulesPath => PathOf("schedules");

    private string OutcomesPath => PathOf($"{Server}.{Level.Replace(' ', '-')}");

    public static MeasuredLevel Of(string server, string level) =>
        All.Single(one => one.Server == server && one.Level == level);

    public IReadOnlyList<RealSchedule> ReadRecording() =>
        [.. File.ReadLines(SchedulesPath).Zip(File.ReadLines(OutcomesPath), RealSchedule.Parse)];

    /// <summary>Replaces the recording if <c>GOLDEN=update</c> is set.</summary>
    public void UpdateRecording(IReadOnlyList<RealSchedule> schedules)
    {
        Golden.Update(
            SchedulesPath,
            string.Concat(schedules.Select(one => $"{string.Join("; ", one.Played.Steps)}\n"))
        );
        Golden.Update(OutcomesPath, string.Concat(schedules.Select(one => $"{one}\n")));
    }

    /// <summary>Plays the schedules on the model, and logs each one whose effects differ from the real ones.</summary>
    /// <exception cref="InvalidOperationException">A difference is unexplained, or there are too many.</exception>
    public void AssertModelAgrees(IReadOnlyList<RealSchedule> schedules, Action<string> log)
    {
        using var model = new ModelPlayer(Keys);
        List<Agreement> agreements = [];
        foreach ((PlayedSchedule real, IReadOnlySet<LockWait> waits) in schedules)
        {
            var comparison = new ScheduleComparison(
                real,
                model.Play(real.Steps),
                waits,
                isInnoDb: Server == "mysql"
            );
            agreements.Add(comparison.Classify());
            if (agreements[^1] > Agreement.SameEffects)
            {
                log($"{agreements[^1]}, schedule {agreements.Count}: {comparison}");
            }
        }

        string counts = $"{Keys}: {string.Join(" ", agreements.Order().CountBy(one => one))}";
        log(counts);
        if (
            agreements.Contains(Agreement.Unexplained)
            || agreements.Count(one => one <= Agreement.SameEffects) < SameMin
        )
        {
            throw new InvalidOperationException(
                $"Expected no unexplained difference, and the same effects in at least {SameMin} schedules. {counts}"
            );
        }
    }

    private static string PathOf(string name) =>
        Repository.PathOf("tests", "data", "cases", "isolation", "random", $"{name}.txt");

    private static MeasuredLevel Postgres(string level, int sameMin) =>
        new(
            "postgres",
            level,
            $"product: patroni, default_transaction_isolation: {level}, deadlock_timeout: 1ms",
            sameMin
        );

    private static MeasuredLevel MySql(string level, int sameMin) =>
        new("mysql", level, $"product: mysql-orchestrator, isolation: {level.Replace(' ', '-')}", sameMin);

    private static MeasuredLevel Mongo(string readConcern, int sameMin) =>
        new("mongodb", readConcern, "product: mongodb, isolation: snapshot-isolation", sameMin);
}
