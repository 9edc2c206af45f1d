#include "pod/setting.h"

#include <filesystem>

#include <nlohmann/json.hpp>

#include "daymark/authority/grant_folder.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/cluster/errors.h"

namespace daymark::cli {

namespace {

constexpr std::size_t setting_size_max = 65'536;

std::string setting_file(const std::string& home) {
  return home + "/pods.json";
}

bool is_url(std::string_view at) {
  return at.starts_with("http://") || at.starts_with("https://");
}

Result<PodSetting> parse_setting(std::string_view text) {
  const auto json = nlohmann::json::parse(text, nullptr, false);
  const auto word = [&](const char* name) {
    const auto found = json.find(name);
    return found != json.end() && found->is_string() ? found->get<std::string>() : "";
  };
  if (!json.is_object() || word("at").empty()) return fail(errc::json_malformed);
  const auto cleartext = json.find("insecure_cleartext");
  const bool insecure =
      cleartext != json.end() && cleartext->is_boolean() && cleartext->get<bool>();
  return PodSetting{word("at"), word("credential"), {word("tls_ca"), word("tls_pin")}, insecure};
}

}  // namespace

std::string outage_file(const std::string& home) {
  return home + "/pods.outage";
}

cluster::OutageTracker home_outage(Clock& clock) {
  return {outage_file(home_folder()), clock};
}

std::string home_pod_folder() {
  return home_folder() + "/pods";
}

Outcome<std::optional<PodSetting>> read_pod_setting(const std::string& home) {
  const std::string file = setting_file(home);
  std::error_code none;
  if (!std::filesystem::exists(file, none)) return std::optional<PodSetting>();
  DAYMARK_TRY(const std::string text, read_text(file, setting_size_max));
  DAYMARK_TRY(PodSetting setting, about(parse_setting(text), file));
  return std::optional(std::move(setting));
}

Outcome<void> write_pod_setting(const std::optional<PodSetting>& setting) {
  const std::string file = setting_file(home_folder());
  if (!setting) {
    std::error_code failed;
    std::filesystem::remove(file, failed);
    return failed ? refuse(errc::file_not_written, file, failed.message()) : Outcome<void>();
  }
  DAYMARK_CHECK(make_folder(home_folder()));
  const nlohmann::ordered_json out{{"at", setting->at},
                                   {"credential", setting->credential_file},
                                   {"tls_ca", setting->trust.ca_file},
                                   {"tls_pin", setting->trust.pin},
                                   {"insecure_cleartext", setting->insecure_cleartext}};
  return write_text(file, out.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n");
}

Outcome<cluster::QuotaClient> pod_client_of(const PodSetting& setting) {
  if (!is_url(setting.at)) return cluster::QuotaClient(cluster::pod_socket(setting.at));
  net::HttpAccess access;
  access.trust = setting.trust;
  access.insecure_cleartext = setting.insecure_cleartext;
  if (!setting.credential_file.empty()) {
    DAYMARK_TRY(access.bearer, authority::read_credential(setting.credential_file));
  }
  return cluster::QuotaClient(cluster::pod_url(setting.at, access));
}

Outcome<std::optional<cluster::QuotaClient>> gate_pods() {
  DAYMARK_TRY(const std::optional<PodSetting> setting, read_pod_setting());
  if (!setting) return std::optional<cluster::QuotaClient>();
  DAYMARK_TRY(cluster::QuotaClient client, pod_client_of(*setting));
  return std::optional(std::move(client));
}

Outcome<cluster::QuotaClient> home_pods() {
  DAYMARK_TRY(std::optional<cluster::QuotaClient> named, gate_pods());
  if (named) return *std::move(named);
  const std::string socket = home_pod_folder() + "/socket";
  std::error_code none;
  if (!std::filesystem::exists(socket, none)) return refuse(errc::pod_nowhere, home_folder());
  return cluster::QuotaClient(cluster::pod_socket(socket));
}

}  // namespace daymark::cli
