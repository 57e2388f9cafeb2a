using System.Net;
using System.Text.Json.Nodes;
using Simulation.Language.Format;
using Simulation.Real.Adapters;
using Simulation.Real.Guarding;

namespace Simulation.Real.Targets;

/// <summary>Finds a scenario's containers through the Docker or Podman command line.</summary>
internal static class ContainerEngine
{
    private const string MarkerLabel = "simlab_allowed";
    private const string ServiceLabel = "com.docker.compose.service";
    private const string LoopbackAddress = "127.0.0.1";

    private static string? DockerPath => ServerProgram.FindOnPath("docker");

    private static string? EnginePath => DockerPath ?? ServerProgram.FindOnPath("podman");

    /// <summary>Returns the failure to report if neither Docker nor Podman is installed, or null.</summary>
    public static RealSystemException? MissingEngineError(RealNodeOptions node) =>
        EnginePath is null
            ? new RealSystemException(
                OptionKeyOf(node),
                "neither 'docker' nor 'podman' is installed",
                "install one, or specify the server's address with 'at'"
            )
            : null;

    /// <summary>
    /// Returns a node's container and its published address, without connecting to that address.
    /// </summary>
    /// <exception cref="RealSystemException">The container cannot or may not be used.</exception>
    public static async Task<(Container Container, IPEndPoint Address)> Find(
        RealNodeOptions node,
        RealOptions options,
        RunContext run,
        Consent consent
    )
    {
        string host = await FindEngineHost(node);
        if (consent.RefusalOf(host + ":0", options) is { } refusal)
        {
            throw new RealSystemException(
                OptionKeyOf(node),
                "the container engine at " + refusal.Message,
                refusal.Suggestion
            );
        }

        JsonNode found = await new Container(
            EnginePath!,
            node.Container ?? await FindServiceContainer(node, run)
        ).Inspect();
        Check(found, node);
        (string inside, JsonNode published) = FindPublishedPort(found, node);
        if (run.MayKill && !SurvivesKill(found, inside))
        {
            throw UnusableError(
                node,
                "would be deleted or get another port if it were killed",
                "create it without --rm, and with a fixed port: -p 127.0.0.1:PORT:" + inside
            );
        }

        string bound =
            (string?)published["HostIp"] is { } ip and not ("" or "0.0.0.0" or "::")
            && host == LoopbackAddress
                ? ip
                : host;
        return (
            new Container(EnginePath!, (string)found["Id"]!),
            await consent.Resolve($"{bound}:{published["HostPort"]}", options)
        );
    }

    /// <summary>Returns the engine's host, based on the environment and the client's configuration.</summary>
    private static async Task<string> FindEngineHost(RealNodeOptions node)
    {
        // Docker's current context takes DOCKER_HOST and DOCKER_CONTEXT into account.
        string? endpoint = DockerPath is { } docker
            ? await ExternalCommand.Run(
                OptionKeyOf(node),
                [docker, "context", "inspect", "--format", "{{.Endpoints.docker.Host}}"]
            )
            : null;
        if (string.IsNullOrEmpty(endpoint))
        {
            // Docker always has a context, so a 'docker' without one is Podman's wrapper script.
            endpoint = await PodmanClient.GetEngineUrl(EnginePath!, OptionKeyOf(node));
        }

        return string.IsNullOrEmpty(endpoint) || endpoint.Split(':')[0] is "unix" or "npipe" ? LoopbackAddress
            : Uri.TryCreate(endpoint, UriKind.Absolute, out Uri? uri) && uri.Host.Length > 0 ? uri.Host
            : endpoint;
    }

    private static async Task<string> FindServiceContainer(RealNodeOptions node, RunContext run)
    {
        // podman-compose's 'ps' takes no service name, lists stopped containers too, and may print diagnostics.
        string listed = await ExternalCommand.Run(
            OptionKeyOf(node),
            [EnginePath!, "compose", "ps", "--quiet"],
            folder: run.ScenarioFolder
        );
        List<string> ids = [];
        foreach (string id in listed.Split('\n', StringSplitOptions.TrimEntries).Where(IsContainerId))
        {
            JsonNode found = await new Container(EnginePath!, id).Inspect();
            if (
                (string?)found["Config"]?["Labels"]?[ServiceLabel] == node.Compose
                && (string?)found["State"]?["Status"] == "running"
            )
            {
                ids.Add(id);
            }
        }

        return ids is [var only]
            ? only
            : throw UnusableError(
                node,
                $"has {ids.Count} running containers, but a node needs exactly one",
                ids.Count == 0 ? "start it with 'docker compose up -d'" : "select one with 'container'"
            );
    }

    private static bool IsContainerId(string line) => line.Length > 0 && line.All(char.IsAsciiHexDigit);

    private static void Check(JsonNode found, RealNodeOptions node)
    {
        if ((string?)found["Config"]?["Labels"]?[MarkerLabel] != "yes")
        {
            throw UnusableError(
                node,
                "is not marked as safe for test load, kills and data loss",
                $"if it is safe, recreate it with --label {MarkerLabel}=yes"
            );
        }

        if ((string?)found["State"]?["Status"] is var status and not "running")
        {
            throw UnusableError(node, $"is {status}, not running", "start it first");
        }
    }

    private static (string Inside, JsonNode Published) FindPublishedPort(JsonNode found, RealNodeOptions node)
    {
        (string Inside, JsonNode Published)[] all =
        [
            .. from port in found["NetworkSettings"]?["Ports"] as JsonObject ?? []
            where
                port.Value is JsonArray { Count: > 0 } && port.Key.EndsWith("/tcp", StringComparison.Ordinal)
            select (port.Key.Split('/')[0], port.Value![0]!),
        ];
        return Array.FindAll(all, port => node.Port is null || port.Inside == $"{node.Port}") is [var only]
                ? only
            : all.Length == 0
                ? throw UnusableError(node, "publishes no port", "create it with -p 127.0.0.1:PORT:PORT")
            : throw UnusableError(
                node,
                "publishes " + string.Join(", ", all.Select(port => port.Inside)),
                $"specify the server's port, such as port: {all[0].Inside}"
            );
    }

    private static bool SurvivesKill(JsonNode found, string inside) =>
        (bool?)found["HostConfig"]?["AutoRemove"] != true
        && found["HostConfig"]?["PortBindings"]?[inside + "/tcp"] is JsonArray and [{ } binding, ..]
        && ushort.TryParse((string?)binding["HostPort"], out ushort port)
        && port > 0;

    private static RealSystemException UnusableError(
        RealNodeOptions node,
        string problem,
        string suggestion
    ) => new(OptionKeyOf(node), $"'{node.Container ?? node.Compose}' {problem}", suggestion);

    private static string OptionKeyOf(RealNodeOptions node) =>
        node.Container is null ? "compose" : "container";
}
