#include "verify/file_kind.h"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "common/commands.h"
#include "verify/phrases.h"

#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/text.h"
#include "daymark/bundle/format.h"
#include "daymark/cbor/cose.h"
#include "daymark/crypto/key_file.h"
#include "daymark/evidence/ascend/parse_quote.h"
#include "daymark/evidence/cvm/find_answer.h"
#include "daymark/evidence/evidence_file.h"
#include "daymark/evidence/tpm/tpm_binding.h"
#include "daymark/evidence/verify.h"
#include "daymark/order/charter.h"
#include "daymark/order/finding.h"
#include "daymark/order/order_file.h"
#include "daymark/ranging/mesh.h"
#include "daymark/usage/billing/proof_format.h"

namespace daymark::cli {

namespace {

bool has_json_field(ByteView content, std::string_view name) {
  if (!trim(text_of(content)).starts_with('{')) return false;
  const auto document = parse_json(text_of(content));
  return document && document->contains(name);
}

bool is_device_report(ByteView content) {
  // The parser accepts any JSON array, and refuses its items one by one.
  const std::string_view text = trim(text_of(content));
  const bool is_other_array =
      text.starts_with('[') && !text.contains("\"evidence\"") && !text.contains("\"certificate\"");
  return !is_other_array && !text.starts_with('{') && evidence::parse_evidence_file(content);
}

bool is_any_evidence(ByteView content) {
  const std::vector<Byte> plain = evidence::unwrapped({content.begin(), content.end()});
  const auto answer = evidence::cvm::find_answer({}, plain);
  if ((answer && answer->has_quote()) || evidence::is_ascend_json(plain)) return true;
  const auto kind = evidence::kind_of(plain);
  // Daymark's own signed messages are valid COSE too, but no tokens.
  if (kind == evidence::EvidenceKind::token)
    return !cbor::parse_sign(plain) && !cbor::parse_sign1(plain);
  if (kind != evidence::EvidenceKind::nvidia) return kind.has_value();
  return std::ranges::any_of(*evidence::parse_evidence_file(plain),
                             &evidence::EvidenceItem::has_value);
}

/// A host's proof is a CBOR array of four items that starts with the version and a month, which may
/// be empty.
bool is_host_usage(ByteView content) {
  const std::string_view text = text_of(content);
  return text.starts_with("\x84\x01\x60") || text.starts_with("\x84\x01\x67");
}

/// A charter is a CBOR array of twelve items more than its version, which is followed by an ID.
bool starts_like_charter(ByteView content) {
  return content.size() > 2 && content[0] == 0x8c + content[1] && content[2] == 0x50;
}

template <auto Parse>
bool has_signed_payload(ByteView content) {
  const auto message = cbor::parse_sign1(content);
  return message && Parse(message->payload);
}

/// The first kind that matches applies. A kind that is no guess must parse completely or have a
/// marker, so that a damaged file is not reported as one of the wrong kind.
constexpr auto file_kinds = std::to_array<FileKind>({
    {[](ByteView file) { return crypto::parse_public_keys(text_of(file)).has_value(); },
     "a public key", "the secret one is the file that ends in .key"},
    {[](ByteView file) { return crypto::parse_key_pair(text_of(file)).has_value(); },
     "a secret key", "the public one is the file that ends in .pub"},
    {[](ByteView file) { return text_of(file).starts_with("daymark-opening-key"); },
     "a decryption key", "it can't be used for signing"},
    {[](ByteView file) { return text_of(file).starts_with("daymark-credential-"); }, "a credential",
     "use it with --credential"},
    {[](ByteView file) { return text_of(file).starts_with("-----BEGIN CERTIFICATE"); },
     "a certificate chain", "use it with --chain"},
    {[](ByteView file) { return text_of(file).starts_with(billing::proof_magic); },
     "the proof of a usage statement", "see daymark verify usage", "verify usage"},
    {[](ByteView file) { return text_of(file).starts_with("c2sp.org/tlog-proof"); },
     "a log inclusion proof", "see daymark verify log-proof", "verify log-proof --proof",
     "--entry --charter"},
    {[](ByteView file) { return bundle::parse_bundle(file).has_value(); }, "a bundle",
     "see daymark verify bundle", "verify bundle"},
    {[](ByteView file) { return order::parse_charter(file).has_value(); }, "a charter", "",
     "verify charter"},
    {[](ByteView file) { return order::parse_order_file(file).has_value(); }, "an order",
     "see daymark order show", "verify order", "--charter"},
    {[](ByteView file) { return from_hex_fixed<32>(trim(text_of(file))).has_value(); },
     "a fingerprint or a nonce", "give its text with --trust or --nonce", "", "", true},
    {is_device_report, "device evidence", "see daymark verify evidence", "verify evidence"},
    {[](ByteView file) { return has_json_field(file, "parties"); }, "the source of a charter",
     "create the charter from it with daymark charter new", "", "", false, true},
    {[](ByteView file) { return has_json_field(file, "validity_s"); }, "a licence terms file",
     "use it with daymark order draft license", "", "", false, true},
    {[](ByteView file) { return has_json_field(file, "validity"); }, "a signer's rules file",
     "use it with daymark service signer", "", "", false, true},

    {[](ByteView file) {
       return text_of(file.first(std::min<std::size_t>(file.size(), 32)))
           .contains("daymark-bundle-v1");
     },
     "a bundle", "", "verify bundle", "", true},
    {starts_like_charter, "a damaged charter", "", "verify charter", "", true},
    {is_host_usage, "the proof of a host's usage", "", "verify usage", "", true},
    {[](ByteView file) { return order::parse_finding_file(file).has_value(); }, "a finding", "",
     "order finding show", "", true},
    {[](ByteView file) { return order::parse_notice_file(file).has_value(); },
     "the notice of a finding", "it can be verified after daymark order finding sign", "", "",
     true},
    {[](ByteView file) { return evidence::parse_tpm_attested(file).has_value(); },
     "an attestation that is bound to a TPM", "", "verify tpm", "", true},
    {has_signed_payload<evidence::parse_tpm_enrolment>, "a maker's record of a TPM",
     "give it with --tpm-document when you verify an attestation", "", "", true},
    {has_signed_payload<ranging::parse_mesh>, "a beacon's measurements of other beacons", "",
     "locate mesh", "--charter", true},
    {[](ByteView file) { return has_json_field(file, "dsseEnvelope"); }, "the signature of a model",
     "", "verify model --model-signature", "", true},
    {[](ByteView file) { return text_of(file).contains("<template id=\"daymark-dossier\">"); },
     "a dossier", "", "verify dossier", "", true},
    {[](ByteView file) { return text_of(file).starts_with("<!doctype html>"); },
     "a page for people",
     "it is not signed, so verify the .proof or .record file that was written with it", "", "",
     true},
    // An order is a CBOR array of five items that starts with the version.
    {[](ByteView file) { return text_of(file).starts_with("\x85\x01"); }, "a damaged order", "",
     "verify order", "--charter", true},
    {is_any_evidence, "device evidence", "", "verify evidence", "", true},
    {[](ByteView file) { return cbor::parse_sign(file).has_value(); }, "an entry of the log", "",
     "verify log-proof --entry", "--proof --charter", true},
    {[](ByteView file) { return cbor::parse_sign1(file).has_value(); },
     "a signed part of another document, such as a receipt or a build attestation",
     "it is verified with the order or bundle that contains it", "", "", true},
});

constexpr FileKind backup_directory{nullptr, "", "", "verify backup"};
constexpr FileKind model_directory{nullptr, "", "", "verify model"};

bool has_option(const Words& words, std::string_view option) {
  return std::ranges::any_of(
      words, [&](const std::string& word) { return word.substr(0, word.find('=')) == option; });
}

/// The indexes of the words from `first` on that are neither options nor their first values.
std::vector<std::size_t> argument_indexes(const Words& words, std::size_t first) {
  constexpr auto flags = std::to_array<std::string_view>(
      {"--json", "--help", "--ear", "--ear-draft", "--mirrors", "--insecure-cleartext"});
  std::vector<std::size_t> out;
  for (std::size_t at = first; at < words.size(); ++at) {
    const std::string& word = words[at];
    if (!word.starts_with('-')) out.push_back(at);
    if (word.starts_with("--") && !word.contains('=') && std::ranges::count(flags, word) == 0) ++at;
  }
  return out;
}

const FileKind* kind_to_verify(const std::filesystem::path& path, const Words& words) {
  if (path_exists(path / "authority.db")) return &backup_directory;
  const bool has_signature = has_option(words, "--model-signature");
  if (has_signature || path_exists(path / "model.sig")) return &model_directory;
  return kind_of_file(path, true);
}

/// The options, and the second file, that the command of `kind` needs but `words` lack.
std::vector<std::string> missing_arguments(const FileKind& kind, const Words& words,
                                           std::size_t files) {
  std::vector<std::string> out = CLI::detail::split_up(std::string(kind.needs));
  std::erase_if(out, [&](const std::string& need) {
    return need == "FILE" ? files > 1 : has_option(words, need);
  });
  return out;
}

/// Moves the file directly after the command, so that an option with several values cannot take
/// it. A model and its signature imply each other.
Words with_command(Words words, std::size_t file_index, const FileKind& kind, std::size_t files) {
  const std::filesystem::path file = words[file_index];
  Words command = CLI::detail::split_up(std::string(kind.command));
  command.push_back(file);
  if (&kind == &model_directory && !has_option(words, "--model-signature"))
    command.insert(command.end(), {"--model-signature", file / "model.sig"});
  if (kind.command.ends_with("--model-signature") && files == 1)
    command.push_back(file.has_parent_path() ? file.parent_path() : ".");
  words.erase(words.begin() + static_cast<std::ptrdiff_t>(file_index));
  const auto verify = words.begin() + static_cast<std::ptrdiff_t>(command_index(words));
  words.insert(words.erase(verify), command.begin(), command.end());
  return words;
}

Translated why_not_verifiable(const std::string& file) {
  const std::string shown = sanitise(file);
  if (std::error_code none; std::filesystem::file_size(file, none) == 0)
    return verify_phrase::empty_file.format_all(shown);
  const FileKind* const kind = kind_of_file(file, true);
  if (kind == nullptr) return verify_phrase::unknown_kind.format_all(shown);
  return verify_phrase::not_verifiable.format_all(shown, kind->name, kind->advice);
}

}  // namespace

const FileKind* kind_of_file(const std::string& path, bool may_guess) {
  std::error_code none;
  // Reading a pipe would block.
  if (!std::filesystem::is_regular_file(path, none)) return nullptr;
  const std::uintmax_t size_max = may_guess ? evidence::evidence_file_max : 1U << 20U;
  std::string text(std::min(std::filesystem::file_size(path, none), size_max), '\0');
  std::ifstream file(path, std::ios::binary);
  file.read(text.data(), static_cast<std::streamsize>(text.size()));
  text.resize(static_cast<std::size_t>(file.gcount()));
  if (text.empty()) return nullptr;
  for (const std::span<const FileKind> kinds : {optional_file_kinds(), {file_kinds}}) {
    for (const FileKind& kind : kinds) {
      if ((may_guess || !kind.is_guess) && kind.matches(bytes_of(text))) return &kind;
    }
  }
  return nullptr;
}

VerifyCommand resolve_verify(Words words) {
  const std::size_t at = command_index(words);
  if (at == words.size() || words[at] != "verify") return {words};
  const std::vector<std::size_t> files = argument_indexes(words, at + 1);
  if (files.empty() || is_command("verify " + words[files.front()])) return {words};
  for (const std::size_t index : files) {
    if (!path_exists(words[index]))
      return {words, verify_phrase::no_file.format_all(sanitise(words[index]))};
    const FileKind* const kind = kind_to_verify(words[index], words);
    if (kind == nullptr || kind->command.empty()) continue;
    const std::vector<std::string> missing = missing_arguments(*kind, words, files.size());
    if (missing.empty() || has_option(words, "--help") || has_option(words, "-h"))
      return {with_command(words, index, *kind, files.size())};
    const std::string file = sanitise(words[index]);
    if (missing.front() == "FILE")
      return {words, verify_phrase::needs_answers.format_all(file, kind->name)};
    return {words, verify_phrase::needs_options.format_all(
                       file, kind->name, fmt::to_string(fmt::join(missing, ", ")))};
  }
  return {words, why_not_verifiable(words[files.front()])};
}

void define_verify(CLI::App& command, Session& /*session*/) {
  command.require_subcommand(1);
  command.footer(
      "`daymark verify FILE` recognises the file by its content, so you need no subcommand. It "
      "also\n"
      "takes audit records, charters and findings. `daymark verify FILE --help` lists the options\n"
      "for that file.\n"
      "Example: daymark verify usage-2027-03.proof --trust 9f2c…");
}

}  // namespace daymark::cli
