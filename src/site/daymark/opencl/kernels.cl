// The kernels of a compute challenge (docs/spec/compute.md), in OpenCL C 1.2 for little-endian
// devices. Every kernel takes the number of work items first, because launches are rounded up.
//
// A matrix of `count` vectors is stored in chunks of 16 bytes, with chunk k of vector v at index
// k * count + v, so that neighbouring work items read neighbouring memory. The vectors are the rows
// of a state, and the columns of the factor and of the keys. Offsets are counted in chunks.

// Unrolling keeps arrays in a GPU's registers. On a CPU it only makes the compiler slow.
#if IS_GPU
#define UNROLL _Pragma("unroll")
#else
#define UNROLL _Pragma("nounroll")
#endif

__constant uint sha_constants[64] = {
    0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5,
    0xd807aa98, 0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174,
    0xe49b69c1, 0xefbe4786, 0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da,
    0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967,
    0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13, 0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85,
    0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070,
    0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a, 0x5b9cca4f, 0x682e6ff3,
    0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7, 0xc67178f2,
};

#define SHA_START                                                                       \
  (uint8)(0x6a09e667U, 0xbb67ae85U, 0x3c6ef372U, 0xa54ff53aU, 0x510e527fU, 0x9b05688cU, \
          0x1f83d9abU, 0x5be0cd19U)
#define RIGHT(x, n) ((x) >> (n) | (x) << (32 - (n)))
#define SWAP_BYTES(x) (RIGHT((x) & 0x00ff00ffU, 8) | RIGHT((x) & 0xff00ff00U, 24))

// The compression function of SHA-256 (FIPS 180-4, section 6.2.2).
static uint8 compress(uint8 state, uint16 w) {
  uint8 v = state;
  UNROLL
  for (int i = 0; i < 64; ++i) {
    const uint t1 = v.s7 + (RIGHT(v.s4, 6) ^ RIGHT(v.s4, 11) ^ RIGHT(v.s4, 25)) +
                    ((v.s4 & v.s5) ^ (~v.s4 & v.s6)) + sha_constants[i] + w.s0;
    const uint t2 = (RIGHT(v.s0, 2) ^ RIGHT(v.s0, 13) ^ RIGHT(v.s0, 22)) +
                    ((v.s0 & v.s1) ^ (v.s0 & v.s2) ^ (v.s1 & v.s2));
    v = (uint8)(t1 + t2, v.s012, v.s3 + t1, v.s456);
    w.s0 += (RIGHT(w.s1, 7) ^ RIGHT(w.s1, 18) ^ w.s1 >> 3) + w.s9 +
            (RIGHT(w.se, 17) ^ RIGHT(w.se, 19) ^ w.se >> 10);
    w = w.s123456789abcdef0;
  }
  return state + v;
}

// Adds the products of four pairs of signed bytes to `sum`. A GPU needs its own instruction for
// this to keep up with its memory.
static int dot4(uint a, uint b, int sum) {
#if NVIDIA_MAJOR >= 7
  __asm__("dp4a.s32.s32 %0, %1, %2, %0;" : "+r"(sum) : "r"(a), "r"(b));
  return sum;
#elif defined(__gfx908__) || defined(__gfx90a__) || defined(__gfx942__) || defined(__gfx950__)
  return __builtin_amdgcn_sdot4(a, b, sum, false);
#else
  const char4 x = as_char4(a), y = as_char4(b);
  return sum + x.s0 * y.s0 + x.s1 * y.s1 + x.s2 * y.s2 + x.s3 * y.s3;
#endif
}

static int dot16(uint4 a, uint4 b, int sum) {
  return dot4(a.s0, b.s0, dot4(a.s1, b.s1, dot4(a.s2, b.s2, dot4(a.s3, b.s3, sum))));
}

// Multiplies one chunk of four rows, which are side / 4 apart, by that of `width` columns.
__attribute__((always_inline))
static void accumulate(int* sums, __global const uint4* rows, uint side, uint4 mask,
                       __global const uint4* columns, int width) {
  UNROLL
  for (int i = 0; i < 4 * width; ++i)
    sums[i] = dot16(rows[i / width * (side / 4)] ^ mask, columns[i % width], sums[i]);
}

