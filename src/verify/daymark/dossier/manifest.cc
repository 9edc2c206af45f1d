#include "daymark/dossier/manifest.h"

#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/crypto/ports.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/fields_internal.h"
#include "daymark/dossier/summary.h"
#include "daymark/report/page.h"

namespace daymark::dossier {

namespace {

using ManifestJson = nlohmann::ordered_json;

constexpr std::string_view manifest_format = "daymark dossier v1";
constexpr std::string_view manifest_start = "<template id=\"daymark-dossier\">";
constexpr std::string_view manifest_end = "</template>";
constexpr std::size_t manifest_serials_max = 1'000'000;

FileDigest digest_of_file(const TrustedKey& file) {
  return {file.file, crypto::sha256(file.content)};
}

/// A JSON string cannot hold a name in another encoding, such as GBK.
ManifestJson bytes_json(const std::string& text) {
  if (is_valid_utf8(text)) return text;
  return {{"hex", to_hex(bytes_of(text))}};
}

ManifestJson file_json(const FileDigest& file) {
  return {{"name", bytes_json(file.name)}, {"sha256", to_hex(file.sha256)}};
}

template <class Items, class Print>
ManifestJson list_json(const Items& items, const Print& print) {
  ManifestJson out = ManifestJson::array();
  for (const auto& item : items)
    out.push_back(print(item));
  return out;
}

ManifestJson manifest_json(const Manifest& manifest) {
  const Request& options = manifest.options;
  const auto serial = [](const auto& one) {
    return ManifestJson::array({bytes_json(one.first), bytes_json(one.second)});
  };
  ManifestJson out{
      {"format", manifest_format},
      {"form", bytes_json(options.form)},
      {"as_of", to_rfc3339(options.as_of)},
      {"max_age", bytes_json(options.max_age)},
      {"location", bytes_json(options.location)},
      {"submitter", bytes_json(options.submitter)},
      {"recipient", bytes_json(options.recipient)},
      {"language", report::language_tag(options.language)},
      {"charters", list_json(options.trust.charters, [](const Digest& id) { return to_hex(id); })},
      {"chips", list_json(options.trust.chips, [](const ChipId& id) { return to_hex(id.view()); })},
      {"keys", list_json(manifest.keys, file_json)},
      {"serials", list_json(options.serials, serial)},
      {"evidence", list_json(manifest.evidence, file_json)}};
  if (manifest.own_form) out["form_sha256"] = to_hex(*manifest.own_form);
  if (manifest.simulation_root) out["simulation_root"] = file_json(*manifest.simulation_root);
  if (manifest.ascend_root) out["ascend_root"] = file_json(*manifest.ascend_root);
  if (manifest.allow) out["allow"] = file_json(*manifest.allow);
  return out;
}

Outcome<std::string> read_bytes(const JsonNode& node) {
  if (!node.is_object()) return node.text();
  DAYMARK_TRY(const JsonNode field, node.at("hex"));
  DAYMARK_TRY(const std::string hex, field.text());
  const auto bytes = from_hex(hex);
  if (!bytes) return field.must_be("hexadecimal");
  return std::string(text_of(*bytes));
}

Outcome<std::string> bytes_field(const JsonNode& node, std::string_view name) {
  DAYMARK_TRY(const JsonNode field, node.at(name));
  return read_bytes(field);
}

Outcome<FileDigest> read_file_digest(const JsonNode& node) {
  FileDigest out;
  DAYMARK_TRY(out.name, bytes_field(node, "name"));
  DAYMARK_TRY(const JsonNode digest, node.at("sha256"));
  DAYMARK_TRY(out.sha256, digest.bytes<sizeof(Digest)>());
  return out;
}

Outcome<std::optional<FileDigest>> optional_file(const JsonNode& node, std::string_view name) {
  const std::optional<JsonNode> field = node.find(name);
  if (!field) return std::nullopt;
  return read_file_digest(*field);
}

Outcome<std::vector<JsonNode>> list_field(const JsonNode& node, std::string_view name,
                                          std::size_t most = files_max) {
  DAYMARK_TRY(const JsonNode field, node.at(name));
  return field.items(most);
}

Outcome<std::vector<FileDigest>> file_list(const JsonNode& node, std::string_view name) {
  DAYMARK_TRY(const std::vector<JsonNode> items, list_field(node, name));
  std::vector<FileDigest> out;
  for (const JsonNode& item : items) {
    DAYMARK_TRY(out.emplace_back(), read_file_digest(item));
  }
  return out;
}

Outcome<void> read_trusted_ids(const JsonNode& node, Trust& out) {
  DAYMARK_TRY(const std::vector<JsonNode> charters, list_field(node, "charters"));
  for (const JsonNode& item : charters) {
    DAYMARK_TRY(out.charters.emplace_back(), item.bytes<sizeof(Digest)>());
  }
  DAYMARK_TRY(const std::vector<JsonNode> chips, list_field(node, "chips"));
  for (const JsonNode& item : chips) {
    DAYMARK_TRY(const auto id, item.bytes<ChipId::size>());
    out.chips.push_back({id});
  }
  return {};
}

Outcome<void> read_serials(const JsonNode& node, Request& out) {
  DAYMARK_TRY(const std::vector<JsonNode> items, list_field(node, "serials", manifest_serials_max));
  for (const JsonNode& item : items) {
    DAYMARK_TRY(const std::vector<JsonNode> pair, item.items(2, 2));
    DAYMARK_TRY(const std::string serial, read_bytes(pair[0]));
    DAYMARK_TRY(out.serials[serial], read_bytes(pair[1]));
  }
  return {};
}

Outcome<Request> read_options(const JsonNode& node) {
  Request out;
  DAYMARK_TRY(out.form, bytes_field(node, "form"));
  // The name of a built-in form becomes part of a path.
  if (out.form.contains('/')) return node.error("\"form\" must not contain a directory");
  DAYMARK_TRY(const std::string as_of, bytes_field(node, "as_of"));
  const auto time = from_rfc3339(as_of);
  if (!time || to_rfc3339(*time) != as_of) return node.error("\"as_of\" must be a time in UTC");
  out.as_of = *time;
  DAYMARK_TRY(out.max_age, bytes_field(node, "max_age"));
  DAYMARK_TRY(out.location, bytes_field(node, "location"));
  DAYMARK_TRY(out.submitter, bytes_field(node, "submitter"));
  DAYMARK_TRY(out.recipient, bytes_field(node, "recipient"));
  DAYMARK_TRY(const JsonNode language, node.at("language"));
  DAYMARK_TRY(const std::size_t index, language.word(internal::language_tags));
  out.language = static_cast<Language>(index);
  DAYMARK_CHECK(read_trusted_ids(node, out.trust));
  DAYMARK_CHECK(read_serials(node, out));
  return out;
}

}  // namespace

Manifest manifest_of(const Dossier& dossier, const Request& request) {
  Manifest out;
  out.options = request;
  out.options.own_form.reset();
  out.options.trust.keys.clear();
  out.options.files = {};
  // This spelling includes the date of each group of countries.
  out.options.location = dossier.place;
  if (request.own_form) out.own_form = crypto::sha256(*request.own_form);
  for (const TrustedKey& key : request.trust.keys)
    out.keys.push_back(digest_of_file(key));
  out.simulation_root = request.files.simulation_root.transform(digest_of_file);
  out.ascend_root = request.files.ascend_root.transform(digest_of_file);
  out.allow = request.files.allow.transform(digest_of_file);
  for (const Exhibit& exhibit : dossier.exhibits)
    if (is_sent(exhibit)) out.evidence.push_back({exhibit.name, exhibit.sha256});
  return out;
}

std::string manifest_html(const Manifest& manifest) {
  std::string out(manifest_start);
  for (const char c : print_json(manifest_json(manifest))) {
    // These occur only inside strings, where an escape keeps them from being read as markup.
    if (c == '<' || c == '>' || c == '&') {
      out += fmt::format("\\u{:04x}", static_cast<unsigned>(c));
    } else {
      out += c;
    }
  }
  return out.append(manifest_end);
}

Outcome<Manifest> read_manifest(std::string_view page) {
  const std::size_t start = page.find(manifest_start);
  if (start == std::string_view::npos) return refuse(errc::dossier_no_manifest, "");
  const std::string_view rest =
      page.substr(start + manifest_start.size(), manifest_size_max + manifest_end.size());
  const std::size_t end = rest.find(manifest_end);
  if (end == std::string_view::npos) return refuse(errc::dossier_manifest, "");
  DAYMARK_TRY(const JsonDocument document,
              internal::parse_document(rest.substr(0, end), {"", errc::dossier_manifest}));
  const JsonNode node = document.root();
  DAYMARK_CHECK(internal::check_format(node, manifest_format));
  Manifest out;
  DAYMARK_TRY(out.options, read_options(node));
  if (const std::optional<JsonNode> digest = node.find("form_sha256")) {
    DAYMARK_TRY(out.own_form, digest->bytes<sizeof(Digest)>());
  }
  DAYMARK_TRY(out.keys, file_list(node, "keys"));
  DAYMARK_TRY(out.simulation_root, optional_file(node, "simulation_root"));
  DAYMARK_TRY(out.ascend_root, optional_file(node, "ascend_root"));
  DAYMARK_TRY(out.allow, optional_file(node, "allow"));
  DAYMARK_TRY(out.evidence, file_list(node, "evidence"));
  return out;
}

}  // namespace daymark::dossier
