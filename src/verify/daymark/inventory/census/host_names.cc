#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <unordered_map>

#include "daymark/base/text.h"
#include "daymark/inventory/census/host_names_internal.h"
#include "daymark/inventory/list/model_names_internal.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census::internal {

namespace {

/// The domain, the cluster and the site. Each may be empty.
using HostQualifiers = std::array<std::string, 3>;
constexpr std::size_t site_qualifier = 2;

struct QualifiedHost {
  std::string name;
  HostQualifiers qualifiers;
};

QualifiedHost parse_host_name(std::string_view text) {
  const std::string plain = ascii_lower(fold_to_ascii(text));
  std::string_view name = trim(plain);
  QualifiedHost out;
  if (const std::size_t at = name.find('@'); at != std::string_view::npos) {
    out.qualifiers[1] = name.substr(at + 1);
    name = name.substr(0, at);
  }
  name = trim_right(name, ".");
  const std::size_t dot = name.find('.');
  // The first number of an IP address is not a short name.
  const bool has_domain = dot < name.size() && leading_digits(name) < dot && !name.contains(':');
  if (has_domain) out.qualifiers[0] = name.substr(dot + 1);
  out.name = has_domain ? name.substr(0, dot) : name;
  return out;
}

/// Has one bit for each qualifier that is present.
unsigned qualifier_mask(const HostQualifiers& qualifiers) {
  unsigned out = 0;
  for (std::size_t i = 0; i < qualifiers.size(); ++i)
    out |= qualifiers.at(i).empty() ? 0U : 1U << i;
  return out;
}

/// Returns every way to leave out some of the qualifiers.
std::vector<HostQualifiers> shorter_forms(const HostQualifiers& qualifiers) {
  const unsigned full = qualifier_mask(qualifiers);
  std::vector<HostQualifiers> out;
  for (unsigned mask = 0; mask < full; ++mask) {
    if ((mask & ~full) != 0) continue;
    HostQualifiers& form = out.emplace_back();
    for (std::size_t i = 0; i < form.size(); ++i)
      if ((mask >> i & 1U) != 0) form.at(i) = qualifiers.at(i);
  }
  return out;
}

/// Resolves the mentions that have the same short name.
class NamesakeResolver {
 public:
  NamesakeResolver(std::span<const HostMention> mentions, std::span<const std::uint32_t> group)
      : mentions_(mentions), group_(group) {
    for (const std::uint32_t index : group) {
      qualifiers_.push_back(parse_host_name(mentions[index].host).qualifiers);
      qualifiers_.back()[site_qualifier] = normal_words(mentions[index].site);
    }
  }

  /// Sets the machine of each mention to the index of a mention that represents it.
  void run(ResolvedHosts& out) {
    is_exact_ = is_listed_side_by_side();
    drop_needless_qualifiers();
    for (std::size_t i = 0; i < group_.size(); ++i)
      forms_.try_emplace(qualifiers_[i], Form{.mention = group_[i]});
    if (!is_exact_) find_candidates();
    for (std::size_t i = 0; i < group_.size(); ++i) {
      const Form& form = forms_.at(qualifiers_[i]);
      out.machine_of[group_[i]] = form.candidates.size() == 1 ? form.candidates[0] : form.mention;
    }
    report(out.ambiguous);
  }

 private:
  struct Form {
    std::uint32_t mention = 0;
    bool is_short = false;
    std::vector<std::uint32_t> candidates = {};
  };

  /// True if one source has the same name in two sites.
  [[nodiscard]] bool do_sites_differ() const {
    std::map<std::tuple<std::uint32_t, std::string_view, std::string_view>, std::string_view> sites;
    for (std::size_t i = 0; i < group_.size(); ++i) {
      const auto& [domain, cluster, site] = qualifiers_[i];
      if (site.empty()) continue;
      const auto known = sites.try_emplace({mentions_[group_[i]].source, domain, cluster}, site);
      if (known.first->second != site) return true;
    }
    return false;
  }

