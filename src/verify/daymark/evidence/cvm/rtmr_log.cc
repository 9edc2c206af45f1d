#include "daymark/evidence/cvm/rtmr_log.h"

#include <algorithm>

#include "daymark/evidence/cvm/errors.h"
#include "daymark/evidence/evidence_text_internal.h"
#include "daymark/evidence/tpm/tpm_event_log.h"
#include "daymark/evidence/tpm/tpm_fields_internal.h"
#include "daymark/evidence/tpm/tpm_hash_internal.h"
#include "daymark/evidence/tpm/tpm_public.h"

namespace daymark::evidence::cvm {

namespace {

constexpr std::size_t rtmr_size = 48;

/// The digest of an application's event is computed, so that its name and payload are covered.
std::optional<std::vector<Byte>> dstack_digest(const JsonValue& event) {
  constexpr std::uint64_t runtime_event = 0x08000001;
  const std::uint64_t type = event["event_type"].number;
  const std::string& name = event["event"].text;
  if (event["version"].number > 1) return std::nullopt;
  if (type != runtime_event && (event["imr"].number != 3 || name.empty())) {
    auto stated = event["digest"].bytes();
    if (!stated || stated->empty() || stated->size() > rtmr_size) return std::nullopt;
    stated->resize(rtmr_size);
    return stated;
  }
  // A payload that is JSON in base64 was opened by the parser.
  const JsonValue& encoded = event["event_payload"];
  const auto payload = encoded.bytes();
  if (!payload && encoded.kind != JsonValue::Kind::object) return std::nullopt;
  ByteArray<4> tag{};
  for (std::size_t i = 0; i < tag.size(); ++i)
    tag.at(i) = static_cast<Byte>(type >> (8 * i));
  const std::array<ByteView, 5> parts{tag, bytes_of(":"), bytes_of(name), bytes_of(":"),
                                      payload ? ByteView(*payload) : bytes_of(encoded.source)};
  return tpm_digest(tpm_alg::sha384, parts);
}

Result<Rtmrs> replay_either_log(ByteView content) {
  if (const std::string text = plain_text(content); opens_json(text)) {
    DAYMARK_TRY(const JsonTree tree, JsonTree::parse(text));
    return replay_dstack_log(tree.root());
  }
  const auto decoded = bytes_in_text(content);
  DAYMARK_TRY(const EventLog log, parse_event_log(decoded ? ByteView(*decoded) : content));
  DAYMARK_TRY(PcrValues values, replay_event_log(log, tpm_alg::sha384));
  // Index 0 is MRTD. An index above 4 shows that this is the log of a TPM.
  if (values.upper_bound(4) != values.end()) return fail(errc::cvm_log_unreadable);
  return Rtmrs{values[1], values[2], values[3], values[4]};
}

}  // namespace

bool is_binary_log(ByteView content) {
  constexpr std::size_t header_size = 32;
  return content.size() > header_size &&
         text_of(content.subspan(header_size)).starts_with("Spec ID Event03");
}

bool is_dstack_log(const JsonValue& value) {
  return value.kind == JsonValue::Kind::array &&
         std::ranges::any_of(value.children,
                             [](const JsonValue& event) { return event.find("imr") != nullptr; });
}

Result<Rtmrs> replay_dstack_log(const JsonValue& events) {
  Rtmrs out;
  for (const JsonValue& event : events.children) {
    const JsonValue& index = event["imr"];
    const auto digest = dstack_digest(event);
    if (!digest || index.kind != JsonValue::Kind::number || index.number >= out.size())
      return fail(errc::cvm_log_unreadable);
    std::vector<Byte>& value = out.at(static_cast<std::size_t>(index.number));
    value.resize(rtmr_size);
    value = tpm_digest(tpm_alg::sha384, std::array<ByteView, 2>{value, *digest});
  }
  return out;
}

Result<Rtmrs> replay_rtmr_log(ByteView content) {
  Result<Rtmrs> out = replay_either_log(content);
  if (!out) return fail(errc::cvm_log_unreadable);
  return out;
}

}  // namespace daymark::evidence::cvm
