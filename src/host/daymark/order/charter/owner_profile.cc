#include "daymark/order/charter/owner_profile.h"

namespace daymark::order {

void apply_owner_profile(CharterSpec& spec) {
  std::string licensors;
  for (const PartySpec& party : spec.parties) {
    const bool is_owner = party.role == Role::owner;
    if (is_owner) spec.quorums[OrderKind::resume] = "quorum " + party.key.name;
    if (is_owner || party.role == Role::authority) licensors += " " + party.key.name;
  }
  // PROTOCOL §1.2 forbids a licence quorum that the owner alone could block.
  spec.quorums[OrderKind::license] = "group signers any" + licensors + "\nquorum signers";
  // The owner runs the authority, so the second signature must come from a maker or regulator.
  spec.quorums[OrderKind::suspend] = default_quorum(OrderKind::policy, spec);
  spec.silence.action = OnSilence::observe;
}

}  // namespace daymark::order
