#include "daymark/audit/serving/server_command.h"

#include <algorithm>
#include <charconv>
#include <vector>

namespace daymark::serving {

namespace {

std::vector<std::string_view> words_of(std::string_view arguments) {
  std::vector<std::string_view> out;
  while (!arguments.empty()) {
    out.push_back(arguments.substr(0, arguments.find('\0')));
    arguments.remove_prefix(std::min(out.back().size() + 1, arguments.size()));
  }
  return out;
}

/// Returns the value of "--name=value" or "--name value". The last one wins, as in the servers.
std::string_view value_of(const std::vector<std::string_view>& words, std::string_view name) {
  std::string_view out;
  for (std::size_t i = 0; i < words.size(); ++i) {
    std::string_view word = words[i];
    if (!word.starts_with(name)) continue;
    word.remove_prefix(name.size());
    if (word.starts_with('=')) out = word.substr(1);
    if (word.empty() && i + 1 < words.size()) out = words[i + 1];
  }
  return out;
}

/// Matches "vllm serve MODEL" and "python -m vllm.entrypoints.openai.api_server", but not the
/// server's engine and worker processes.
bool is_vllm(std::string_view name, const std::vector<std::string_view>& words) {
  const auto serves = std::ranges::find(words, "serve");
  const auto module = std::ranges::find(words, "-m");
  const bool as_module = module != words.end() && module + 1 != words.end() &&
                         (module + 1)->starts_with("vllm.entrypoints.") &&
                         (module + 1)->ends_with("api_server");
  return (name == "vllm" && serves != words.end()) || as_module;
}

std::uint16_t port_in(std::string_view text, std::uint16_t otherwise) {
  std::uint16_t out = 0;
  const auto [end, problem] = std::from_chars(text.data(), text.data() + text.size(), out);
  const bool whole = !text.empty() && problem == std::errc() && end == text.data() + text.size();
  return whole ? out : otherwise;
}

}  // namespace

std::optional<ServerCommand> parse_server_command(std::string_view name,
                                                  std::string_view arguments) {
  const std::vector<std::string_view> words = words_of(arguments);
  ServerCommand out;
  if (is_vllm(name, words)) {
    out.kind = ServerKind::vllm;
    out.port = port_in(value_of(words, "--port"), out.port);
    return out;
  }
  if (name != "tritonserver") return std::nullopt;
  const std::string_view mode = value_of(words, "--model-control-mode");
  out.port = port_in(value_of(words, "--http-port"), out.port);
  const std::string_view metrics = value_of(words, "--allow-metrics");
  const bool is_quiet = metrics == "false" || metrics == "False" || metrics == "0";
  if (!is_quiet) out.metrics_port = port_in(value_of(words, "--metrics-port"), 8002);
  out.loads_models = mode == "explicit";
  out.polls_repository = mode == "poll";
  out.keeps_repository = value_of(words, "--http-restricted-api").contains("model-repository");
  return out;
}

}  // namespace daymark::serving
