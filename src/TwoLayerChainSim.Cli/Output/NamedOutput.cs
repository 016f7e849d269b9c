using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>A file that an option asks for. It replaces only an earlier file of the same kind.</summary>
internal sealed class NamedOutput
{
    private readonly string _option;
    private readonly OwnContent _isOfKind;
    private readonly string _refusal;

    /// <summary>Checks the path, so that a refusal comes before the work.</summary>
    /// <param name="kind">The kind of file with its article, as in "a trace of an episode".</param>
    /// <exception cref="InputException">Another file is in the way.</exception>
    public NamedOutput(Option option, string path, string kind, Predicate<string> isOfKind, string advice)
    {
        (_option, Path, _isOfKind) = (option.Name, path, FileOwnership.ByText(isOfKind));
        _refusal = $"{_option} would overwrite {path}, which is not {kind}; {advice}";
        Require(() => FileOwnership.MayReplace(path, _isOfKind));
    }

    public string Path { get; }

    /// <exception cref="InputException">Another file is in the way, or the file cannot be written.</exception>
    public void Write(Action<Stream> write) => Require(() => FileOwnership.TryWrite(Path, _isOfKind, write));

    private void Require(Func<bool> step)
    {
        try
        {
            if (!step())
            {
                throw new InputException(_refusal);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new InputException($"{_option}: {e.Message}");
        }
    }
}
