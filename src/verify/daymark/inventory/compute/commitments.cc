#include "daymark/inventory/compute/commitments.h"

#include "daymark/crypto/ports.h"

namespace daymark::compute {

namespace {

Digest hash_roots(std::string_view purpose, const Digest& before, std::span<const Digest> roots) {
  std::vector<Byte> bytes(before.begin(), before.end());
  for (const Digest& root : roots)
    bytes.insert(bytes.end(), root.begin(), root.end());
  return crypto::tagged_hash(purpose, bytes);
}

/// Generates numbers below a bound. With 64 bits per draw, the bias is at most 2^-47.
class PickStream {
 public:
  explicit PickStream(const Digest& number) : number_(number) {}

  std::uint32_t below(std::uint32_t bound) {
    const Digest drawn = number_for("daymark compute pick v1", number_, {count_++});
    std::uint64_t out = 0;
    for (std::size_t i = 0; i < sizeof out; ++i)
      out = out << 8U | drawn.at(i);
    return static_cast<std::uint32_t>(out % bound);
  }

  RowPosition place(const Task& task) {
    RowPosition out;
    out.chip = below(task.chips);
    out.link = below(task.links);
    out.row = below(task.side);
    return out;
  }

 private:
  Digest number_;
  std::uint64_t count_ = 0;
};

}  // namespace

Digest first_number(const Task& task, std::span<const Digest> links) {
  return hash_roots("daymark compute fill v1", digest_of(task), links);
}

Digest next_number(const Digest& number, std::span<const Digest> roots) {
  return hash_roots("daymark compute round v1", number, roots);
}

Row keys_of_round(const Task& task, const Digest& number) {
  return expand(number, std::size_t{task.side} * tag_width);
}

Picks draw_picks(const Task& task, const Digest& number) {
  PickStream stream(number);
  Picks out;
  for (std::uint32_t i = 0; i < task.work_probes; ++i)
    out.work.push_back(stream.place(task));
  for (std::uint32_t i = 0; i < task.memory_probes; ++i) {
    const std::uint32_t round = stream.below(task.rounds);
    out.memory.push_back({round, stream.place(task)});
  }
  return out;
}

}  // namespace daymark::compute
