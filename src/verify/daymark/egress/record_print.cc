#include "daymark/egress/record_print.h"

#include <array>

#include <fmt/format.h>

#include "daymark/base/csv_cell.h"
#include "daymark/base/json.h"
#include "daymark/base/text_table.h"
#include "daymark/base/time.h"
#include "daymark/egress/destinations.h"
#include "daymark/egress/errors.h"

namespace daymark::egress {

namespace {

using Json = nlohmann::ordered_json;

constexpr std::size_t flows_shown = 25;
constexpr std::size_t interfaces_shown = 12;
constexpr std::string_view unknown_process = "(unknown)";

std::string_view name_of(CountingMethod way) {
  return way == CountingMethod::programs ? "programs" : "tables";
}

std::string_view name_of(DestinationResult result) {
  if (result == DestinationResult::undecided) return "undecided";
  return result == DestinationResult::declared ? "declared" : "undeclared";
}

Json sum_json(const Sum& sum) {
  return {{"bytes", sum.bytes}, {"packets", sum.packets}};
}

Json periods_json(const Record& record, Language language) {
  Json out = Json::array();
  for (const Period& one : record.periods) {
    out.push_back({{"from", to_rfc3339(one.from)},
                   {"until", to_rfc3339(one.until)},
                   {"way", name_of(one.way)},
                   {"ending", error_json(one.ending, language)}});
  }
  return out;
}

Json gaps_json(const Record& record, Language language) {
  Json out = Json::array();
  for (const Gap& one : gaps_of(record)) {
    out.push_back({{"from", to_rfc3339(one.from)},
                   {"until", to_rfc3339(one.until)},
                   {"reason", error_json(one.reason, language)}});
  }
  return out;
}

Json flow_json(const Flow& flow) {
  const FlowKey& key = flow.key;
  return {{"process", key.process},
          {"program", key.program},
          {"unit", key.unit},
          {"protocol", protocol_name(key.protocol)},
          {"address", to_text(key.address)},
          {"port", key.port},
          {"served", key.served},
          {"bytes", flow.sum.bytes},
          {"packets", flow.sum.packets},
          {"first", to_rfc3339(flow.first)},
          {"last", to_rfc3339(flow.last)}};
}

/// Formats a destination as "tcp 192.0.2.1:443" or "tcp 192.0.2.7, inbound to port 22".
std::string destination(const FlowKey& key) {
  const std::string address = to_text(key.address);
  const std::string protocol = protocol_name(key.protocol);
  if (key.served) return fmt::format("{} {}, inbound to port {}", protocol, address, key.port);
  if (key.port == 0) return fmt::format("{} {}", protocol, address);
  if (key.address.is_v6) return fmt::format("{} [{}]:{}", protocol, address, key.port);
  return fmt::format("{} {}:{}", protocol, address, key.port);
}

/// Shows the executable too if its name differs from the process name.
std::string sender(const FlowKey& key) {
  const bool same = key.program.empty() || key.program.starts_with(key.process);
  if (key.process.empty()) return std::string(unknown_process);
  return same ? key.process : fmt::format("{} ({})", key.process, key.program);
}

std::string flow_table_text(std::span<const Flow> flows) {
  TextTable table({{Align::right, 9}, {Align::left, 24}, {Align::left, 44}}, {.indent = 2});
  table.add_row({"BYTES", "PROCESS", "TO", "UNIT"});
  for (const Flow& flow : flows) {
    table.add_row(
        {bytes_in_words(flow.sum.bytes), sender(flow.key), destination(flow.key), flow.key.unit});
  }
  return table.str();
}

std::string flow_lines(const Record& record) {
  const std::size_t shown = std::min(flows_shown, record.flows.size());
  std::string out = flow_table_text(std::span(record.flows).first(shown));
  if (record.flows.size() > flows_shown) {
    out += fmt::format("  and {} smaller flows; use --csv or --json to list them\n",
                       record.flows.size() - flows_shown);
  }
  return out;
}

std::string unlisted_lines(const Record& record) {
  std::string out;
  if (record.small.packets > 0) {
    out += fmt::format(
        "  {} in small flows that were dropped from the list to make room for larger ones\n",
        bytes_in_words(record.small.bytes));
  }
  if (record.unheld.packets > 0) {
    out += fmt::format("  {} to unknown destinations, because the kernel's table was full\n",
                       bytes_in_words(record.unheld.bytes));
  }
  return out;
}

std::string interface_lines(const Record& record) {
  if (record.interfaces.empty()) return {};
  std::string out = "Total sent per network interface, to any destination\n ";
  const std::size_t count = std::min(interfaces_shown, record.interfaces.size());
  for (const Interface& one : std::span(record.interfaces).first(count))
    out += fmt::format(" {} {};", one.name, bytes_in_words(one.bytes));
  if (count < record.interfaces.size()) out += " and others;";
  out.back() = '\n';
  return out;
}

std::string time_lines(const Record& record, Language language) {
  std::string out;
  for (const Period& one : record.periods) {
    out +=
        fmt::format("  {} to {}: {}\n", to_rfc3339(one.from), to_rfc3339(one.until),
                    one.way == CountingMethod::programs ? "every packet was counted in the kernel"
                                                        : "the kernel's TCP sockets were sampled");
  }
  for (const Gap& one : gaps_of(record)) {
    out += fmt::format("  gap {} to {}: {}\n", to_rfc3339(one.from), to_rfc3339(one.until),
                       sentence(one.reason, language));
  }
  return out;
}

}  // namespace

std::string bytes_in_words(std::uint64_t bytes) {
  constexpr std::array units{"kB", "MB", "GB", "TB", "PB", "EB"};
  if (bytes < 1000) return fmt::format("{} B", bytes);
  double value = static_cast<double>(bytes) / 1000;
  std::size_t unit = 0;
  // 999.95 would be printed as 1000.0.
  for (; value >= 999.95 && unit + 1 < units.size(); ++unit)
    value /= 1000;
  return fmt::format("{:.1f} {}", value, units.at(unit));
}

std::string to_json(const SignedRecord& record, Language language) {
  const Record& from = record.record;
  Json interfaces = Json::array();
  for (const Interface& one : from.interfaces)
    interfaces.push_back({{"name", one.name}, {"bytes", one.bytes}});
  Json unseen = Json::array();
  for (const Errc code : from.unseen)
    unseen.push_back(error_json(code, language));
  Json flows = Json::array();
  for (const Flow& flow : from.flows)
    flows.push_back(flow_json(flow));
  const Json out{{"host", from.host},
                 {"group", from.group.empty() ? Json(nullptr) : Json(from.group)},
                 {"signer", to_hex(record.key.bytes)},
                 {"level", "L1"},
                 {"asked_s", from.asked.value / 1000},
                 {"periods", periods_json(from, language)},
                 {"gaps", gaps_json(from, language)},
                 {"left", sum_json(total_of(from))},
                 {"loopback", sum_json(from.loopback)},
                 {"small", sum_json(from.small)},
                 {"unheld", sum_json(from.unheld)},
                 {"interfaces", std::move(interfaces)},
                 {"unseen", std::move(unseen)},
                 {"flows", std::move(flows)}};
  return print_json(out, 2);
}

std::string to_text(const SignedRecord& record, Language language) {
  const Record& from = record.record;
  std::string out = fmt::format("Outbound traffic from {}{}, self-reported by the host (L1)\n",
                                from.host, from.group.empty() ? "" : ", cgroup " + from.group);
  out += time_lines(from, language);
  out += fmt::format("{} sent; another {} stayed on loopback\n",
                     bytes_in_words(total_of(from).bytes), bytes_in_words(from.loopback.bytes));
  if (!from.flows.empty()) out += flow_lines(from);
  out += unlisted_lines(from);
  out += interface_lines(from);
  out += "What this record cannot show\n";
  for (const Errc code : from.unseen)
    out += fmt::format("  {}\n", sentence(code, language));
  return out;
}

std::string to_json(const DestinationCheck& check, Language language) {
  Json out{{"result", name_of(check.result)},
           {"reason", error_json(check.reason, language)},
           {"allowed", check.allowed},
           {"incomplete", Json::array()},
           {"undeclared", Json::array()}};
  for (const Errc code : check.incomplete)
    out["incomplete"].push_back(error_json(code, language));
  for (const Flow& flow : check.undeclared)
    out["undeclared"].push_back(flow_json(flow));
  return print_json(out, 2);
}

std::string to_text(const DestinationCheck& check, const Record& record, Language language) {
  std::string out =
      check.allowed.empty() ? "No destination is allowed\n" : "Allowed destinations\n";
  for (const std::string& entry : check.allowed)
    out += fmt::format("  {}\n", entry);
  out += fmt::format(
      "{}: {} ({}{}, {} to {}, L1)\n", name_of(check.result), sentence(check.reason, language),
      record.host, record.group.empty() ? "" : ", only cgroup " + record.group,
      to_rfc3339(record.periods.front().from), to_rfc3339(record.periods.back().until));
  if (!check.undeclared.empty()) out += flow_table_text(check.undeclared);
  for (const Errc code : check.incomplete)
    out += fmt::format("  {}\n", sentence(code, language));
  return out;
}

std::string to_csv(const Record& record) {
  std::string out =
      "process,program,unit,protocol,address,port,served,bytes,packets,first,last\r\n";
  for (const Flow& flow : record.flows) {
    const FlowKey& key = flow.key;
    out += fmt::format("{},{},{},{},{},{},{},{},{},{},{}\r\n", csv_cell(key.process),
                       csv_cell(key.program), csv_cell(key.unit), protocol_name(key.protocol),
                       to_text(key.address), key.port, key.served, flow.sum.bytes, flow.sum.packets,
                       to_rfc3339(flow.first), to_rfc3339(flow.last));
  }
  return out;
}

}  // namespace daymark::egress
