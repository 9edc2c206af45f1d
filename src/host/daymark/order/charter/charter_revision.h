// The next revision of a charter, for an `amend` order: taken apart, changed as an operator types
// it, made anew by charter_new, and compared.
//
//   DAYMARK_TRY(CharterSpec spec, next_revision(current));
//   DAYMARK_CHECK(change(spec, {"bound", "notice=4d"}, keys));
//   DAYMARK_TRY(const std::vector<Byte> next, charter_new(spec, random));
//
// What charter_new had filled in by its rules follows the change: quorums by roles, a majority of
// the witnesses. What was written by hand stays as it was.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/order/charter/charter_source.h"
#include "daymark/order/charter/charter_spec.h"

namespace daymark::order {

/// The same charter with the next number: charter_new gives its bytes again but for that. Errors:
/// errc::policy_* and errc::note_vkey where log or mirrors can't be read.
[[nodiscard]] Outcome<CharterSpec> next_revision(const Charter& current);

/// One kind of change: the option that asks for it, what its value looks like, and what it does.
struct ChangeKind {
  std::string_view name;
  std::string_view value;
  std::string_view help;
};

/// All kinds, in the sequence in which changes are to be made: an edition and its defaults first,
/// removals before what takes their place.
[[nodiscard]] std::span<const ChangeKind> change_kinds();

struct Change {
  std::string_view kind;  ///< ChangeKind::name
  std::string value;
};

/// Makes one change. Errors: errc::usage_wrong naming the option and what is wrong with its value,
/// those of `keys`.
[[nodiscard]] Outcome<void> change(CharterSpec& spec, const Change& change, const KeyReader& keys);

/// A member that differs between two charters, by its path: "bounds.notice", "parties.maker.key",
/// "log.witness north". Empty where one has no such member.
struct CharterDifference {
  std::string member;
  std::string before;
  std::string after;
};

/// Everything in which they differ, by path.
[[nodiscard]] std::vector<CharterDifference> differences(const Charter& before,
                                                         const Charter& after);

}  // namespace daymark::order
