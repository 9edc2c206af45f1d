#include "daymark/authority/client/chip_lookup.h"

#include <algorithm>
#include <memory>

#include <fmt/format.h>

#include "daymark/authority/client/chip_list.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/order/carried.h"
#include "daymark/order/carried_text.h"
#include "daymark/order/leaf.h"

namespace daymark::client {

namespace {

using authority::ChipEntry;
using authority::Membership;

constexpr std::size_t candidates_listed_max = 16;

std::string query_escaped(std::string_view text) {
  std::string out;
  for (const char c : text) {
    out += authority::is_plain_name({&c, 1}) ? std::string(1, c)
                                             : fmt::format("%{:02X}", static_cast<Byte>(c));
  }
  return out;
}

/// A field that is null counts as empty.
Outcome<std::string> safe_text_at(const JsonNode& object, std::string_view name) {
  DAYMARK_TRY(const JsonNode field, object.at(name));
  if (field.is_null()) return std::string();
  DAYMARK_TRY(const std::string text, field.text());
  return sanitise(text);
}

Outcome<ChipEntry> chip_entry_in(const JsonNode& item) {
  ChipEntry out;
  DAYMARK_TRY(const JsonNode chip, item.at("chip"));
  DAYMARK_TRY(out.chip.bytes, chip.bytes<ChipId::size>());
  DAYMARK_TRY(const JsonNode state, item.at("state"));
  DAYMARK_TRY(const std::size_t word, state.word(authority::membership_names));
  out.state = static_cast<Membership>(word);
  DAYMARK_TRY(out.model, safe_text_at(item, "model"));
  DAYMARK_TRY(out.serial, safe_text_at(item, "serial"));
  DAYMARK_TRY(out.credential, safe_text_at(item, "credential"));
  DAYMARK_TRY(out.details.host, safe_text_at(item, "host"));
  DAYMARK_TRY(out.details.name, safe_text_at(item, "name"));
  DAYMARK_TRY(out.details.denial, safe_text_at(item, "denial"));
  if (const auto terms = item.find("denial_terms");
      terms && !terms->is_null() && terms->has("until")) {
    DAYMARK_TRY(const JsonNode from, terms->at("from"));
    DAYMARK_TRY(const JsonNode until, terms->at("until"));
    authority::SuspensionSpan& period = out.details.denial_period.emplace();
    DAYMARK_TRY(period.from, from.time());
    DAYMARK_TRY(period.until, until.time());
  }
  DAYMARK_TRY(const JsonNode suspension, item.at("suspension"));
  if (suspension.is_null()) return out;
  authority::SuspensionSpan& span = out.details.suspension.emplace();
  DAYMARK_TRY(const JsonNode from, suspension.at("from"));
  DAYMARK_TRY(span.from, from.time());
  DAYMARK_TRY(const JsonNode until, suspension.at("until"));
  DAYMARK_TRY(span.until, until.time());
  return out;
}

Outcome<ChipMatches> query_names(const authority::AuthorityClient& server, std::string_view field,
                                 const std::string& text) {
  if (text.empty()) return ChipMatches{};
  const Outcome<std::string> body =
      server.get(fmt::format("/names?{}={}", field, query_escaped(text)));
  if (body) return parse_chip_matches(*body);
  if (body.error().error.code != errc::authority_not_found) return std::unexpected(body.error());
  return refuse(errc::usage_wrong, server.url(),
                "This authority is too old to look up GPUs by name. Upgrade it, or use the full "
                "chip ID from `daymark gpu list --json`.");
}

/// Simulated GPUs have the same serial numbers on every host.
bool is_same_device(const ChipEntry& with_same_serial, const std::string& host) {
  return !with_same_serial.model.starts_with("simulated") || with_same_serial.details.host == host;
}

/// Whether the enrolment carries anything from an earlier chip ID.
bool carries_own(const authority::Admission& admission) {
  order::CarriedList carried;
  return order::parse_carried_into(admission.carried, carried) &&
         std::ranges::any_of(carried.list(), &order::Restriction::is_for_chip);
}

/// Lower is better.
int preference_for(const ChipEntry& entry, Wanted wanted) {
  if (entry.state == Membership::waiting) return wanted == Wanted::waiting ? 0 : 3;
  return entry.state == Membership::enrolled ? 1 : 2;
}

}  // namespace

Outcome<ChipMatches> parse_chip_matches(std::string_view json) {
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(json, {"authority"}));
  ChipMatches out;
  DAYMARK_TRY(const JsonNode more, document.root().at("more"));
  DAYMARK_TRY(out.incomplete, more.boolean());
  DAYMARK_TRY(const JsonNode list, document.root().at("items"));
  DAYMARK_TRY(const std::vector<JsonNode> items, list.items(authority::named_chips_max));
  for (const JsonNode& item : items) {
    DAYMARK_TRY(out.chips.emplace_back(), chip_entry_in(item));
  }
  return out;
}

