#include "daymark/workbook/workbook.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <filesystem>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <zip.h>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/base/text.h"
#include "daymark/workbook/errors.h"
#include "daymark/workbook/sheet_internal.h"
#include "daymark/workbook/sheets.h"
#include "daymark/workbook/xml_walk_internal.h"

namespace daymark::workbook {

namespace {

/// A relationship from one part to another.
struct Relation {
  std::string id;
  std::string kind;  ///< the last word of its type: "worksheet", "styles"
  std::string part;  ///< A normalised name in the archive.
};

/// The XML parts in a workbook's ZIP archive (ECMA-376 part 2). The file must outlive it. Not
/// thread-safe.
class Package {
 public:
  /// Errors: errc::workbook_form.
  [[nodiscard]] static Result<Package> open(ByteView file);

  [[nodiscard]] bool has(const std::string& part) const;

  /// Unpacks and parses one part. All parts together may have `unpacked_max` bytes. Errors:
  /// errc::workbook_form, errc::workbook_size, errc::workbook_locked.
  [[nodiscard]] Result<void> read(const std::string& part, XmlEvents& events);

  /// Returns the relationships of a part, or of the package if `part` is empty. Errors: those of
  /// read.
  [[nodiscard]] Result<std::vector<Relation>> relations_of(const std::string& part);

 private:
  struct Closed {
    void operator()(zip_t* archive) const { zip_discard(archive); }
  };

  explicit Package(zip_t* archive);

  std::unique_ptr<zip_t, Closed> archive_;
  std::map<std::string, zip_uint64_t> indexes_;  ///< By normalised name.
  std::uint64_t unpacked_ = 0;
};

constexpr std::size_t piece_size = std::size_t{1} << 16U;

struct PartClosed {
  void operator()(zip_file_t* part) const { zip_fclose(part); }
};

using OpenPart = std::unique_ptr<zip_file_t, PartClosed>;

/// Returns the path up to and including the last slash.
std::string directory_of(const std::string& part) {
  return part.substr(0, part.rfind('/') + 1);
}

/// Returns the name of a part in lower case, with slashes, and without "." and "..". `name` is
/// relative to `directory` unless it begins with a slash. Some exporters write backslashes.
std::string normalised_part(const std::string& directory, std::string_view name) {
  std::string path = ascii_lower(name);
  std::ranges::replace(path, '\\', '/');
  if (!path.starts_with('/')) path.insert(0, "/" + directory);
  return std::filesystem::path(path).lexically_normal().relative_path().string();
}

class RelationReader final : public XmlEvents {
 public:
  explicit RelationReader(std::string directory) : directory_(std::move(directory)) {}

  void begin(std::string_view name, const Attributes& attributes) override {
    if (name != "Relationship" || attributes.get("TargetMode") == "External") return;
    const std::string_view type = attributes.get("Type");
    found.push_back({std::string(attributes.get("Id")),
                     std::string(type.substr(type.rfind('/') + 1)),
                     normalised_part(directory_, attributes.get("Target"))});
  }

  std::vector<Relation> found;

