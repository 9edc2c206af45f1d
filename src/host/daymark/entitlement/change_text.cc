#include <fmt/ranges.h>

#include "daymark/base/phrase.h"
#include "daymark/base/seconds.h"
#include "daymark/base/time.h"
#include "daymark/entitlement/changes.h"

namespace daymark::entitlement {
namespace phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/entitlement/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace phrase

namespace {

const Phrase& work_phrase(WorkState before, WorkState after) {
  if (after == WorkState::released) return phrase::is_released;
  if (after == WorkState::suspended) return phrase::suspension_begins;
  if (after == WorkState::denied) return phrase::denial_begins;
  if (after == WorkState::lapsed) return phrase::lapse_begins;
  if (before == WorkState::released) return phrase::release_averted;
  if (before == WorkState::suspended) return phrase::suspension_ends;
  if (before == WorkState::denied) return phrase::denial_ends;
  if (before == WorkState::lapsed) return phrase::lapse_ends;
  return after == WorkState::limited ? phrase::limits_begin : phrase::limits_end;
}

std::string limit_text(std::uint64_t value, Language language) {
  return value == unlimited ? phrase::no_limit.format(language) : std::to_string(value);
}

std::string classes_text(std::uint64_t mask, Language language) {
  if (mask == unlimited) return phrase::all_classes.format(language);
  std::vector<unsigned> classes;
  for (unsigned number = 0; number < 32; ++number)
    if ((mask >> number & 1U) != 0) classes.push_back(number);
  return fmt::to_string(fmt::join(classes, "+"));
}

std::string clause_of(const Change& change, std::string_view gpus, Language language) {
  const std::uint64_t before = change.before;
  const std::uint64_t after = change.after;
  const auto with_values = [&](const Phrase& text, auto print) {
    return text.format(language, gpus, print(before, language), print(after, language));
  };
  const auto about = [&](const Phrase& restriction) {
    const Phrase& other = after == 0 ? phrase::restriction_ends : phrase::restriction_changes;
    return (before == 0 ? phrase::restriction_begins : other).format(language, gpus, restriction);
  };
  switch (change.aspect) {
    case Aspect::work:
      if (change.continues && static_cast<WorkState>(after) == WorkState::suspended)
        return phrase::suspension_continues.format(language, gpus);
      return work_phrase(static_cast<WorkState>(before), static_cast<WorkState>(after))
          .format(language, gpus);
    case Aspect::cluster:
      return with_values(after < before ? phrase::cluster_falls : phrase::cluster_rises,
                         limit_text);
    case Aspect::link: return with_values(phrase::link_changes, limit_text);
    case Aspect::level: return with_values(phrase::level_changes, limit_text);
    case Aspect::job_classes: return with_values(phrase::classes_change, classes_text);
    case Aspect::programs: return about(phrase::program_list);
    case Aspect::geofence: return about(phrase::geofence);
    case Aspect::policy: return about(phrase::policy);
    case Aspect::allowance_cap: return phrase::cap_changes.format(language, gpus, before, after);
    case Aspect::allowance_added:
      return phrase::allowance_changes.format(language, gpus, before, after);
  }
  std::unreachable();
}

bool ends_a_restriction(const Change& change) {
  const auto is_stop = [](std::uint64_t value) {
    const auto state = static_cast<WorkState>(value);
    return state == WorkState::lapsed || state == WorkState::denied ||
           state == WorkState::suspended;
  };
  if (change.aspect == Aspect::work) return is_stop(change.before) && !is_stop(change.after);
  return is_identifier(change.aspect) && change.after == 0;
}

}  // namespace

std::string describe(const Change& change, std::string_view gpus, Language language) {
  std::string out = phrase::dated.format(language, to_rfc3339_seconds(change.from),
                                         clause_of(change, gpus, language));
  if (change.until == never) return out;
  const Phrase& lifted = change.returns ? phrase::stops_later : phrase::would_last_until;
  const Phrase& end = ends_a_restriction(change) ? lifted : phrase::lasts_until;
  return out + end.format(language, to_rfc3339_seconds(change.until));
}

std::string describe_gpus(std::uint64_t count, const std::vector<std::string>& names,
                          Language language) {
  if (count > 3 || names.size() < count) return phrase::gpu_count.format(language, count);
  return fmt::to_string(fmt::join(names, language == Language::english ? ", " : "、"));
}

}  // namespace daymark::entitlement
