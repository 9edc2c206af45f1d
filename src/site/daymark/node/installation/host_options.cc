#include "daymark/node/installation/host_options.h"

#include <array>

#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/base/path_exists.h"
#include "daymark/node/installation/state_files.h"

namespace daymark::installation {

namespace {

struct HostOption {
  const char* field = nullptr;
  const char* flag = nullptr;
  std::string HostOptions::* value = nullptr;
  bool is_optional = false;  ///< Files of earlier releases lack it.
};

constexpr std::array host_option_table{
    HostOption{"metrics", "--figures", &HostOptions::metrics},
    HostOption{"from_exporter", "--from-exporter", &HostOptions::exporter},
    HostOption{"every", "--every", &HostOptions::period},
    HostOption{"peak_tera_ops", "--peak-tera-ops", &HostOptions::peak, true},
    HostOption{"job_labels", "--job-labels", &HostOptions::job_labels, true}};

std::string host_options_file(const Directory& directory) {
  return directory.law() + "/host.json";
}

Outcome<HostOptions> read_host_options(const Directory& directory) {
  const std::string file = host_options_file(directory);
  HostOptions out;
  if (!path_exists(file)) return out;
  DAYMARK_TRY(const std::string text, read_text(file, state_file_size_max));
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(text, {file}));
  for (const HostOption& option : host_option_table) {
    if (option.is_optional && !document.root().at(option.field)) continue;
    DAYMARK_TRY(out.*option.value, required_text(document.root(), option.field));
  }
  return out;
}

}  // namespace

Outcome<HostOptions> with_saved_options(const Directory& directory, HostOptions given) {
  DAYMARK_TRY(const HostOptions saved, read_host_options(directory));
  for (const HostOption& option : host_option_table) {
    std::string& value = given.*option.value;
    if (value.empty()) value = saved.*option.value;
    if (value == "off") value.clear();
  }
  return given;
}

Outcome<void> save_host_options(const Directory& directory, const HostOptions& options) {
  if (const auto saved = read_host_options(directory); saved && *saved == options) return {};
  nlohmann::ordered_json out;
  for (const HostOption& option : host_option_table)
    out[option.field] = options.*option.value;
  return write_text(host_options_file(directory), print_json(out, 2) + "\n");
}

std::vector<std::string> host_arguments(const HostOptions& options) {
  std::vector<std::string> out;
  for (const HostOption& option : host_option_table) {
    const std::string& value = options.*option.value;
    if (!value.empty()) out.insert(out.end(), {option.flag, value});
  }
  return out;
}

}  // namespace daymark::installation
