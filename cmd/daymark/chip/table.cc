#include "chip/table.h"

#include <algorithm>

#include "common/localised.h"
#include "status/text.h"
#include <fmt/format.h>

#include "daymark/agent/words.h"
#include "daymark/base/hex.h"
#include "daymark/base/json_internal.h"
#include "daymark/base/time.h"

namespace daymark::cli {

namespace {

constexpr std::size_t shown_digits = 12;  // Enough of a chip ID to identify it.

std::string text_in(const nlohmann::json& object, const char* name) {
  const auto found = object.is_object() ? object.find(name) : object.end();
  const bool text = found != object.end() && found->is_string();
  return text ? found->get<std::string>() : "";
}

std::string rule_named(const std::string& name, Language language) {
  const auto table = error_table();
  const auto found = std::ranges::find(table, name, &ErrorEntry::name);
  return found == table.end() ? name : std::string(sentence(found->code, language));
}

/// Terminal columns. fmt pads by display width, so the padding that it adds gives the width.
std::size_t cell_width(const std::string& text) {
  return 2 * text.size() - fmt::formatted_size("{:{}}", text, text.size());
}

}  // namespace

std::string print_table(const std::vector<ChipLine>& lines, Language language) {
  const ChipLine head{localised(language, {"NAME", "名称", "名稱"}),
                      localised(language, {"CHIP ID", "芯片 ID", "晶片 ID"}),
                      localised(language, {"STATE", "状态", "狀態"}),
                      localised(language, {"REASON", "原因", "原因"}),
                      localised(language, {"NEXT", "下一事件", "下一事件"})};
  std::size_t name = cell_width(head.name);
  std::size_t state = cell_width(head.state);
  std::size_t next = cell_width(head.next);
  for (const ChipLine& line : lines) {
    name = std::max(name, cell_width(line.name));
    state = std::max(state, cell_width(line.state));
    next = std::max(next, cell_width(line.next));
  }
  std::string out;
  const auto put = [&](const ChipLine& line) {
    out += fmt::format("{:{}}  {:{}}  {:{}}  {:{}}  {}\n", line.name, name,
                       line.chip.substr(0, shown_digits), shown_digits, line.state, state,
                       line.next, next, line.rule);
  };
  put(head);
  std::ranges::for_each(lines, put);
  return out;
}

ChipLine line_of(const std::string& name, const agent::AgentState& state, Language language) {
  const governor::Status& status = state.status.status;
  ChipLine out{name,
               to_hex(state.chip.view()),
               state_label(agent::name_of(status.standing), language),
               {},
               upcoming_text(status, language)};
  if (status.reason != Errc{}) out.rule = sentence(status.reason, language);
  return out;
}

namespace {

std::string table_of(const nlohmann::json& answer, Language language) {
  std::vector<ChipLine> lines;
  for (const nlohmann::json& item : answer.value("items", nlohmann::json::array())) {
    const nlohmann::json attested = item.value("attestation", nlohmann::json());
    const nlohmann::json leaf = item.value("leaf", nlohmann::json());
    ChipLine line{text_in(item, "serial"), text_in(item, "chip"), text_in(attested, "state"),
                  rule_named(text_in(attested, "reason"), language), text_in(leaf, "not_after")};
    if (!line.next.empty()) {
      line.next = localised(language, {"licence ends at {}", "许可于 {} 到期", "許可於 {} 到期"},
                            line.next);
    }
    line.state = state_label(line.state.empty() ? "no report" : line.state, language);
    lines.push_back(std::move(line));
  }
  return print_table(lines, language);
}

}  // namespace

Outcome<Exit> print_chips(const authority::AuthorityClient& client, const Session& session) {
  DAYMARK_TRY(const std::string body, client.list("/chips"));
  DAYMARK_TRY(const auto document, about(internal::parse_json(body), client.url()));
  session.print_text(
      body, session.at_terminal() ? table_of(document, session.language()) : document.dump(2));
  return Exit::success;
}

}  // namespace daymark::cli
