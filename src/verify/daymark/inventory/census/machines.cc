#include <algorithm>
#include <map>
#include <set>
#include <unordered_set>

#include "daymark/inventory/census/host_names_internal.h"
#include "daymark/inventory/census/packed_inventory.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census::internal {

namespace {

constexpr auto machine_facts = std::to_array<Fact>({Fact::site, Fact::rack, Fact::status});

/// The source of the hosts of identified GPUs, which may come from any list.
constexpr std::uint32_t identified_source = UINT32_MAX;

using CountsByModel = std::map<std::string_view, std::uint32_t>;

std::uint32_t sum_of_models(const CountsByModel& counts) {
  std::uint32_t out = 0;
  for (const auto& [model, count] : counts)
    out += count;
  return out;
}

/// The number of GPUs that one list has for a host.
struct Counted {
  CountsByModel by_model;  ///< The GPUs that have no serial number.
  std::uint32_t named = 0;
  std::uint32_t nameless = 0;  ///< Those in `by_model` that have a row each.
  bool is_statement = false;   ///< True if the list states a count, rather than only listing GPUs.
  EntryIndex from;

  /// A stated count includes the GPUs that the list also names.
  [[nodiscard]] std::uint32_t all() const {
    return std::max(sum_of_models(by_model), named + nameless);
  }
};

struct Machine {
  std::string_view name;
  EntryIndex from;
  std::array<SourcedValue, machine_facts.size()> facts;
  std::map<std::uint32_t, Counted> counted;  ///< By list index.
  std::uint32_t named = 0;
  std::uint32_t unnamed = 0;
  EntryIndex first_named;
  const Counted* most = nullptr;  ///< The highest count.
  bool has_own_sites = false;     ///< True if a list gives the site of one of its GPUs.
};

/// An entry without an identifier, or an identified GPU.
struct HostReference {
  EntryIndex from;
  PackedGpu* chip = nullptr;
  std::uint32_t mention = 0;
};

class JoiningMachines {
 public:
  explicit JoiningMachines(PackedInventory& all) : all_(all), lists_(all.lists), out_(all.rest) {}

  void run() {
    for (std::uint32_t list = 0; list < lists_.size(); ++list)
      collect_entries(list);
    for (PackedGpu& chip : all_.gpus)
      collect_chip(chip);
    hosts_ = resolve_hosts(mentions_);
    machines_.resize(hosts_.machines);
    for (const HostReference& reference : references_) {
      Machine& machine = machine_of(reference.mention);
      if (machine.name.empty()) {
        machine.name = mentions_[reference.mention].host;
        machine.from = reference.from;
      }
      reference.chip != nullptr ? place_chip(machine, *reference.chip)
                                : take(machine, reference.from);
    }
    out_.machines = machines_.size();
    for (Machine& machine : machines_)
      compare(machine);
    for (const AmbiguousHost& host : hosts_.ambiguous)
      settle(host);
    for (const Machine& machine : machines_)
      add_unnamed(machine);
    count_sites();
  }

 private:
  [[nodiscard]] EntryView entry_at(EntryIndex place) const {
    return lists_[place.list].entries[place.entry];
  }

  Machine& machine_of(std::uint32_t mention) { return machines_[hosts_.machine_of[mention]]; }

  /// The rows of a host are usually adjacent, and then they share one mention.
  void refer(const HostMention& mention, EntryIndex from, PackedGpu* chip) {
    if (mentions_.empty() || mentions_.back() != mention) mentions_.push_back(mention);
    references_.push_back({from, chip, static_cast<std::uint32_t>(mentions_.size() - 1)});
  }

