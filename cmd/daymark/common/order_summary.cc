#include "common/order_summary.h"

#include "common/amending.h"
#include "common/data_files.h"
#include "common/forecast_text.h"
#include <fmt/format.h>

#include "daymark/authority/client/batch_review.h"
#include "daymark/authority/client/chip_lookup.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/order/describe.h"
#include "daymark/order/named.h"

namespace daymark::cli {

std::string changes_text(const std::vector<order::CharterDifference>& changes) {
  std::string out;
  for (const order::CharterDifference& change : changes) {
    out += fmt::format("  {}: {} -> {}\n", sanitise(change.member),
                       change.before.empty() ? "-" : sanitise(change.before),
                       change.after.empty() ? "-" : sanitise(change.after));
  }
  return out;
}

nlohmann::ordered_json changes_json(const std::vector<order::CharterDifference>& changes) {
  nlohmann::ordered_json out = nlohmann::ordered_json::array();
  for (const order::CharterDifference& change : changes) {
    out.push_back({{"member", change.member}, {"before", change.before}, {"after", change.after}});
  }
  return out;
}

std::vector<order::CharterDifference> changes_of(const order::Charter& current, ByteView next) {
  const Result<order::Charter> parsed = order::parse_charter(next);
  return parsed ? order::differences(current, *parsed) : std::vector<order::CharterDifference>();
}

std::string amendment_warning(const order::OrderFile& amendment, nlohmann::ordered_json& document) {
  const Result<order::Charter> next = order::parse_charter(amendment.content);
  return next ? independence_warning(*next, document) : std::string();
}

Outcome<OrderSummary> summarise_order(const order::OrderFile& file, const order::Charter& charter,
                                      std::optional<UnixMillis> now, Language language) {
  DAYMARK_TRY(const order::Order parsed, about(order::parse_order(file.payload), "order"));
  order::OrderView view;
  view.order = &parsed;
  view.charter = &charter;
  view.content = file.content;
  DAYMARK_TRY(view.signers, about(order::verify_signatures(file, charter), "order"));
  OrderSummary out{printed_json(order::order_to_json(view)), order::describe_order(view, language)};
  if (parsed.kind == order::OrderKind::amend) {
    const auto changes = changes_of(charter, file.content);
    out.json["changes"] = changes_json(changes);
    out.text += changes_text(changes) + amendment_warning(file, out.json);
  }
  if (!now) return out;
  const order::Timing timing = order::timing_of(parsed, charter, *now);
  out.json["timing"] = order_timing_json(timing);
  out.text += order::describe_timing(timing, language);
  return out;
}

nlohmann::ordered_json order_timing_json(const order::Timing& timing) {
  nlohmann::ordered_json out{{"earliest", to_rfc3339(timing.starts)},
                             {"expires", nullptr},
                             {"duration_s", nullptr},
                             {"shortened_s", nullptr}};
  if (timing.deadline.value != 0) out["expires"] = to_rfc3339(timing.deadline);
  if (timing.drafted_length.value != 0) {
    out["duration_s"] = timing.length.value / 1000;
    out["shortened_s"] = (timing.drafted_length - timing.length).value / 1000;
  }
  return out;
}

Outcome<void> add_review(OrderSummary& summary, const order::OrderFile& file,
                         const order::Charter& charter, const authority::AuthorityClient& server,
                         Language language) {
  DAYMARK_TRY(const order::Order parsed, about(order::parse_order(file.payload), "order"));
  std::string text;
  if (parsed.kind == order::OrderKind::license) {
    DAYMARK_TRY(text, client::review_batch(server, charter, parsed, language,
                                           data_path("borders/countries.txt")));
  } else if (parsed.kind == order::OrderKind::release) {
    DAYMARK_TRY(const auto targets,
                about(order::named_targets(parsed.kind, file.content), "order"));
    std::vector<ChipId> chips;
    chips.reserve(targets.size());
    for (const order::Target& target : targets)
      chips.push_back(target.chip);
    text = client::release_warnings(server, chips);
  }
  if (!text.empty()) summary.json["review"] = text;
  summary.text += text;
  add_consequences(summary, server, file, language);
  return {};
}

}  // namespace daymark::cli
