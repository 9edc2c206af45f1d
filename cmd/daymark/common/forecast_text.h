// Shows what the authority forecasts: the consequences of an order, and the future of a GPU.
#pragma once

#include <string>

#include "common/order_summary.h"

#include "daymark/order/finding.h"

namespace daymark::cli {

/// Stands for the authority when a command was given --charter.
[[nodiscard]] Outcome<authority::AuthorityClient> no_authority(Language language);

/// What the order changes, or why that is unknown. The JSON is the value of a member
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

/// The GPU's dated steps, or why they are unknown. The JSON is the value of a member "future".
/// `grace_end` is a step that only the GPU's governor knows, in the form of the authority's.
[[nodiscard]] OrderSummary future_of_gpu(const Outcome<authority::AuthorityClient>& server,
                                         const std::string& chip_id, Language language,
                                         const nlohmann::json& grace_end = {});

}  // namespace daymark::cli
