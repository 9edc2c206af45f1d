#include "daymark/audit/bmc/bmc_list.h"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "daymark/audit/bmc/errors.h"
#include "daymark/audit/inspection/host_answer.h"
#include "daymark/base/hex.h"
#include "daymark/base/input/encoding.h"
#include "daymark/base/input/fold_width.h"
#include "daymark/base/input/named_table.h"
#include "daymark/base/text.h"
#include "daymark/net/http/proxy.h"

namespace daymark::bmc {

namespace {

enum BmcColumn : std::uint8_t { address_column, host_column, site_column, pin_column, port_column };

enum LoginColumn : std::uint8_t { user_column = host_column + 1, password_column };

/// "IP" and "Address" are not among the names, because such a column often has the host's address.
Column bmc_names(bool is_needed) {
  return {{"bmc", "bmc_address", "bmc_ip", "bmc_url", "oob_ip", "ipmi", "bmc地址", "bmc_地址",
           "bmc位址"},
          is_needed};
}

Column server_names() {
  return {{"host", "hostname", "host_name", "name", "server", "主机", "主机名", "主機"}, false};
}

/// Accepts a host name or IP address with an optional port, or the URL of a Redfish service.
std::optional<net::Url> parse_bmc_address(std::string_view cell) {
  std::string text = ascii_lower(trim(fold_width(cell)));
  if (!text.contains("://")) {
    const bool is_bare_ipv6 = std::ranges::count(text, ':') > 1 && !text.starts_with('[');
    text = "https://" + (is_bare_ipv6 ? "[" + text + "]" : text);
  }
  const auto url = net::parse_url(text);
  if (!url || !url->tls) return std::nullopt;
  const std::string_view path = trim(url->target, "/");
  return path.empty() || path == "redfish/v1" ? std::optional(*url) : std::nullopt;
}

std::string origin_of(const net::Url& url) {
  return "https://" + net::host_and_port(url);
}

Outcome<Bmc> read_bmc_row(const NamedTable& table) {
  const auto wrong = [&](std::string_view why) {
    return refuse(errc::bmc_list, table.subject(), fmt::format("line {}: {}", table.line(), why));
  };
  // The cell is not quoted in the error, because a URL can contain a password.
  const auto url = parse_bmc_address(table.cell(address_column));
  if (!url)
    return wrong("the BMC must look like bmc7.example.com, 192.0.2.7:8443 or https://192.0.2.7");
  // Such a column can also hold a switch port or the IPMI port, so it is never used to connect.
  if (const auto port = table.number(port_column); port && *port != url->port) {
    return wrong(
        "the Port column differs from the BMC's address; write the HTTPS port in the address, as "
        "in 192.0.2.7:8443, or remove that column");
  }
  Bmc out;
  out.origin = origin_of(*url);
  out.host = trim(fold_width(table.cell(host_column)));
  if (!is_printable_ascii(out.host)) return wrong("the host name must be ASCII");
  if (out.host.empty()) out.host = url->port == 443 ? url->host : net::host_and_port(*url);
  out.host = inspection::host_name(out.host);
  out.site = table.cell(site_column);
  out.pin = ascii_lower(trim(fold_width(table.cell(pin_column))));
  std::erase(out.pin, ':');
  if (!out.pin.empty() && !from_hex_fixed<sizeof(Digest)>(out.pin))
    return wrong("the TLS pin must have 64 hexadecimal digits");
  return out;
}

/// The keys are origins, host names in lower case, and "" for the default.
using Logins = std::map<std::string, Credentials>;

Outcome<Logins> read_logins(const std::string& text, const std::string& file) {
  NamedTable table(text, file);
  const auto wrong = [&](std::string_view why) {
    return refuse(errc::bmc_credentials, file, fmt::format("line {} {}", table.line(), why));
  };
  if (!table.open({bmc_names(false),
                   server_names(),
                   {{"user", "username", "user_name", "用户名"}},
                   {{"password", "密码", "密碼"}}}))
    return refuse(errc::bmc_credentials, file, "the header line is missing");
  Logins out;
  while (true) {
    const Outcome<bool> more = table.next();
    if (!more) return wrong("does not have the columns of the header");
    if (!*more) return out;
    const Credentials login{std::string(table.cell(user_column)),
                            std::string(table.cell(password_column))};
    if (login.user.empty() || login.password.empty()) return wrong("has no user or no password");
    std::string key = ascii_lower(table.cell(host_column));
    if (!table.cell(address_column).empty()) {
      const auto url = parse_bmc_address(table.cell(address_column));
      if (!url) return wrong("has no valid BMC address");
      key = origin_of(*url);
    }
    // An unknown column may name one server, whose password must not be sent to all the others.
    if (key.empty() && table.has_other_values()) {
      return wrong(
          "has a value in an unknown column; rename that column to BMC or Host, or remove it");
    }
    if (!out.emplace(key, login).second) return wrong("is for the same BMCs as an earlier line");
  }
}

}  // namespace

Outcome<std::vector<Bmc>> parse_bmc_list(std::string content, const std::string& file) {
  const Outcome<DecodedText> decoded = decode_text(std::move(content));
  if (!decoded) return refuse(errc::bmc_list, file, "save the file as CSV in UTF-8");
  NamedTable table(decoded->text, file);
  if (!table.open({bmc_names(true),
                   server_names(),
                   {{"site", "站点", "站點", "机房", "機房"}, false},
                   {{"tls_pin", "tls-pin", "pin"}, false},
                   {{"port", "bmc_port", "https_port", "端口", "連接埠"}, false}})) {
    return refuse(errc::bmc_list, file,
                  "it must be a CSV file whose header has a column named BMC");
  }
  std::vector<Bmc> out;
  std::set<std::string> seen;
  while (true) {
    DAYMARK_TRY(const bool more, table.next());
    if (!more) break;
    if (out.size() == bmcs_max)
      return refuse(errc::bmc_list, file, fmt::format("it has more than {} rows", bmcs_max));
    DAYMARK_TRY(Bmc one, read_bmc_row(table));
    for (const std::string& name : {one.origin, ascii_lower(one.host)}) {
      if (seen.insert(name).second) continue;
      return refuse(errc::bmc_list, file,
                    fmt::format("line {}: {} is listed twice", table.line(), name));
    }
    out.push_back(std::move(one));
  }
  if (out.empty()) return refuse(errc::bmc_list, file, "it has no rows");
  return out;
}

Outcome<void> assign_credentials(std::string content, const std::string& file,
                                 std::span<Bmc> bmcs) {
  const Outcome<DecodedText> decoded = decode_text(std::move(content));
  if (!decoded) return refuse(errc::bmc_credentials, file, "save the file as CSV in UTF-8");
  DAYMARK_TRY(const Logins logins, read_logins(decoded->text, file));
  for (Bmc& one : bmcs) {
    auto found = logins.find(one.origin);
    if (found == logins.end()) found = logins.find(ascii_lower(one.host));
    if (found == logins.end()) found = logins.find("");
    if (found == logins.end()) return refuse(errc::bmc_no_credentials, one.host, one.origin);
    one.credentials = found->second;
  }
  return {};
}

}  // namespace daymark::bmc