// Expands each seed to `blocks` hashes, one per work item. The bytes fill a matrix row by row.
__kernel void expand(ulong items, __global const uint8* seeds, ulong blocks, __global uchar* out,
                     ulong side, ulong by_columns) {
  const ulong id = get_global_id(0), count = items * 32 / side;
  if (id >= items) return;
  const uint8 padding = (uint8)(0, (uint)(id % blocks), 0x80000000U, 0, 0, 0, 0, 40 * 8);
  uint words[8];
  vstore8(compress(SHA_START, (uint16)(SWAP_BYTES(seeds[id / blocks]), padding)), 0, words);
  for (uint i = 0; i < 32; ++i) {
    const ulong at = id * 32 + i;
    const ulong v = by_columns ? at % count : at / side, k = by_columns ? at / count : at % side;
    out[(k / 16 * count + v) * 16 + k % 16] = words[i / 4] >> (24 - i % 4 * 8);
  }
}

// Computes the next state. A work item masks, multiplies and folds one chunk of four rows.
__kernel void next_state(ulong items, __global const uint4* in, ulong in_offset,
                         __global const uint4* mask, __global const uint4* factor,
                         __global uchar* out, ulong out_offset, ulong side) {
  const ulong id = get_global_id(0), row = id % (side / 4), chunk = id / (side / 4);
  if (id >= items) return;
  int sums[4 * 16] = {0};
  for (uint k = 0; k < side / 16; ++k)
    accumulate(sums, in + in_offset + k * side + row, side, mask[k], factor + k * side + chunk * 16,
               16);
  out += (out_offset + chunk * side + row) * 16;
  UNROLL
  for (int i = 0; i < 4 * 16; ++i)
    out[i / 16 * (side / 4) * 16 + i % 16] = (uint)sums[i] * 0x9E3779B1U >> 24;
}

// Writes the tags of consecutive states to the nodes of `tree` from `first`, four per work item.
__kernel void tag_rows(ulong items, __global const uint4* in, ulong in_offset,
                       __global const uint4* keys, __global int* tree, ulong first, ulong side) {
  const ulong id = get_global_id(0), row = id % (side / 4), state = id / (side / 4);
  if (id >= items) return;
  in += in_offset + state * side * (side / 16) + row;
  int sums[4 * 8] = {0};
  for (uint k = 0; k < side / 16; ++k)
    accumulate(sums, in + k * side, side, (uint4)(0), keys + k * 8, 8);
  tree += (first + state * side + row) * 8;
  UNROLL
  for (int i = 0; i < 4 * 8; ++i)
    tree[i / 8 * (side / 4) * 8 + i % 8] = sums[i];
}

// Writes SHA-256(prefix byte || message) to the nodes of `tree` from `first`. A message has an even
// number of chunks. They are adjacent if `stride` is 1, and a vector of a matrix otherwise.
__kernel void hash(ulong items, ulong prefix, __global const uint4* in, ulong in_offset,
                   ulong stride, ulong chunks, __global uint8* tree, ulong first) {
  const ulong id = get_global_id(0);
  if (id >= items) return;
  in += in_offset + (stride == 1 ? id * chunks : id);
  const uint8 end = (uint8)(0x80, 0, 0, 0, 0, 0, 0, 0);
  uint8 state = SHA_START;
  uint carry = prefix;
  for (ulong k = 0; k <= chunks; k += 4) {
    uint16 data = (uint16)(end, (uint8)(0));
    if (k < chunks) data = (uint16)(in[k * stride], in[(k + 1) * stride], end);
    if (k + 2 < chunks) data.hi = (uint8)(in[(k + 2) * stride], in[(k + 3) * stride]);
    data = SWAP_BYTES(data);
    // The prefix shifts the whole message by one byte.
    uint16 block = (uint16)(carry, data.lo, data.s89ab, data.scde) << 24 | data >> 8;
    carry = data.sf;
    if (k + 4 > chunks) block.sf = (chunks * 16 + 1) * 8;
    state = compress(state, block);
  }
  tree[first + id] = SWAP_BYTES(state);
}

// Copies the row that starts at `in_offset`, one chunk per work item.
__kernel void copy_row(ulong items, __global const uint4* in, ulong in_offset,
                       __global uint4* out) {
  const ulong id = get_global_id(0), side = items * 16;
  if (id < items) out[id] = in[in_offset + id * side];
}

// Multiplies one row by the factor without folding, one column per work item.
__kernel void multiply_row(ulong side, __global const uint4* row, __global const uint4* factor,
                           __global int* out) {
  const ulong id = get_global_id(0);
  if (id >= side) return;
  int sum = 0;
  for (uint k = 0; k < side / 16; ++k)
    sum = dot16(row[k], factor[k * side + id], sum);
  out[id] = sum;
}
