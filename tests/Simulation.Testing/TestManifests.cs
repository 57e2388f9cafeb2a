using System.Text.Json;

namespace Simulation.Testing;

/// <summary>Writes small Kubernetes manifests.</summary>
public static class TestManifests
{
    /// <summary>Returns an object with some keys in YAML's flow style.</summary>
    public static string Resource(string kind, string name, string keys, string api = "v1") =>
        $"---\n{{apiVersion: {api}, kind: {kind}, metadata: {{name: {name}}}, {keys}}}\n";

    /// <summary>Returns a workload with a Service of the same name, and mounts a file in its container.</summary>
    public static string Pods(
        string name,
        int count,
        string container,
        string file = "",
        string kind = "StatefulSet"
    ) =>
        Resource(
            kind,
            name,
            $"spec: {{replicas: {count}, template: {{metadata: {{labels: {{app: {name}}}}}, spec: {{"
                + $"containers: [{{{container}, volumeMounts: [{{name: files}}]}}], "
                + $"volumes: [{{name: files, configMap: {{name: {name}}}}}]}}}}}}"
        )
        + Resource("ConfigMap", name, $"data: {{file: {JsonSerializer.Serialize(file + "\n")}}}")
        + (kind == "Job" ? "" : Resource("Service", name, $"spec: {{selector: {{app: {name}}}}}"));

    /// <summary>Mounts a volume, such as <c>emptyDir: {}</c>, in the workloads that <see cref="Pods"/> wrote.</summary>
    public static string WithVolume(
        string manifests,
        string source = "persistentVolumeClaim: {claimName: data}",
        string path = "/"
    ) =>
        manifests
            .Replace("volumes: [", $"volumes: [{{name: data, {source}}}, ", StringComparison.Ordinal)
            .Replace(
                "volumeMounts: [",
                $"volumeMounts: [{{name: data, mountPath: {path}}}, ",
                StringComparison.Ordinal
            );
}
