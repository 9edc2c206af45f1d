#include "daymark/inventory/compute/prover.h"

namespace daymark::compute {

namespace {

/// A matrix that a GPU keeps, with the Merkle tree over its rows.
struct State {
  std::vector<Row> rows;
  tlog::Tree tree;
};

class Prover {
 public:
  Prover(const Task& task, Worker& worker, const ProverProgress& progress)
      : task_(task), worker_(worker), progress_(progress) {}

  ComputeAnswer answer() {
    for (std::uint32_t chip = 0; chip < task_.chips; ++chip)
      fill(chip);
    Digest number = first_number(task_, out_.commitments.links);
    for (std::uint32_t round = 0; round < task_.rounds; ++round)
      number = read_memory(round, number);
    const Picks picks = draw_picks(task_, number);
    for (const RowPosition& place : picks.work)
      out_.work.push_back(open(place));
    for (const MemoryPick& pick : picks.memory)
      out_.memory.push_back(open(pick));
    out_.task = digest_of(task_);
    return std::move(out_);
  }

 private:
  [[nodiscard]] const State& state(const RowPosition& place) const {
    return states_[index_of(task_, place)];
  }

  /// Returns the input row of the link at `place`.
  [[nodiscard]] Row row_before(const RowPosition& place) const {
    if (place.link == 0) return start_row(task_.seed, task_.side, place.chip, place.row);
    return state({place.chip, place.link - 1, 0}).rows[place.row];
  }

  [[nodiscard]] Digest root_before(const RowPosition& place) const {
    if (place.link == 0) return start_root(task_.seed, place.chip);
    return out_.commitments.links[index_of(task_, place) - 1];
  }

  void fill(std::uint32_t chip) {
    for (std::uint32_t link = 0; link < task_.links; ++link) {
      const Row mask = expand(root_before({chip, link, 0}), task_.side);
      State next;
      for (std::uint32_t row = 0; row < task_.side; ++row) {
        const RowPosition place{chip, link, row};
        next.rows.push_back(folded(worker_.multiply(place, masked(row_before(place), mask))));
        next.tree.append(bytes_in(next.rows.back()));
      }
      out_.commitments.links.push_back(next.tree.head().root);
      states_.push_back(std::move(next));
      tell();
    }
  }

  [[nodiscard]] tlog::Tree tags_of(std::uint32_t chip, std::uint32_t round) const {
    tlog::Tree out;
    for (std::uint32_t link = 0; link < task_.links; ++link) {
      for (std::uint32_t row = 0; row < task_.side; ++row) {
        const RowPosition place{chip, link, row};
        out.append(bytes_of_tag(worker_.tag({round, place}, state(place).rows[row], keys_[round])));
      }
    }
    return out;
  }

  /// Returns the seed of the next round.
  Digest read_memory(std::uint32_t round, const Digest& number) {
    keys_.push_back(keys_of_round(task_, number));
    std::vector<Digest>& roots = out_.commitments.rounds;
    for (std::uint32_t chip = 0; chip < task_.chips; ++chip)
      roots.push_back(tags_of(chip, round).head().root);
    tell();
    return next_number(number, std::span(roots).last(task_.chips));
  }

  [[nodiscard]] std::vector<Digest> path_of(const RowPosition& place) const {
    return state(place).tree.inclusion_path({place.row}, {task_.side}).value();
  }

  [[nodiscard]] WorkOpening open(const RowPosition& place) const {
    WorkOpening out;
    const Row before = row_before(place);
    if (place.link > 0) {
      out.before = before;
      out.before_path = path_of({place.chip, place.link - 1, place.row});
    }
    out.product = worker_.multiply(place, masked(before, expand(root_before(place), task_.side)));
    out.path = path_of(place);
    return out;
  }

  [[nodiscard]] MemoryOpening open(const MemoryPick& pick) const {
    const RowPosition& place = pick.place;
    const std::uint64_t leaf = std::uint64_t{place.link} * task_.side + place.row;
    const tlog::Tree tags = tags_of(place.chip, pick.round);
    return {state(place).rows[place.row], path_of(place),
            tags.inclusion_path({leaf}, tags.size()).value()};
  }

  void tell() {
    if (progress_) progress_(++done_);
  }

  const Task& task_;
  Worker& worker_;
  const ProverProgress& progress_;
  std::vector<State> states_;
  std::vector<Row> keys_;  ///< One for each round.
  std::size_t done_ = 0;
  ComputeAnswer out_;
};

}  // namespace

CpuWorker::CpuWorker(const Task& task) {
  for (std::uint32_t row = 0; row < task.side; ++row)
    factor_.push_back(factor_row(task.seed, task.side, row));
}

ProductRow CpuWorker::multiply(const RowPosition& /*place*/, const Row& input) {
  ProductRow out(input.size());
  for (std::size_t i = 0; i < input.size(); ++i) {
    const std::int32_t value{input[i]};
    const Row& factor = factor_[i];
    for (std::size_t j = 0; j < out.size(); ++j)
      out[j] += value * factor[j];
  }
  return out;
}

Tag CpuWorker::tag(const MemoryPick& /*place*/, const Row& row, const Row& keys) {
  return tag_of(row, keys);
}

bool is_for_processors(const Task& task) {
  // To open a tag, the prover recomputes all tags of that GPU.
  const double reads = task.rounds * static_cast<double>(task.chips) + task.memory_probes;
  const double tags = 2.0 * tag_width * static_cast<double>(bytes_of_chip(task)) * reads;
  return operations_of(task) + tags <= reference_operations_most &&
         bytes_of_chip(task) * task.chips <= reference_bytes_most;
}

ComputeAnswer answer_task(const Task& task, Worker& worker, const ProverProgress& progress) {
  return Prover(task, worker, progress).answer();
}

}  // namespace daymark::compute
