#include "common/forecast_text.h"

#include "common/phrases.h"

#include "daymark/authority/forecast/forecast.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"

namespace daymark::cli {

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
