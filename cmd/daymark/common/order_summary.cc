#include "common/order_summary.h"

#include "common/amending.h"
#include "common/data_files.h"
#include "common/phrases.h"
#include <fmt/format.h>

#include "daymark/authority/client/batch_review.h"
#include "daymark/authority/client/chip_lookup.h"
#include "daymark/authority/forecast/forecast.h"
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

namespace {

struct ForecastWording {
  const Phrase& heading;
  const Phrase& nothing;
  const Phrase& unknown;
};

constexpr ForecastWording order_wording{common_phrase::consequences_heading,
                                        common_phrase::consequences_none,
                                        common_phrase::consequences_unknown};

Outcome<nlohmann::json> parse_forecast(const Outcome<std::string>& body) {
  if (!body) return std::unexpected(body.error());
  DAYMARK_TRY(nlohmann::json out, about(parse_json(*body), "forecast"));
  const auto has_texts = [](const nlohmann::json& change) {
    return change.contains("text") && change["text"].is_array() && change["text"].size() == 3 &&
           std::ranges::all_of(change["text"], &nlohmann::json::is_string);
  };
  const bool is_valid = out.is_object() && out["changes"].is_array() &&
                        out["omitted"].is_number_unsigned() &&
                        std::ranges::all_of(out["changes"], has_texts);
  if (!is_valid) return refuse(errc::json_malformed, "forecast");
  return out;
}

OrderSummary forecast_summary(Outcome<nlohmann::json> forecast, const ForecastWording& wording,
                              Language language) {
  if (!forecast) {
    return {
        {{"changes", nlohmann::ordered_json::array()},
         {"complete", false},
         {"error", describe(forecast.error())}},
        wording.unknown.format(language, sanitise(describe(forecast.error(), language))) + '\n'};
  }
  nlohmann::json& answer = *forecast;
  std::string text =
      (answer["changes"].empty() ? wording.nothing : wording.heading).format(language);
  if (answer.contains("submitted") && answer["submitted"] == true) return {answer, {}};
  if (answer.contains("ineffective") && answer["ineffective"].is_string()) {
    text = common_phrase::order_ineffective.format(
        language, sanitise(answer["ineffective"].get<std::string>()));
  }
  for (nlohmann::json& change : answer["changes"]) {
    text +=
        "\n  " + sanitise(change["text"][static_cast<std::size_t>(language)].get<std::string>());
    change["text"] = change["text"][0].get<std::string>();
  }
  if (answer["omitted"] != 0) {
    text += "\n  " + common_phrase::forecast_omitted.format(language,
                                                            answer["omitted"].get<std::uint64_t>());
  }
  if (answer["complete"] != true)
    text += '\n' + common_phrase::forecast_incomplete.format(language);
  return {answer, text + '\n'};
}

}  // namespace

Outcome<authority::AuthorityClient> no_authority(Language language) {
  return refuse(errc::usage_wrong, {}, common_phrase::consequences_offline.format(language));
}

OrderSummary consequences_of_order(const Outcome<authority::AuthorityClient>& server,
                                   const order::OrderFile& file, Language language) {
  const Result<order::Order> parsed = order::parse_order(file.payload);
  if (!parsed || !authority::forecast::has_consequences(parsed->kind)) return {nullptr, {}};
  const Outcome<std::string> body =
      server ? server->post("/consequences", order::print_order_file(file), "application/cbor")
             : std::unexpected(server.error());
  OrderSummary out = forecast_summary(parse_forecast(body), order_wording, language);
  if (parsed->kind == order::OrderKind::license && !out.json["changes"].empty())
    out.text += common_phrase::terms_start_later.format(language) + '\n';
  return out;
}

OrderSummary consequences_of_finding(const Outcome<authority::AuthorityClient>& server,
                                     const order::FindingFile& file, const order::Charter& charter,
                                     Language language) {
  if (charter.edition < order::Edition::third)
    return {nullptr, common_phrase::denial_by_batch.format(language) + '\n'};
  const Outcome<std::string> body =
      server ? server->post("/consequences", order::print_finding_file(file), "application/cbor")
             : std::unexpected(server.error());
  return forecast_summary(parse_forecast(body), order_wording, language);
}

void add_consequences(OrderSummary& summary, const Outcome<authority::AuthorityClient>& server,
                      const order::OrderFile& file, Language language) {
  const OrderSummary consequences = consequences_of_order(server, file, language);
  if (consequences.json.is_null()) return;
  summary.json["consequences"] = consequences.json;
  summary.text += consequences.text;
}

OrderSummary future_of_gpu(const Outcome<authority::AuthorityClient>& server,
                           const std::string& chip_id, Language language,
                           const nlohmann::json& grace_end) {
  const Outcome<std::string> body =
      server ? server->get("/chips/" + chip_id + "/future") : std::unexpected(server.error());
  Outcome<nlohmann::json> forecast = parse_forecast(body);
  if (forecast && !grace_end.is_null()) {
    nlohmann::json& changes = (*forecast)["changes"];
    const auto is_later = [&](const nlohmann::json& one) {
      return one.value("from", nlohmann::json()) > grace_end["from"];
    };
    changes.insert(std::find_if(changes.begin(), changes.end(), is_later), grace_end);
  }
  return forecast_summary(
      std::move(forecast),
      {common_phrase::future_heading, common_phrase::future_none, common_phrase::future_unknown},
      language);
}

}  // namespace daymark::cli
