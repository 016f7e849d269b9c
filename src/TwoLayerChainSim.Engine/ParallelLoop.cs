using System.Runtime.ExceptionServices;

namespace TwoLayerChainSim.Engine;

/// <summary>Loops that run independent iterations on several cores.</summary>
internal static class ParallelLoop
{
    /// <summary>Runs each iteration. If iterations throw, the first exception is rethrown unwrapped.</summary>
    /// <param name="parts">The number of iterations.</param>
    /// <param name="work">Runs the iteration with a given index; may be called on any thread.</param>
    /// <param name="threads">Maximum number of concurrent iterations; -1 for no limit.</param>
    public static void For(int parts, Action<int> work, int threads = -1)
    {
        if (threads == 1)
        {
            for (var index = 0; index < parts; index++)
            {
                work(index);
            }

            return;
        }

        try
        {
            Parallel.For(0, parts, new ParallelOptions { MaxDegreeOfParallelism = threads }, work);
        }
        catch (AggregateException failure)
        {
            ExceptionDispatchInfo.Throw(failure.InnerExceptions[0]);
        }
    }

    /// <summary>Creates an array whose elements are computed independently.</summary>
    /// <param name="elementAt">Computes the element at an index; may be called on any thread.</param>
    /// <param name="small">Arrays up to this length are computed on the calling thread.</param>
    /// <param name="threads">Maximum number of threads, as in <see cref="For"/>.</param>
    public static T[] Array<T>(int length, Func<int, T> elementAt, int small = 10_000, int threads = -1)
    {
        var array = new T[length];
        For(length, i => array[i] = elementAt(i), length > small ? threads : 1);
        return array;
    }
}
