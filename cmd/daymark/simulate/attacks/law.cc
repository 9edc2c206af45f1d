// daymark simulate attacks law.
#include <algorithm>

#include "daymark/base/progress.h"
#include "daymark/redteam/law_attacks.h"

namespace daymark::cli {

namespace {

Outcome<Exit> attack_law(std::uint64_t seed, const Session& session) {
  const auto attacks = redteam::law_attacks();
  std::vector<redteam::LawRow> rows;
  {
    Progress progress("tries", attacks.size());
    for (const redteam::LawAttack& attack : attacks) {
      DAYMARK_TRY(redteam::LawRow row, redteam::play_attack(attack, seed));
      rows.push_back(std::move(row));
      progress.advance_to(rows.size());
    }
  }
  session.print_text(redteam::to_json(rows), redteam::to_text(rows));
  return exit_of(std::ranges::all_of(rows, &redteam::LawRow::as_promised));
}

}  // namespace

void define_simulate_attacks_law(CLI::App& command, Session& session) {
  auto seed = std::make_shared<std::uint64_t>(1);
  add_with_default(command, "--seed", *seed, "Random seed; the same seed gives the same fleet");
  command.footer(
      "The test uses a simulated fleet in memory and takes about a minute. The exit status is 1 if "
      "an attack that should be stopped succeeds.\n"
      "Example: daymark simulate attacks law");
  session.on_run(command, [seed, &session] { return attack_law(*seed, session); });
}

}  // namespace daymark::cli
