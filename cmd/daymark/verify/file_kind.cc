#include "verify/file_kind.h"

#include <filesystem>
#include <fstream>

#include <nlohmann/json.hpp>

#include "daymark/base/text.h"
#include "daymark/bundle/format.h"
#include "daymark/crypto/key_file.h"
#include "daymark/evidence/evidence_file.h"
#include "daymark/order/charter.h"
#include "daymark/order/order_file.h"
#include "daymark/usage/billing/proof_format.h"

namespace daymark::cli {

namespace {

constexpr std::size_t looked_at = std::size_t{1} << 20U;

/// A kind that is recognised by the first bytes of a text file.
struct Beginning {
  std::string_view text;
  FileKind kind;
};

/// A kind that is recognised by a field of a JSON object.
struct Member {
  const char* name;
  FileKind kind;
};

const std::vector<Beginning>& beginnings() {
  static const FileKind opening{"a decryption key", "it can't be used for signing", {}};
  static const FileKind credential{"a credential", "use it with --credential", {}};
  static const FileKind proof{"a log inclusion proof", "see daymark verify log-proof", {}};
  static const FileKind chain{"a certificate chain", "use it with --chain", {}};
  static const FileKind statement{
      "the proof of a usage statement", "see daymark verify usage", {"usage", "check"}};
  static const std::vector<Beginning> all{{billing::proof_magic, statement},
                                          {"daymark-opening-key", opening},
                                          {"daymark-credential-", credential},
                                          {"c2sp.org/tlog-proof", proof},
                                          {"-----BEGIN CERTIFICATE", chain}};
  return all;
}

const std::vector<Member>& members() {
  static const FileKind charter{
      "the source of a charter", "create the charter from it with daymark charter new", {}, true};
  static const FileKind terms{
      "a licence terms file", "use it with daymark order draft license", {}, true};
  static const FileKind rules{
      "a signer's rules file", "use it with daymark service signer", {}, true};
  static const std::vector<Member> all{
      {"parties", charter}, {"validity_s", terms}, {"validity", rules}};
  return all;
}

/// The key must parse completely, so that a damaged key is not reported as the wrong kind.
const FileKind* kind_of_key(std::string_view text) {
  static const FileKind open{"a public key", "the secret one is the file that ends in .key", {}};
  static const FileKind secret{"a secret key", "the public one is the file that ends in .pub", {}};
  if (crypto::parse_public_keys(text)) return &open;
  return crypto::parse_key_pair(text) ? &secret : nullptr;
}

const FileKind* kind_of_json(std::string_view text) {
  const nlohmann::json document = nlohmann::json::parse(text, nullptr, false);
  if (!document.is_object()) return nullptr;
  for (const Member& member : members()) {
    if (document.contains(member.name)) return &member.kind;
  }
  return nullptr;
}

const FileKind* kind_of_binary(ByteView content) {
  static const FileKind bundle{"a bundle", "see daymark verify bundle", {"verify", "bundle"}};
  static const FileKind charter{"a charter", "", {"charter", "check"}};
  static const FileKind order{"an order", "see daymark order show", {"order", "show"}};
  if (const FileKind* const kind = kind_of_optional_file(content)) return kind;
  if (bundle::parse_bundle(content)) return &bundle;
  if (order::parse_charter(content)) return &charter;
  if (order::parse_order_file(content)) return &order;
  return nullptr;
}

}  // namespace

const FileKind* kind_of_file(const std::string& path) {
  std::error_code none;
  // Reading a pipe would block.
  if (!std::filesystem::is_regular_file(path, none)) return nullptr;
  std::ifstream file(path, std::ios::binary);
  std::string text(looked_at, '\0');
  file.read(text.data(), static_cast<std::streamsize>(text.size()));
  text.resize(static_cast<std::size_t>(file.gcount()));
  if (text.empty()) return nullptr;
  if (const FileKind* const key = kind_of_key(text)) return key;
  for (const Beginning& one : beginnings()) {
    if (text.starts_with(one.text)) return &one.kind;
  }
  if (text.find_first_not_of(" \t\r\n") != std::string::npos &&
      text[text.find_first_not_of(" \t\r\n")] == '{') {
    return kind_of_json(text);
  }
  if (const FileKind* const found = kind_of_binary(bytes_of(text))) return found;
  static const FileKind evidence{
      "device evidence", "see daymark verify evidence", {"evidence", "verify"}};
  // The parser accepts any JSON array, and refuses its items one by one.
  const bool is_other_array = trim(text).starts_with('[') && !text.contains("\"evidence\"") &&
                              !text.contains("\"certificate\"");
  return !is_other_array && evidence::parse_evidence_file(bytes_of(text)) ? &evidence : nullptr;
}

Words resolve_verify(Words words) {
  const std::size_t at = command_index(words);
  if (at + 1 >= words.size() || words[at] != "verify") return words;
  const std::string& file = words[at + 1];
  if (file.starts_with('-') || is_command("verify " + file)) return words;
  const FileKind* const kind = kind_of_file(file);
  if (kind == nullptr || kind->verify_command.empty()) return words;
  const auto verify = words.begin() + static_cast<std::ptrdiff_t>(at);
  words.insert(words.erase(verify), kind->verify_command.begin(), kind->verify_command.end());
  return words;
}

}  // namespace daymark::cli