std::string describe_chip(const ChipEntry& entry) {
  const std::string id = to_hex(entry.chip.view());
  if (entry.label().empty()) return fmt::format("{} (serial number {})", id, entry.serial);
  return fmt::format("{} (serial number {}, chip ID {})", entry.label(), entry.serial, id);
}

Outcome<ChipEntry> choose_chip(const ChipMatches& matches, const std::string& text, Wanted wanted) {
  if (matches.chips.empty()) {
    return refuse(errc::usage_wrong, {},
                  fmt::format("No GPU has the name, serial number or chip ID prefix {}. Names have "
                              "the form HOST/gpu0. List the "
                              "GPUs with `daymark gpu list`.",
                              sanitise(text)));
  }
  const auto rank = [&](const ChipEntry& one) { return preference_for(one, wanted); };
  const int best = rank(std::ranges::min(matches.chips, {}, rank));
  std::vector<ChipEntry> chosen = matches.chips;
  std::erase_if(chosen, [&](const ChipEntry& one) { return rank(one) != best; });
  if (chosen.front().state == Membership::waiting && wanted == Wanted::enrolled) {
    return refuse(errc::usage_wrong, {},
                  fmt::format("GPU {} is not enrolled yet. The parties approve it in `daymark "
                              "inbox`, or in a trial with `daymark fleet admit`.",
                              describe_chip(chosen.front())));
  }
  if (chosen.size() == 1 && !matches.incomplete) return chosen.front();
  std::string list;
  for (std::size_t i = 0; i < std::min(chosen.size(), candidates_listed_max); ++i)
    list += "\n  " + describe_chip(chosen[i]);
  if (chosen.size() > candidates_listed_max || matches.incomplete) list += "\n  and others";
  return refuse(errc::usage_wrong, {},
                fmt::format("{} matches more than one GPU. Specify one of these by its chip ID:{}",
                            sanitise(text), list));
}

Outcome<ChipMatches> search_chips(const authority::AuthorityClient& server,
                                  const std::string& text) {
  return query_names(server, "find", text);
}

Outcome<ChipEntry> find_chip(const authority::AuthorityClient& server, const std::string& text,
                             Wanted wanted) {
  DAYMARK_TRY(ChipMatches matches, search_chips(server, text));
  // A host chooses its serial numbers, and must not be able to capture another GPU's full ID.
  if (const auto id = from_hex_fixed<ChipId::size>(text)) {
    std::erase_if(matches.chips, [&](const ChipEntry& one) { return one.chip.bytes != *id; });
    matches.incomplete = false;
  }
  return choose_chip(matches, text, wanted);
}

Outcome<std::vector<ChipEntry>> chips_of_host(const authority::AuthorityClient& server,
                                              const std::string& host) {
  DAYMARK_TRY(ChipMatches matches, query_names(server, "host", host));
  if (matches.chips.empty()) {
    return refuse(errc::usage_wrong, {},
                  fmt::format("No host called {} has reported a GPU. `daymark gpu list` shows the "
                              "host of each GPU.",
                              sanitise(host)));
  }
  if (!matches.incomplete) return std::move(matches.chips);
  return refuse(errc::usage_wrong, {},
                fmt::format("More than {} GPUs have the host name {}. Specify them by chip ID.",
                            authority::named_chips_max, sanitise(host)));
}

