namespace Simlab.Testing;

/// <summary>The output folder of a test project, with the files that the package's build target adds.</summary>
internal sealed class TestProject(string folder)
{
    public string Folder => folder;

    public string HostPath => Path.Combine(folder, "simlab", "Simlab.Testing.Host.dll");

    public string ResultsFolder => Path.Combine(folder, "TestResults", "simlab");

    /// <summary>The path of the test assembly.</summary>
    public string AssemblyPath => Path.Combine(folder, Projects[0]);

    /// <summary>The file name of the test assembly, followed by the outputs of the referenced projects.</summary>
    private string[] Projects => field ??= File.ReadAllLines(Path.Combine(folder, "simlab", "projects.txt"));

    /// <summary>Returns the project of the running tests.</summary>
    /// <exception cref="SimulationException">The build is not supported.</exception>
    public static TestProject OfThisProcess() => Of(typeof(TestProject).Assembly.Location);

    /// <summary>Returns the project that contains this library.</summary>
    /// <param name="location">The path of this library, or an empty string if it is in a bundle.</param>
    public static TestProject Of(string location)
    {
        if (location.Length == 0)
        {
            throw new SimulationException(
                "Simulation tests cannot run from a single-file or Native AOT build. Run them with 'dotnet test'."
            );
        }

        var project = new TestProject(Path.GetDirectoryName(location)!);
        return File.Exists(project.HostPath)
            ? project
            : throw new SimulationException(
                $"{project.HostPath} is missing. Reference the package Simlab.Testing without 'ExcludeAssets', "
                    + "build the project, and run the tests from its bin folder."
            );
    }

    /// <summary>Returns the path of an application, preferably in its project's output folder.</summary>
    public string FindApplication(string file) =>
        Projects.Skip(1).FirstOrDefault(path => Path.GetFileName(path) == file && File.Exists(path))
        ?? Path.GetFullPath(file, folder);
}
