// A flow to the first address and port of any accepted rule is declared.
#include <cstdlib>

#include "daymark/egress/destinations.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  namespace egress = daymark::egress;
  const auto list = egress::parse_allow_list(std::string(data, data + size), "list");
  if (!list) return 0;
  egress::Record record;
  for (const egress::AllowRule& rule : list->rules) {
    egress::FlowKey& key = record.flows.emplace_back().key;
    key.address = rule.network;
    key.port = rule.ports.value_or(egress::PortRange{}).first;
    key.protocol = rule.protocol.value_or(0);
    key.served = rule.inbound;
  }
  if (!egress::check_destinations(record, *list).undeclared.empty()) std::abort();
  return 0;
}
