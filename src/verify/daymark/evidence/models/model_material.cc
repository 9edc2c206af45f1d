#include "daymark/evidence/models/model_material.h"

#include <algorithm>
#include <charconv>

#include "daymark/base/encode.h"
#include "daymark/base/json.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/models/model_material_internal.h"
#include "daymark/tlog/merkle.h"

namespace daymark::evidence::sigstore {

namespace {

using nlohmann::json;

std::unexpected<Error> entry_refused() {
  return fail(errc::model_bundle, field::logged_signature);
}

/// int64 in the JSON of protocol buffers: a decimal text.
std::optional<std::uint64_t> number_at(const json& object, const char* name) {
  const std::string text = text_field(object, name);
  std::uint64_t out = 0;
  const auto [end, code] = std::from_chars(text.data(), text.data() + text.size(), out);
  constexpr std::uint64_t most = std::uint64_t{1} << 62U;
  const bool whole = code == std::errc() && end == text.data() + text.size() && out < most;
  return whole ? std::optional(out) : std::nullopt;
}

Result<Digest> digest_of(const std::string& base64) {
  const auto bytes = from_base64(base64);
  if (!bytes || bytes->size() != sizeof(Digest)) return entry_refused();
  return array_of<sizeof(Digest)>(*bytes);
}

/// Rekor's IDs have 32 bytes. A shorter one is padded with zeros, so it matches no trusted log.
Result<Digest> log_id_of(const json& value) {
  const auto bytes = base64_field(json_field(value, "logId"), "keyId");
  Digest out{};
  if (bytes.empty() || bytes.size() > out.size()) return entry_refused();
  std::ranges::copy(bytes, out.begin());
  return out;
}

Result<LogProof> read_proof(const json& value) {
  LogProof out;
  const auto index = number_at(value, "logIndex");
  const auto size = number_at(value, "treeSize");
  const json& path = json_field(value, "hashes");
  // A tree of one leaf has an empty path, which protocol buffers leave out.
  const bool listed = path.is_array() && path.size() <= tlog::path_max;
  if (!size || !(listed || path.is_null())) return entry_refused();
  // Zero is left out, too.
  if (!index && value.contains("logIndex")) return entry_refused();
  out.index = LeafIndex{index.value_or(0)};
  out.size = TreeSize{*size};
  DAYMARK_TRY(out.root, digest_of(text_field(value, "rootHash")));
  for (const json& one : path) {
    if (!one.is_string()) return entry_refused();
    DAYMARK_TRY(out.path.emplace_back(), digest_of(one.get<std::string>()));
  }
  out.checkpoint = text_field(json_field(value, "checkpoint"), "envelope");
  return out;
}

}  // namespace

std::vector<Byte> base64_field(const json& object, const char* name) {
  return from_base64(text_field(object, name)).value_or(std::vector<Byte>{});
}

Result<LogEntry> read_log_entry(const json& value) {
  LogEntry out;
  DAYMARK_TRY(out.log, log_id_of(value));
  const json& kind = json_field(value, "kindVersion");
  out.kind = text_field(kind, "kind");
  out.version = text_field(kind, "version");
  const auto index = number_at(value, "logIndex");
  if (!index && value.contains("logIndex")) return entry_refused();
  out.index = index.value_or(0);
  const auto seconds = number_at(value, "integratedTime");
  constexpr std::uint64_t seconds_most = 253402300799;
  if ((!seconds && value.contains("integratedTime")) || seconds.value_or(0) > seconds_most) {
    return entry_refused();
  }
  if (seconds.value_or(0) != 0) out.time = UnixMillis{static_cast<std::int64_t>(*seconds) * 1000};
  const json& promise = json_field(value, "inclusionPromise");
  out.promise = base64_field(promise, "signedEntryTimestamp");
  if (!promise.is_null() && out.promise.empty()) return entry_refused();
  const json& proof = json_field(value, "inclusionProof");
  if (!proof.is_null()) {
    DAYMARK_TRY(out.proof, read_proof(proof));
  }
  out.body = base64_field(value, "canonicalizedBody");
  return out.body.empty() ? Result<LogEntry>(entry_refused()) : out;
}

Result<std::vector<std::vector<Byte>>> read_timestamps(const json& value) {
  std::vector<std::vector<Byte>> out;
  const json& list = json_field(value, "rfc3161Timestamps");
  if (list.is_null()) return out;
  if (!list.is_array() || list.size() > model_proofs_max) {
    return fail(errc::model_bundle, field::model_timestamp);
  }
  for (const json& one : list) {
    out.push_back(base64_field(one, "signedTimestamp"));
    if (out.back().empty()) return fail(errc::model_bundle, field::model_timestamp);
  }
  return out;
}

}  // namespace daymark::evidence::sigstore