 private:
  std::string directory_;
};

Package::Package(zip_t* archive) : archive_(archive) {
  const zip_int64_t count = zip_get_num_entries(archive, 0);
  for (zip_uint64_t index = 0; std::cmp_less(index, count); ++index) {
    const char* const name = zip_get_name(archive, index, 0);
    if (name != nullptr) indexes_.emplace(normalised_part("", name), index);
  }
}

Result<Package> Package::open(ByteView file) {
  zip_source_t* const source = zip_source_buffer_create(file.data(), file.size(), 0, nullptr);
  if (source == nullptr) return fail(errc::workbook_form);
  zip_t* const archive = zip_open_from_source(source, ZIP_RDONLY, nullptr);
  if (archive != nullptr) return Package(archive);
  zip_source_free(source);
  return fail(errc::workbook_form);
}

bool Package::has(const std::string& part) const {
  return indexes_.contains(part);
}

Result<void> Package::read(const std::string& part, XmlEvents& events) {
  const auto found = indexes_.find(part);
  if (found == indexes_.end()) return fail(errc::workbook_form);
  const zip_uint64_t index = found->second;
  zip_stat_t about{};
  if (zip_stat_index(archive_.get(), index, 0, &about) != 0) return fail(errc::workbook_form);
  if (about.encryption_method != ZIP_EM_NONE) return fail(errc::workbook_locked);
  // The declared size is untrusted, and only serves to fail early.
  if (about.size > unpacked_max) return fail(errc::workbook_size);
  const OpenPart open(zip_fopen_index(archive_.get(), index, 0));
  if (!open) return fail(errc::workbook_form);
  XmlWalk walk(events);
  std::array<char, piece_size> piece{};
  while (true) {
    const zip_int64_t size = zip_fread(open.get(), piece.data(), piece.size());
    if (size < 0) return fail(errc::workbook_form);
    if (size == 0) return walk.finish();
    unpacked_ += static_cast<std::uint64_t>(size);
    if (unpacked_ > unpacked_max) return fail(errc::workbook_size);
    DAYMARK_CHECK(walk.take({piece.data(), static_cast<std::size_t>(size)}));
  }
}

Result<std::vector<Relation>> Package::relations_of(const std::string& part) {
  const std::string directory = directory_of(part);
  const std::string file = directory + "_rels/" + part.substr(directory.size()) + ".rels";
  if (!has(file)) return std::vector<Relation>();
  RelationReader reader(directory);
  DAYMARK_CHECK(read(file, reader));
  return std::move(reader.found);
}

constexpr std::array<Byte, 4> zip_begins{'P', 'K', 3, 4};
/// A compound file is a workbook from before 2007, or a newer one that is locked with a password.
constexpr std::array<Byte, 8> compound_begins{0xD0, 0xCF, 0x11, 0xE0, 0xA1, 0xB1, 0x1A, 0xE1};

template <std::size_t Size>
bool begins_with(ByteView file, const std::array<Byte, Size>& begin) {
  return file.size() >= Size && equal(file.first(Size), begin);
}

/// Compound files name their parts in UTF-16.
bool names_encrypted_package(ByteView file) {
  std::string name;
  for (const char c : std::string_view("EncryptedPackage"))
    (name += c) += '\0';
  return text_of(file).contains(name);
}

struct SheetEntry {
  std::string name;
  std::string relation;
  bool is_hidden = false;
};

/// libxml2 leaves an ampersand in an attribute as a character reference.
std::string with_ampersands(std::string_view attribute) {
  constexpr std::string_view reference = "&#38;";
  std::string out;
  while (!attribute.empty()) {
    out += attribute.front();
    attribute.remove_prefix(attribute.starts_with(reference) ? reference.size() : 1);
  }
  return out;
}

/// Reads xl/workbook.xml.
class WorkbookReader final : public XmlEvents {
 public:
  void begin(std::string_view name, const Attributes& attributes) override {
    const auto is_set = [&](std::string_view flag) {
      return attributes.get(flag) == "1" || attributes.get(flag) == "true";
    };
    // Excel adds a second workbookPr, without this attribute, in an extension.
    if (name == "workbookPr" && is_set("date1904")) from_1904 = true;
    if (name == "calcPr") needs_calculation = is_set("fullCalcOnLoad");
    if (name != "sheet") return;
    sheets.push_back({with_ampersands(attributes.get("name")), std::string(attributes.get("id")),
                      attributes.get("state").contains("idden")});
  }

