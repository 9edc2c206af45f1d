#include "chip/table.h"

#include <algorithm>

#include "chip/phrases.h"
#include "common/localised.h"
#include "status/text.h"

#include "daymark/agent/words.h"
#include "daymark/base/hex.h"
#include "daymark/base/json_internal.h"
#include "daymark/base/text_table.h"
#include "daymark/base/time.h"

namespace daymark::cli {

namespace {

constexpr std::size_t shown_digits = 12;  // Enough of a chip ID to identify it.

std::string text_in(const nlohmann::json& object, const char* name) {
  return internal::text_member(object, name).value_or("");
}

std::string rule_named(const std::string& name, Language language) {
  const auto table = error_table();
  const auto found = std::ranges::find(table, name, &ErrorEntry::name);
  return found == table.end() ? name : std::string(sentence(found->code, language));
}

}  // namespace

std::string print_table(const std::vector<ChipLine>& lines, Language language) {
  TextTable table({{}, {.min_width = shown_digits}});
  table.add_row({chip_phrase::name.format(language), chip_phrase::chip_id.format(language),
                 chip_phrase::state.format(language), chip_phrase::next.format(language),
                 chip_phrase::reason.format(language)});
  for (const ChipLine& line : lines)
    table.add_row({line.name, line.chip.substr(0, shown_digits), line.state, line.next, line.rule});
  return table.str();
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
      line.next = chip_phrase::licence_ends_at.format(language, line.next);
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
