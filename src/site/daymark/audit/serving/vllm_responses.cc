#include "daymark/audit/serving/vllm_responses.h"

#include <array>
#include <string_view>

#include <nlohmann/json.hpp>

#include "daymark/audit/serving/safe_text_internal.h"
#include "daymark/audit/serving/triton_responses.h"

namespace daymark::serving {

namespace {

// The "Unprotected Endpoints" in vLLM's security guide, except those that only return information.
constexpr std::array<std::string_view, 17> control_paths{"/pause",
                                                         "/resume",
                                                         "/abort_requests",
                                                         "/scale_elastic_ep",
                                                         "/checkpoint/prepare",
                                                         "/checkpoint/restore",
                                                         "/init_weight_transfer_engine",
                                                         "/update_weights",
                                                         "/fault_tolerance/apply",
                                                         "/reset_prefix_cache",
                                                         "/reset_mm_cache",
                                                         "/reset_encoder_cache",
                                                         "/sleep",
                                                         "/wake_up",
                                                         "/collective_rpc",
                                                         "/start_profile",
                                                         "/stop_profile"};
constexpr std::array<std::string_view, 6> model_paths{
    "/invocations", "/generative_scoring", "/pooling", "/classify", "/score", "/rerank"};
constexpr std::array<std::string_view, 2> guarded_paths{"/v1/load_lora_adapter",
                                                        "/v1/unload_lora_adapter"};

template <std::size_t N>
std::vector<std::string> those_in(const nlohmann::json& paths,
                                  const std::array<std::string_view, N>& wanted) {
  std::vector<std::string> out;
  for (const std::string_view path : wanted) {
    if (paths.contains(path)) out.emplace_back(path);
  }
  return out;
}

}  // namespace

std::string vllm_version_in(const nlohmann::json& version) {
  return safe_text_field(version, "version");
}

std::optional<std::vector<ListedModel>> served_models_in(const nlohmann::json& list) {
  const auto data = list.is_object() ? list.find("data") : list.end();
  if (data == list.end() || !data->is_array()) return std::nullopt;
  std::vector<ListedModel> out;
  for (const nlohmann::json& one : *data) {
    if (out.size() == models_max) break;
    const std::string name = safe_text_field(one, "id");
    if (name.empty()) return std::nullopt;
    out.push_back({name, "", "", ""});
  }
  return out;
}

OpenPaths open_paths_in(const nlohmann::json& description) {
  const auto paths = description.is_object() ? description.find("paths") : description.end();
  if (paths == description.end() || !paths->is_object()) return {};
  return {those_in(*paths, control_paths), those_in(*paths, guarded_paths),
          those_in(*paths, model_paths)};
}

}  // namespace daymark::serving
