#include "daymark/dossier/request.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "daymark/base/csv_cell.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/crypto/ports.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/manifest.h"
#include "daymark/dossier/page.h"
#include "daymark/dossier/summary.h"
#include "daymark/locate/errors.h"
#include "daymark/report/page.h"

namespace daymark::dossier {
namespace {

/// The copy of the evidence contains the trusted keys, so they are examined even if they came from
/// elsewhere. The result refers to both arguments.
Folder with_trusted_keys(const Folder& folder, const Trust& trust) {
  Folder out{folder.files, [&](const std::string& name) -> Outcome<std::vector<Byte>> {
               const auto key = std::ranges::find(trust.keys, name, &TrustedKey::file);
               if (key != trust.keys.end()) return key->content;
               return folder.read(name);
             }};
  for (const TrustedKey& key : trust.keys)
    out.files.push_back(key.file);
  std::ranges::sort(out.files);
  out.files.erase(std::ranges::unique(out.files).begin(), out.files.end());
  return out;
}

/// True if the cell certainly does not overlap the zone.
bool excludes(const geo::Zone& zone, const geo::Cell& cell) {
  constexpr double reach_min_m = 100;
  if (zone.relation(cell) == geo::Relation::outside) return true;
  if (cell.reach_m < reach_min_m || zone.centre_relation(cell) != geo::Relation::outside)
    return false;
  return std::ranges::all_of(parts_of(cell),
                             [&](const geo::Cell& part) { return excludes(zone, part); });
}

/// Every measurement would contradict a circle that lies inside an excluded country.
Outcome<void> check_not_empty(const DeclaredPlace& place) {
  const auto is_excluded = [&](const geo::Cell& cell) { return excludes(place.zone, cell); };
  if (place.zone.is_intersection() && std::ranges::all_of(geo::face_cells(), is_excluded))
    return refuse(errc::locate_zone_empty, "--not-country");
  return {};
}

/// Passes files on to a sink, and collects their checksums.
class EvidenceWriter {
 public:
  explicit EvidenceWriter(const FileSink& sink) : sink_(sink) {}

  Outcome<void> add(const std::string& name, ByteView content) {
    const Digest digest = crypto::sha256(content);
    const auto [earlier, is_new] = digests_.try_emplace(name, digest);
    if (is_new) return sink_(name, content);
    // Two options can name different files that have the same name.
    if (earlier->second != digest) return refuse(errc::dossier_same_name, name);
    return {};
  }

  Outcome<void> finish() {
    std::string sums;
    for (const auto& [name, digest] : digests_)
      sums += to_hex(digest) + "  " + name + "\n";
    return add(checksums_file, bytes_of(sums));
  }

 private:
  const FileSink& sink_;
  std::map<std::string, Digest> digests_;
};

std::string serials_csv(const std::map<std::string, std::string>& serials) {
  std::string out = "serial,model\n";
  for (const auto& [serial, model] : serials)
    out += csv_cell(serial) + "," + csv_cell(model) + "\n";
  return out;
}

}  // namespace

Outcome<Form> form_of(const Request& request, const ShippedData& data) {
  if (request.own_form) return parse_form(text_of(*request.own_form), request.form);
  return data.built_in_form(request.form);
}

Outcome<Dossier> make_dossier(const Request& request, const Folder& folder,
                              const ShippedData& data) {
  DAYMARK_TRY(Form form, form_of(request, data));
  ExamineOptions options;
  options.as_of = request.as_of;
  options.trust = request.trust;
  options.serials = request.serials;
  options.place_names = data.place_names;
  options.files = request.files;
  if (!request.max_age.empty()) {
    DAYMARK_TRY(options.max_age, about(parse_duration(request.max_age), "--max-age"));
  }
  if (!request.location.empty()) {
    DAYMARK_TRY(options.place, data.parse_location(request.location));
    DAYMARK_CHECK(check_not_empty(*options.place));
  }
  DAYMARK_TRY(Dossier out,
              make_dossier(std::move(form), with_trusted_keys(folder, request.trust), options));
  out.submitter = request.submitter;
  out.recipient = request.recipient;
  return out;
}

std::string page_with_manifest(const Dossier& dossier, const Request& request) {
  return page_of(dossier, PageFrame{request.language, remake_command(dossier, request),
                                    manifest_html(manifest_of(dossier, request))});
}

std::string remake_command(const Dossier& dossier, const Request& request) {
  const std::string form =
      request.own_form && !request.form.ends_with(".json") ? "./" + request.form : request.form;
  std::string out = fmt::format("daymark audit dossier --form {} --evidence . --as-of {}",
                                shell_word(form), to_rfc3339(request.as_of));
  for (const Digest& charter : request.trust.charters)
    out += " --trust " + to_hex(charter);
  for (const ChipId& chip : request.trust.chips)
    out += " --trust " + to_hex(chip.view());
  for (const TrustedKey& key : request.trust.keys)
    out += " --trust " + shell_word(key.file);
  for (const auto& [option, given] : request.files.by_option())
    out += " " + option + " " + shell_word(given.file);
  if (!dossier.place.empty()) out += " --location " + shell_word(dossier.place);
  const std::string serials = request.serials.empty() ? "" : serials_file;
  for (const auto& [option, value] :
       {std::pair("--serials", serials), std::pair("--max-age", request.max_age),
        std::pair("--submitter", request.submitter), std::pair("--recipient", request.recipient)}) {
    if (value.empty()) continue;
    // shell_word would take a leading hyphen for the name of a file.
    out += " " +
           (option + (value.starts_with('-') ? shell_word("=" + value) : " " + shell_word(value)));
  }
  return out +
         fmt::format(" --lang {} --out ../again.html", report::language_tag(request.language));
}

Outcome<void> copy_evidence(const Dossier& dossier, const Request& request, const Folder& folder,
                            const FileSink& sink) {
  EvidenceWriter writer(sink);
  const Folder all = with_trusted_keys(folder, request.trust);
  for (const Exhibit& exhibit : dossier.exhibits) {
    if (!is_sent(exhibit)) continue;
    DAYMARK_TRY(const std::vector<Byte> content, all.read(exhibit.name));
    if (crypto::sha256(content) != exhibit.sha256) return refuse(errc::file_not_read, exhibit.name);
    DAYMARK_CHECK(writer.add(exhibit.name, content));
  }
  for (const TrustedKey& key : request.trust.keys)
    DAYMARK_CHECK(writer.add(key.file, key.content));
  for (const auto& [option, given] : request.files.by_option())
    DAYMARK_CHECK(writer.add(given.file, given.content));
  if (!request.serials.empty())
    DAYMARK_CHECK(writer.add(serials_file, bytes_of(serials_csv(request.serials))));
  if (request.own_form) DAYMARK_CHECK(writer.add(request.form, *request.own_form));
  return writer.finish();
}

namespace {

std::string_view base_name_of(std::string_view path) {
  return path.substr(path.rfind('/') + 1);
}

/// Finds the files of a manifest among those that were received, and notes the rest in `check`.
class ReceivedFiles {
 public:
  ReceivedFiles(const Folder& folder, PageCheck& check) : folder_(folder), check_(check) {
    for (const std::string& name : folder.files) {
      const auto content = folder.read(name);
      digests_[name] = content ? crypto::sha256(*content) : Digest{};
      if (content) names_.try_emplace(digests_[name], name);
    }
  }

