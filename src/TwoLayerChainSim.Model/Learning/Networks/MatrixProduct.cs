using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace TwoLayerChainSim.Model.Learning;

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

    /// <param name="aRowStride">The distance in <paramref name="a"/> between the values for adjacent rows of C.</param>
    /// <param name="aDepthStride">The distance in <paramref name="a"/> between adjacent values of one sum.</param>
    private static void Multiply(
        ReadOnlySpan<float> a, nint aRowStride, nint aDepthStride, ReadOnlySpan<float> b, ReadOnlySpan<float> bias,
        Span<float> c, int rows, int depth, int columns)
    {
        Require.That(a.Length == (long)rows * depth, $"A holds {a.Length} values, {rows} x {depth} expected");
        Require.That(b.Length == (long)depth * columns, $"B holds {b.Length} values, {depth} x {columns} expected");
        Require.That(c.Length == (long)rows * columns, $"C holds {c.Length} values, {rows} x {columns} expected");
        Require.That(
            bias.Length == 0 || bias.Length == columns, $"bias holds {bias.Length} values, 0 or {columns} expected");
        fixed (float* aStart = a, bStart = b, biasStart = bias, cStart = c)
        {
            Multiply(new Product(
                aStart, aRowStride, aDepthStride, bStart, biasStart, cStart, rows, depth, columns));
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

        var column = 0;
        if (Vector512.IsHardwareAccelerated)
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
            for (var row = 0; row < product.Rows; row += 4)
            {
                MultiplyFourRows(product, row, leftColumn, offset: rightColumn - leftColumn);
            }
        }
    }

    /// <summary>
    /// Computes a block of four rows by two vectors. Its eight independent sums keep the multipliers busy. Rows past
    /// the end repeat the last row.
    /// </summary>
    /// <param name="column">First column of the first vector.</param>
    /// <param name="offset">Columns from the first to the second vector.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)] // Skips the much slower unoptimised JIT tier.
    private static void MultiplyFourRows(in Product product, int row, int column, nint offset)
    {
        unchecked
        {
            // r0 to r3 are the four rows of C that this block computes. In A, stride leads to the value for the next
            // row of C, and step leads to the next value of the same sum. a1 to a3 lead from the value for row r0 to
            // the values for rows r1 to r3.
            var (r0, r1) = (product.ClampRow(row), product.ClampRow(row + 1));
            var (r2, r3) = (product.ClampRow(row + 2), product.ClampRow(row + 3));
            var (stride, step, columns) = (product.ARowStride, product.ADepthStride, (nint)product.Columns);
            var (a1, a2, a3) = ((r1 - r0) * stride, (r2 - r0) * stride, (r3 - r0) * stride);
            var bias = product.Bias + column;

            // All sums start at the bias, or at zero (default) if there is none.
            // The variable cRV holds the sums of row R in the left (V = 0) or right (V = 1) vector.
            var left = product.Bias == null ? default : Vector256.Load(bias);
            var right = product.Bias == null ? default : Vector256.Load(bias + offset);
            Vector256<float> c00 = left, c01 = right, c10 = left, c11 = right;
            Vector256<float> c20 = left, c21 = right, c30 = left, c31 = right;
            var a = product.A + r0 * stride;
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
                a += step;
                b += columns;
            }

            var c = product.C + column;
            Store(c + r0 * columns, offset, c00, c01);
            Store(c + r1 * columns, offset, c10, c11);
            Store(c + r2 * columns, offset, c20, c21);
            Store(c + r3 * columns, offset, c30, c31);
        }
    }

    /// <summary>
    /// Computes a block like <see cref="MultiplyFourRows"/>, but with eight rows and 512-bit vectors, so B is read half
    /// as often.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void MultiplyEightRows(in Product product, int row, int column)
    {
        unchecked
        {
            var (r0, r1) = (product.ClampRow(row), product.ClampRow(row + 1));
            var (r2, r3) = (product.ClampRow(row + 2), product.ClampRow(row + 3));
            var (r4, r5) = (product.ClampRow(row + 4), product.ClampRow(row + 5));
            var (r6, r7) = (product.ClampRow(row + 6), product.ClampRow(row + 7));
            var (stride, step, columns) = (product.ARowStride, product.ADepthStride, (nint)product.Columns);
            var (a1, a2, a3, a4) = ((r1 - r0) * stride, (r2 - r0) * stride, (r3 - r0) * stride, (r4 - r0) * stride);
            var (a5, a6, a7) = ((r5 - r0) * stride, (r6 - r0) * stride, (r7 - r0) * stride);
            var bias = product.Bias + column;
            var left = product.Bias == null ? default : Vector512.Load(bias);
            var right = product.Bias == null ? default : Vector512.Load(bias + Vector512<float>.Count);
            Vector512<float> c00 = left, c01 = right, c10 = left, c11 = right;
            Vector512<float> c20 = left, c21 = right, c30 = left, c31 = right;
            Vector512<float> c40 = left, c41 = right, c50 = left, c51 = right;
            Vector512<float> c60 = left, c61 = right, c70 = left, c71 = right;
            var a = product.A + r0 * stride;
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

            var c = product.C + column;
            Store(c + r0 * columns, c00, c01);
            Store(c + r1 * columns, c10, c11);
            Store(c + r2 * columns, c20, c21);
            Store(c + r3 * columns, c30, c31);
            Store(c + r4 * columns, c40, c41);
            Store(c + r5 * columns, c50, c51);
            Store(c + r6 * columns, c60, c61);
            Store(c + r7 * columns, c70, c71);
        }
    }

    private static void Store(float* destination, nint offset, Vector256<float> left, Vector256<float> right)
    {
        left.Store(destination);
        right.Store(destination + offset);
    }

    private static void Store(float* destination, Vector512<float> left, Vector512<float> right)
    {
        left.Store(destination);
        right.Store(destination + Vector512<float>.Count);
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
    private readonly struct Product(
        float* a, nint aRowStride, nint aDepthStride, float* b, float* bias, float* c, int rows, int depth, int columns)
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

        /// <summary>Clamps a row index to the last row.</summary>
        public nint ClampRow(int row) => Math.Min(row, Rows - 1);
    }
}
