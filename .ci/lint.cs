// Checks the lengths and names in src, and that no unfinished-work markers remain.
// Run it from the repository root: dotnet run .ci/lint.cs
#:package Microsoft.CodeAnalysis.CSharp
#:property PublishAot=false

using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

const int FileLinesMax = 400;
const int MethodLinesMax = 60;

// The formatter wraps at 110 columns, but cannot wrap comments and literals.
const int ColumnsMax = 120;

string[] genericFolders = ["Common", "Core", "Utils", "Models", "Interfaces"];
string[] genericSuffixes = ["Manager", "Helper", "Helpers", "Util", "Utils", "Info", "Impl"];
Regex unfinished = new(@"\b(?:TODO|FIXME|TBD|XXX)\b", RegexOptions.None, Regex.InfiniteMatchTimeout);

if (!File.Exists("Simulation.sln"))
{
    Console.Error.WriteLine("Run 'dotnet run .ci/lint.cs' from the repository root.");
    return 2;
}

SyntaxTree[] trees =
[
    .. Directory
        .EnumerateFiles("src", "*.cs", SearchOption.AllDirectories)
        .Select(file => file.Replace('\\', '/'))
        .Where(file => !file.Split('/').Any(folder => folder is "bin" or "obj"))
        .Order(StringComparer.Ordinal)
        .Select(file => CSharpSyntaxTree.ParseText(File.ReadAllText(file), path: file)),
];

string[] problems =
[
    .. from tree in trees
    let lines = CodeLinesOf(tree.GetRoot())
    where lines > FileLinesMax
    select $"{tree.FilePath}:1: the file has {lines} lines of code; the limit is {FileLinesMax}",
    .. from method in All<BaseMethodDeclarationSyntax>()
    let lines = CodeLinesOf(method)
    where lines > MethodLinesMax
    select $"{PositionOf(method)}: the method has {lines} lines of code; the limit is {MethodLinesMax}",
    .. from type in All<TypeDeclarationSyntax>()
    where type.Modifiers.Any(SyntaxKind.PartialKeyword)
    group type by FullNameOf(type) into parts
    let lines = parts.Sum(CodeLinesOf)
    where lines > FileLinesMax
    select $"{PositionOf(parts.First())}: the parts of {parts.Key} have {lines} lines of code; "
        + $"the limit is {FileLinesMax}",
    .. from line in AllLines()
    where line.Text.Length > ColumnsMax
    select $"{line.Position}: the line has {line.Text.Length} columns; the limit is {ColumnsMax}",
    .. from type in All<BaseTypeDeclarationSyntax>()
    from suffix in genericSuffixes
    where type.Identifier.Text.EndsWith(suffix, StringComparison.Ordinal)
    select $"{PositionOf(type)}: {type.Identifier.Text} ends in '{suffix}'; name the type after its job",
    .. from tree in trees
    from folder in tree.FilePath.Split('/').Intersect(genericFolders, StringComparer.Ordinal)
    select $"{tree.FilePath}:1: the folder name '{folder}' is generic; name the folder after its subject",
    .. from line in AllLines()
    let marker = unfinished.Match(line.Text)
    where marker.Success
    select $"{line.Position}: '{marker.Value}' marks unfinished work; finish it or remove the marker",
];

foreach (string problem in problems)
{
    Console.WriteLine(problem);
}

Console.WriteLine($"Files checked: {trees.Length}. Problems: {problems.Length}.");
return problems.Length == 0 ? 0 : 1;

IEnumerable<T> All<T>() => trees.SelectMany(tree => tree.GetRoot().DescendantNodes().OfType<T>());

IEnumerable<(string Position, string Text)> AllLines() =>
    from tree in trees
    from line in tree.GetText().Lines
    select ($"{tree.FilePath}:{line.LineNumber + 1}", line.ToString());

static string PositionOf(SyntaxNode node) =>
    $"{node.SyntaxTree.FilePath}:{node.GetLocation().GetLineSpan().StartLinePosition.Line + 1}";

// Comments and blank lines do not count.
static int CodeLinesOf(SyntaxNode node) =>
    (
        from token in node.DescendantTokens()
        where token.Span.Length > 0
        let span = node.SyntaxTree.GetLineSpan(token.Span)
        let first = span.StartLinePosition.Line
        from line in Enumerable.Range(first, span.EndLinePosition.Line - first + 1)
        select line
    )
        .Distinct()
        .Count();

static string FullNameOf(SyntaxNode? node) =>
    node switch
    {
        BaseNamespaceDeclarationSyntax space => $"{FullNameOf(space.Parent)}.{space.Name}".TrimStart('.'),
        TypeDeclarationSyntax type =>
            $"{FullNameOf(type.Parent)}.{type.Identifier.Text}{type.TypeParameterList}".TrimStart('.'),
        _ => "",
    };