  void expect(const FileDigest& file) {
    if (!expected_.try_emplace(file.name, file.sha256).second) return;
    if (names_.contains(file.sha256)) return;
    // The files usually arrive in a directory beside the page.
    const auto namesake = std::ranges::find_if(digests_, [&](const auto& received) {
      return received.first == file.name || received.first.ends_with("/" + file.name);
    });
    const bool is_changed = namesake != digests_.end();
    (is_changed ? check_.changed : check_.missing).push_back(file.name);
    if (is_changed) changed_.insert(namesake->first);
  }

  /// `name` is the manifest's name of a file that was passed to expect().
  [[nodiscard]] Outcome<std::vector<Byte>> read(const std::string& name) const {
    const auto digest = expected_.find(name);
    const auto found = digest == expected_.end() ? names_.end() : names_.find(digest->second);
    if (found == names_.end()) return refuse(errc::file_not_opened, name);
    return folder_.read(found->second);
  }

  TrustedKey take(const FileDigest& file) {
    expect(file);
    return {file.name, read(file.name).value_or(std::vector<Byte>())};
  }

  void note_unused(const Digest& page) {
    std::set<Digest> used{page};
    for (const auto& [name, digest] : expected_)
      used.insert(digest);
    for (const auto& [name, digest] : digests_) {
      const std::string_view base = base_name_of(name);
      const bool is_added = base == serials_file || base == checksums_file;
      if (!is_added && !used.contains(digest) && !changed_.contains(name))
        check_.unused.push_back(name);
    }
  }

 private:
  const Folder& folder_;
  PageCheck& check_;
  std::map<std::string, Digest> digests_;   ///< Of the received files.
  std::map<Digest, std::string> names_;     ///< Of the received files.
  std::map<std::string, Digest> expected_;  ///< By the name in the manifest.
  std::set<std::string> changed_;           ///< By the received name.
};

Request request_of(const Manifest& manifest, ReceivedFiles& files) {
  Request out = manifest.options;
  if (manifest.own_form) out.own_form = files.take({out.form, *manifest.own_form}).content;
  for (const FileDigest& key : manifest.keys)
    out.trust.keys.push_back(files.take(key));
  if (manifest.simulation_root) out.files.simulation_root = files.take(*manifest.simulation_root);
  if (manifest.ascend_root) out.files.ascend_root = files.take(*manifest.ascend_root);
  if (manifest.allow) out.files.allow = files.take(*manifest.allow);
  return out;
}

}  // namespace

Outcome<PageCheck> verify_page(std::string_view page, const Folder& folder,
                               const ShippedData& data) {
  DAYMARK_TRY(const Manifest manifest, read_manifest(page));
  PageCheck out;
  ReceivedFiles files(folder, out);
  out.request = request_of(manifest, files);
  Folder evidence{{}, [&](const std::string& name) { return files.read(name); }};
  for (const FileDigest& file : manifest.evidence) {
    files.expect(file);
    evidence.files.push_back(file.name);
  }
  files.note_unused(crypto::sha256(bytes_of(page)));
  if (!out.missing.empty() || !out.changed.empty()) return out;
  DAYMARK_TRY(out.dossier, make_dossier(out.request, evidence, data));
  out.page = page_with_manifest(*out.dossier, out.request);
  out.is_same = out.page == page;
  return out;
}

}  // namespace daymark::dossier
