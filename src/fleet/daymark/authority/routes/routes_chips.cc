#include "daymark/authority/gpus/chip_directory.h"
#include "daymark/authority/gpus/retirements.h"
#include "daymark/authority/orders/denial_cases.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/protocol/gate_status.h"
#include "daymark/authority/routes/routes_internal.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"

namespace daymark::authority::chips {

namespace {

using ChipsJson = nlohmann::ordered_json;

/// Every host repeats its report when it starts, so only a change is written.
Outcome<void> store_gate_status(Authority& authority, const ChipId& chip, GateStatus status) {
  const std::string_view name = name_of(status);
  Records& records = authority.records();
  DAYMARK_TRY(const auto stored, records.documents(DocumentKind::gate_status, chip));
  if (!stored.empty() && text_of(stored.front().body) == name) return {};
  return records.put_document(
      {DocumentKind::gate_status, chip, {}, {name.begin(), name.end()}, authority.clock().now()});
}

/// PROTOCOL §12.7: an agent's credential is for one GPU, for its host's GPUs, or for any.
bool is_callers_chip(const Caller& caller, const ChipEntry& entry) {
  return caller.purpose ? entry.credential == caller.grant
                        : caller.check_chip(entry.chip).has_value();
}

template <std::size_t Size>
Outcome<ByteArray<Size>> id_in_body(const RouteCall& call, const char* name) {
  DAYMARK_TRY(const auto body, about(parse_json(call.request->body), "body"));
  DAYMARK_TRY(const std::string text, about(required_text_field(body, name), name));
  return about(from_hex_fixed<Size>(text), name);
}

ChipsJson case_json(const DenialCase& one) {
  return {{"chip", to_hex(one.chip.view())},
          {"state", name_of(one.state)},
          {"case", to_hex(id_of(one))}};
}

/// The cases, with the findings that other replicas have logged.
Outcome<DenialCases> cases_of(Authority& authority) {
  DAYMARK_CHECK(authority.orders().refresh_denials());
  return DenialCases(authority.records(), authority.orders());
}

/// The operator's credential serves every party whose key is on the authority's machine.
Outcome<std::string> case_opener(Authority& authority, const RouteCall& call) {
  const std::optional<std::string> named = net::query_value(call.request->query, "party");
  const bool is_operator =
      call.caller.role == Role::fleet_operator || call.caller.role == Role::admin;
  if (!named || !is_operator) return "credential:" + call.caller.grant;
  DAYMARK_TRY(const order::Charter charter, about(authority.orders().charter(), "charter"));
  if (std::ranges::count(charter.party_list(), *named, &order::Party::name) == 0)
    return refuse(errc::usage_wrong, "party", "The charter has no party with this name.");
  return "operator:" + *named;
}

Outcome<DenialCase> take_case_file(Authority& authority, DenialCases& cases,
                                   const RouteCall& call) {
  const UnixMillis now = authority.clock().now();
  const ByteView body = bytes_of(call.request->body);
  if (const auto notice = order::parse_notice_file(body)) {
    DAYMARK_TRY(const std::string party, case_opener(authority, call));
    return cases.take_notice(*notice, party, now);
  }
  DAYMARK_TRY(const order::FindingFile file, about(order::parse_finding_file(body), "finding"));
  return cases.take_finding(file, authority.findings(), now);
}

}  // namespace

Outcome<net::HttpResponse> get_names(Authority& authority, const RouteCall& call) {
  const std::string text = net::query_value(call.request->query, "find").value_or("");
  const std::string host = net::query_value(call.request->query, "host").value_or("");
  if (text.empty() == host.empty()) {
    return refuse(errc::usage_wrong, call.request->path, "Specify either find or host.");
  }
  ChipDirectory directory(authority);
  DAYMARK_TRY(auto entries, host.empty() ? directory.find(text) : directory.of_host(host));
  const bool has_more = entries.size() > named_chips_max;
  std::erase_if(entries, [&](const ChipEntry& one) { return !is_callers_chip(call.caller, one); });
  entries.resize(std::min(entries.size(), named_chips_max));
  ChipsJson items = ChipsJson::array();
  for (const ChipEntry& one : entries) {
    items.push_back({{"chip", to_hex(one.chip.view())},
                     {"model", one.model},
                     {"serial", one.serial},
                     {"state", membership_names[static_cast<std::size_t>(one.state)]},
                     {"credential", one.credential}});
    add_details(one.details, items.back());
  }
  return json_response({{"items", items}, {"more", has_more}});
}

Outcome<net::HttpResponse> post_names(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(NameReport report, parse_name_report(call.request->body));
  DAYMARK_TRY(const std::optional<GateStatus> gate, parse_gate_status(call.request->body));
  if (report.gate_opening) {
    if (report.gate_opening->from > authority.clock().now() + gate_opening_ahead_max) {
      return refuse(errc::usage_wrong, "gate_opening.from",
                    "The opening starts in the future. Check the host's clock.");
    }
    report.gate_opening->credential = call.caller.grant;
  }
  ChipDirectory directory(authority);
  ChipsJson unknown = ChipsJson::array();
  std::vector<ChipId> known;
  for (const auto& [chip, name] : report.names) {
    DAYMARK_TRY(const auto entry, directory.entry(chip));
    if (!entry) {
      unknown.push_back(to_hex(chip.view()));
      continue;
    }
    if (!is_callers_chip(call.caller, *entry)) {
      return refuse(errc::authority_chip_denied, to_hex(chip.view()));
    }
    known.push_back(chip);
  }
  for (const ChipId& chip : known) {
    DAYMARK_CHECK(directory.set_name(chip, report.host + "/" + report.names[chip]));
    if (report.gate_opening)
      DAYMARK_CHECK(directory.record_gate_opening(chip, *report.gate_opening));
    if (gate) DAYMARK_CHECK(store_gate_status(authority, chip, *gate));
  }
  return json_response({{"stored", known.size()}, {"unknown", unknown}});
}

Outcome<net::HttpResponse> get_denials(Authority& authority, const RouteCall& /*call*/) {
  DAYMARK_TRY(DenialCases desk, cases_of(authority));
  DAYMARK_TRY(const std::vector<DenialCase> cases, desk.all());
  ChipsJson items = ChipsJson::array();
  std::ranges::transform(cases, std::back_inserter(items), case_json);
  return json_response({{"items", items}});
}

Outcome<net::HttpResponse> get_denial(Authority& authority, const RouteCall& call) {
  const std::string name(call.arguments[0]);
  DAYMARK_TRY(const auto chip, about(from_hex_fixed<ChipId::size>(name), name));
  std::optional<Digest> id;
  if (const auto text = net::query_value(call.request->query, "case")) {
    DAYMARK_TRY(id, about(from_hex_fixed<sizeof(Digest)>(*text), "case"));
  }
  DAYMARK_TRY(DenialCases cases, cases_of(authority));
  DAYMARK_TRY(const auto found, cases.find({chip}, id));
  if (!found) return refuse(errc::authority_not_found, name);
  return cbor_response(print_case(*found));
}

Outcome<net::HttpResponse> post_denial(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(DenialCases cases, cases_of(authority));
  DAYMARK_TRY(const auto before, cases.active());
  DAYMARK_TRY(const DenialCase taken, take_case_file(authority, cases, call));
  if (taken.state == CaseState::denied && !before.contains(taken.chip)) authority.issues().hurry();
  return json_response(case_json(taken));
}

Outcome<net::HttpResponse> post_restoration(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const auto chip, id_in_body<ChipId::size>(call, "chip"));
  DAYMARK_CHECK(authority.chips().chip({chip}));
  DAYMARK_TRY(DenialCases cases, cases_of(authority));
  DAYMARK_TRY(const ChipDetails details, ChipDirectory(authority).details({chip}));
  if (details.denial_period) {
    return refuse(errc::authority_role_denied, to_hex(chip),
                  "only the parties that may sign a resume order can end a denial; run `daymark "
                  "gpu restore`");
  }
  DAYMARK_TRY(const bool removed, cases.remove({chip}));
  if (removed) authority.issues().hurry();
  return json_response({{"chip", to_hex(chip)}, {"removed", removed}});
}

Outcome<net::HttpResponse> post_retirement(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const auto id, id_in_body<8>(call, "credential"));
  DAYMARK_TRY(const std::size_t count, schedule_retirement(authority, to_hex(id)));
  return json_response({{"credential", to_hex(id)}, {"chips", count}});
}

}  // namespace daymark::authority::chips
