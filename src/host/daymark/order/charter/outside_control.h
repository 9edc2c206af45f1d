// Answers "who besides the owner can stop, limit or locate these GPUs?" for a charter of either
// edition (docs/spec/charter.md). The answer follows from the quorums and the governor's rules.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/phrase.h"
#include "daymark/order/charter.h"

namespace daymark::order {

/// One way in which others can affect the GPUs without the owner's signature.
struct OutsidePower {
  std::string_view what;              ///< A stable name, such as "suspend" or "round_trips".
  std::vector<std::string_view> can;  ///< Any of "stop", "limit" and "locate".
  std::vector<std::string> who;       ///< Everyone who can take part; `text` says how many must.
  Translated text;
};

struct OutsideControl {
  /// Every suspension, policy, firmware order, transfer and amendment needs the owner's signature.
  bool orders_need_owner = false;
  /// In addition, only authorities sign licences without the owner, and silence ends in
  /// observe-only mode. `powers` is not empty even then, and a trial charter proves nothing to
  /// others.
  bool owner_controlled = false;
  Translated question;
  Translated summary;  ///< The short answer, which can be quoted alone. It mentions a trial.
  std::vector<OutsidePower> powers;  ///< Restrictions come first, and then licences.
  std::vector<Translated> notes;     ///< What others cannot do, and what a charter cannot show.
};

/// The result owns its texts. The charter need not be fair.
[[nodiscard]] OutsideControl outside_control(const Charter& charter);

/// The whole answer as plain-text paragraphs: the summary, each power and each note. Names in it
/// come from the charter, so escape it for a page.
[[nodiscard]] std::vector<std::string> outside_control_sentences(const OutsideControl& control,
                                                                 Language language);

}  // namespace daymark::order