  /// Counts without a host cannot be matched with anything, so they all add up.
  void collect_entries(std::uint32_t number) {
    const PackedList& list = lists_[number];
    std::map<std::string_view, std::size_t> hostless;
    for (std::uint32_t i = 0; i < list.entries.size(); ++i) {
      const EntryView entry = list.entries[i];
      if (has_identifier(entry)) continue;
      const FactViews& facts = entry.facts;
      if (!facts[Fact::host].empty()) {
        refer({facts[Fact::host], facts[Fact::site], number, !is_paper(list.kind)}, {number, i},
              nullptr);
        continue;
      }
      sites_.insert(facts[Fact::site]);
      if (entry.count == 0) continue;
      const auto [found, is_new] = hostless.try_emplace(facts[Fact::model], out_.unnamed.size());
      const EntryIndex from{number, i};
      if (is_new)
        out_.unnamed.push_back({"", std::string(facts[Fact::model]), 0, from, is_paper(list.kind)});
      out_.unnamed[found->second].count += entry.count;
    }
  }

  void collect_chip(PackedGpu& chip) {
    if (!chip.has(Fact::host)) return;
    // A site on which the lists disagree says nothing about the machine.
    std::string_view site = all_.fact(chip.first, Fact::site);
    bool is_disputed = false;
    for (const EntryIndex& place : chip.others) {
      const std::string_view said = all_.fact(place, Fact::site);
      if (site.empty()) site = said;
      is_disputed = is_disputed || (!said.empty() && differ(Fact::site, site, said));
    }
    refer({all_.fact(chip, Fact::host), is_disputed ? "" : site, identified_source},
          chip.source(Fact::host), &chip);
  }

  static Counted& count_of(Machine& machine, EntryIndex place) {
    const auto [found, is_new] = machine.counted.try_emplace(place.list);
    if (is_new) found->second.from = place;
    return found->second;
  }

  /// The rows of a table add up. A tool repeats a node instead, as Slurm does for each partition.
  void take(Machine& machine, EntryIndex place) {
    const bool is_table = is_paper(lists_[place.list].kind);
    const EntryView entry = entry_at(place);
    Counted& counted = count_of(machine, place);
    const bool is_single = entry.count == 1 && (is_table || entry.is_named());
    if (entry.count > 0) {
      std::uint32_t& count = counted.by_model[entry.facts[Fact::model]];
      if (is_table && !is_single && count == entry.count)
        note_listed_twice(machine, counted.from, place);
      count = is_table || is_single ? count + entry.count : std::max(count, entry.count);
      counted.nameless += is_single ? 1 : 0;
      counted.is_statement = counted.is_statement || !is_single;
    }
    for (std::size_t i = 0; is_table && i < machine_facts.size(); ++i)
      note(machine, i, {std::string(entry.facts[machine_facts[i]]), place});
  }

  void note_listed_twice(const Machine& machine, EntryIndex first, EntryIndex second) {
    out_.contradictions.push_back(
        {std::string(machine.name), "listed twice", {"", first}, {"", second}});
  }

  void note(Machine& machine, std::size_t number, SourcedValue said) {
    SourcedValue& known = machine.facts.at(number);
    if (said.value.empty()) return;
    if (known.value.empty()) {
      known = std::move(said);
    } else if (differ(machine_facts.at(number), known.value, said.value)) {
      out_.contradictions.push_back(
          {std::string(machine.name), name_of(machine_facts.at(number)), known, std::move(said)});
    }
  }

  void place_chip(Machine& machine, PackedGpu& chip) {
    machine.has_own_sites = machine.has_own_sites || chip.has(Fact::site);
    if (machine.named++ == 0) machine.first_named = chip.first;
    ++count_of(machine, chip.first).named;
    std::set<std::uint32_t> lists;
    for (const EntryIndex& place : chip.others) {
      if (place.list != chip.first.list && lists.insert(place.list).second)
        ++count_of(machine, place).named;
    }
    for (std::size_t i = 0; i < machine_facts.size(); ++i)
      take_fact(machine_facts[i], machine.facts.at(i), chip);
  }

  /// A host's fact applies to its GPUs unless they have their own value.
  void take_fact(Fact fact, const SourcedValue& said, PackedGpu& chip) {
    if (said.value.empty()) return;
    const std::string_view known = all_.fact(chip, fact);
    if (known.empty()) {
      chip.set(fact, said.from);
    } else if (fact != Fact::status && differ(fact, known, said.value)) {
      out_.contradictions.push_back(
          {all_.name(chip), name_of(fact), {std::string(known), chip.source(fact)}, said});
    }
  }

