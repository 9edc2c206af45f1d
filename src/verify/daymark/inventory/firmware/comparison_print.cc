#include "daymark/inventory/firmware/comparison_print.h"

#include <algorithm>

#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/evidence/basis.h"
#include "daymark/inventory/firmware/errors.h"
#include "daymark/inventory/stocktake/errors.h"

namespace daymark::measurements {

namespace phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/inventory/firmware/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace phrase

namespace {

std::string_view match_name(Match match) {
  constexpr std::array<std::string_view, 3> names{"different", "undecided", "same"};
  return names.at(static_cast<std::size_t>(match));
}

std::size_t count_skipped(const Inputs& inputs) {
  return static_cast<std::size_t>(std::ranges::count_if(inputs.skipped, &Skipped::is_counted));
}

/// An answer to another challenge, or one from the future, says nothing about its GPU.
bool is_invalid_report(const Skipped& one) {
  return one.reason != errc::stocktake_other_challenge && one.reason != errc::stocktake_future;
}

/// A device that is in several groups, as after a driver update, counts with its worst result.
std::map<Match, std::size_t> count_matches(const Inputs& inputs, std::span<const Group> groups) {
  std::map<Digest, Match> devices;
  for (const Group& group : groups) {
    for (const Member& member : group.members) {
      Match& worst = devices.try_emplace(member.reports.front()->device, Match::same).first->second;
      worst = std::min(worst, member.match());
    }
  }
  std::map<Match, std::size_t> out{{Match::undecided, count_skipped(inputs)}};
  for (const auto& [device, match] : devices)
    ++out[match];
  return out;
}

/// Each device counts with its worst result.
evidence::Basis comparison_basis(const Inputs& inputs, std::span<const Group> groups) {
  std::map<Digest, evidence::Basis> devices;
  for (const Group& group : groups) {
    for (const Member& member : group.members) {
      const Report& report = *member.reports.front();
      const evidence::Basis basis = basis_of(group, member, report);
      const auto [known, is_new] = devices.try_emplace(report.device, basis);
      if (!is_new) known->second = known->second.with(basis);
    }
  }
  evidence::Basis out = evidence::Basis::not_shown().repeated(count_skipped(inputs));
  for (const auto& [device, basis] : devices)
    out += basis;
  return out;
}

std::string comparison_summary(const Inputs& inputs, std::span<const Group> groups,
                               Language language) {
  using enum Match;
  auto counts = count_matches(inputs, groups);
  const Report* oldest = nullptr;
  for (const Group& group : groups) {
    for (const Member& member : group.members) {
      const Report* own = std::ranges::min(member.reports, {}, &Report::time);
      if (oldest == nullptr || own->time < oldest->time) oldest = own;
    }
  }
  const std::string changes = in_language(describe_changes(groups), language);
  std::string source;
  if (oldest != nullptr) {
    source = oldest->time.value == 0
                 ? phrase::source.format(language, phrase::undated)
                 : phrase::source.format(language, evidence::minute_in_words(oldest->time));
  }
  return std::string(inputs.is_simulation ? phrase::simulation.in(language) : "") +
         phrase::summary.format(language, counts[same] + counts[different] + counts[undecided],
                                counts[same], counts[different], counts[undecided], source) +
         (std::ranges::any_of(groups, &Group::is_split_by_claim)
              ? phrase::split_by_claim.format(language)
              : "") +
         (changes.empty() ? "" : phrase::next_sentence.format(language, changes));
}

using NamesByReason = std::map<Errc, std::vector<std::string>>;

std::string names_by_reason(const NamesByReason& all, Language language) {
  constexpr std::size_t names_max = 4;
  std::string out;
  for (const auto& [reason, names] : all) {
    const auto first = std::span(names).first(std::min(names.size(), names_max));
    out += phrase::reason_line.format(language, names.size(), names.size() == 1 ? "" : "s",
                                      fmt::join(first, ", "), names.size() > names_max ? ", …" : "",
                                      sentence(reason, language));
  }
  return out;
}

std::string members_in_words(const Group& group, Language language) {
  std::string out;
  NamesByReason others;
  for (const Member& member : group.members) {
    if (member.match() == Match::different) {
      out += "  " + in_language(describe(member), language) + "\n";
    } else {
      others[member.reason].push_back(sanitise(member.reports.front()->name));
    }
  }
  return out + names_by_reason(others, language);
}

nlohmann::ordered_json compared_group_json(const Group& group, Language language) {
  nlohmann::ordered_json out = to_json(group.configuration);
  out["compared"] = group.compared;
  out["tied"] = group.tied;
  out["ignored"] = group.ignored;
  out["listed_gpus"] = group.listed_gpus;
  for (const Member& member : group.members) {
    const Report& report = *member.reports.front();
    out["gpus"].push_back({{"name", sanitise(report.name)},
                           {"host", report.host},
                           {"device", to_hex(report.device)},
                           {"verdict", match_name(member.match())},
                           {"reason", error_json(member.reason, language)},
                           {"differs_from_group", member.unlike_group},
                           {"differs_from_list", member.unlike_list},
                           {"changed", member.has_changed},
                           {"differed_before", member.differed_before}});
  }
  return out;
}

Translated unless_empty(const Phrase& form, const std::string& value) {
  return value.empty() ? Translated{} : form.format_all(sanitise(value));
}

Translated unless_empty(const Phrase& form, const Indices& indices) {
  return unless_empty(form, fmt::format("{}", fmt::join(indices, ", ")));
}

}  // namespace

Match verdict_of(const Inputs& inputs, std::span<const Group> groups) {
  for (const auto& [match, count] : count_matches(inputs, groups)) {
    if (count > 0) {
      const bool has_invalid = std::ranges::any_of(inputs.skipped, is_invalid_report);
      return has_invalid ? std::min(match, Match::undecided) : match;
    }
  }
  return Match::undecided;
}

Translated describe(const Group& group) {
  const Configuration& is = group.configuration;
  const bool is_claimed = !is.are_versions_signed && !is.vbios.empty();
  return phrase::group.format_all(
      group.members.size(), sanitise(is.model.empty() ? is.signer : is.model),
      unless_empty(phrase::signer, is.model.empty() ? "" : is.signer),
      unless_empty(phrase::driver, is.driver), unless_empty(phrase::vbios, is.vbios),
      unless_empty(phrase::mode, is.mode), unless_empty(phrase::decoder, is.decoder),
      group.compared.size(), unless_empty(phrase::ignored, group.ignored),
      unless_empty(phrase::tied, group.tied), is_claimed ? phrase::claimed : Translated{},
      group.listed_gpus > 0 ? phrase::listed.format_all(group.listed_gpus) : Translated{});
}

Translated describe_changes(std::span<const Group> groups) {
  std::size_t changed = 0;
  std::size_t differed = 0;
  for (const Group& group : groups) {
    changed += static_cast<std::size_t>(std::ranges::count_if(group.members, &Member::has_changed));
    differed +=
        static_cast<std::size_t>(std::ranges::count_if(group.members, &Member::differed_before));
  }
  if (changed + differed == 0) return {};
  return phrase::changes.format_all(
      changed, differed == 0 ? Translated{} : phrase::differed.format_all(differed));
}

Translated describe(const Member& member) {
  const Report& report = *member.reports.front();
  return phrase::member.format_all(sanitise(report.name), unless_empty(phrase::host, report.host),
                                   unless_empty(phrase::unlike_group, member.unlike_group),
                                   unless_empty(phrase::unlike_list, member.unlike_list));
}

Translated describe_export(const std::string& file, std::size_t exported, std::size_t groups) {
  return phrase::exported.format_all(sanitise(file), exported, groups);
}

std::string to_text(const Inputs& inputs, std::span<const Group> groups, Language language) {
  std::string out = comparison_summary(inputs, groups, language) + "\n";
  for (const Group& group : groups) {
    out += "\n" + in_language(describe(group), language) + "\n";
    out += members_in_words(group, language);
  }
  NamesByReason skipped;
  for (const Skipped& one : inputs.skipped)
    skipped[one.reason].push_back(sanitise(one.name));
  if (!skipped.empty()) out += phrase::skipped.format(language, names_by_reason(skipped, language));
  if (verdict_of(inputs, groups) == Match::different)
    out += fmt::format("\n{}", sentence(errc::measurements_cause, language));
  return out + fmt::format("\n{}\n", sentence(errc::measurements_limit, language));
}

nlohmann::ordered_json to_json(const Inputs& inputs, std::span<const Group> groups,
                               Language language) {
  nlohmann::ordered_json out{{"verdict", match_name(verdict_of(inputs, groups))},
                             {"summary", comparison_summary(inputs, groups, language)},
                             {"basis", to_json(comparison_basis(inputs, groups))},
                             {"simulation", inputs.is_simulation},
                             {"limit", sentence(errc::measurements_limit, language)}};
  auto counts = count_matches(inputs, groups);
  for (const Match match : {Match::same, Match::different, Match::undecided})
    out["counts"][std::string(match_name(match))] = counts[match];
  out["groups"] = nlohmann::ordered_json::array();
  for (const Group& group : groups)
    out["groups"].push_back(compared_group_json(group, language));
  out["skipped"] = nlohmann::ordered_json::array();
  for (const Skipped& one : inputs.skipped) {
    out["skipped"].push_back(
        {{"name", sanitise(one.name)}, {"reason", error_json(one.reason, language)}});
  }
  return out;
}

}  // namespace daymark::measurements
