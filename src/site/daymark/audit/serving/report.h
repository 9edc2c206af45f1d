// What a model server showed, and what of it stands open.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/audit/vulnerabilities.h"
#include "daymark/base/error_table.h"
#include "daymark/base/failure.h"

namespace daymark::serving {

enum class ServerKind : std::uint8_t { triton, vllm };

/// "triton", "vllm": as lists of known vulnerabilities call them, too.
[[nodiscard]] std::string_view name_of(ServerKind kind);

struct ListedModel {
  std::string name;
  std::string version;  ///< may be empty, as the others below
  std::string state;
  std::string backend;
};

struct ServingFinding {
  Errc what{};           ///< errc::serving_*
  bool is_open = false;  ///< else it is said for completeness
  std::string detail = {};
};

/// The server's own words, cut and without what would steer a terminal.
struct ServerReport {
  ServerKind kind = ServerKind::triton;
  std::string url;      ///< empty where it wasn't asked
  std::string process;  ///< its id, where it runs here and was found
  std::string version;  ///< empty where it wasn't told
  audit::VulnerabilityFinding known = {};
  std::vector<ListedModel> models = {};
  std::vector<ServingFinding> findings = {};
  std::optional<Failure> problem = {};  ///< why it could not be asked, or not to the end

  void add(Errc what, bool is_open, std::string detail = {}) {
    findings.push_back({what, is_open, std::move(detail)});
  }

  [[nodiscard]] bool is_open() const;
};

/// Holds the version against the list.
void judge_version(const audit::VulnerabilityList& list, ServerReport& report);

/// One JSON object for all servers.
[[nodiscard]] std::string to_json(std::span<const ServerReport> reports, const std::string& as_of,
                                  Language language);
[[nodiscard]] std::string to_text(std::span<const ServerReport> reports, const std::string& as_of,
                                  Language language);

}  // namespace daymark::serving
