namespace Simulation.Testing;

/// <summary>Locates third-party files, which tests read in place and the repository does not contain.</summary>
internal static class OutsideInput
{
    /// <summary>xUnit skips a test that throws an exception whose message starts with this token.</summary>
    private const string SkipToken = "$XunitDynamicSkip$";

    /// <summary>Returns the folder that a variable names, or <c>../shared/NAME</c> if it is not set.</summary>
    public static string Folder(string variable, string name) =>
        Environment.GetEnvironmentVariable(variable) is { Length: > 0 } folder
            ? folder
            : Path.Combine(Repository.Root, "..", "shared", name);

    /// <summary>Returns the path of a file or folder, or skips the calling test if it does not exist.</summary>
    public static string Require(string path, string subject)
    {
        // .ci/run recognizes a permitted skip by the words "outside input".
        return Path.Exists(path)
            ? path
            : throw new FileNotFoundException(
                $"{SkipToken}{subject} is not checked, because the outside input {Path.GetFullPath(path)} "
                    + "is missing. See tests/README.md#outside-inputs."
            );
    }
}
