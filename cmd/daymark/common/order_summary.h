// Explains an order to its signers (PROTOCOL §12.2): what it does, what an amendment changes, and
// which consequences the authority forecasts.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "daymark/authority/client/client.h"
#include "daymark/base/error_table.h"
#include "daymark/order/charter/charter_revision.h"
#include "daymark/order/finding.h"
#include "daymark/order/order_file.h"
#include "daymark/order/timing.h"

namespace daymark::cli {

/// One line for each difference between two charters.
[[nodiscard]] std::string changes_text(const std::vector<order::CharterDifference>& changes);
[[nodiscard]] nlohmann::ordered_json changes_json(
    const std::vector<order::CharterDifference>& changes);

/// The changes from `current` to `next`; empty if `next` is not a valid charter.
[[nodiscard]] std::vector<order::CharterDifference> changes_of(const order::Charter& current,
                                                               ByteView next);

/// The independence_warning for the charter that an amendment contains.
[[nodiscard]] std::string amendment_warning(const order::OrderFile& amendment,
                                            nlohmann::ordered_json& document);

struct OrderSummary {
  nlohmann::ordered_json json;
  std::string text;
};

/// What the order does, who has signed it, and what an amendment changes. With `now` it also says
/// when the order takes effect if it is submitted then. Errors: errc::order_charter unless the
/// order names this charter; those of order::verify_signatures.
[[nodiscard]] Outcome<OrderSummary> summarise_order(const order::OrderFile& file,
                                                    const order::Charter& charter,
                                                    std::optional<UnixMillis> now,
                                                    Language language);

/// {"earliest", "expires", "duration_s", "shortened_s"}. The last two are null except for a
/// suspension.
[[nodiscard]] nlohmann::ordered_json order_timing_json(const order::Timing& timing);

/// Adds what only the authority can supply: the verified licences and denials of a batch (PROTOCOL
/// §3.2), the restrictions that a release would end, and the order's consequences. Errors: those of
/// client::review_batch.
[[nodiscard]] Outcome<void> add_review(OrderSummary& summary, const order::OrderFile& file,
                                       const order::Charter& charter,
                                       const authority::AuthorityClient& server, Language language);

/// Returns the error to pass in place of a client when a command runs offline with --charter.
[[nodiscard]] Outcome<authority::AuthorityClient> no_authority(Language language);

/// What the order changes, or why that is unknown. The JSON is the value of the field
/// "consequences". It is null, and the text is empty, for a kind of order that has no forecast.
[[nodiscard]] OrderSummary consequences_of_order(const Outcome<authority::AuthorityClient>& server,
                                                 const order::OrderFile& file, Language language);

/// The same for a finding. Before the third edition it only says what a denial does.
[[nodiscard]] OrderSummary consequences_of_finding(
    const Outcome<authority::AuthorityClient>& server, const order::FindingFile& file,
    const order::Charter& charter, Language language);

/// Appends the result of consequences_of_order.
void add_consequences(OrderSummary& summary, const Outcome<authority::AuthorityClient>& server,
                      const order::OrderFile& file, Language language);

/// The GPU's upcoming changes, or why they are unknown. The JSON is the value of the field
/// "future". `grace_end` is a change that only the GPU's governor knows, in the authority's format.
[[nodiscard]] OrderSummary future_of_gpu(const Outcome<authority::AuthorityClient>& server,
                                         const std::string& chip_id, Language language,
                                         const nlohmann::json& grace_end = {});

}  // namespace daymark::cli
