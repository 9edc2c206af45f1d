// The input is a list of BMCs, a credentials file, and a BMC's responses, one per line. Whatever
// the BMC says, the query ends, stays on that BMC, and gives an answer that the auditor can parse.
#include <cstdlib>

#include "daymark/audit/bmc/bmc_survey.h"
#include "daymark/base/manual_clock.h"
#include "daymark/net/url.h"

namespace daymark {
namespace {

void check_lists(const std::string& text) {
  auto bmcs = bmc::parse_bmc_list(text, "input");
  if (!bmcs) return;
  const bool has_credentials = bmc::assign_credentials(text, "input", *bmcs).has_value();
  for (const bmc::Bmc& one : *bmcs) {
    const auto url = net::parse_url(one.origin);
    if (!url || !url->tls || one.host.empty() || one.host.contains('/')) std::abort();
    if (has_credentials && one.credentials.password.empty()) std::abort();
  }
}

/// A line is a digit that selects the status, followed by the body.
net::HttpResponse take_response(std::string_view& rest) {
  constexpr std::array<unsigned, 8> statuses{200, 201, 202, 204, 307, 401, 404, 503};
  const std::string_view line = rest.substr(0, rest.find('\n'));
  rest.remove_prefix(std::min(line.size() + 1, rest.size()));
  if (line.empty()) return {500, "", "", {}};
  const std::string body(line.substr(1));
  net::HttpResponse out{
      statuses.at(static_cast<Byte>(line[0]) % statuses.size()), "", body, {{"X-Auth-Token", "t"}}};
  if (!body.starts_with('{')) out.headers.push_back({"Location", body});
  return out;
}

void check_responses(std::string_view rest) {
  ManualClock clock;
  const auto send = [&](const net::HttpCall& call) {
    if (!call.url.starts_with("https://bmc:443/redfish/")) std::abort();
    return take_response(rest);
  };
  bmc::RedfishClient client("https://bmc:443", seconds(20),
                            {send, clock, [&](Millis span) { clock.advance(span); }});
  const auto inventory = bmc::read_inventory(client, {});
  if (!inventory) return;
  evidence::HostDescription host{"node", "Redfish", {}, {}, inventory->chassis};
  const inspection::Survey survey = bmc::collect_reports(client, *inventory, {});
  for (const inspection::Accelerator& one : survey.accelerators)
    host.devices.push_back(one.described);
  if (!evidence::parse_host_description(bytes_of(evidence::print_host_description(host))))
    std::abort();
}

}  // namespace
}  // namespace daymark

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string text(data, data + size);
  daymark::check_lists(text);
  daymark::check_responses(text);
  return 0;
}
