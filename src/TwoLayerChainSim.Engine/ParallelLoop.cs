using System.Runtime.ExceptionServices;

namespace TwoLayerChainSim.Engine;

/// <summary>Work in parts that do not depend on each other, on several cores.</summary>
public static class ParallelLoop
{
    /// <summary>Does each part; what one of them throws comes out as it is.</summary>
    /// <param name="work">Does a part, by its number; may run on any thread.</param>
    /// <param name="threads">Parts at the same time, at least 1; -1 for as many as there are cores.</param>
    public static void For(int parts, Action<int> work, int threads = -1)
    {
        if (threads == 1)
        {
            for (var part = 0; part < parts; part++)
            {
                work(part);
            }

            return;
        }

        try
        {
            Parallel.For(0, parts, new() { MaxDegreeOfParallelism = threads }, work);
        }
        catch (AggregateException failure)
        {
            ExceptionDispatchInfo.Throw(failure.InnerExceptions[0]);
        }
    }

    /// <summary>An array of which each element is computed alone.</summary>
    /// <param name="elementAt">Computes an element by its place; may run on any thread.</param>
    /// <param name="small">Arrays up to this length are not worth a second thread.</param>
    /// <param name="threads">Elements at the same time, as in <see cref="For"/>.</param>
    public static T[] Array<T>(int length, Func<int, T> elementAt, int small = 10_000, int threads = -1)
    {
        var array = new T[length];
        For(length, i => array[i] = elementAt(i), length > small ? threads : 1);
        return array;
    }
}
