#include "daymark/inventory/list/table/table_mapping.h"

#include <fnmatch.h>

#include "daymark/base/input/encoding.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/table/table_header_internal.h"
#include "daymark/inventory/list/table/table_names_internal.h"
#include "daymark/inventory/list/tool_text_internal.h"

namespace daymark::census {

namespace {

constexpr std::string_view mapping_format = "daymark table mapping v1";
constexpr std::size_t mapped_items_max = 10'000;
constexpr std::array<std::string_view, 3> row_kind_names{"gpu", "server", "group"};
constexpr std::array<std::string_view, meaning_count> meaning_names{
    "vendor", "model",     "serial",        "uuid",  "host",        "site",   "rack",
    "status", "successor", "server-serial", "nodes", "per-node",    "total",  "quantity",
    "count",  "date",      "timestamp",     "role",  "description", "remark", "id",
    "name",   "bay",       "type",          "ignore"};
constexpr auto mapping_fields =
    std::to_array<std::string_view>({"sheet", "header", "transposed", "export", "rows", "columns",
                                     "count_unrecognised", "add_repeats", "requires", "excludes"});

Outcome<void> read_mapped_columns(const JsonNode& node, TableMapping& out) {
  DAYMARK_TRY(const std::vector<JsonNode::Field> fields, node.fields());
  for (const auto& [name, value] : fields) {
    const std::optional<Meaning> meaning = meaning_named(name);
    if (!meaning) return value.invalid("is not the meaning of a column");
    DAYMARK_TRY(const std::vector<std::string> columns, value.texts());
    for (const std::string& column : columns)
      out.columns.push_back({*meaning, column});
  }
  return {};
}

Outcome<TableMapping> read_mapping(const JsonNode& node) {
  DAYMARK_CHECK(node.has_only(mapping_fields));
  DAYMARK_TRY(const std::vector<JsonNode::Field> fields, node.fields());
  TableMapping out;
  for (const auto& [name, field] : fields) {
    if (name == "columns") {
      DAYMARK_CHECK(read_mapped_columns(field, out));
    } else if (name == "rows") {
      DAYMARK_TRY(const std::size_t kind, field.word(row_kind_names));
      out.rows = static_cast<RowKind>(kind);
    } else if (name == "header") {
      DAYMARK_TRY(out.header, field.number());
    } else if (name == "sheet" || name == "export") {
      DAYMARK_TRY((name == "sheet" ? out.sheet : out.known_export), field.text());
    } else if (name == "transposed" || name == "add_repeats") {
      DAYMARK_TRY((name == "transposed" ? out.is_transposed : out.adds_repeats), field.boolean());
    } else if (name == "count_unrecognised") {
      DAYMARK_TRY(out.counts_unrecognised, field.boolean());
    }
  }
  return out;
}

struct KnownExport {
  TableMapping mapping;
  /// One of these must hold. "host !type" needs a host column and no type column.
  std::vector<std::string> requirements;
  std::vector<std::string> excluded;  ///< Patterns for the names of columns.
};

std::vector<KnownExport> load_known_exports() {
  const JsonFile file{"exports.json", errc::census_mapping};
  std::vector<KnownExport> out;
  const nlohmann::json exports = parse_json(internal::known_exports_json()).value();
  for (const nlohmann::json& item : exports) {
    out.push_back({read_mapping(JsonNode(item, file)).value(), item.at("requires"),
                   item.value("excludes", std::vector<std::string>())});
    for (MappedColumn& column : out.back().mapping.columns)
      if (!column.name.contains('*')) column.name = internal::spelling_key(column.name);
  }
  return out;
}

std::optional<TableMapping> match_export(const KnownExport& known,
                                         std::span<const std::string> names) {
  TableMapping out{.known_export = known.mapping.known_export, .rows = known.mapping.rows};
  std::string found;
  for (std::size_t i = 0; i < names.size(); ++i) {
    const std::string key = internal::spelling_key(names[i]);
    const std::string lower = ascii_lower(names[i]);
    const auto fits = [&](const std::string& name) {
      return name == key || (name.contains('*') && fnmatch(name.c_str(), lower.c_str(), 0) == 0);
    };
    const auto column = std::ranges::find_if(known.mapping.columns, fits, &MappedColumn::name);
    const bool is_known = column != known.mapping.columns.end();
    if (!is_known && std::ranges::any_of(known.excluded, fits)) return std::nullopt;
    const bool is_first = is_known && !internal::is_listed_word(name_of(column->meaning), found);
    out.columns.push_back(
        {is_first ? column->meaning : Meaning::ignore, "#" + std::to_string(i + 1)});
    // A meaning that occurs twice, as in "SN,Model,SN", needs a closer look.
    const bool is_usual =
        is_first || key.empty() || (is_known && column->meaning == Meaning::ignore);
    found.append(is_known ? name_of(column->meaning) : "").append(is_usual ? " " : " other ");
  }
  const auto holds = [&](std::string_view word) {
    return internal::is_listed_word(trim(word, "!"), found) != word.starts_with('!');
  };
  for (const std::string& words : known.requirements)
    if (std::ranges::all_of(internal::split_tokens(words), holds)) return out;
  return std::nullopt;
}

}  // namespace

std::string_view name_of(Meaning meaning) {
  return meaning_names.at(static_cast<std::size_t>(meaning));
}

std::string_view name_of(RowKind kind) {
  return row_kind_names.at(static_cast<std::size_t>(kind));
}

std::optional<Meaning> meaning_named(std::string_view name) {
  const auto index = std::ranges::find(meaning_names, name) - meaning_names.begin();
  return std::cmp_less(index, meaning_count) ? std::optional(static_cast<Meaning>(index))
                                             : std::nullopt;
}

std::optional<RowKind> row_kind_named(std::string_view name) {
  const auto index = std::ranges::find(row_kind_names, name) - row_kind_names.begin();
  return index < std::ssize(row_kind_names) ? std::optional(static_cast<RowKind>(index))
                                            : std::nullopt;
}

std::string print_mappings(std::span<const TableMapping> mappings) {
  using Json = nlohmann::ordered_json;
  Json out{{"format", mapping_format}, {"tables", Json::array()}};
  for (const TableMapping& mapping : mappings) {
    Json& table = out["tables"].emplace_back(Json::object());
    if (!mapping.sheet.empty()) table["sheet"] = mapping.sheet;
    if (mapping.header) table["header"] = *mapping.header;
    if (mapping.is_transposed) table["transposed"] = *mapping.is_transposed;
    if (!mapping.known_export.empty()) table["export"] = mapping.known_export;
    if (mapping.rows) table["rows"] = name_of(*mapping.rows);
    for (const MappedColumn& column : mapping.columns)
      table["columns"][std::string(name_of(column.meaning))].push_back(column.name);
    if (mapping.counts_unrecognised) table["count_unrecognised"] = *mapping.counts_unrecognised;
    if (mapping.adds_repeats) table["add_repeats"] = *mapping.adds_repeats;
  }
  return print_json(out, 2) + "\n";
}

Outcome<std::vector<TableMapping>> parse_mappings(std::string_view text, const std::string& file) {
  const Outcome<DecodedText> decoded = decode_text(std::string(text));
  const Outcome<JsonDocument> parsed =
      JsonDocument::parse(decoded ? decoded->text : text, {file, errc::census_mapping});
  if (!parsed) return refuse(errc::census_mapping, file, parsed.error().detail);
  const JsonDocument& document = *parsed;
  DAYMARK_TRY(const JsonNode format, document.root().at("format"));
  if (!format.is(mapping_format)) return format.invalid("must be \"daymark table mapping v1\"");
  DAYMARK_TRY(const JsonNode list, document.root().at("tables"));
  DAYMARK_TRY(const std::vector<JsonNode> tables, list.items(mapped_items_max));
  std::vector<TableMapping> out;
  for (const JsonNode& table : tables) {
    DAYMARK_TRY(out.emplace_back(), read_mapping(table));
  }
  return out;
}

std::optional<TableMapping> internal::known_export_of(std::span<const std::string> names) {
  static const std::vector<KnownExport> exports = load_known_exports();
  for (const KnownExport& known : exports)
    if (auto mapping = match_export(known, names)) return mapping;
  return std::nullopt;
}

}  // namespace daymark::census
