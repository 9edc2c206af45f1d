#include "daymark/locate/probes/certificate.h"

#include "daymark/base/encode.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/locate/errors.h"

namespace daymark::probes {

namespace {

constexpr std::string_view certificate_format = "daymark-responder-1";

Outcome<GpuAttestation> parse_gpu(const JsonNode& node) {
  DAYMARK_TRY(const JsonNode name, node.at("name"));
  DAYMARK_TRY(const std::string name_text, name.text());
  DAYMARK_TRY(const JsonNode attestation, node.at("attestation"));
  DAYMARK_TRY(const std::string base64, attestation.text());
  Result<std::vector<Byte>> bytes = from_base64(base64);
  if (!bytes) return attestation.invalid("is not base64");
  return GpuAttestation{sanitise(utf8_prefix(name_text, 128)), *std::move(bytes)};
}

}  // namespace

Digest ResponderKey::nonce() const {
  const std::string text =
      fmt::format("{} {} {}", to_hex(key.bytes), not_before.value, not_after.value);
  return crypto::tagged_hash("daymark responder key v1", bytes_of(text));
}

std::string print_certificate(const Certificate& certificate) {
  nlohmann::ordered_json out{{"format", certificate_format},
                             {"key", to_hex(certificate.subject.key.bytes)},
                             {"not_before", to_rfc3339(certificate.subject.not_before)},
                             {"not_after", to_rfc3339(certificate.subject.not_after)}};
  for (const GpuAttestation& gpu : certificate.gpus) {
    out["gpus"].push_back(
        {{"name", sanitise(gpu.name)}, {"attestation", to_base64(gpu.attestation)}});
  }
  return print_json(out, 2) + "\n";
}

Outcome<Certificate> parse_certificate(std::string_view text, const std::string& file) {
  DAYMARK_TRY(const auto document, JsonDocument::parse(text, {file, errc::probe_certificate}));
  const JsonNode root = document.root();
  DAYMARK_TRY(const JsonNode format, root.at("format"));
  if (!format.is(certificate_format)) return format.must_be(certificate_format);
  Certificate out;
  DAYMARK_TRY(const JsonNode key, root.at("key"));
  DAYMARK_TRY(out.subject.key.bytes, key.bytes<32>());
  DAYMARK_TRY(const JsonNode not_before, root.at("not_before"));
  DAYMARK_TRY(out.subject.not_before, not_before.time());
  DAYMARK_TRY(const JsonNode not_after, root.at("not_after"));
  DAYMARK_TRY(out.subject.not_after, not_after.time());
  DAYMARK_TRY(const JsonNode gpus, root.at("gpus"));
  DAYMARK_TRY(const std::vector<JsonNode> items, gpus.items(1, 1024));
  for (const JsonNode& item : items) {
    DAYMARK_TRY(out.gpus.emplace_back(), parse_gpu(item));
  }
  return out;
}

}  // namespace daymark::probes
