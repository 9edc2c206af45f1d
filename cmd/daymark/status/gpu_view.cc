#include "status/gpu_view.h"

#include <algorithm>

#include "common/home.h"
#include "status/phrases.h"
#include "status/text.h"

#include "daymark/agent/transport.h"
#include "daymark/base/errors.h"
#include "daymark/base/json.h"
#include "daymark/net/errors.h"
#include "daymark/node/gpu_status.h"
#include "daymark/node/health/diagnosis.h"

namespace daymark::cli {

namespace {

using Json = nlohmann::ordered_json;

/// The assurance level of a governor's status, as JSON and as text.
struct ShownLevel {
  Json document;
  std::string text;
};

Outcome<ShownLevel> level_of(const std::string& socket, const TpmTrust& tpm,
                             const Session& session) {
  const Language language = session.language();
  Json document;
  document["level"] = "L1";
  if (tpm.enrolment.empty()) {
    return ShownLevel{std::move(document), status_phrase::level_l1.format(language)};
  }
  DAYMARK_TRY(const evidence::TpmVerdict verdict,
              fetch_tpm_verdict(socket, tpm, session.clock()->now()));
  const bool bound = verdict.verdict == evidence::Verdict::genuine;
  document["level"] = bound ? "L2" : "L0";
  document["evidence"] = printed_json(evidence::to_json(verdict));
  if (!bound) {
    return ShownLevel{std::move(document), status_phrase::level_l0.format(
                                               language, sentence(verdict.reason.code, language))};
  }
  std::string text =
      status_phrase::level_l2.format(language, evidence::name_of_tpm(*verdict.certificate));
  if (verdict.boot_changed) {
    text += status_phrase::boot_changed.format(language);
  }
  return ShownLevel{std::move(document), std::move(text)};
}

std::optional<installation::ContextChip> home_gpu_at(const std::string& socket) {
  const auto home = home_context();
  if (!home || !*home) return std::nullopt;
  const auto found =
      std::ranges::find((*home)->chips, socket, &installation::ContextChip::governor);
  return found == (*home)->chips.end() ? std::nullopt : std::optional(*found);
}

}  // namespace

Outcome<installation::Context> required_home(Language language) {
  DAYMARK_TRY(auto home, home_context());
  if (home) return *std::move(home);
  return refuse(errc::usage_wrong, {},
                status_phrase::no_installation.format(language, home_folder()));
}

Outcome<health::GpuFacts> query_governor(const std::string& socket, const Session& session) {
  const std::optional<installation::ContextChip> own = home_gpu_at(socket);
  if (!own) {
    governor::Client client(agent::socket_transport(socket));
    DAYMARK_TRY(agent::AgentState state, node::query_gpu(client));
    return health::GpuFacts{{{}, {}, socket}, std::move(state), {}};
  }
  SystemClock clock;
  health::Probes probes = health::system_probes(clock);
  probes.governor = [](const std::string& path) { return agent::socket_transport(path); };
  health::GpuFacts out = health::gpu_facts(installation::Directory(home_folder()), *own, probes);
  if (out.state) {
    DAYMARK_TRY(const installation::Context home, required_home(session.language()));
    health::add_logged_denials(health::authority_of(home), std::span(&out, 1), probes);
    return out;
  }
  if (out.state.error().error.code != errc::net_unreachable)
    return std::unexpected(out.state.error());
  return refuse(errc::net_unreachable, own->name,
                status_phrase::not_running.format(session.language(), home_folder()));
}

Json gpu_json(const health::GpuFacts& gpu) {
  if (!gpu.state) return {{"chip", gpu.chip.id}, {"state", "unreachable"}};
  Json out = printed_json(agent::agent_state_json(*gpu.state));
  out["pending_reason"] = nullptr;
  if (is_pending(*gpu.state))
    out["pending_reason"] = in_language(health::pending_text(gpu), Language::english);
  return out;
}

Outcome<GpuView> view_of(const health::GpuFacts& gpu, const TpmTrust& tpm, const Session& session) {
  DAYMARK_TRY(const ShownLevel level, level_of(gpu.chip.governor, tpm, session));
  Json document = gpu_json(gpu);
  document.update(level.document);
  if (!gpu.chip.name.empty())
    document.update({{"name", gpu.chip.name}, {"host", installation::host_name()}});
  return GpuView{std::move(document), gpu_status_text(gpu, session.language()) + level.text};
}

}  // namespace daymark::cli
