#include "up/settings.h"

#include <algorithm>
#include <cmath>
#include <filesystem>

#include "common/localised.h"

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/geo/lat_lon.h"
#include "daymark/net/endpoint.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/gpu_discovery.h"
#include "daymark/node/installation/joining.h"
#include "daymark/node/installation/ports.h"
#include "daymark/node/installation/setup.h"

namespace daymark::cli {

namespace {

using installation::Directory;
using installation::JoinToken;
using installation::NodeRole;
using installation::Settings;

constexpr unsigned port_step = 10;

/// Charters and tokens name the address, so it must be one that others can reach.
Outcome<void> listen_at(const std::string& listen, Language language, Settings& out) {
  DAYMARK_TRY(const net::Endpoint asked, about(net::parse_endpoint(listen), "--listen"));
  if (asked.address == ByteArray<16>{}) {
    return refuse(
        errc::usage_wrong, {},
        localised(
            language,
            {"--listen needs the address that other machines connect to, such as 192.0.2.7:7100, "
             "not a wildcard address.",
             "--listen 需要其他机器连接本机所用的地址（如 192.0.2.7:7100），不能是通配地址。",
             "--listen 需要其他機器連線到本機所用的位址（如 192.0.2.7:7100），不能是萬用位址。"}));
  }
  const std::string text = net::print_endpoint(asked);
  out.address = text.substr(0, text.rfind(':'));
  if (asked.ipv6) out.address = out.address.substr(1, out.address.size() - 2);
  out.port = asked.port;
  const auto used = installation::used_port(out.address, out.port);
  if (!used) return {};
  return refuse(
      errc::installation_port, out.endpoint(*used - out.port),
      localised(language, {"choose another port with --listen", "请用 --listen 选择其他端口",
                           "請用 --listen 選擇其他連接埠"}));
}

/// Where the new installation listens: as asked, or the first range from 7100 on that is free.
Outcome<void> choose_ports(const UpOptions& options, Settings& out) {
  if (!options.listen.empty()) return listen_at(options.listen, options.language, out);
  while (installation::used_port(out.address, out.port)) {
    if (out.port > 60'000) return refuse(errc::installation_port, out.endpoint(0));
    out.port = static_cast<std::uint16_t>(out.port + port_step);
  }
  return {};
}

Outcome<Settings> make_settings(const UpOptions& options) {
  Settings out;
  if (!options.join.empty()) {
    const auto duty = installation::duty_named(options.duty);
    if (!duty) {
      return refuse(
          errc::usage_wrong, {},
          localised(options.language, {"--as must be host, witness or beacon.",
                                       "--as 的值必须是 `host`、`witness` 或 `beacon`。",
                                       "--as 的值必須是 `host`、`witness` 或 `beacon`。"}));
    }
    out.joined = {*duty, {}, {}};
  }
  const bool governs = !out.joined || out.joined->duty == NodeRole::host;
  if (!out.joined || !governs) DAYMARK_CHECK(choose_ports(options, out));
  if (!options.place.empty()) {
    DAYMARK_TRY(const geo::LatLon place, about(geo::LatLon::parse(options.place), "--location"));
    out.latitude = place.latitude();
    out.longitude = place.longitude();
  }
  if (!governs) return out;
  DAYMARK_TRY(out.chips,
              installation::choose_chips(options.chips.empty() ? "detect" : options.chips));
  return out;
}

/// A long token is more easily handed over as a file.
Outcome<JoinToken> read_token(const std::string& text) {
  std::error_code none;
  if (!std::filesystem::exists(text, none)) return about(installation::parse_token(text), "--join");
  DAYMARK_TRY(const std::string content, read_text(text, 4096));
  return about(installation::parse_token(content), text);
}

/// Accelerators that were put into the machine since the last start. A driver that does not work
/// now takes nobody's chips away: the service names it.
Outcome<void> take_in_new_chips(const Directory& folder, Settings& settings) {
  const bool governs = !settings.joined || settings.joined->duty == NodeRole::host;
  if (!governs) return {};
  const auto found = installation::find_new_chips(settings.chips);
  if (!found || found->empty()) return {};
  settings.chips.insert(settings.chips.end(), found->begin(), found->end());
  return write_text(folder.settings(), installation::print_settings(settings));
}

bool is_same_location(const std::string& text, const Settings& settings) {
  const auto asked = geo::LatLon::parse(text);
  constexpr double tolerance = 1e-6;  // degrees
  return asked && std::abs(asked->latitude() - settings.latitude) < tolerance &&
         std::abs(asked->longitude() - settings.longitude) < tolerance;
}

bool are_same_chips(const std::string& text, const Settings& settings) {
  const auto asked = installation::choose_chips(text);
  const auto identity = [](const installation::GovernedChip& chip) {
    return chip.serial + chip.recording;
  };
  return asked && std::ranges::equal(*asked, settings.chips, {}, identity, identity);
}

/// The first option that contradicts what was fixed at the first start, or null. A service manager
/// repeats the same command at every start, so the same value is accepted again.
const char* changed_option(const UpOptions& options, const Settings& settings) {
  if (!options.listen.empty() && options.listen != settings.endpoint(0)) return "--listen";
  if (!options.place.empty() && !is_same_location(options.place, settings)) return "--location";
  if (!options.chips.empty() && !are_same_chips(options.chips, settings)) return "--chips";
  return options.parties.empty() ? nullptr : "--parties";
}

/// The charter records what was decided at the first start. The same --join means the same fleet.
Outcome<Settings> read_again(const Directory& folder, const UpOptions& options, Random& random) {
  DAYMARK_TRY(Settings settings, read_settings(folder));
  if (const char* const name = options.join.empty() ? changed_option(options, settings) : nullptr) {
    return refuse(errc::installation_other, folder.root(),
                  localised(options.language,
                            {"{} only applies to the first start; omit it, or use another --dir",
                             "{} 仅用于首次启动；请去掉该选项，或用 --dir 指定其他目录",
                             "{} 僅用於首次啟動；請移除該選項，或用 --dir 指定其他目錄"},
                            name));
  }
  DAYMARK_CHECK(take_in_new_chips(folder, settings));
  if (options.join.empty()) return settings;
  DAYMARK_TRY(const JoinToken token, read_token(options.join));
  const bool same = settings.joined && settings.joined->authority == token.authority &&
                    settings.joined->tls_pin == token.tls_pin;
  if (!same) {
    return refuse(errc::installation_other, folder.root(),
                  localised(options.language, {"use another --dir to join this fleet",
                                               "要加入此机群，请用 --dir 指定其他目录",
                                               "要加入此機群，請用 --dir 指定其他目錄"}));
  }
  DAYMARK_CHECK(installation::rejoin_fleet(folder, token, random));
  return settings;
}

}  // namespace

Outcome<Settings> read_settings(const Directory& folder) {
  DAYMARK_TRY(const std::string text, read_text(folder.settings(), std::size_t{1} << 20U));
  return about(installation::parse_settings(text), folder.settings());
}

Outcome<Settings> open_settings(const Directory& folder, const UpOptions& options, UnixMillis now,
                                Random& random) {
  std::error_code none;
  if (std::filesystem::exists(folder.law(), none)) return read_again(folder, options, random);
  DAYMARK_TRY(const Settings settings, make_settings(options));
  if (options.join.empty()) {
    DAYMARK_CHECK(installation::found(folder, settings, now, random, options.parties));
  } else {
    DAYMARK_TRY(const JoinToken token, read_token(options.join));
    DAYMARK_CHECK(installation::join_fleet(folder, settings, token, random));
  }
  return read_settings(folder);
}

}  // namespace daymark::cli
