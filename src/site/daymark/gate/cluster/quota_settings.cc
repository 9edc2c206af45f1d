#include "daymark/gate/cluster/quota_settings.h"

#include <filesystem>

#include "daymark/authority/access/grant_folder.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/base/path_exists.h"
#include "daymark/cluster/errors.h"

namespace daymark::cluster {

namespace {

constexpr std::size_t settings_size_max = 65'536;

std::string settings_file(const std::string& home) {
  return home + "/pods.json";
}

std::string outage_file(const std::string& home) {
  return home + "/pods.outage";
}

bool is_url(std::string_view address) {
  return address.starts_with("http://") || address.starts_with("https://");
}

void make_absolute(std::string& path) {
  std::error_code none;
  if (!path.empty()) path = std::filesystem::absolute(path, none).lexically_normal().string();
}

Outcome<QuotaSettings> quota_settings_in(const JsonNode& root) {
  const auto optional_text = [&](std::string_view name) -> Outcome<std::string> {
    const std::optional<JsonNode> field = root.find(name);
    return field ? field->text() : std::string();
  };
  QuotaSettings out;
  DAYMARK_TRY(const JsonNode address, root.at("at"));
  DAYMARK_TRY(out.address, address.text());
  if (out.address.empty()) return address.invalid("is empty");
  DAYMARK_TRY(out.credential_file, optional_text("credential"));
  DAYMARK_TRY(out.trust.ca_file, optional_text("tls_ca"));
  DAYMARK_TRY(out.trust.pin, optional_text("tls_pin"));
  if (const auto cleartext = root.find("insecure_cleartext")) {
    DAYMARK_TRY(out.insecure_cleartext, cleartext->boolean());
  }
  return out;
}

std::string print_quota_settings(const QuotaSettings& settings) {
  const nlohmann::ordered_json out{{"at", settings.address},
                                   {"credential", settings.credential_file},
                                   {"tls_ca", settings.trust.ca_file},
                                   {"tls_pin", settings.trust.pin},
                                   {"insecure_cleartext", settings.insecure_cleartext}};
  return print_json(out, 2) + "\n";
}

}  // namespace

Outcome<std::optional<QuotaSettings>> read_quota_settings(const std::string& home) {
  const std::string file = settings_file(home);
  if (!path_exists(file)) return std::nullopt;
  DAYMARK_TRY(const std::string text, read_text(file, settings_size_max));
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(text, {file}));
  return quota_settings_in(document.root());
}

Outcome<QuotaSettings> select_quota_service(const std::string& home, QuotaSettings settings) {
  if (!is_url(settings.address)) make_absolute(settings.address);
  make_absolute(settings.credential_file);
  make_absolute(settings.trust.ca_file);
  DAYMARK_TRY(const QuotaClient client, quota_client_for(settings));
  DAYMARK_CHECK(client.list());
  DAYMARK_CHECK(make_folder(home));
  DAYMARK_CHECK(write_text(settings_file(home), print_quota_settings(settings)));
  return settings;
}

Outcome<void> clear_quota_settings(const std::string& home) {
  std::error_code failed;
  std::filesystem::remove(settings_file(home), failed);
  if (failed) return refuse(errc::file_not_written, settings_file(home), failed.message());
  return {};
}

Outcome<QuotaClient> quota_client_for(const QuotaSettings& settings) {
  if (!is_url(settings.address)) return QuotaClient(socket_channel(settings.address));
  net::HttpAccess access;
  access.trust = settings.trust;
  access.insecure_cleartext = settings.insecure_cleartext;
  if (!settings.credential_file.empty()) {
    DAYMARK_TRY(access.bearer, authority::read_credential(settings.credential_file));
  }
  return QuotaClient(http_channel(settings.address, access));
}

Outcome<std::optional<QuotaClient>> configured_client(const std::string& home) {
  DAYMARK_TRY(const std::optional<QuotaSettings> settings, read_quota_settings(home));
  if (!settings) return std::nullopt;
  return quota_client_for(*settings);
}

Outcome<QuotaClient> configured_or_local_client(const std::string& home) {
  DAYMARK_TRY(std::optional<QuotaClient> configured, configured_client(home));
  if (configured) return *std::move(configured);
  const std::string socket = default_service_directory(home) + "/socket";
  if (!path_exists(socket)) return refuse(errc::pod_nowhere, home);
  return QuotaClient(socket_channel(socket));
}

std::string default_service_directory(const std::string& home) {
  return home + "/pods";
}

OutageTracker shared_outage_tracker(const std::string& home, Clock& clock) {
  return {outage_file(home), clock};
}

void end_outage_if_recovered(const std::string& home, Clock& clock) {
  if (!path_exists(outage_file(home))) return;
  const std::optional<QuotaClient> client = configured_client(home).value_or(std::nullopt);
  if (client && client->sum("")) shared_outage_tracker(home, clock).end();
}

}  // namespace daymark::cluster
