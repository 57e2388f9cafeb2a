using System.Text.Json;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Reports;
using Simulation.Reports.Files;
using Simulation.Reports.Traces;

namespace Simulation.Tests.Reports;

public sealed class StoredEventsTests : IDisposable
{
    private const long Second = 1_000_000_000;

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-events-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void The_start_and_the_scenes_are_joined_without_duplicates_and_the_gaps_are_listed()
    {
        Write(StoredEvents.StartFile, 1, 2, 3);
        Write(SceneEvents.FileName, 2, 3, 5, 6, 20, 21);
        StoredEvents events = StoredEvents.In(_folder, followsLinks: false)!;
        List<long> seconds = [];

        events.Read(line =>
        {
            seconds.Add(line.Time.Nanoseconds / Second);
            return true;
        });
        JsonElement gaps = JsonElement
            .Parse(JsonText.Write(events.AddGapsTo(new JsonMap())))
            .GetProperty("gaps");

        Assert.Equal([1, 2, 3, 5, 6, 20, 21], seconds);
        Assert.Equal(
            ["3-5 none", "5-6 some", "6-20 none", "20-21 some", "21- none"],
            gaps.EnumerateArray()
                .Select(gap =>
                    $"{gap.Number("from_ns") / Second}-{gap.Number("to_ns") / Second} {gap.Text("stored")}"
                )
        );
    }

    [Fact]
    public void A_log_that_is_cut_at_any_byte_is_rejected_by_name()
    {
        Write(StoredEvents.StartFile, 1, 2, 3);
        string path = Path.Combine(_folder, StoredEvents.StartFile);
        byte[] whole = File.ReadAllBytes(path);
        for (int length = 0; length < whole.Length; length++)
        {
            File.WriteAllBytes(path, whole[..length]);

            InvalidDataException damage = Assert.Throws<InvalidDataException>(() =>
                StoredEvents.In(_folder, followsLinks: false)!.Verify()
            );

            Assert.StartsWith(StoredEvents.StartFile, damage.Message, StringComparison.Ordinal);
        }
    }

    private void Write(string file, params long[] seconds)
    {
        using EventsJsonl log = new(Path.Combine(_folder, file));
        Array.ForEach(seconds, second =>
            log.Write(new SimTime(second * Second), TraceKind.Sent, "a", "b", "Ping")
        );
    }
}
