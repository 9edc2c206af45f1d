#include "daymark/authority/gpus/signature_group.h"

#include <algorithm>
#include <array>

#include "daymark/cbor/errors.h"

namespace daymark::authority {

Result<std::size_t> SignatureGroup::add(const cbor::Sign1& message, std::string_view purpose,
                                        const crypto::PublicKey& key) {
  if (message.key != crypto::key_id(key)) return fail(errc::cose_signature);
  std::vector<Byte> covered(message.payload.size() + purpose.size() + cbor::sig_structure_overhead);
  DAYMARK_TRY(const ByteView written, cbor::signed_bytes(message, purpose, covered));
  covered.resize(written.size());
  entries_.push_back({key, std::move(covered), message.signature});
  return entries_.size() - 1;
}

std::vector<bool> SignatureGroup::verify(const lanes::Verifier& verifier) const {
  constexpr std::size_t at_once = 256;
  std::vector<bool> out;
  while (out.size() < entries_.size()) {
    const auto rest = std::span(entries_).subspan(out.size());
    std::vector<lanes::SignedMessage> messages;
    for (const Entry& one : rest.first(std::min(rest.size(), at_once)))
      messages.push_back({&one.key, one.covered, &one.signature});
    std::array<bool, at_once> space{};
    const std::span<bool> valid = std::span(space).first(messages.size());
    verifier.verify(messages, valid);
    out.insert(out.end(), valid.begin(), valid.end());
  }
  return out;
}

}  // namespace daymark::authority
