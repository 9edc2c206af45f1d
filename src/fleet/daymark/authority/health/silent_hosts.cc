#include "daymark/authority/health/silent_hosts.h"

#include <algorithm>
#include <map>

#include "daymark/base/hex.h"
#include "daymark/cbor/cose.h"
#include "daymark/governor/documents.h"

namespace daymark::authority {

namespace {

/// No order records a release at the charter's end, so only the GPU's own word shows it.
bool attests_release(ByteView attestation) {
  const Result<cbor::Sign1> message = cbor::parse_sign1(attestation);
  if (!message) return false;
  const Result<governor::Attestation> claims = governor::parse_attestation(message->payload);
  return claims && claims->standing == governor::Standing::released;
}

/// Maps each host to the oldest of its GPUs' last attestations.
using SilenceByHost = std::map<std::string, UnixMillis>;

Outcome<void> add_silent_gpus(Records& records, std::span<const Document> attestations,
                              SilenceByHost& out) {
  std::vector<ChipId> ids;
  std::ranges::transform(attestations, std::back_inserter(ids), &Document::chip);
  DAYMARK_TRY(const std::vector<HeldChip> held, records.chips_among(ids));
  DAYMARK_TRY(const auto names, records.documents_among(DocumentKind::gpu_name, ids));
  std::map<ChipId, std::string> hosts;
  for (const HeldChip& one : held)
    if (!one.chip.released) hosts[one.chip.chip] = to_hex(one.chip.chip.view());
  for (const Document& name : names) {
    const std::string_view label = text_of(name.body);
    if (hosts.contains(name.chip)) hosts[name.chip] = label.substr(0, label.find('/'));
  }
  for (const Document& one : attestations) {
    if (!hosts.contains(one.chip)) continue;
    UnixMillis& since = out.try_emplace(hosts[one.chip], one.received).first->second;
    since = std::min(since, one.received);
  }
  return {};
}

}  // namespace

Outcome<std::vector<SilentHost>> find_silent_hosts(Records& records, UnixMillis now) {
  constexpr std::size_t at_once = 512;
  DAYMARK_TRY(std::vector<Document> old, records.documents_of_all(DocumentKind::attestation));
  std::erase_if(old, [&](const Document& one) {
    return now - one.received < host_silence_max || attests_release(one.body);
  });
  SilenceByHost hosts;
  for (std::size_t first = 0; first < old.size(); first += at_once) {
    const auto some = std::span(old).subspan(first, std::min(at_once, old.size() - first));
    DAYMARK_CHECK(add_silent_gpus(records, some, hosts));
  }
  std::vector<SilentHost> out;
  for (const auto& [host, since] : hosts)
    out.push_back({host, since});
  std::ranges::stable_sort(out, {}, &SilentHost::since);
  return out;
}

}  // namespace daymark::authority
