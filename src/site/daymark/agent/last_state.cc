#include "daymark/agent/last_state.h"

#include "daymark/base/file.h"
#include "daymark/base/json.h"

namespace daymark::agent {

std::optional<LastState> read_last_state(const std::string& file) {
  const Outcome<std::string> text = read_text(file, std::size_t{1} << 20U);
  if (!text) return std::nullopt;
  const Result<nlohmann::json> state = parse_json(*text);
  if (!state || !state->is_object()) return std::nullopt;
  LastState out;
  const std::string name = text_field(*state, "state");
  out.is_free = name == "observing" || name == "released" || name == "unprovisioned";
  out.absent = json_field(*state, "absent") == true;
  if (const auto cluster_max = number_field(json_field(*state, "licence"), "cluster_max"))
    out.cluster_max = static_cast<std::uint32_t>(*cluster_max);
  out.signed_time = time_field(json_field(*state, "clock"), "earliest").value_or(UnixMillis{});
  return out;
}

bool was_absent(const std::string& state_file) {
  return read_last_state(state_file).value_or(LastState{}).absent;
}

}  // namespace daymark::agent