std::string chip_label(const authority::AuthorityClient& server, const ChipId& chip) {
  const Outcome<ChipEntry> entry = find_chip(server, to_hex(chip.view()), Wanted::waiting);
  return entry ? entry->label() : std::string();
}

Outcome<bool> has_denial_leaf(const authority::AuthorityClient& server, const ChipId& chip) {
  DAYMARK_TRY(const auto parts, server.leaf(chip));
  if (!parts) return false;
  const auto leaf = std::make_unique<order::Leaf>();
  DAYMARK_TRY(*leaf, about(order::parse_leaf(parts->leaf), "leaf"));
  return leaf->kind == order::LeafKind::denial && leaf->finding != Digest{};
}

Outcome<std::string> restrictions_of(const authority::AuthorityClient& server,
                                     const ChipEntry& entry) {
  std::string out;
  const auto add = [&](const std::string& one) { out += (out.empty() ? "" : " and ") + one; };
  if (const auto& suspension = entry.details.suspension) {
    add(fmt::format("is suspended from {} until {}", to_rfc3339(suspension->from),
                    to_rfc3339(suspension->until)));
  }
  // A denial in the terms file has no case.
  DAYMARK_TRY(const bool is_denied, has_denial_leaf(server, entry.chip));
  if (is_denied || entry.details.denial == "denied") {
    add("is denied its licence");
  } else if (!entry.details.denial.empty()) {
    add("has an open case for a denial of its licence");
  }
  return out;
}

std::string release_warnings(const authority::AuthorityClient& server,
                             std::span<const ChipId> chips) {
  std::string out;
  for (const ChipId& chip : chips) {
    const Outcome<ChipEntry> entry = find_chip(server, to_hex(chip.view()));
    const Outcome<std::string> restrictions =
        entry ? restrictions_of(server, *entry) : std::unexpected(entry.error());
    if (!restrictions) {
      out += fmt::format("Warning: could not check whether GPU {} is suspended or denied.\n",
                         to_hex(chip.view()));
    } else if (!restrictions->empty()) {
      out += fmt::format("Warning: GPU {} {}. Releasing it ends that permanently.\n",
                         describe_chip(*entry), *restrictions);
    }
  }
  return out;
}

std::string serial_warnings(const authority::AuthorityClient& server,
                            const authority::Admission& admission) {
  const ChipId chip = crypto::chip_id(admission.chip);
  const std::string serial = sanitise(admission.serial);
  const std::string label = chip_label(server, chip);
  const std::string host = label.substr(0, label.find('/'));
  std::string out = order::describe_carried(admission.carried, Language::english);
  const ChipMatches matches = search_chips(server, admission.serial).value_or(ChipMatches{});
  for (const ChipEntry& one : matches.chips) {
    if (one.chip == chip || one.serial != serial || one.state == Membership::waiting) continue;
    const std::string restrictions = restrictions_of(server, one).value_or("");
    if (!restrictions.empty()) {
      out += fmt::format("Warning: this serial number also belongs to GPU {}, which {}.{}\n",
                         describe_chip(one), restrictions,
                         carries_own(admission) ? "" : " That does not apply to the new chip ID.");
    } else if (one.state == Membership::enrolled && is_same_device(one, host)) {
      out += fmt::format(
          "Warning: this serial number is already enrolled as GPU {}. If its host was reinstalled, "
          "run: daymark gpu reinstall {}\n",
          describe_chip(one), one.details.host.empty() ? "HOST" : one.details.host);
    }
  }
  return out;
}

std::vector<std::string> serial_warnings_of_all(const authority::AuthorityClient& server,
                                                std::span<const authority::Admission> admissions) {
  constexpr std::size_t few = 16;
  const bool are_many = admissions.size() > few;
  const auto serials = are_many ? enrolled_serials(server) : std::set<std::string>();
  std::vector<std::string> out;
  for (const authority::Admission& one : admissions) {
    const bool is_new = are_many && serials && !serials->contains(sanitise(one.serial));
    out.push_back(is_new ? order::describe_carried(one.carried, Language::english)
                         : serial_warnings(server, one));
  }
  return out;
}

}  // namespace daymark::client
