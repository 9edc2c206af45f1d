// Whatever a model server answers, what a report shows of it is short and steers no terminal.
#include <algorithm>
#include <cstdlib>

#include <nlohmann/json.hpp>

#include "daymark/audit/serving/server_command.h"
#include "daymark/audit/serving/triton_responses.h"
#include "daymark/audit/serving/vllm_responses.h"
#include "daymark/base/bytes.h"
#include "daymark/base/json.h"

namespace {

using namespace daymark;

void hold(const std::string& word) {
  const bool steers = std::ranges::any_of(
      word, [](char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7F; });
  if (steers || word.size() > 200) std::abort();
}

void hold(const std::optional<std::vector<serving::ListedModel>>& models) {
  if (!models) return;
  if (models->size() > serving::models_max) std::abort();
  for (const serving::ListedModel& one : *models) {
    hold(one.name);
    hold(one.version);
    hold(one.state);
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view text = text_of({data, size});
  (void)serving::parse_server_command("tritonserver", text);
  (void)serving::parse_server_command("vllm", text);
  const auto json = daymark::parse_json(text);
  if (!json) return 0;
  hold(serving::triton_version_in(*json).value_or(""));
  hold(serving::models_in(*json));
  hold(serving::backend_in(*json));
  for (const std::string& region : serving::regions_in(*json).value_or(std::vector<std::string>()))
    hold(region);
  hold(serving::vllm_version_in(*json));
  hold(serving::served_models_in(*json));
  (void)serving::open_paths_in(*json);
  return 0;
}
