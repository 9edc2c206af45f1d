#include "daymark/dossier/evidence_directory.h"

#include <algorithm>
#include <filesystem>

#include "daymark/base/csv_cell.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/staging_directory.h"
#include "daymark/crypto/ports.h"
#include "daymark/dossier/errors.h"

namespace daymark::dossier {

namespace {

namespace fs = std::filesystem;

constexpr const char* sums_name = "SHA256SUMS";

constexpr const char* copy_extension = ".files";

bool is_skipped(const fs::path& path) {
  std::error_code none;
  const bool is_copy = path.extension() == copy_extension && fs::exists(path / sums_name, none);
  return is_copy || path.filename().string().starts_with('.');
}

bool is_copied(const Exhibit& exhibit) {
  using enum FileKind;
  const bool is_key = exhibit.kind == secret_key || exhibit.kind == public_key;
  return !is_key && exhibit.kind != other && exhibit.size > 0;
}

/// Writes files and collects their checksums.
class EvidenceWriter {
 public:
  explicit EvidenceWriter(fs::path folder) : folder_(std::move(folder)) {}

  Outcome<void> add(const std::string& name, ByteView content) {
    const fs::path target = folder_ / name;
    // Two options can name different files that have the same name.
    const auto earlier = read_file(target.string(), file_size_max);
    if (earlier && name != serials_file && !std::ranges::equal(*earlier, content))
      return refuse(errc::dossier_same_name, name);
    DAYMARK_CHECK(make_folder(target.parent_path().string()));
    DAYMARK_CHECK(write_file(target.string(), content));
    sums_ += to_hex(crypto::sha256(content)) + "  " + name + "\n";
    return {};
  }

  Outcome<void> finish() const { return write_text((folder_ / sums_name).string(), sums_); }

 private:
  fs::path folder_;
  std::string sums_;
};

Outcome<void> copy_evidence(const Dossier& dossier, const DossierPaths& paths,
                            EvidenceWriter& writer) {
  for (const Exhibit& exhibit : dossier.exhibits) {
    if (!is_copied(exhibit)) continue;
    const std::string path = (fs::path(paths.evidence) / exhibit.name).string();
    DAYMARK_TRY(const std::vector<Byte> content, read_file(path, file_size_max));
    if (crypto::sha256(content) != exhibit.sha256) return refuse(errc::file_not_read, path);
    DAYMARK_CHECK(writer.add(exhibit.name, content));
  }
  for (const TrustedKey& key : dossier.trust.keys)
    DAYMARK_CHECK(writer.add(key.file, key.content));
  for (const auto& [option, given] : dossier.files.by_option())
    DAYMARK_CHECK(writer.add(given.file, given.content));
  if (!dossier.named.empty()) {
    std::string list = "serial,model\n";
    for (const auto& [serial, model] : dossier.named)
      list += csv_cell(serial) + "," + csv_cell(model) + "\n";
    DAYMARK_CHECK(writer.add(serials_file, bytes_of(list)));
  }
  if (paths.form.empty()) return {};
  DAYMARK_TRY(const std::vector<Byte> form, read_file(paths.form, form_size_max));
  return writer.add(fs::path(paths.form).filename().string(), form);
}

}  // namespace

Outcome<Folder> open_evidence(const std::string& path) {
  Folder out;
  std::error_code error;
  fs::recursive_directory_iterator files(path, error);
  if (error) return refuse(errc::file_not_opened, path, error.message());
  std::error_code none;
  for (const fs::recursive_directory_iterator end; !error && files != end; files.increment(error)) {
    if (is_skipped(files->path())) {
      files.disable_recursion_pending();
    } else if (files->is_regular_file(none)) {
      out.files.push_back(files->path().lexically_relative(path).string());
    }
  }
  if (error) return refuse(errc::file_not_opened, path, error.message());
  std::ranges::sort(out.files);
  out.read = [path](const std::string& name) {
    return read_file((fs::path(path) / name).string(), file_size_max);
  };
  return out;
}

Outcome<std::string> write_evidence(const Dossier& dossier, const DossierPaths& paths) {
  const fs::path folder = fs::path(paths.page).replace_extension(copy_extension);
  std::error_code error;
  if (fs::exists(folder, error) && !fs::exists(folder / sums_name, error)) {
    return refuse(errc::dossier_foreign_folder, folder.string());
  }
  DAYMARK_TRY(const StagingDirectory staging, StagingDirectory::make(folder.string()));
  EvidenceWriter writer(staging.path());
  DAYMARK_CHECK(copy_evidence(dossier, paths, writer));
  DAYMARK_CHECK(writer.finish());
  fs::remove_all(folder, error);
  fs::rename(staging.path(), folder, error);
  if (error) return refuse(errc::file_not_written, folder.string(), error.message());
  return folder.string();
}

}  // namespace daymark::dossier
