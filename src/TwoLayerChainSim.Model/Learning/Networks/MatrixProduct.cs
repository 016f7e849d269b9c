using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

namespace TwoLayerChainSim.Model.Learning.Networks;

/// <summary>
/// Dense products C = bias + A·B of row-major matrices. Each element of C is one chain of fused multiply-adds in the
/// order of the inner index (<em>depth</em>). A SIMD vector holds adjacent columns of C, never parts of one sum. The
/// result therefore has the same bits for every vector width and block shape.
/// </summary>
internal static unsafe class MatrixProduct
{
    /// <summary>
    /// Computes C = bias + A·B, where A is rows × depth and B is depth × columns. The bias may be empty.
    /// </summary>
    public static void Multiply(
        ReadOnlySpan<float> a, ReadOnlySpan<float> b, ReadOnlySpan<float> bias, Span<float> c,
        int rows, int depth, int columns) =>
        Multiply(a, aRowStride: depth, aDepthStride: 1, b, bias, c, rows, depth, columns);

    /// <summary>Computes C = transpose(A)·B, where A is depth × rows and B is depth × columns.</summary>
    public static void MultiplyTransposed(
        ReadOnlySpan<float> a, ReadOnlySpan<float> b, Span<float> c, int rows, int depth, int columns) =>
        Multiply(a, aRowStride: 1, aDepthStride: rows, b, bias: [], c, rows, depth, columns);

    /// <summary>Adds factor · transpose(A)·B to C, rounded as if the product had been stored first.</summary>
    /// <param name="factor">Any number but 0.</param>
    /// <param name="columns">A number for which <see cref="CanAdd"/> is true.</param>
    public static void AddTransposed(
        ReadOnlySpan<float> a, ReadOnlySpan<float> b, float factor, Span<float> c, int rows, int depth, int columns) =>
        Multiply(a, aRowStride: 1, aDepthStride: rows, b, bias: [], c, rows, depth, columns, factor);

    /// <summary>Returns whether blocks of vectors cover each column once, so that nothing is added twice.</summary>
    public static bool CanAdd(int columns) => columns % 16 is 0 or >= 8;

    /// <param name="aRowStride">The distance in <paramref name="a"/> between the values for adjacent rows of C.</param>
    /// <param name="aDepthStride">The distance in <paramref name="a"/> between adjacent values of one sum.</param>
    private static void Multiply(
        ReadOnlySpan<float> a, nint aRowStride, nint aDepthStride, ReadOnlySpan<float> b, ReadOnlySpan<float> bias,
        Span<float> c, int rows, int depth, int columns, float factor = 0)
    {
        Require.That(a.Length == (long)rows * depth, $"A holds {a.Length} values, {rows} x {depth} expected");
        Require.That(b.Length == (long)depth * columns, $"B holds {b.Length} values, {depth} x {columns} expected");
        Require.That(c.Length == (long)rows * columns, $"C holds {c.Length} values, {rows} x {columns} expected");
        Require.That(
            bias.Length == 0 || bias.Length == columns, $"bias holds {bias.Length} values, 0 or {columns} expected");
        fixed (float* aStart = a, bStart = b, biasStart = bias, cStart = c)
        {
            Multiply(new Product(
                aStart, aRowStride, aDepthStride, bStart, biasStart, cStart, rows, depth, columns, factor));
        }
    }

    private static void Multiply(in Product product)
    {
        var columns = product.Columns;
        if (columns < Vector256<float>.Count)
        {
            MultiplyScalar(product);
            return;
        }

        // .NET reports no acceleration on processors that lower their clock for 512 bits, but the kernel still wins.
        var column = 0;
        if (Avx512F.IsSupported)
        {
            for (; column + 2 * Vector512<float>.Count <= columns; column += 2 * Vector512<float>.Count)
            {
                for (var row = 0; row < product.Rows; row += 8)
                {
                    MultiplyEightRows(product, row, column);
                }
            }
        }

        // Compute the remaining columns two 256-bit vectors at a time. Near the right edge, the vectors are moved left
        // to stay inside the row. They then overlap earlier columns, whose sums are written again unchanged.
        var lastVectorColumn = columns - Vector256<float>.Count;
        for (; column < columns; column += 2 * Vector256<float>.Count)
        {
            var leftColumn = Math.Min(column, lastVectorColumn);
            var rightColumn = Math.Min(leftColumn + Vector256<float>.Count, lastVectorColumn);
            for (var row = 0; row < product.Rows; row += 6)
            {
                MultiplySixRows(product, row, leftColumn, offset: rightColumn - leftColumn);
            }
        }
    }

