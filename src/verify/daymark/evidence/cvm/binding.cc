// Works out what the 64 bytes of a quote's report data commit to: a nonce, keys and GPU reports.
// docs/spec/confidential-vms.md describes the layouts. A layout that the answer announces and does
// not follow refutes it, whereas an unknown layout leaves it undecided.
#include <algorithm>

#include "daymark/base/hex.h"
#include "daymark/crypto/ports.h"
#include "daymark/evidence/cvm/errors.h"
#include "daymark/evidence/cvm/find_answer.h"
#include "daymark/evidence/question.h"

namespace daymark::evidence::cvm {

namespace {

constexpr std::size_t half_size = 32;

bool is_padded(ByteView field, ByteView value) {
  return !value.empty() && text_of(field).starts_with(text_of(value)) &&
         is_zero(field.subspan(value.size()));
}

/// Each layout returns nothing if the answer lacks its inputs.
struct Layouts {
  ByteView data;
  const EvidenceGroup& group;
  std::vector<Nonce> nonces;  ///< The candidates, with the expected one first.

  [[nodiscard]] ByteView stated(std::string_view name) const {
    const auto found = group.values.find(name);
    return found == group.values.end() ? ByteView() : found->second.bytes;
  }

  [[nodiscard]] bool begins_with_hash(std::initializer_list<ByteView> parts) const {
    return equal(data.first(half_size), crypto::sha256(std::span(parts)));
  }

  [[nodiscard]] Binding plain_nonce() const {
    for (const Nonce& nonce : nonces) {
      if (is_padded(data, nonce) || is_padded(data.first(half_size), nonce) ||
          is_padded(data.last(half_size), nonce))
        return {"nonce", nonce, nonce};
    }
    return {};
  }

  [[nodiscard]] std::optional<Binding> key_then_nonce() const {
    if (!group.values.contains("signing_address")) return std::nullopt;
    const ByteView address = stated("signing_address");
    const ByteView fingerprint = stated("tls_cert_fingerprint");
    const Nonce last(data.begin() + half_size, data.end());
    const Binding plain = plain_nonce();
    Binding out{"key, nonce"};
    if (!is_zero(last)) {
      out.nonce = out.gpu_nonce =
          plain.nonce && is_padded(last, *plain.nonce) ? *plain.nonce : last;
    }
    if (is_padded(data.first(half_size), address)) {
      out.values = {"signing_address"};
    } else if (fingerprint.size() == half_size && begins_with_hash({address, fingerprint})) {
      out.values = {"signing_address", "tls_cert_fingerprint"};
    } else {
      // Without the fingerprint, a hash cannot be told from another key of 32 bytes.
      const bool is_refuted =
          plain.nonce == last && (!fingerprint.empty() || is_zero(data.subspan(20, 12)));
      out = plain;
      out.consistency = fail(is_refuted ? errc::answer_key : errc::answer_key_unknown);
    }
    return out;
  }

  [[nodiscard]] std::optional<Binding> hash_of_nonce_and_key() const {
    const auto key = group.values.find("e2e_pubkey");
    if (key == group.values.end()) return std::nullopt;
    const Nonce first(data.begin(), data.begin() + half_size);
    for (const Nonce& nonce : nonces) {
      if (begins_with_hash({bytes_of(to_hex(nonce)), bytes_of(key->second.text)}))
        return Binding{"hash of nonce and key", nonce, first, {"e2e_pubkey"}};
    }
    Binding out = plain_nonce();
    if (std::ranges::any_of(nonces, [&](const Nonce& one) { return one != first; })) {
      out.consistency =
          fail(out.nonce.value_or(first) == first ? errc::answer_key : errc::answer_key_unknown);
    }
    return out;
  }

  /// The hashes that a section may have had when the quote was made.
  [[nodiscard]] std::vector<ByteView> hashes_of(const std::string& name) const {
    std::vector<ByteView> out;
    if (const auto section = group.sections.find(name); section != group.sections.end())
      out.assign(section->second.hashes.begin(), section->second.hashes.end());
    const ByteView hash = stated(name + "_evidence_hash");
    out.push_back(hash.size() == half_size ? hash : ByteView());
    return out;
  }

  /// Returns whether the section is as the quote has it, or is missing from both.
  bool cover(const std::string& name, ByteView hash, Binding& out) const {
    const auto section = group.sections.find(name);
    if (section == group.sections.end()) return hash.empty();
    if (!equal(hash, section->second.hashes[0]) && !equal(hash, section->second.hashes[1]))
      return false;
    out.covered_paths.push_back(section->second.path);
    if (!hash.empty() && equal(hash, stated(name + "_evidence_hash")))
      out.values.insert(name + "_evidence_hash");
    return true;
  }

