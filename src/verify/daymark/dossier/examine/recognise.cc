#include <algorithm>
#include <array>

#include "daymark/base/input/table_reader.h"
#include "daymark/base/json.h"
#include "daymark/dossier/answers.h"
#include "daymark/dossier/exhibit.h"
#include "daymark/egress/record.h"
#include "daymark/evidence/evidence_text_internal.h"
#include "daymark/evidence/tpm/tpm_explain.h"
#include "daymark/evidence/verify.h"
#include "daymark/inventory/firmware/measurement_list.h"
#include "daymark/inventory/stocktake/answer.h"
#include "daymark/inventory/stocktake/challenge.h"
#include "daymark/inventory/stocktake/cloud_answers.h"
#include "daymark/inventory/stocktake/compute_result.h"
#include "daymark/inventory/stocktake/record.h"
#include "daymark/order/charter.h"

namespace daymark::dossier {

namespace {

using Kind = std::optional<FileKind>;

constexpr std::size_t looked_at = 4096;

struct Mark {
  std::string_view text;
  FileKind kind;
};

/// Text that appears near the start of one kind of file only.
constexpr std::array<Mark, 9> marks{{{"daymark-secret-key ", FileKind::secret_key},
                                     {"daymark-opening-key ", FileKind::secret_key},
                                     {"daymark-credential-", FileKind::secret_key},
                                     {"PRIVATE KEY-----", FileKind::secret_key},
                                     {"-----BEGIN CERTIFICATE", FileKind::certificates},
                                     {"daymark-bundle-v1", FileKind::bundle},
                                     {"daymark-public-key ", FileKind::public_key},
                                     {"-----BEGIN PUBLIC KEY", FileKind::public_key},
                                     {"<SoftwareIdentity", FileKind::references}}};

Kind by_mark(std::string_view beginning) {
  const auto found =
      std::ranges::find_if(marks, [&](const Mark& mark) { return beginning.contains(mark.text); });
  return found == marks.end() ? std::nullopt : Kind(found->kind);
}

Kind by_own_form(ByteView content) {
  if (egress::is_record_file(content)) return FileKind::outflow;
  if (stocktake::is_challenge_file(content)) return FileKind::stocktake_challenge;
  if (stocktake::is_record_file(content)) return FileKind::stocktake_record;
  if (stocktake::is_answer_file(content)) return FileKind::stocktake_answer;
  if (stocktake::is_expected_file(content)) return FileKind::stocktake_list;
  if (stocktake::is_compute_result_file(content)) return FileKind::stocktake_answer;
  if (order::parse_charter(content)) return FileKind::charter;
  // A CBOR array of four items that starts with version 1 and a month, which may be empty
  // (usage/disclosure/disclosure.h).
  const std::string_view text = text_of(content.first(std::min<std::size_t>(content.size(), 3)));
  const bool is_usage = text == "\x84\x01\x60" || text == "\x84\x01\x67";
  return is_usage ? Kind(FileKind::usage) : std::nullopt;
}

Kind by_json(std::string_view text) {
  if (is_answers_file(text)) return FileKind::answers;
  if (measurements::is_list_file(text)) return FileKind::measurement_list;
  const auto document = parse_json(text);
  // Any array parses as a list of GPU reports, but one that names none is not a list of invalid
  // ones.
  const auto has_word = [&](const char* word) { return text.contains(word); };
  if (document && document->is_array() &&
      std::ranges::none_of(std::array{"evidence", "report\"", "cert", "JWT", "SignedMeasurements"},
                           has_word))
    return FileKind::other;
  if (!document || !document->is_object()) return std::nullopt;
  const auto has = [&](const char* name) { return document->contains(name); };
  if (has("dsseEnvelope")) return FileKind::model_signature;
  if (has("verified") && has("host") && has("levels")) return FileKind::host_audit;
  if (has("banks")) return FileKind::tpm_values;
  if (has("kty")) return has("d") ? FileKind::secret_key : FileKind::public_key;
  return std::nullopt;
}

/// Any hexadecimal text parses as a report. A real one is longer than a fingerprint and starts with
/// an SPDM version.
bool is_report(ByteView content) {
  constexpr std::size_t least = 256;
  const auto items = evidence::parse_evidence_file(content);
  return items && std::ranges::any_of(*items, [](const evidence::EvidenceItem& item) {
           return !item || (item->report.size() >= least && item->report.front() >= 0x10 &&
                            item->report.front() <= 0x12);
         });
}

Kind by_evidence(ByteView content) {
  using enum evidence::EvidenceKind;
  switch (evidence::kind_of(content).value_or(references)) {
    case governor: return FileKind::governor;
    case activation: return FileKind::activation;
    case host: return FileKind::host_description;
    case tpm: return FileKind::tpm_statement;
    case token: return FileKind::token;
    case nvidia: return is_report(content) ? Kind(FileKind::device_evidence) : std::nullopt;
    case references: break;
  }
  return std::nullopt;
}

Kind by_part(ByteView content) {
  evidence::StapledAnswers answers;
  if (answers.add(content)) return FileKind::revocation;
  const auto words = evidence::explain_tpm_any(content);
  if (!words || !*words) return std::nullopt;
  if ((*words)->kind == "TPM signature") return FileKind::tpm_signature;
  if ((*words)->kind == "TPM public area") return FileKind::public_key;
  return (*words)->kind == "TCG event log" ? Kind(FileKind::boot_log) : std::nullopt;
}

}  // namespace

FileKind recognise(ByteView content) {
  if (content.empty()) return FileKind::other;
  if (const Kind kind = by_own_form(content)) return *kind;
  const std::string text = evidence::plain_text(content.first(std::min(content.size(), looked_at)));
  const std::string_view beginning = trimmed(text);
  const bool is_json = beginning.starts_with('{') || beginning.starts_with('[');
  const Kind marked = is_json ? by_json(evidence::plain_text(content)) : by_mark(beginning);
  // A raw quote contains certificates, and any array may contain quotes.
  const bool is_pem = beginning.starts_with("-----");
  if (marked && marked != FileKind::other && (marked != FileKind::certificates || is_pem))
    return *marked;
  const stocktake::CloudFile cloud = stocktake::cloud_file_of(content);
  if (cloud == stocktake::CloudFile::quote) return FileKind::cloud_answer;
  if (cloud == stocktake::CloudFile::collateral && marked != FileKind::certificates)
    return by_part(content).value_or(FileKind::collateral);
  if (marked) return *marked;
  if (const Kind kind = by_evidence(content)) return *kind;
  return by_part(content).value_or(FileKind::other);
}

}  // namespace daymark::dossier