    /// <summary>
    /// Computes a block of six rows by two vectors. Its twelve independent sums keep the multipliers busy, and just fit
    /// into the registers. Rows past the end repeat the last row, and are not stored.
    /// </summary>
    /// <param name="column">First column of the first vector.</param>
    /// <param name="offset">Columns from the first to the second vector.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)] // Skips the much slower unoptimised JIT tier.
    private static void MultiplySixRows(in Product product, int row, int column, nint offset)
    {
        unchecked
        {
            // In A, step leads to the next value of the same sum, and a1 to a5 to the values for the further rows.
            var (step, columns) = (product.ADepthStride, (nint)product.Columns);
            var (a1, a2, a3) = (product.Locate(row, 1), product.Locate(row, 2), product.Locate(row, 3));
            var (a4, a5) = (product.Locate(row, 4), product.Locate(row, 5));
            var bias = product.Bias + column;

            // All sums start at the bias, or at zero (default) if there is none.
            // The variable cRV holds the sums of row R in the left (V = 0) or right (V = 1) vector.
            var left = product.Bias == null ? default : Vector256.Load(bias);
            var right = product.Bias == null ? default : Vector256.Load(bias + offset);
            Vector256<float> c00 = left, c01 = right, c10 = left, c11 = right, c20 = left, c21 = right;
            Vector256<float> c30 = left, c31 = right, c40 = left, c41 = right, c50 = left, c51 = right;
            var a = product.A + row * product.ARowStride;
            var b = product.B + column;

            // Each step loads two vectors from one row of B and multiplies them by one value of A for each row of C.
            for (var remaining = product.Depth; remaining > 0; remaining--)
            {
                (left, right) = (Vector256.Load(b), Vector256.Load(b + offset));
                var x = Vector256.Create(*a);
                c00 = Vector256.FusedMultiplyAdd(x, left, c00);
                c01 = Vector256.FusedMultiplyAdd(x, right, c01);
                x = Vector256.Create(a[a1]);
                c10 = Vector256.FusedMultiplyAdd(x, left, c10);
                c11 = Vector256.FusedMultiplyAdd(x, right, c11);
                x = Vector256.Create(a[a2]);
                c20 = Vector256.FusedMultiplyAdd(x, left, c20);
                c21 = Vector256.FusedMultiplyAdd(x, right, c21);
                x = Vector256.Create(a[a3]);
                c30 = Vector256.FusedMultiplyAdd(x, left, c30);
                c31 = Vector256.FusedMultiplyAdd(x, right, c31);
                x = Vector256.Create(a[a4]);
                c40 = Vector256.FusedMultiplyAdd(x, left, c40);
                c41 = Vector256.FusedMultiplyAdd(x, right, c41);
                x = Vector256.Create(a[a5]);
                c50 = Vector256.FusedMultiplyAdd(x, left, c50);
                c51 = Vector256.FusedMultiplyAdd(x, right, c51);
                a += step;
                b += columns;
            }

            product.Store(row, column, offset, c00, c01);
            product.Store(row + 1, column, offset, c10, c11);
            product.Store(row + 2, column, offset, c20, c21);
            product.Store(row + 3, column, offset, c30, c31);
            product.Store(row + 4, column, offset, c40, c41);
            product.Store(row + 5, column, offset, c50, c51);
        }
    }