  [[nodiscard]] std::optional<Binding> hash_of_all_with(const Nonce& nonce, ByteView gpus,
                                                        ByteView switches) const {
    // Otherwise the GPUs' hash could pass for the switches'.
    if (gpus.empty() && !switches.empty()) return std::nullopt;
    if (!begins_with_hash({stated("tls_key_fp"), stated("hpke_key"), nonce, gpus, switches}))
      return std::nullopt;
    Binding out{"hash of keys, nonce and reports", nonce, nonce, {"tls_key_fp", "hpke_key"}};
    if (!cover("gpu", gpus, out)) out.consistency = fail(errc::answer_gpus_changed);
    // Real services reformat this section after hashing it, so a difference refutes nothing.
    cover("nvswitch", switches, out);
    return out;
  }

  [[nodiscard]] std::optional<Binding> hash_of_all_for(const Nonce& nonce) const {
    for (const ByteView gpus : hashes_of("gpu")) {
      for (const ByteView switches : hashes_of("nvswitch"))
        if (auto out = hash_of_all_with(nonce, gpus, switches)) return out;
    }
    return std::nullopt;
  }

  /// All inputs have 32 bytes. Otherwise, bytes could be moved from one to the next.
  [[nodiscard]] std::optional<Binding> hash_of_all() const {
    if (!group.values.contains("tls_key_fp") || !group.values.contains("hpke_key"))
      return std::nullopt;
    const bool has_shape = is_zero(data.last(half_size));
    const bool has_keys =
        stated("tls_key_fp").size() == half_size && stated("hpke_key").size() == half_size;
    for (const Nonce& nonce : nonces) {
      if (!has_shape || !has_keys || nonce.size() != half_size) continue;
      if (auto out = hash_of_all_for(nonce)) return out;
    }
    Binding out = plain_nonce();
    out.consistency =
        fail(has_shape && !nonces.empty() ? errc::answer_key : errc::answer_key_unknown);
    return out;
  }
};

Result<void> check_freshness(const Binding& binding, const Layouts& layouts,
                             const Nonce& expected) {
  if (binding.nonce == expected || binding.gpu_nonce == expected) return ok();
  if (!binding.values.empty() && binding.nonce) return fail(errc::answer_nonce);
  // The expected nonce may be inside a hash whose other inputs Daymark does not have.
  const bool is_claimed = std::ranges::count(layouts.nonces, expected) > 1;
  const bool may_be_hash = binding.nonce && equal(*binding.nonce, layouts.data.first(half_size));
  const bool has_key_hash =
      may_be_hash && layouts.group.nonces.empty() && !is_zero(layouts.data.last(half_size));
  const bool is_open = has_key_hash || (is_claimed && (!binding.nonce || may_be_hash));
  return fail(is_open ? errc::answer_nonce_unknown : errc::answer_nonce);
}

}  // namespace

Binding find_binding(ByteView data, const EvidenceGroup& group,
                     const std::optional<Nonce>& expected, const std::optional<Nonce>& answered) {
  std::vector<Byte> padded(data.begin(), data.end());
  padded.resize(2 * half_size);
  Layouts layouts{padded, group, {}};
  // Zeros would match the padding of any quote, so they count only if more than padding has them.
  if (expected && (!is_zero(*expected) || answered == expected || is_zero(data)))
    layouts.nonces.push_back(*expected);
  if (answered && !is_zero(*answered)) layouts.nonces.push_back(*answered);
  std::ranges::copy_if(group.nonces, std::back_inserter(layouts.nonces), [](const Nonce& one) {
    return one.size() >= Challenge::least && !is_zero(one);
  });
  std::optional<Binding> best;
  for (const auto layout :
       {&Layouts::hash_of_all, &Layouts::hash_of_nonce_and_key, &Layouts::key_then_nonce}) {
    std::optional<Binding> found = (layouts.*layout)();
    if (found && (!best || !found->values.empty() || (best->values.empty() && best->consistency)))
      best = std::move(found);
  }
  Binding out = best ? *std::move(best) : layouts.plain_nonce();
  if (expected) out.freshness = check_freshness(out, layouts, *expected);
  return out;
}

}  // namespace daymark::evidence::cvm
