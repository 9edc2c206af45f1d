#include <algorithm>
#include <map>
#include <unordered_map>

#include "daymark/inventory/census/machines_internal.h"
#include "daymark/inventory/census/vocabulary.h"

namespace daymark::census::internal {

namespace {

constexpr auto machine_facts = std::to_array<Fact>({Fact::site, Fact::rack, Fact::status});

/// The number of GPUs that one list has for a host.
struct Counted {
  /// The stated counts by type. A host may appear in several lines, once for each partition.
  std::map<std::string, std::uint32_t> by_model;
  std::uint32_t named = 0;
  std::uint32_t nameless = 0;  ///< Rows for single GPUs that have no serial number.
  EntryIndex from;

  [[nodiscard]] std::uint32_t all() const {
    std::uint32_t out = 0;
    for (const auto& [model, count] : by_model)
      out += count;
    return std::max(out, named + nameless);
  }

  /// True if the list states a count, rather than only naming some GPUs.
  [[nodiscard]] bool is_statement() const { return !by_model.empty(); }
};

struct Machine {
  std::string name;
  std::array<SourcedValue, machine_facts.size()> facts;
  std::map<std::uint32_t, Counted> counted;  ///< By list index.
  std::uint32_t named = 0;
  EntryIndex first_named;
};

class JoiningMachines {
 public:
  JoiningMachines(std::span<const List> lists, Inventory& out) : lists_(lists), out_(out) {}

  void run() {
    for (std::uint32_t list = 0; list < lists_.size(); ++list) {
      for (std::uint32_t i = 0; i < lists_[list].entries.size(); ++i)
        if (!lists_[list].entries[i].is_named()) take({list, i});
    }
    for (Accelerator& chip : out_.accelerators)
      place_chip(chip);
    for (const std::string& name : order_)
      compare(machines_.at(name));
    out_.machines = machines_.size();
  }

 private:
  Machine& machine_of(const std::string& host) {
    const std::string name = normal_host(host);
    const auto [found, is_new] = machines_.try_emplace(name);
    if (is_new) {
      found->second.name = host;
      order_.push_back(name);
    }
    return found->second;
  }

  static Counted& count_of(Machine& machine, EntryIndex place) {
    Counted fresh;
    fresh.from = place;
    return machine.counted.try_emplace(place.list, std::move(fresh)).first->second;
  }

  void take(EntryIndex place) {
    const List& list = lists_[place.list];
    const Entry& entry = list.entries[place.entry];
    Machine& machine = machine_of(entry.facts[Fact::host]);
    Counted& counted = count_of(machine, place);
    if (entry.count == 1 && is_paper(list.kind)) {
      ++counted.nameless;
    } else if (entry.count > 0) {
      std::uint32_t& most = counted.by_model[entry.facts[Fact::model]];
      most = std::max(most, entry.count);
    }
    for (std::size_t i = 0; is_paper(list.kind) && i < machine_facts.size(); ++i)
      note(machine, i, {entry.facts[machine_facts[i]], place});
  }

  void note(Machine& machine, std::size_t number, SourcedValue said) {
    SourcedValue& known = machine.facts.at(number);
    if (said.value.empty()) return;
    if (known.value.empty()) {
      known = std::move(said);
    } else if (differ(machine_facts.at(number), known.value, said.value)) {
      out_.contradictions.push_back(
          {machine.name, name_of(machine_facts.at(number)), known, std::move(said)});
    }
  }

  void place_chip(Accelerator& chip) {
    const std::string& host = chip.facts[Fact::host];
    if (host.empty()) return;
    Machine& machine = machine_of(host);
    if (machine.named++ == 0) machine.first_named = chip.said.front();
    for (const EntryIndex& place : chip.said)
      ++count_of(machine, place).named;
    for (std::size_t i = 0; i < machine_facts.size(); ++i)
      take_fact(machine_facts[i], machine.facts.at(i), chip);
  }

  /// A host's fact applies to its GPUs unless they have their own value.
  void take_fact(Fact fact, const SourcedValue& said, Accelerator& chip) {
    if (said.value.empty()) return;
    std::string& known = chip.facts[fact];
    EntryIndex& from = chip.from.at(static_cast<std::size_t>(fact));
    if (known.empty()) {
      known = said.value;
      from = said.from;
    } else if (fact != Fact::status && differ(fact, known, said.value)) {
      const std::string& serial = chip.facts[Fact::serial];
      const std::string& name = serial.empty() ? chip.facts[Fact::uuid] : serial;
      const SourcedValue own{known, from};
      out_.contradictions.push_back({name, name_of(fact), own, said});
    }
  }

  void note_number(const Machine& machine, const SourcedValue& known, const Counted& counted) {
    const SourcedValue other{std::to_string(counted.all()), counted.from};
    out_.contradictions.push_back({machine.name, "number", known, other});
  }

  /// A count above the number of named GPUs implies unnamed ones. We don't decide which list is
  /// right.
  void compare(const Machine& machine) {
    const Counted* most = nullptr;
    for (const auto& [list, counted] : machine.counted) {
      const std::uint32_t known = machine.named > 0 ? machine.named : most ? most->all() : 0;
      const bool differs = counted.is_statement() && known > 0 && counted.all() != known;
      const EntryIndex known_from = machine.named > 0 || !most ? machine.first_named : most->from;
      if (differs) note_number(machine, {std::to_string(known), known_from}, counted);
      if (most == nullptr || counted.all() > most->all()) most = &counted;
    }
    if (most == nullptr || most->all() <= machine.named) return;
    out_.unnamed.push_back({.host = machine.name,
                            .model = most->by_model.empty() ? "" : most->by_model.begin()->first,
                            .count = most->all() - machine.named,
                            .from = most->from,
                            .is_listed = is_paper(lists_[most->from.list].kind)});
  }

  std::span<const List> lists_;
  Inventory& out_;
  std::unordered_map<std::string, Machine> machines_;
  std::vector<std::string> order_;
};

}  // namespace

void join_machines(std::span<const List> lists, Inventory& out) {
  JoiningMachines(lists, out).run();
}

}  // namespace daymark::census::internal