    /// <summary>
    /// Computes a block like <see cref="MultiplySixRows"/>, but with eight rows and 512-bit vectors.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void MultiplyEightRows(in Product product, int row, int column)
    {
        unchecked
        {
            var (step, columns) = (product.ADepthStride, (nint)product.Columns);
            var (a1, a2, a3) = (product.Locate(row, 1), product.Locate(row, 2), product.Locate(row, 3));
            var (a4, a5) = (product.Locate(row, 4), product.Locate(row, 5));
            var (a6, a7) = (product.Locate(row, 6), product.Locate(row, 7));
            var bias = product.Bias + column;
            var left = product.Bias == null ? default : Vector512.Load(bias);
            var right = product.Bias == null ? default : Vector512.Load(bias + Vector512<float>.Count);
            Vector512<float> c00 = left, c01 = right, c10 = left, c11 = right;
            Vector512<float> c20 = left, c21 = right, c30 = left, c31 = right;
            Vector512<float> c40 = left, c41 = right, c50 = left, c51 = right;
            Vector512<float> c60 = left, c61 = right, c70 = left, c71 = right;
            var a = product.A + row * product.ARowStride;
            var b = product.B + column;
            for (var remaining = product.Depth; remaining > 0; remaining--)
            {
                (left, right) = (Vector512.Load(b), Vector512.Load(b + Vector512<float>.Count));
                var x = Vector512.Create(*a);
                c00 = Vector512.FusedMultiplyAdd(x, left, c00);
                c01 = Vector512.FusedMultiplyAdd(x, right, c01);
                x = Vector512.Create(a[a1]);
                c10 = Vector512.FusedMultiplyAdd(x, left, c10);
                c11 = Vector512.FusedMultiplyAdd(x, right, c11);
                x = Vector512.Create(a[a2]);
                c20 = Vector512.FusedMultiplyAdd(x, left, c20);
                c21 = Vector512.FusedMultiplyAdd(x, right, c21);
                x = Vector512.Create(a[a3]);
                c30 = Vector512.FusedMultiplyAdd(x, left, c30);
                c31 = Vector512.FusedMultiplyAdd(x, right, c31);
                x = Vector512.Create(a[a4]);
                c40 = Vector512.FusedMultiplyAdd(x, left, c40);
                c41 = Vector512.FusedMultiplyAdd(x, right, c41);
                x = Vector512.Create(a[a5]);
                c50 = Vector512.FusedMultiplyAdd(x, left, c50);
                c51 = Vector512.FusedMultiplyAdd(x, right, c51);
                x = Vector512.Create(a[a6]);
                c60 = Vector512.FusedMultiplyAdd(x, left, c60);
                c61 = Vector512.FusedMultiplyAdd(x, right, c61);
                x = Vector512.Create(a[a7]);
                c70 = Vector512.FusedMultiplyAdd(x, left, c70);
                c71 = Vector512.FusedMultiplyAdd(x, right, c71);
                a += step;
                b += columns;
            }

            product.Store(row, column, c00, c01);
            product.Store(row + 1, column, c10, c11);
            product.Store(row + 2, column, c20, c21);
            product.Store(row + 3, column, c30, c31);
            product.Store(row + 4, column, c40, c41);
            product.Store(row + 5, column, c50, c51);
            product.Store(row + 6, column, c60, c61);
            product.Store(row + 7, column, c70, c71);
        }
    }

    /// <summary>Computes the product without vectors, for fewer columns than a vector holds.</summary>
    private static void MultiplyScalar(in Product product)
    {
        unchecked
        {
            for (var row = 0; row < product.Rows; row++)
            {
                for (var column = 0; column < product.Columns; column++)
                {
                    var sum = product.Bias == null ? 0f : product.Bias[column];
                    for (var p = 0; p < product.Depth; p++)
                    {
                        sum = MathF.FusedMultiplyAdd(
                            product.A[row * product.ARowStride + p * product.ADepthStride],
                            product.B[(nint)p * product.Columns + column],
                            sum);
                    }

                    product.C[(nint)row * product.Columns + column] = sum;
                }
            }
        }
    }

    /// <summary>The pinned operands and the dimensions of one product.</summary>
    /// <param name="factor">The factor with which the product is added to C; 0 if it replaces C.</param>
    private readonly struct Product(
        float* a, nint aRowStride, nint aDepthStride, float* b, float* bias, float* c, int rows, int depth, int columns,
        float factor)
    {
        public readonly float* A = a;
        public readonly nint ARowStride = aRowStride;
        public readonly nint ADepthStride = aDepthStride;
        public readonly float* B = b;
        public readonly float* Bias = bias;
        public readonly float* C = c;
        public readonly int Rows = rows;
        public readonly int Depth = depth;
        public readonly int Columns = columns;

        /// <summary>Returns the distance in A from a row to a later one, or to the last one if that is none.</summary>
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public nint Locate(int row, int later) => unchecked(Math.Min(later, Rows - 1 - row) * ARowStride);

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public void Store(int row, int column, nint offset, Vector256<float> left, Vector256<float> right)
        {
            if (row < Rows)
            {
                var first = unchecked(C + (nint)row * Columns + column);
                var second = unchecked(first + offset);
                if (factor != 0)
                {
                    left = left * factor + Vector256.Load(first);
                    right = right * factor + Vector256.Load(second);
                }

                left.Store(first);
                right.Store(second);
            }
        }

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public void Store(int row, int column, Vector512<float> left, Vector512<float> right)
        {
            if (row < Rows)
            {
                var first = unchecked(C + (nint)row * Columns + column);
                var second = unchecked(first + Vector512<float>.Count);
                if (factor != 0)
                {
                    left = left * factor + Vector512.Load(first);
                    right = right * factor + Vector512.Load(second);
                }

                left.Store(first);
                right.Store(second);
            }
        }
    }
}
