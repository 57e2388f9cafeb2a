using System.Globalization;
using System.Text.Json;
using System.Xml.Linq;
using Jint;
using Simulation.Reports.Rendering;

namespace Simulation.Tests.Reports.Playbacks;

/// <summary>Runs the player's drawing code on one playback, without a browser.</summary>
internal sealed class PlayerEngine(string playback)
{
    private static readonly string[] Modules =
    [
        "model",
        "stage",
        "badges",
        "shared-lanes",
        "format",
        "moment",
        "service",
    ];
    private static readonly Lock Gate = new();
    private static readonly Engine Shared = Modules.Aggregate(new Engine(), (engine, name) =>
        engine.Execute($"Object.assign(globalThis, {ScriptBundle.Of($"player/{name}.js")})")
    );

    public JsonElement Json { get; } = JsonElement.Parse(playback);

    /// <summary>Evaluates an expression, in which <c>run</c> is the playback.</summary>
    public string Evaluate(FormattableString expression)
    {
        lock (Gate)
        {
            return Shared
                .SetValue("json", playback)
                .Evaluate($"(run => {expression.ToString(CultureInfo.InvariantCulture)})(JSON.parse(json))")
                .AsString();
        }
    }

    /// <summary>Returns the stage at some times, in seconds.</summary>
    public XElement Draw(params double[] seconds) =>
        XElement.Parse(
            Evaluate(
                $$"""
                {
                  const stage = new Stage(buildModel(run), 600);
                  const shapes = {{JsonSerializer.Serialize(
                    seconds
                )}}.flatMap(time => stage.draw(1000 * time).flat());
                  return "<svg>" + shapes.map(shape => shape.svg).join("") + "</svg>";
                }
                """
            )
        );

    public string[] TooltipsAt(double seconds) =>
        [.. Draw(seconds).Descendants("title").Select(one => one.Value)];

    public string[] TextsAt(double seconds) =>
        [.. Draw(seconds).Descendants("text").Select(one => one.Value)];

    /// <summary>Returns the badges that the run has beside one that loses writes.</summary>
    public string[] BadgesAt(double seconds) =>
        Evaluate(
                $$"""badgesAt(buildModel(run), {{1000 * seconds}}, [{ clients: [{ lost: [1] }] }]).map(one => one.text).join("|")"""
            )
            .Split('|');

    /// <summary>Returns the label, the last value and the chart of every lane.</summary>
    public string DrawLanes() =>
        Evaluate(
            $$"""
            {
              const models = [buildModel(run)];
              const describe = ({ label, read }) => label + " = " + read(run.duration);
              return shareLanes(models).map(one => describe(one.lanes[0]) + plotLane(one, models, 0, 300)).join();
            }
            """
        );

    /// <summary>Adds up one array over the steps and regions of a workload.</summary>
    public int Total(string workload, string field) =>
        Json.GetProperty("clients")
            .EnumerateArray()
            .Where(clients => clients.GetProperty("workload").GetString() == workload)
            .Select(clients => clients.GetProperty(field))
            .Where(counts => counts.ValueKind == JsonValueKind.Array)
            .Sum(counts => counts.EnumerateArray().Sum(count => count.GetInt32()));
}
