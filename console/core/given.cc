#include "given.h"

#include <ranges>

#include "audit/phrases.h"
#include "port/files.h"

#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/catalog/phrasebook.h"
#include "daymark/inventory/list/list_input.h"
#include "daymark/inventory/list/phrases_internal.h"
#include "daymark/inventory/stocktake/record.h"

namespace daymark::console {

namespace {

Outcome<Json> put_files(Session& /*session*/, Question& question) {
  DAYMARK_TRY(const std::string_view directory, question.text());
  DAYMARK_TRY(const ByteView list, question.in.read_bytes(0, std::size_t{1} << 30U));
  Question files{cbor::Reader(list)};
  DAYMARK_TRY(const std::size_t count, files.in.enter_array(given_files_max));
  for (std::size_t i = 0; i < count; ++i) {
    DAYMARK_TRY(const GivenFile file, read_given_file(files));
    memory_files()[fmt::format("{}/{}", directory, file.name)].assign(file.content.begin(),
                                                                      file.content.end());
  }
  return Json();
}

/// Shows the tables even if the file is refused, because their menus can correct that.
Outcome<Json> preview_tables(Session& /*session*/, Question& question) {
  const auto json_of = [](const census::TableMapping& mapping) {
    return printed_json(census::print_mappings({&mapping, 1})).at("tables").at(0);
  };
  Json out = Json::array();
  const auto review = [&](const census::TableView& view) {
    Json readings = Json::array();
    for (const census::TableReading& one : view.readings) {
      readings.push_back({{"gpus", one.gpus},
                          {"arithmetic", one.arithmetic},
                          {"doubt", in_language(one.doubt, question.language)},
                          {"mapping", json_of(one.mapping)}});
    }
    if (!view.names.empty()) {
      out.push_back({{"mapping", json_of(view.mapping)},
                     {"names", view.names},
                     {"rows", view.first_rows},
                     {"readings", std::move(readings)}});
    }
    return std::nullopt;
  };
  static_cast<void>(read_given_inventory(question, {.review = review}));
  return out;
}

Outcome<Json> file_piece(Session& /*session*/, Question& question) {
  constexpr std::size_t piece_size = 1U << 18U;
  DAYMARK_TRY(const std::string_view path, question.text());
  const auto found = memory_files().find(std::string(path));
  if (found == memory_files().end()) return refuse(errc::file_not_opened, std::string(path));
  const ByteView content = found->second;
  DAYMARK_TRY(const std::size_t offset, question.in.read_unsigned_up_to(content.size()));
  return Json(to_hex(content.subspan(offset) | std::views::take(piece_size)));
}

}  // namespace

Result<GivenFile> read_given_file(Question& question) {
  DAYMARK_CHECK(question.in.enter_array_of(2));
  DAYMARK_TRY(const std::string_view name, question.text());
  DAYMARK_TRY(const ByteView content, question.in.read_bytes(0, stocktake::record_size_max));
  return GivenFile{std::string(name), content};
}

Result<std::vector<std::string>> read_given_texts(Question& question) {
  DAYMARK_TRY(const std::size_t count, question.in.enter_array(given_files_max));
  std::vector<std::string> out(count);
  for (std::string& text : out) {
    DAYMARK_TRY(text, question.text());
  }
  return out;
}

Outcome<stocktake::InventoryList> read_given_inventory(Question& question,
                                                       census::ReadOptions options) {
  DAYMARK_TRY(const GivenFile file, read_given_file(question));
  options.language = question.language;
  DAYMARK_TRY(const std::vector<std::string> columns, read_given_texts(question));
  for (const std::string& column : columns)
    DAYMARK_CHECK(census::add_column_name(column, options));
  DAYMARK_TRY(options.sheets, read_given_texts(question));
  DAYMARK_TRY(options.encoding, question.text());
  DAYMARK_TRY(options.every_line, question.in.read_bool());
  DAYMARK_TRY(const std::string_view mapping, question.text());
  if (!mapping.empty()) {
    DAYMARK_TRY(options.saved, census::parse_mappings(mapping, "--mapping"));
  }
  return stocktake::parse_inventory_list(text_of(file.content), file.name, options);
}

Outcome<geo::PlaceNames> shipped_place_names() {
  return geo::load_place_names(std::string(shipped_directory) + "/places/names.tsv");
}

std::string translated_detail(std::string_view detail, Language language) {
  static constexpr auto details = std::to_array<Phrase>({
#define DAYMARK_PHRASE(name, english, simplified, traditional) cli::stocktake_phrase::name,
#include "audit/phrases.def"
#undef DAYMARK_PHRASE
      census::list_phrase::input_only_machines,
      census::list_phrase::input_no_rows,
      census::list_phrase::input_all_rows_skipped,
      census::list_phrase::netbox_devices_only,
  });
  return catalog::Phrasebook(details, language).translate(detail);
}

Json detailed_refusal(Failure failure, Language language) {
  failure.detail = translated_detail(failure.detail, language);
  return {{"refused",
           {{"name", entry_of(failure.error.code).name}, {"text", describe(failure, language)}}}};
}

std::vector<NamedAnswer> file_answers() {
  return {{"putFiles", put_files}, {"filePiece", file_piece}, {"previewTables", preview_tables}};
}

}  // namespace daymark::console