  std::vector<SheetEntry> sheets;
  bool from_1904 = false;
  bool needs_calculation = false;
};

/// What a workbook holds, and where.
struct Outline {
  std::vector<SheetEntry> sheets;
  std::vector<Relation> relations;
  bool from_1904 = false;
  bool needs_calculation = false;
};

Result<Package> open_package(ByteView file) {
  if (begins_with(file, compound_begins)) {
    return fail(names_encrypted_package(file) ? errc::workbook_locked : errc::workbook_old);
  }
  return Package::open(file);
}

Result<Outline> read_outline(Package& package) {
  DAYMARK_TRY(const std::vector<Relation> roots, package.relations_of(""));
  const auto root = std::ranges::find(roots, "officeDocument", &Relation::kind);
  // Archives of other programs have no root part, and that of .xlsb is not XML.
  const bool is_other_format = root == roots.end() || root->part.ends_with(".bin");
  if (is_other_format) return fail(errc::workbook_foreign);
  WorkbookReader reader;
  DAYMARK_CHECK(package.read(root->part, reader));
  if (reader.sheets.empty()) return fail(errc::workbook_foreign);
  DAYMARK_TRY(std::vector<Relation> relations, package.relations_of(root->part));
  return Outline{std::move(reader.sheets), std::move(relations), reader.from_1904,
                 reader.needs_calculation};
}

Result<void> read_shared_parts(Package& package, const Outline& outline, SharedParts& out) {
  out.from_1904 = outline.from_1904;
  out.needs_calculation = outline.needs_calculation;
  for (const Relation& one : outline.relations) {
    if (one.kind == "sharedStrings") DAYMARK_CHECK(package.read(one.part, out.shared));
    if (one.kind == "styles") DAYMARK_CHECK(package.read(one.part, out.styles));
  }
  return ok();
}

struct SheetPart {
  SheetEntry entry;
  std::string part;
};

/// Returns the worksheets, or only the one with the name `only`. Charts are left out.
Result<std::vector<SheetPart>> parts_to_read(const Outline& outline, std::string_view only) {
  const auto is_wanted = [&](const SheetEntry& one) { return only.empty() || one.name == only; };
  if (std::ranges::none_of(outline.sheets, is_wanted)) return fail(errc::workbook_sheet);
  std::map<std::string_view, const Relation*> relations;
  for (const Relation& one : outline.relations)
    relations.emplace(one.id, &one);
  std::vector<SheetPart> out;
  for (const SheetEntry& one : outline.sheets) {
    if (!is_wanted(one)) continue;
    const auto found = relations.find(one.relation);
    // A sheet that is listed but cannot be found would otherwise be dropped silently.
    if (found == relations.end()) return fail(errc::workbook_form);
    if (found->second->kind == "worksheet") out.push_back({one, found->second->part});
  }
  return out;
}

Result<Sheet> finish_sheet(const SheetEntry& entry, SheetReader& reader) {
  Sheet out{entry.name, entry.is_hidden, {}, {}, reader.uncalculated_cells()};
  if (reader.grid().is_empty()) return out;
  DAYMARK_TRY(out.text, reader.grid().to_csv());
  DAYMARK_TRY(out.merged, reader.grid().merged_cells());
  return out;
}

}  // namespace

bool is_workbook(ByteView file) {
  return begins_with(file, zip_begins) || begins_with(file, compound_begins);
}

Result<std::string> read_workbook(ByteView file, std::string_view sheet) {
  DAYMARK_TRY(Package package, open_package(file));
  DAYMARK_TRY(const Outline outline, read_outline(package));
  DAYMARK_TRY(std::vector<SheetPart> parts, parts_to_read(outline, sheet));
  std::ranges::stable_partition(parts, [](const SheetPart& one) { return !one.entry.is_hidden; });
  SharedParts shared_parts;
  DAYMARK_CHECK(read_shared_parts(package, outline, shared_parts));
  for (const SheetPart& one : parts) {
    SheetReader reader(shared_parts);
    DAYMARK_CHECK(package.read(one.part, reader));
    if (!reader.grid().is_empty()) return reader.grid().to_csv();
  }
  return fail(errc::workbook_empty);
}

Result<std::vector<Sheet>> read_sheets(ByteView file, std::string_view only) {
  DAYMARK_TRY(Package package, open_package(file));
  DAYMARK_TRY(const Outline outline, read_outline(package));
  DAYMARK_TRY(const std::vector<SheetPart> parts, parts_to_read(outline, only));
  SharedParts shared_parts;
  DAYMARK_CHECK(read_shared_parts(package, outline, shared_parts));
  std::vector<Sheet> out;
  std::size_t cells = 0;
  std::size_t text_size = 0;
  for (const SheetPart& one : parts) {
    SheetReader reader(shared_parts);
    DAYMARK_CHECK(package.read(one.part, reader));
    DAYMARK_TRY(Sheet sheet, finish_sheet(one.entry, reader));
    cells += reader.grid().cells() + sheet.merged.size();
    text_size += sheet.text.size();
    if (cells > cells_max || text_size > table_max) return fail(errc::workbook_size);
    out.push_back(std::move(sheet));
  }
  if (text_size == 0) return fail(errc::workbook_empty);
  return out;
}

Result<std::vector<std::string>> sheet_names(ByteView file) {
  DAYMARK_TRY(Package package, open_package(file));
  DAYMARK_TRY(const Outline outline, read_outline(package));
  std::vector<std::string> out;
  std::ranges::transform(outline.sheets, std::back_inserter(out), &SheetEntry::name);
  return out;
}

}  // namespace daymark::workbook
