// What must hold over every step of a chip, in the words of PROTOCOL and by arithmetic of its own:
// nothing here calls the rules of the governor.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "actions.h"

namespace daymark::explore {

/// What is compared before and after a step. Not copied: the state views charters kept here, since
/// the chip's own storage is written again with the next step.
struct Seen {
  Seen() = default;
  Seen(const Seen&) = delete;
  Seen& operator=(const Seen&) = delete;
  Seen(Seen&&) = delete;
  Seen& operator=(Seen&&) = delete;
  ~Seen() = default;

  governor::State state{ledger::Peak{}};
  std::vector<Byte> charter;
  std::vector<Byte> other;
  const order::Charter* rules = nullptr;  ///< the charter in force, which the mint owns
  governor::ClockReading clock;
  governor::Standing standing{};
  Millis grace;
  std::uint64_t counter = 0;
  Host host;
  std::vector<Byte> content;  ///< the state as it is saved, without counter and refusals
};

void look(Actor& actor, Seen& out);

/// One step as it was taken.
struct Step {
  const Action* action = nullptr;
  Errc verdict{};
  const Minted* handed = nullptr;
  std::optional<governor::Permit> permit;
};

/// One step under all rules; each rule adds what it finds.
struct Case {
  const Seen& before;
  const Seen& after;
  const Step& step;
  Mint& mint;
  std::vector<std::string>& broken;

  [[nodiscard]] bool is(governor::Op op) const {
    return step.action->op == static_cast<std::uint8_t>(op);
  }

  [[nodiscard]] bool accepted() const { return step.verdict == Errc{}; }

  [[nodiscard]] bool message() const {
    return step.action->sort == Sort::message || step.action->sort == Sort::forgery;
  }

  /// The order of this step, where the chip obeyed it.
  [[nodiscard]] const Minted* obeyed() const { return accepted() ? step.handed : nullptr; }

  /// An order, leaf or finding that was logged when the chip took it.
  [[nodiscard]] bool accepted_from_the_log() const {
    using governor::Op;
    return accepted() && (is(Op::finding) || is(Op::apply) || is(Op::accept_leaf) || is(Op::enrol));
  }

  void expect(bool holds, const char* rule) const {
    if (!holds) broken.emplace_back(rule);
  }
};

/// The rules that the step from `before` to `after` broke; empty where all hold.
[[nodiscard]] std::vector<std::string> broken_rules(const Seen& before, const Seen& after,
                                                    const Step& step, Mint& mint);

/// Keeps the host's memory of suspension, lapse and grace up to date after a step.
void remember(const Seen& before, const Step& step, Actor& actor);

// The part for the third edition (invariants_third.cc).
void check_third_edition(const Case& c);
void remember_third_edition(const Seen& before, const Step& step, Actor& actor);

/// Whether a finding's denial has started. It never has under an older edition.
[[nodiscard]] bool is_denied(const Seen& seen);
/// Whether a suspension or denial has started, or may have for all that the chip knows.
[[nodiscard]] bool may_be_restricted(const Seen& seen);
[[nodiscard]] bool is_refused_by_terms(const Step& step);
/// The state of a chip whose licence does not count and whose grace is used up (PROTOCOL §14.3).
[[nodiscard]] governor::Standing third_edition_standing_after_grace(const Seen& seen,
                                                                    bool is_lapse_over);

}  // namespace daymark::explore
