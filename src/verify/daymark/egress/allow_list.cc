#include "daymark/egress/allow_list.h"

#include <algorithm>
#include <charconv>

#include <arpa/inet.h>
#include <fmt/format.h>

#include "daymark/base/input/encoding.h"
#include "daymark/base/input/fold_width.h"
#include "daymark/base/text.h"
#include "daymark/egress/errors.h"

namespace daymark::egress {

namespace {

/// A spreadsheet adds commas, semicolons and quotes when it saves the list.
constexpr std::string_view allow_separators = " \t,;\"";
constexpr std::size_t allow_line_shown = 80;

/// Removes the first token from `text` and returns it. The result is empty at the end.
std::string_view take_allow_token(std::string_view& text) {
  text = trim(text, allow_separators);
  const std::string_view token = text.substr(0, text.find_first_of(allow_separators));
  text.remove_prefix(token.size());
  return token;
}

Result<std::uint16_t> parse_allow_number(std::string_view text) {
  std::uint16_t out = 0;
  const auto [end, problem] = std::from_chars(text.data(), text.data() + text.size(), out);
  if (problem != std::errc() || end != text.data() + text.size()) {
    return fail(errc::egress_allow_line);
  }
  return out;
}

std::optional<std::uint8_t> parse_ip_protocol(std::string_view name) {
  if (name.find_first_of(".:") != std::string_view::npos) return std::nullopt;
  for (unsigned number = 0; number <= 0xFF; ++number) {
    const auto protocol = static_cast<std::uint8_t>(number);
    if (protocol_name(protocol) == name) return protocol;
  }
  return std::nullopt;
}

/// Removes ":443" or ":8000-8100" from `target`. An IPv6 address has a port only after a bracket.
Result<std::optional<PortRange>> take_port_range(std::string_view& target) {
  if (std::ranges::count(target, ':') != 1 && !target.contains("]:")) return std::nullopt;
  const std::string_view ports = target.substr(target.rfind(':') + 1);
  target.remove_suffix(ports.size() + 1);
  const std::size_t dash = ports.find('-');
  PortRange out;
  DAYMARK_TRY(out.first, parse_allow_number(ports.substr(0, dash)));
  DAYMARK_TRY(out.last, parse_allow_number(ports.contains('-') ? ports.substr(dash + 1) : ports));
  if (out.first == 0 || out.first > out.last) return fail(errc::egress_allow_line);
  return out;
}

bool is_dns_name(std::string_view text) {
  constexpr std::string_view characters = "abcdefghijklmnopqrstuvwxyz0123456789.-_*";
  return text.find_first_not_of(characters) == std::string_view::npos &&
         std::ranges::any_of(text, [](char c) { return c >= 'a' && c <= 'z'; });
}

/// Appends `rule` with the address or network in `text`.
Result<void> add_allowed_network(AllowRule rule, std::string_view text, AllowList& out) {
  if (text.starts_with('[') && text.ends_with(']')) text = text.substr(1, text.size() - 2);
  // A record lists an IPv4-mapped address as IPv4.
  constexpr std::string_view mapped = "::ffff:";
  if (text.starts_with(mapped) && text.contains('.')) text.remove_prefix(mapped.size());
  const std::string address(text.substr(0, text.find('/')));
  Address& network = rule.network;
  network.is_v6 = address.contains(':');
  if (::inet_pton(network.is_v6 ? AF_INET6 : AF_INET, address.c_str(), network.bytes.data()) != 1) {
    return fail(is_dns_name(text) ? errc::egress_allow_name : errc::egress_allow_line);
  }
  const unsigned bits = network.is_v6 ? 128 : 32;
  rule.prefix_bits = bits;
  if (text.contains('/')) {
    DAYMARK_TRY(rule.prefix_bits, parse_allow_number(text.substr(address.size() + 1)));
  }
  if (rule.prefix_bits > bits) return fail(errc::egress_allow_line);
  if (network_of(network, rule.prefix_bits) != network) return fail(errc::egress_allow_network);
  if (out.rules.size() == allow_rules_max) return fail(errc::egress_allow_size);
  out.rules.push_back(rule);
  return ok();
}

/// Parses "[inbound] [PROTOCOL] TARGET[:PORTS] [= ADDRESS...]" in lower case.
Result<void> add_allow_entry(std::string_view entry, AllowList& out) {
  if (!is_printable_ascii(entry)) return fail(errc::egress_allow_line);
  std::string_view rest = entry.substr(0, entry.find('='));
  std::string_view token = take_allow_token(rest);
  AllowRule rule;
  rule.inbound = token == "inbound";
  if (rule.inbound) token = take_allow_token(rest);
  rule.protocol = parse_ip_protocol(token);
  if (rule.protocol) token = take_allow_token(rest);
  if (!rest.empty()) return fail(errc::egress_allow_line);
  DAYMARK_TRY(rule.ports, take_port_range(token));
  out.entries.emplace_back(entry);
  if (!entry.contains('=')) return add_allowed_network(rule, token, out);

  if (!is_dns_name(token)) return fail(errc::egress_allow_line);
  rest = entry.substr(entry.find('=') + 1);
  if (rest.empty()) return fail(errc::egress_allow_name);
  while (!rest.empty())
    DAYMARK_CHECK(add_allowed_network(rule, take_allow_token(rest), out));
  return ok();
}

}  // namespace

std::string protocol_name(std::uint8_t protocol) {
  switch (protocol) {
    case IPPROTO_TCP: return "tcp";
    case IPPROTO_UDP: return "udp";
    case IPPROTO_ICMP: return "icmp";
    case IPPROTO_ICMPV6: return "icmp6";
    case IPPROTO_SCTP: return "sctp";
    default: return fmt::format("ip-{}", protocol);
  }
}

Address network_of(Address address, unsigned prefix_bits) {
  for (Byte& byte : address.bytes) {
    const unsigned kept = std::min(prefix_bits, 8U);
    byte &= static_cast<Byte>(0xFF00U >> kept);
    prefix_bits -= kept;
  }
  return address;
}

Outcome<AllowList> parse_allow_list(std::string content, const std::string& file) {
  const Outcome<DecodedText> decoded = decode_text(std::move(content));
  if (!decoded) return refuse(decoded.error().error.code, file, decoded.error().detail);
  std::string text = ascii_lower(fold_width(decoded->text));
  std::ranges::replace(text, '\t', ' ');
  AllowList out;
  std::string_view rest = text;
  for (std::size_t number = 1; !rest.empty(); ++number) {
    const std::string_view line = rest.substr(0, rest.find_first_of("\r\n"));
    rest.remove_prefix(line.size());
    if (rest.starts_with('\r')) rest.remove_prefix(1);
    if (rest.starts_with('\n')) rest.remove_prefix(1);
    const std::string_view entry = trim(line.substr(0, line.find('#')), allow_separators);
    if (entry.empty()) continue;
    if (const Result<void> added = add_allow_entry(entry, out); !added) {
      return refuse(added.error().code, fmt::format("{}:{}", file, number),
                    sanitise(utf8_prefix(entry, allow_line_shown)));
    }
  }
  return out;
}

}  // namespace daymark::egress
