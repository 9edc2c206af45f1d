#include "gpu/table.h"

#include <algorithm>

#include "status/text.h"

#include "daymark/agent/words.h"
#include "daymark/authority/client/chip_list.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/phrase.h"
#include "daymark/base/text_table.h"
#include "daymark/base/time.h"

namespace daymark::cli {

namespace chip_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "gpu/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace chip_phrase

namespace {

constexpr std::size_t shown_digits = 12;  // Enough of a chip ID to identify it.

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

std::string listed_next(const client::ListedChip& chip, Language language) {
  const std::string time = to_rfc3339(chip.next_at);
  switch (chip.next) {
    case client::NextEvent::licence_ends:
      return chip_phrase::licence_ends_at.format(language, time);
    case client::NextEvent::suspension_starts:
      return chip_phrase::suspension_starts_at.format(language, time);
    case client::NextEvent::suspension_ends:
      return chip_phrase::suspension_ends_by.format(language, time);
    case client::NextEvent::none: break;
  }
  return {};
}

std::string listed_reason(const client::ListedChip& chip, Language language) {
  if (chip.silent_since) {
    return chip_phrase::no_report_since.format(language, to_rfc3339(*chip.silent_since));
  }
  if (chip.denied && chip.reason.empty()) return chip_phrase::renewal_denied.format(language);
  return rule_named(chip.reason, language);
}

std::string table_of(const std::vector<client::ListedChip>& chips, Language language) {
  TextTable table({{}, {}, {}, {.min_width = shown_digits}});
  table.add_row({chip_phrase::host.format(language), chip_phrase::name.format(language),
                 chip_phrase::serial.format(language), chip_phrase::chip_id.format(language),
                 chip_phrase::state.format(language), chip_phrase::next.format(language),
                 chip_phrase::reason.format(language)});
  for (const client::ListedChip& chip : chips) {
    table.add_row({chip.host.empty() ? "-" : chip.host, chip.name.empty() ? "-" : chip.name,
                   chip.serial, chip.id.substr(0, shown_digits),
                   state_label(chip.state.empty() ? "no report" : chip.state, language),
                   listed_next(chip, language), listed_reason(chip, language)});
  }
  return table.str();
}

}  // namespace

Outcome<Exit> print_chips(const authority::AuthorityClient& client, const Session& session,
                          const std::string& host) {
  DAYMARK_TRY(const std::string body, client::fetch_chip_list(client, host));
  DAYMARK_TRY(const auto document, about(parse_json(body), client.url()));
  if (!session.at_terminal()) {
    session.print_text(body, print_json(document, 2));
    return Exit::success;
  }
  const auto chips = client::listed_chips(document, session.clock()->now());
  session.print_text(body, table_of(chips, session.language()));
  return Exit::success;
}

}  // namespace daymark::cli
