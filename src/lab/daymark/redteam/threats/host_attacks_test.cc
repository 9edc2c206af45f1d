#include "daymark/redteam/threats/host_attacks.h"

#include <set>

#include <gtest/gtest.h>

namespace daymark::threats {
namespace {

std::vector<twin::BehaviourKind> all_conducts() {
  std::vector<twin::BehaviourKind> out(host_attacks().begin(), host_attacks().end());
  out.insert(out.end(), twin::builtin_behaviours().begin(), twin::builtin_behaviours().end());
  return out;
}

TEST(HostAttacks, HaveUniqueNames) {
  std::set<std::string_view> names;
  for (const twin::BehaviourKind& kind : all_conducts())
    EXPECT_TRUE(names.insert(kind.name).second) << kind.name;
}

}  // namespace
}  // namespace daymark::threats
