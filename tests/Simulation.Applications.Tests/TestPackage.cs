using Simulation.Runtime;

namespace Simulation.Applications.Tests;

internal static class TestPackage
{
    /// <summary>Writes an application that depends on a package with one file, and returns its path.</summary>
    /// <param name="folder">The folder that has the file.</param>
    /// <param name="kind">The kind of file: <c>runtime</c> or <c>native</c>.</param>
    /// <param name="file">The file's name.</param>
    public static string AddTo(string folder, string kind, string file)
    {
        string app = Path.Combine(folder, "App.dll");
        File.Copy(TestCluster.ConformancePath, app);
        File.WriteAllText(
            ApplicationFiles.DependenciesPath(app),
            $$"""
            {
              "runtimeTarget": {"name": "net"},
              "targets": {"net": {"Package/1": {"{{kind}}": {"{{file}}": {} } } } },
              "libraries": {"Package/1": {"type": "package", "sha512": ""} }
            }
            """
        );
        return app;
    }
}