  /// True if a tool lists two spellings of the name, which are then two machines.
  [[nodiscard]] bool is_listed_side_by_side() const {
    std::map<std::uint32_t, unsigned> masks;
    for (std::size_t i = 0; i < group_.size(); ++i) {
      const HostMention& mention = mentions_[group_[i]];
      const unsigned mask = qualifier_mask(qualifiers_[i]);
      if (mention.is_exact && masks.try_emplace(mention.source, mask).first->second != mask)
        return true;
    }
    return false;
  }

  /// A qualifier with only one value tells nothing apart. Without it, "gpu01.example.com" and
  /// "gpu01@east" are the same machine.
  void drop_needless_qualifiers() {
    for (std::size_t kind = 0; kind <= site_qualifier; ++kind) {
      std::set<std::string_view> values;
      for (const HostQualifiers& one : qualifiers_)
        if (!one.at(kind).empty()) values.insert(one.at(kind));
      if (kind == site_qualifier ? do_sites_differ() : values.size() > 1 || is_exact_) continue;
      for (HostQualifiers& one : qualifiers_)
        one.at(kind).clear();
    }
  }

  void find_candidates() {
    for (const auto& [qualifiers, form] : forms_) {
      for (const HostQualifiers& shorter : shorter_forms(qualifiers)) {
        const auto found = forms_.find(shorter);
        if (found != forms_.end()) found->second.is_short = true;
      }
    }
    for (const auto& [qualifiers, form] : forms_) {
      if (form.is_short) continue;
      for (const HostQualifiers& shorter : shorter_forms(qualifiers)) {
        const auto found = forms_.find(shorter);
        if (found != forms_.end()) found->second.candidates.push_back(form.mention);
      }
    }
  }

  void report(std::vector<AmbiguousHost>& out) {
    std::map<unsigned, std::uint32_t> by_mask;
    for (auto& [qualifiers, form] : forms_) {
      if (form.candidates.size() > 1) out.push_back({form.mention, std::move(form.candidates)});
      if (!form.is_short) by_mask.try_emplace(qualifier_mask(qualifiers), form.mention);
    }
    // Machines that one list tells apart by domain and another by site cannot be paired.
    if (by_mask.size() > 1 && !is_exact_)
      out.push_back({by_mask.begin()->second, {by_mask.rbegin()->second}, false});
  }

  std::span<const HostMention> mentions_;
  std::span<const std::uint32_t> group_;
  std::vector<HostQualifiers> qualifiers_;  ///< One for each element of group_.
  std::map<HostQualifiers, Form> forms_;
  bool is_exact_ = false;
};

}  // namespace

bool are_other_hosts(std::string_view a, std::string_view b) {
  const QualifiedHost first = parse_host_name(a);
  const QualifiedHost second = parse_host_name(b);
  const auto fit = [](const std::string& one, const std::string& other) {
    return one.empty() || other.empty() || one == other;
  };
  return first.name != second.name || !std::ranges::equal(first.qualifiers, second.qualifiers, fit);
}

ResolvedHosts resolve_hosts(std::span<const HostMention> mentions) {
  ResolvedHosts out;
  out.machine_of.resize(mentions.size());
  std::unordered_map<std::string, std::uint32_t> first_of_name;
  std::map<std::uint32_t, std::vector<std::uint32_t>> namesakes;
  for (std::uint32_t i = 0; i < mentions.size(); ++i) {
    const std::uint32_t first =
        first_of_name.try_emplace(parse_host_name(mentions[i].host).name, i).first->second;
    out.machine_of[i] = first;
    if (first != i) namesakes.try_emplace(first, 1, first).first->second.push_back(i);
  }
  for (const auto& [first, group] : namesakes) {
    const HostMention& one = mentions[first];
    const bool is_plain = std::ranges::all_of(group, [&](std::uint32_t i) {
      return mentions[i].host == one.host && mentions[i].site == one.site;
    });
    if (!is_plain) NamesakeResolver(mentions, group).run(out);
  }
  constexpr std::uint32_t unnumbered = UINT32_MAX;
  std::vector<std::uint32_t> numbers(mentions.size(), unnumbered);
  for (std::uint32_t& machine : out.machine_of) {
    if (numbers[machine] == unnumbered) numbers[machine] = out.machines++;
    machine = numbers[machine];
  }
  return out;
}

}  // namespace daymark::census::internal
