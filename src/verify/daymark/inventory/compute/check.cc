#include "daymark/inventory/compute/check.h"

#include <cmath>
#include <map>

#include "daymark/inventory/compute/errors.h"
#include "daymark/inventory/compute/freivalds.h"
#include "daymark/tlog/merkle.h"

namespace daymark::compute {

namespace {

/// A leaf in one of the Merkle trees that the GPUs committed to.
struct CommittedLeaf {
  std::uint64_t index;
  std::uint64_t size;  ///< The size of its tree.
  const Digest& root;
};

bool is_in(const CommittedLeaf& leaf, ByteView content, std::span<const Digest> path) {
  return tlog::verify_inclusion(tlog::hash_leaf(content), {leaf.index}, {leaf.size}, path,
                                leaf.root)
      .has_value();
}

class AnswerCheck {
 public:
  AnswerCheck(const Task& task, const Commitments& said, Random& random)
      : task_(task), said_(said), products_(task.seed, task.side, random) {
    Digest number = first_number(task, said.links);
    for (std::uint32_t round = 0; round < task.rounds; ++round) {
      numbers_.push_back(number);
      const auto roots =
          std::span(said.rounds).subspan(std::size_t{round} * task.chips, task.chips);
      number = next_number(number, roots);
    }
    picks_ = draw_picks(task, number);
  }

  [[nodiscard]] Result<void> check(const ComputeAnswer& answer) {
    for (std::size_t i = 0; i < picks_.work.size(); ++i)
      DAYMARK_CHECK(check_work(picks_.work[i], answer.work[i], i));
    for (std::size_t i = 0; i < picks_.memory.size(); ++i)
      DAYMARK_CHECK(check_memory(picks_.memory[i], answer.memory[i], i));
    return ok();
  }

 private:
  static std::unexpected<Error> wrong(Errc code, std::size_t number) {
    return fail(code, field::compute_opening, static_cast<std::uint32_t>(number));
  }

  [[nodiscard]] CommittedLeaf leaf_at(const RowPosition& place) const {
    return {place.row, task_.side, said_.links[index_of(task_, place)]};
  }

  [[nodiscard]] Result<void> check_work(const RowPosition& place, const WorkOpening& opened,
                                        std::size_t number) const {
    Row before = opened.before;
    Digest root;
    if (place.link == 0) {
      before = start_row(task_.seed, task_.side, place.chip, place.row);
      root = start_root(task_.seed, place.chip);
    } else {
      const CommittedLeaf leaf = leaf_at({place.chip, place.link - 1, place.row});
      const bool is_committed =
          before.size() == task_.side && is_in(leaf, bytes_in(before), opened.before_path);
      if (!is_committed) return wrong(errc::compute_row, number);
      root = leaf.root;
    }
    if (!is_in(leaf_at(place), bytes_in(folded(opened.product)), opened.path))
      return wrong(errc::compute_row, number);
    const bool is_right = products_.holds(masked(before, expand(root, task_.side)), opened.product);
    return is_right ? ok() : Result<void>(wrong(errc::compute_product, number));
  }

  [[nodiscard]] Result<void> check_memory(const MemoryPick& pick, const MemoryOpening& opened,
                                          std::size_t number) {
    const RowPosition& place = pick.place;
    if (!is_in(leaf_at(place), bytes_in(opened.row), opened.path))
      return wrong(errc::compute_row, number);
    const CommittedLeaf tag{std::uint64_t{place.link} * task_.side + place.row,
                            std::uint64_t{task_.links} * task_.side,
                            said_.rounds[std::size_t{pick.round} * task_.chips + place.chip]};
    const bool is_tagged =
        is_in(tag, bytes_of_tag(tag_of(opened.row, keys_at(pick.round))), opened.tag_path);
    return is_tagged ? ok() : Result<void>(wrong(errc::compute_tag, number));
  }

  const Row& keys_at(std::uint32_t round) {
    const auto found = keys_.find(round);
    if (found != keys_.end()) return found->second;
    return keys_.emplace(round, keys_of_round(task_, numbers_[round])).first->second;
  }

  const Task& task_;
  const Commitments& said_;
  ProductCheck products_;
  std::vector<Digest> numbers_;  ///< One for each round.
  std::map<std::uint32_t, Row> keys_;
  Picks picks_;
};

}  // namespace

Result<void> check_answer(const Task& task, const ComputeAnswer& answer, Random& random) {
  return AnswerCheck(task, answer.commitments, random).check(answer);
}

double chance_unseen(double share, std::uint32_t probes) {
  return std::pow(1 - share, probes);
}

double share_unseen(std::uint32_t probes) {
  constexpr double chance_bits = 20;
  constexpr double tries_bits = 40;
  return 1 - std::exp2(-(chance_bits + tries_bits) / probes);
}

}  // namespace daymark::compute
