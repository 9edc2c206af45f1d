// `daymark audit new` and `daymark audit compare` on files that the page passes in.
// console/src/core/stocktake.ts describes the arguments and the answers.
#include <map>
#include <ranges>
#include <set>

#include "audit/phrases.h"
#include "given.h"
#include "platform.h"
#include "port/algorithms.h"
#include "port/files.h"

#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/crypto/key_file.h"
#include "daymark/inventory/stocktake/answer.h"
#include "daymark/inventory/stocktake/cloud_answers.h"
#include "daymark/inventory/stocktake/compare_input.h"
#include "daymark/inventory/stocktake/compute_result.h"
#include "daymark/inventory/stocktake/new_stocktake.h"
#include "daymark/inventory/stocktake/parse_locations.h"
#include "daymark/inventory/stocktake/result_print.h"
#include "daymark/inventory/stocktake/totals.h"
#include "daymark/inventory/stocktake/working_paper.h"
#include "daymark/locate/fence_inputs.h"
#include "daymark/net/endpoint.h"

namespace daymark::console {

namespace {

/// The last comparison, so that its working paper needs no second verification.
std::optional<stocktake::StocktakeResult> last_compared;

Outcome<Json> read_inventory(Session& /*session*/, Question& question) {
  DAYMARK_TRY(const stocktake::InventoryList inventory, read_given_inventory(question));
  Json doubled = Json::array();
  for (const stocktake::DuplicateSerial& one : inventory.doubled)
    doubled.push_back(one.written);
  return Json{{"gpus", inventory.accelerators.size()},
              {"servers", inventory.servers},
              {"sites", stocktake::listed_sites(inventory)},
              {"doubled", doubled},
              {"isDoubtful", inventory.summary.may_be_incomplete()},
              {"summary", to_text(inventory.summary, question.language)}};
}

/// Reads [public key file, "LAT,LON", "HOST:PORT"].
Outcome<stocktake::ListeningBeacon> read_given_beacon(Question& question) {
  DAYMARK_CHECK(question.in.enter_array_of(3));
  DAYMARK_TRY(const GivenFile file, read_given_file(question));
  DAYMARK_TRY(const std::string_view location, question.text());
  DAYMARK_TRY(const std::string_view address, question.text());
  DAYMARK_TRY(const crypto::PublicKeys keys,
              about(crypto::parse_public_keys(text_of(file.content)), file.name));
  const auto wrong = [&](const Phrase& phrase, std::string_view value) {
    return refuse(errc::usage_wrong, file.name, phrase.format(Language::english, value));
  };
  const auto site = stocktake::parse_site(fmt::format("beacon={},0", location));
  if (!site || !location.contains(','))
    return wrong(cli::stocktake_phrase::expected_latitude_longitude_such, location);
  if (!net::parse_endpoint(address))
    return wrong(cli::stocktake_phrase::expected_ip_address_port, address);
  return stocktake::ListeningBeacon{keys.name, keys.sign, site->place, std::string(address)};
}

Outcome<Json> create_stocktake(Session& /*session*/, Question& question) {
  DAYMARK_TRY(stocktake::InventoryList inventory, read_given_inventory(question));
  stocktake::Challenge challenge;
  DAYMARK_TRY(challenge.title, question.text());
  DAYMARK_TRY(challenge.from, question.time());
  DAYMARK_TRY(challenge.until, question.time());
  DAYMARK_TRY(const std::vector<std::string> sites, read_given_texts(question));
  for (const std::string& site : sites) {
    DAYMARK_TRY(challenge.halls.emplace_back(), stocktake::parse_site(site));
  }
  DAYMARK_TRY(const std::size_t beacons, question.in.enter_array(given_files_max));
  for (std::size_t i = 0; i < beacons; ++i) {
    DAYMARK_TRY(challenge.beacons.emplace_back(), read_given_beacon(question));
  }
  DAYMARK_TRY(const UnixMillis now, question.time());
  BrowserRandom random;
  DAYMARK_TRY(const stocktake::NewStocktake created,
              stocktake::create_stocktake(std::move(challenge), std::move(inventory), random, now));
  return Json{{"challenge", to_hex(created.challenge_file)},
              {"list", to_hex(created.list_file)},
              {"farSites", stocktake::sites_far_from_beacons(created.challenge)},
              {"otherSites", stocktake::sites_not_in_challenge(created)}};
}

/// Like the program, this accepts a damaged answer, which the result then lists as rejected.
Outcome<Json> stocktake_file_kind(Session& /*session*/, Question& question) {
  DAYMARK_TRY(const GivenFile file, read_given_file(question));
  const auto kind_if_valid = [&](const char* kind, const auto& parsed) -> Outcome<Json> {
    if (!parsed) return std::unexpected(Failure(parsed.error(), file.name));
    return Json(kind);
  };
  const ByteView content = file.content;
  if (stocktake::is_challenge_file(content))
    return kind_if_valid("challenge", stocktake::parse_challenge(content));
  if (stocktake::is_expected_file(content))
    return kind_if_valid("list", stocktake::parse_expected(content));
  if (stocktake::is_record_file(content))
    return kind_if_valid("record", stocktake::parse_record(content));
  const bool is_answer = stocktake::is_answer_file(content) ||
                         stocktake::is_compute_result_file(content) ||
                         stocktake::cloud_file_of(content) != stocktake::CloudFile::none;
  return Json(is_answer || file.name.ends_with(".answer") ? "answer" : "other");
}

/// The files of a comparison. Their names are unique.
struct GivenStocktake {
  stocktake::CompareFilesOptions options;
  std::map<std::string, ByteView> contents;
  std::set<std::string> answers;  ///< Sorted, as the program sorts a directory.