  void note_number(const Machine& machine, const SourcedValue& known, const Counted& counted) {
    const SourcedValue other{std::to_string(counted.all()), counted.from};
    out_.contradictions.push_back({std::string(machine.name), "number", known, other});
  }

  /// A count above the number of named GPUs implies unnamed ones. We don't decide which list is
  /// right.
  void compare(Machine& machine) {
    const Counted*& most = machine.most;
    for (const auto& [list, counted] : machine.counted) {
      const std::uint32_t known = machine.named > 0 ? machine.named : most ? most->all() : 0;
      const bool differs = counted.is_statement && known > 0 && counted.all() != known;
      const EntryIndex known_from = machine.named > 0 || !most ? machine.first_named : most->from;
      if (differs) note_number(machine, {std::to_string(known), known_from}, counted);
      if (most == nullptr || counted.all() > most->all()) most = &counted;
    }
    if (most != nullptr) machine.unnamed = most->all() - std::min(most->all(), machine.named);
  }

  [[nodiscard]] SourcedValue described(std::uint32_t mention) {
    const HostMention& host = mentions_[mention];
    const std::string site = host.site.empty() ? "" : " in " + std::string(host.site);
    return {std::string(host.host) + site, machine_of(mention).from};
  }

  /// Reports a name that fits several machines. It does not count as a further machine, and its
  /// GPUs are taken to be among those that other lists count for the candidates.
  void settle(const AmbiguousHost& host) {
    Machine& machine = machine_of(host.mention);
    constexpr std::size_t shown_max = 8;
    for (std::size_t i = 0; i < std::min(host.candidates.size(), shown_max); ++i) {
      out_.contradictions.push_back({std::string(machine.name), "ambiguous host",
                                     described(host.mention), described(host.candidates[i])});
    }
    if (!host.is_one_of_them) return;
    --out_.machines;
    std::uint32_t named = machine.named;
    for (const std::uint32_t mention : host.candidates) {
      Machine& candidate = machine_of(mention);
      const std::uint32_t identified = std::min(named, candidate.unnamed);
      named -= identified;
      candidate.unnamed -= identified;
      // The rows of one list add up, even if they spell the host differently.
      const bool is_same_list = machine.most != nullptr && candidate.most != nullptr &&
                                machine.most->from.list == candidate.most->from.list;
      if (!is_same_list)
        machine.unnamed -= std::min(machine.unnamed, candidate.named + candidate.unnamed);
    }
  }

  /// Lists the models separately, unless some GPUs are identified and it is unknown which.
  void add_unnamed(const Machine& machine) {
    if (machine.unnamed == 0) return;
    const Counted& most = *machine.most;
    const auto add = [&](std::string_view model, std::uint32_t count) {
      out_.unnamed.push_back({std::string(machine.name), std::string(model), count, most.from,
                              is_paper(lists_[most.from.list].kind)});
    };
    if (machine.unnamed != sum_of_models(most.by_model))
      return add(most.by_model.empty() ? "" : most.by_model.begin()->first, machine.unnamed);
    for (const auto& [model, count] : most.by_model)
      add(model, count);
  }

  void count_sites() {
    for (const PackedGpu& chip : all_.gpus)
      sites_.insert(all_.fact(chip, Fact::site));
    for (const Machine& machine : machines_)
      if (!machine.has_own_sites) sites_.insert(machine.facts[0].value);
    std::set<std::string> distinct;
    for (const std::string_view site : sites_)
      if (!site.empty()) distinct.insert(normal_words(site));
    out_.sites = distinct.size();
  }

  PackedInventory& all_;
  std::span<const PackedList> lists_;
  Inventory& out_;
  std::vector<HostMention> mentions_;
  std::vector<HostReference> references_;
  ResolvedHosts hosts_;
  std::vector<Machine> machines_;
  std::unordered_set<std::string_view> sites_;  ///< As they are written.
};

}  // namespace

void join_machines(PackedInventory& out) {
  JoiningMachines(out).run();
}

}  // namespace daymark::census::internal
