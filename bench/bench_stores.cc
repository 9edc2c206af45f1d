// An authority on PostgreSQL against one in a folder, by the clock on the wall: the server's work
// is another process's.
//
//   bench_stores compare URL CHIPS              turn about; the database must be unused
//   bench_stores enlarge FOLDER LOG_KEY CHIPS   makes a fleet's folder large, for bench/stores.sh
#include <array>
#include <map>

#include "done.h"
#include "figures.h"
#include "large_folder.h"
#include "renewal_fleet.h"
#include <fmt/format.h>

#include "daymark/crypto/key_file.h"

namespace daymark::bench {

namespace {

constexpr std::size_t group_size = 1024;
constexpr std::size_t singles = 1000;
constexpr std::size_t log_entries = 256;
/// After one that fills the tables.
constexpr std::uint64_t rounds = 5;

struct Step {
  const char* id;
  const char* what;
};

constexpr std::array steps{
    Step{"renewal", "a renewal, from signed request to leaf file"},
    Step{"take", "  request verified and durable, in groups of 1024"},
    Step{"draft", "  leaf drafted and durable"},
    Step{"leaves", "  leaf read with its path, in pages"},
    Step{"single", "a request that comes alone, verified and durable"},
    Step{"leaf", "one chip's leaf with its path"},
    Step{"entry", "an entry durable, in the tiles, signed and cosigned"},
};

/// Microseconds of each step, round by round.
using Times = std::map<std::string, std::vector<double>>;

double wall_seconds() {
  return std::chrono::duration<double>(std::chrono::steady_clock::now().time_since_epoch()).count();
}

template <class Work>
double microseconds_each(std::size_t count, const Work& work) {
  return microseconds_of([&] {
           for (std::size_t i = 0; i < count; ++i)
             work(i);
         }) /
         static_cast<double>(count);
}

void take_groups(RenewalFleet& fleet, const std::vector<RequestGroup>& groups) {
  for (const RequestGroup& group : groups) {
    const auto verdicts = done(fleet.renewals().take(group.views()));
    require(std::ranges::all_of(verdicts, &authority::RenewalVerdict::has_value),
            "a request is refused");
  }
}

void time_renewals(RenewalFleet& fleet, const std::vector<RequestGroup>& groups, Times& times) {
  const auto chips = static_cast<double>(fleet.renewals().chips().size());
  const double take = microseconds_of([&] { take_groups(fleet, groups); });
  const IssueSteps issue = fleet.issue(wall_seconds);
  require(fleet.count_lost(16) == 0, "a renewal is lost");
  times["take"].push_back(take / chips);
  times["draft"].push_back(issue.draft * 1e6 / chips);
  times["leaves"].push_back(issue.leaves * 1e6 / chips);
  times["renewal"].push_back((take + (issue.draft + issue.log + issue.leaves) * 1e6) / chips);
}

void time_singles(RenewalFleet& fleet, const RequestGroup& requests, Times& times) {
  const std::vector<ByteView> views = requests.views();
  const std::size_t stride = fleet.renewals().chips().size() / views.size();
  times["single"].push_back(microseconds_each(
      views.size(), [&](std::size_t i) { done(fleet.renewals().take_one(views[i])); }));
  times["leaf"].push_back(
      microseconds_each(views.size(), [&](std::size_t i) { fleet.look_up_leaf(i * stride); }));
  authority::Publisher& publisher = fleet.publisher();
  times["entry"].push_back(microseconds_each(log_entries, [&](std::size_t) {
    done(publisher.append_once(bytes_of(fmt::format("{:800}", publisher.log().head().size.value))));
    done(publisher.cosigned_checkpoint(fleet.charter()));
  }));
}

void print_times(Times& folder, Times& database, std::size_t chips) {
  const auto settled = [](const std::vector<double>& all) {
    return median({all.begin() + 1, all.end()});
  };
  for (const auto& [id, what] : steps) {
    print_value({fmt::format("stores.{}.folder", id), fmt::format("{}: folder", what), "us"},
                settled(folder[id]), rounds);
    print_value({fmt::format("stores.{}.postgres", id), fmt::format("{}: PostgreSQL", what), "us"},
                settled(database[id]), rounds);
  }
  print_value({"stores.ratio", "renewals a second, PostgreSQL to folder", "ratio", 0.5},
              settled(folder["renewal"]) / settled(database["renewal"]), chips);
}

void compare(const store::PostgresUrl& url, std::size_t chips) {
  const ChipSwarm swarm(chips);
  std::array<RenewalFleet, 2> fleets{
      RenewalFleet({&swarm, lanes::fastest_verifier(), nullptr}),
      RenewalFleet({&swarm, lanes::fastest_verifier(), nullptr, 1, url})};
  std::array<Times, 2> times;
  for (std::uint64_t round = 0; round <= rounds; ++round) {
    std::vector<RequestGroup> groups;
    for (std::size_t first = 0; first < chips; first += group_size)
      groups.push_back(swarm.requests(first, std::min(group_size, chips - first), 2 * round + 1));
    const RequestGroup alone = swarm.requests(0, std::min(singles, chips), 2 * round + 2);
    for (std::size_t i = 0; i < fleets.size(); ++i) {
      time_renewals(fleets[i], groups, times[i]);
      time_singles(fleets[i], alone, times[i]);
    }
  }
  print_times(times[0], times[1], chips);
}

void run(const std::vector<std::string>& words) {
  const std::size_t chips = words.empty() ? 0 : std::strtoull(words.back().c_str(), nullptr, 10);
  const bool compares = words.size() == 3 && words[0] == "compare";
  const bool enlarges = words.size() == 4 && words[0] == "enlarge";
  require(chips > 0 && (compares || enlarges),
          "usage: bench_stores compare URL CHIPS | bench_stores enlarge FOLDER LOG_KEY CHIPS");
  if (compares) compare(done(store::PostgresUrl::parse(words[1])), chips);
  if (enlarges) {
    const crypto::KeyPair key = done(crypto::read_key_pair(words[2]));
    enlarge_folder(words[1], {key.name, key.sign}, ChipSwarm(chips));
  }
}

}  // namespace

}  // namespace daymark::bench

int main(int argc, char** argv) {
  daymark::bench::run({argv + 1, argv + argc});
}