  void add(std::string_view role, const GivenFile& file) {
    contents.emplace(file.name, file.content);
    if (role == "challenge" || role == "record") options.files.push_back(file.name);
    if (role == "list") options.lists.push_back(file.name);
    if (role == "answer") answers.insert(file.name);
    if (role == "before") options.before = file.name;
    if (role == "beacon" || role == "fingerprint") options.trust.push_back(file.name);
    if (role == "tpm-key") options.tpm_keys.push_back(file.name);
    if (role == "tpm-authorities") options.tpm_authorities = file.name;
    if (role == "ascend-root") options.ascend_root = file.name;
    if (role == "simulation-root") options.simulation_root = file.name;
  }

  Outcome<std::vector<Byte>> operator()(const std::string& name, std::size_t limit) const {
    const ByteView content = contents.at(name);
    if (content.size() > limit) return refuse(errc::file_too_large, name);
    return std::vector(content.begin(), content.end());
  }

  [[nodiscard]] Outcome<stocktake::StocktakeInput> open() const {
    if (options.files.empty()) return refuse(errc::usage_wrong, "");
    const ByteView first = contents.at(options.files.front());
    if (options.files.size() == 1 && answers.empty() && stocktake::is_record_file(first))
      return stocktake::load_record(options.files.front(), {first.begin(), first.end()});
    stocktake::StocktakeInput out;
    for (const std::string& file : options.files)
      DAYMARK_CHECK(stocktake::load_challenge(file, options.lists, std::cref(*this), out));
    out.each_answer = [this](const stocktake::StocktakeInput::Visitor& visit) -> Outcome<void> {
      for (const std::string& name : answers) {
        ByteView content = contents.at(name);
        if (content.size() > stocktake::answer_size_max &&
            stocktake::cloud_file_of(content) == stocktake::CloudFile::none)
          content = content.first(stocktake::answer_size_max + 1);
        DAYMARK_CHECK(visit(stocktake::printable_name(name), content));
      }
      return {};
    };
    return out;
  }
};

/// Reads the values of --country, --not-country and --max-age.
Outcome<stocktake::ReaderChoices> read_given_countries(Question& question) {
  stocktake::ReaderChoices out;
  locate::ZoneSpec zone;
  DAYMARK_TRY(zone.included.countries, read_given_texts(question));
  DAYMARK_TRY(zone.excluded.countries, read_given_texts(question));
  DAYMARK_TRY(const std::string_view max_age, question.text());
  DAYMARK_TRY(out.query.max_age, about(parse_duration(max_age), "--max-age"));
  DAYMARK_TRY(geo::PlaceNames names, shipped_place_names());
  out.place_names = std::make_shared<const geo::PlaceNames>(std::move(names));
  if (zone.included.countries.empty() && zone.excluded.countries.empty()) return out;
  DAYMARK_TRY(const geo::Borders borders,
              geo::load_borders(std::string(shipped_directory) + "/borders/countries.txt"));
  DAYMARK_TRY(out.query.zone, locate::build_zone(zone, borders));
  return out;
}

Outcome<Json> judge_stocktake(Session& /*session*/, Question& question) {
  last_compared.reset();
  GivenStocktake given;
  DAYMARK_TRY(const std::size_t count, question.in.enter_array(given_files_max));
  for (std::size_t i = 0; i < count; ++i) {
    DAYMARK_CHECK(question.in.enter_array_of(2));
    DAYMARK_TRY(const std::string_view role, question.text());
    DAYMARK_TRY(const GivenFile file, read_given_file(question));
    given.add(role, file);
  }
  DAYMARK_TRY(const UnixMillis now, question.time());
  DAYMARK_TRY(given.options.reader, read_given_countries(question));
  DAYMARK_TRY(stocktake::StocktakeInput input, given.open());
  auto compared = stocktake::compare_input(input, given.options, std::cref(given), now);
  if (const std::string missing = take_missing_algorithm(); !missing.empty())
    return Json{{"missingAlgorithm", missing}};
  DAYMARK_TRY(stocktake::StocktakeResult result, std::move(compared));

  stocktake::Record record{input.head, {}};
  DAYMARK_CHECK(input.each_answer([&](const std::string& name, ByteView content) {
    record.answers.emplace_back(name, content);
    return Outcome<void>();
  }));
  Json strengths = Json::array();
  for (const stocktake::GpuResult& one : result.accelerators)
    strengths.push_back(name_of(stocktake::basis_of(one).strength()));
  Json out{{"json", to_json(result, question.language)}, {"strengths", strengths}};
  memory_files()["out/record"] = print_record(record);
  last_compared = std::move(result);
  return out;
}

Outcome<Json> working_paper(Session& /*session*/, Question& question) {
  if (!last_compared) return refuse(errc::usage_wrong, "");
  stocktake::WorkingPaper paper;
  DAYMARK_TRY(paper.auditor, question.text());
  DAYMARK_TRY(paper.audited, question.text());
  for (double* const percent : {&paper.sample.confidence, &paper.sample.tolerance}) {
    DAYMARK_TRY(const std::uint64_t hundredths, question.in.read_unsigned_up_to(9999));
    *percent = static_cast<double>(hundredths) / 100;
  }
  return Json(render_page(*last_compared, paper, question.language));
}

}  // namespace

std::vector<NamedAnswer> stocktake_answers() {
  return {{"readInventory", with_details<read_inventory>},
          {"createStocktake", with_details<create_stocktake>},
          {"stocktakeFileKind", with_details<stocktake_file_kind>},
          {"judgeStocktake", with_details<judge_stocktake>},
          {"workingPaper", working_paper}};
}

}  // namespace daymark::console
