#include "daymark/dossier/inputs.h"

#include <algorithm>
#include <filesystem>
#include <ranges>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/text.h"
#include "daymark/crypto/key_file.h"
#include "daymark/dossier/errors.h"
#include "daymark/evidence/pki/pem.h"
#include "daymark/evidence/question.h"
#include "daymark/evidence/tokens/cose_key.h"
#include "daymark/evidence/tpm/tpm_key.h"
#include "daymark/geo/borders.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/locate/errors.h"

namespace daymark::dossier {

namespace {

namespace fs = std::filesystem;

Outcome<Form> form_at(const std::string& path) {
  DAYMARK_TRY(const std::string text, read_text(path, form_size_max));
  return parse_form(text, path);
}

std::vector<std::string> names_in(std::string_view text) {
  std::vector<std::string> out;
  for (const auto name : std::views::split(text, ','))
    out.emplace_back(name.begin(), name.end());
  return out;
}

/// `text` lists the countries that the GPUs are in, or with `is_excluded` those that they are not
/// in.
Outcome<DeclaredPlace> countries_named(std::string_view text, bool is_excluded,
                                       const std::string& borders_file) {
  DAYMARK_TRY(const geo::Borders borders, geo::load_borders(borders_file));
  const Outcome<geo::Country> area = borders.area(names_in(text));
  if (!area) {
    const Failure& why = area.error();
    return refuse(
        errc::dossier_place, is_excluded ? "--not-country" : "--location",
        why.detail.empty() ? why.subject : why.subject + "; the groups are " + why.detail);
  }
  std::string full = area->code();
  std::ranges::replace(full, '+', ',');
  if (is_excluded) return DeclaredPlace{geo::Zone::not_in(*area), "not in " + full};
  return DeclaredPlace{geo::Zone::in(*area), full};
}

/// Returns the name that a file has in the evidence directory, or will have in the copy of it.
Outcome<std::string> name_in_evidence(const std::string& option, const std::string& path,
                                      const std::string& evidence) {
  const fs::path inside = fs::absolute(path).lexically_relative(fs::absolute(evidence));
  if (!inside.empty() && *inside.begin() != ".." && path_exists(evidence / inside)) {
    return inside.string();
  }
  std::string name = fs::path(path).filename().string();
  if (path_exists(fs::path(evidence) / name)) {
    return refuse(
        errc::usage_wrong, option,
        fmt::format("The evidence directory already contains a file named {}. Rename one of them.",
                    name));
  }
  return name;
}

/// True for a name such as "h20-buyers", and false for a path.
bool is_built_in_form(const std::string& name) {
  return !name.contains('/') && !name.ends_with(".json");
}

bool has_secret(ByteView content) {
  return recognise(content) == FileKind::secret_key ||
         text_of(content).contains("PRIVATE KEY-----");
}

/// Trusted files are copied for the recipient, so any other file must be refused.
bool is_public_key(ByteView content) {
  const std::string_view text = text_of(content);
  return !has_secret(content) &&
         (crypto::parse_public_keys(text) || evidence::TpmKey::parse(content) ||
          evidence::VerifyingKey::from_text(text) || evidence::parse_pem_authorities(text));
}

}  // namespace

Outcome<Form> load_form(const std::string& name, const std::string& directory) {
  if (!is_built_in_form(name)) return form_at(name);
  const std::string path = directory + "/" + name + ".json";
  if (!path_exists(path)) return refuse(errc::dossier_form_unknown, name);
  return form_at(path);
}

Outcome<std::vector<Form>> load_forms(const std::string& directory) {
  std::vector<std::string> files;
  std::error_code error;
  for (const fs::directory_entry& entry : fs::directory_iterator(directory, error))
    if (entry.path().extension() == ".json") files.push_back(entry.path().string());
  std::ranges::sort(files);
  std::vector<Form> out;
  for (const std::string& file : files) {
    DAYMARK_TRY(out.emplace_back(), form_at(file));
  }
  return out;
}

Outcome<DeclaredPlace> parse_location(std::string text, const std::string& borders_file) {
  std::erase(text, ' ');
  constexpr std::string_view negation = "notin";
  if (const std::size_t at = ascii_lower(text).find(negation); at != std::string::npos) {
    DAYMARK_TRY(DeclaredPlace outside,
                countries_named(text.substr(at + negation.size()), true, borders_file));
    const std::string first(trim_right(text.substr(0, at), ";,"));
    if (first.empty()) return outside;
    DAYMARK_TRY(const DeclaredPlace inside, parse_location(first, borders_file));
    DAYMARK_TRY(const geo::Borders borders, geo::load_borders(borders_file));
    if (borders.covers(names_in(text.substr(at + negation.size())), names_in(first)))
      return refuse(errc::locate_zone_empty, "--not-country");
    return DeclaredPlace{geo::Zone::all_of({inside.zone, outside.zone}),
                         inside.text + "; " + outside.text};
  }
  const std::size_t comma = text.rfind(',');
  if (comma == std::string::npos || text.find_first_of("+-.0123456789") != 0)
    return countries_named(text, false, borders_file);
  const auto centre = geo::LatLon::parse(text.substr(0, comma));
  const char* const number = text.c_str() + comma + 1;
  char* end = nullptr;
  const double km = std::strtod(number, &end);
  const bool is_number = end != number && *end == '\0';
  const auto zone = centre && is_number ? geo::Zone::within(*centre, {km * 1000})
                                        : Result<geo::Zone>(fail(errc::dossier_place));
  if (!zone) return refuse(errc::dossier_place, "--location", text);
  return DeclaredPlace{*zone, text};
}

Outcome<void> add_trust(const std::string& text, const std::string& evidence, Trust& out) {
  // A fingerprint or nonce may be written in any way that --nonce accepts, or be in a file.
  const auto add_digest = [&](std::string_view written) {
    const auto value = evidence::Challenge::from_text(written);
    if (!value || value->bytes().size() != sizeof(Digest)) return false;
    out.charters.push_back(array_of<sizeof(Digest)>(value->bytes()));
    return true;
  };
  if (add_digest(text)) return {};
  if (const auto chip = from_hex_fixed<ChipId::size>(text)) {
    out.chips.push_back({*chip});
  } else {
    constexpr std::size_t key_most = 64UL << 10;
    auto content = read_file(text, key_most);
    if (!content) return refuse(errc::dossier_trust, "--trust", text);
    if (add_digest(text_of(*content))) return {};
    if (!is_public_key(*content)) return refuse(errc::dossier_trust, "--trust", text);
    DAYMARK_TRY(std::string name, name_in_evidence("--trust", text, evidence));
    out.keys.push_back({std::move(name), *std::move(content)});
  }
  return {};
}

Outcome<std::optional<TrustedKey>> read_option_file(const std::string& option,
                                                    const std::string& path,
                                                    const std::string& evidence) {
  constexpr std::size_t size_max = 1UL << 20;
  if (path.empty()) return std::nullopt;
  TrustedKey out;
  DAYMARK_TRY(out.content, read_file(path, size_max));
  if (has_secret(out.content)) return refuse(errc::dossier_secret, option, path);
  DAYMARK_TRY(out.file, name_in_evidence(option, path, evidence));
  return out;
}

Outcome<std::map<std::string, std::string>> serials_of(const stocktake::InventoryList& list,
                                                       const std::string& path) {
  if (list.servers > 0) return refuse(errc::dossier_servers, path);
  if (!list.without.empty()) {
    return refuse(errc::shipping_serial, path,
                  fmt::format("line {} names no serial", list.without.front()));
  }
  std::map<std::string, std::string> out;
  for (const stocktake::ExpectedAccelerator& one : list.accelerators)
    out.emplace(one.serial, one.model);
  return out;
}

Outcome<void> choose_form(const std::string& name, Request& out) {
  out.form = fs::path(name).filename().string();
  if (is_built_in_form(name)) return {};
  DAYMARK_TRY(out.own_form, read_file(name, form_size_max));
  return {};
}

ShippedData shipped_data_in(const std::string& data,
                            std::shared_ptr<const geo::PlaceNames> place_names) {
  const auto built_in_form = [data](const std::string& name) -> Outcome<Form> {
    if (!is_built_in_form(name)) return refuse(errc::dossier_form_unknown, name);
    return load_form(name, data + "/dossier");
  };
  const auto location = [data](const std::string& text) {
    return parse_location(text, data + "/borders/countries.txt");
  };
  return {built_in_form, location, std::move(place_names)};
}

}  // namespace daymark::dossier
