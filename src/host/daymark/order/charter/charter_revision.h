// Makes the next revision of a charter for an `amend` order. It converts the charter back to a
// specification, applies the operator's changes, rebuilds it with charter_new and lists the
// differences.
//
//   DAYMARK_TRY(CharterSpec spec, next_revision(current));
//   DAYMARK_CHECK(change(spec, {"bound", "notice=4d"}, keys));
//   DAYMARK_TRY(const std::vector<Byte> next, charter_new(spec, random));
//
// Defaults, such as quorums by role and a majority of the witnesses, are recomputed after the
// changes. Custom values are kept.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/order/charter/charter_source.h"
#include "daymark/order/charter/charter_spec.h"

namespace daymark::order {

/// Returns a specification from which charter_new reproduces the charter, with the next revision
/// number. Errors: errc::policy_* and errc::note_vkey if the log or mirror policy cannot be parsed.
[[nodiscard]] Outcome<CharterSpec> next_revision(const Charter& current);

/// One kind of change: the option that asks for it, what its value looks like, and what it does.
struct ChangeKind {
  std::string_view name;
  std::string_view value;
  std::string_view help;
};

/// All kinds, in the order in which changes must be applied. The edition and its defaults come
/// first, and removals precede additions.
[[nodiscard]] std::span<const ChangeKind> change_kinds();

struct Change {
  std::string_view kind;  ///< ChangeKind::name
  std::string value;
};

/// Makes one change. Errors: errc::usage_wrong naming the option and what is wrong with its value,
/// those of `keys`.
[[nodiscard]] Outcome<void> change(CharterSpec& spec, const Change& change, const KeyReader& keys);

/// A field that differs between two charters, with a path such as "bounds.notice",
/// "parties.maker.key" or "log.witness north". A value is empty if that charter lacks the field.
struct CharterDifference {
  std::string member;
  std::string before;
  std::string after;
};

/// Everything in which they differ, by path.
[[nodiscard]] std::vector<CharterDifference> differences(const Charter& before,
                                                         const Charter& after);

}  // namespace daymark::order
