#include "daymark/node/installation/host_report.h"

#include "daymark/authority/client/client.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/json.h"

namespace daymark::installation {

Outcome<bool> report_host(const authority::AuthorityClient& server,
                          std::span<const ContextChip> chips, const nlohmann::json& fields) {
  constexpr std::size_t chips_per_request = 128;  // They fit the limit on a request's size.
  bool is_complete = true;
  nlohmann::json names = nlohmann::json::object();
  for (const ContextChip& chip : chips) {
    // A GPU whose governor has not started has no chip ID yet.
    is_complete = is_complete && !chip.id.empty();
    if (!chip.id.empty()) names[chip.id] = chip.name;
    if (names.size() < chips_per_request && &chip != &chips.back()) continue;
    nlohmann::json report{{"host", host_name()}, {"chips", names}};
    report.update(fields);
    const std::string request = print_json(report);
    // The caller also supervises the services, so it must not wait long.
    const Outcome<std::string> body =
        server.post("/names", bytes_of(request), "application/json",
                    {.connect_timeout = seconds(3), .answer_timeout = seconds(5)});
    // An authority of an earlier release does not store names.
    if (!body && body.error().error.code == errc::authority_not_found) return true;
    if (!body) return std::unexpected(body.error());
    DAYMARK_TRY(const JsonDocument answer, JsonDocument::parse(*body, {server.url()}));
    DAYMARK_TRY(const JsonNode stored, answer.root().at("stored"));
    DAYMARK_TRY(const std::uint32_t count, stored.number());
    is_complete = is_complete && count == names.size();
    names.clear();
  }
  return is_complete;
}

}  // namespace daymark::installation
