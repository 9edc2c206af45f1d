// Several stocktakes of the same GPUs in one dossier.
#include <gtest/gtest.h>

#include "daymark/base/time.h"
#include "daymark/crypto/key_file.h"
#include "daymark/dossier/dossier_testing.h"
#include "daymark/dossier/inputs.h"
#include "daymark/dossier/summary.h"
#include "daymark/inventory/stocktake/record.h"
#include "daymark/inventory/stocktake/record_locations.h"
#include "daymark/inventory/stocktake/result_messages.h"
#include "daymark/inventory/stocktake/result_print.h"
#include "daymark/inventory/stocktake/stocktake_testing.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::dossier::testing {
namespace {

class DossierHistory : public ::testing::Test {
 protected:
  static constexpr UnixMillis noon = stocktake::testing::noon;

  DossierHistory() {
    options_.as_of = noon + hours(12);
    options_.reports = &stocktake::testing::maker().verifier();
    options_.place =
        parse_location("not in CN", source_dir + "/data/borders/countries.txt").value();
    for (const stocktake::testing::TestBeacon* const beacon : {&singapore_, &chengdu_}) {
      const std::string key = crypto::print_public_keys({"beacon", beacon->entry.key, {}});
      options_.trust.keys.push_back({beacon->entry.name, {key.begin(), key.end()}});
    }
  }

  /// Adds a record in which the device `key` answers as `serial` from beside a beacon.
  stocktake::StocktakeResult add_record(int hour, const std::string& serial, const std::string& key,
                                        const stocktake::testing::TestBeacon& beacon,
                                        const stocktake::StocktakeResult* before = nullptr) {
    stocktake::testing::Stocktake take({serial});
    take.list.accelerators.at(0).hall = listed_site_;
    take.challenge.expected = stocktake::hash_serials(take.list);
    take.challenge.from = noon + hours(hour) + auditor_clock_error_;
    take.challenge.until = take.challenge.from + minutes(5);
    take.challenge.beacons = {singapore_.entry, chengdu_.entry};
    if (!listed_site_.empty() && names_site_) {
      take.challenge.halls = {{"east", singapore_.entry.place, 500},
                              {"west", chengdu_.entry.place, 500}};
    }
    take.options.before = before;
    take.answer({"n1",
                 names_site_ ? listed_site_ : "",
                 {{serial, true, key}},
                 nullptr,
                 {{&beacon, noon + hours(hour), 0.02}}});
    const std::string name = std::to_string(hour) + ".record";
    const std::string path = directory_.path() + "/" + name;
    PosixCalls calls;
    stocktake::RecordWriter writer(calls, path);
    EXPECT_TRUE(writer.open({take.challenge.until,
                             false,
                             {},
                             before == nullptr ? "" : to_json(*before),
                             {{print_challenge(take.challenge), print_expected(take.list)}}},
                            1) &&
                writer.add("n1.answer", take.files[0].second) && writer.finish());
    files_.put(name, text_of(read_file(path).value()));
    return take.judge();
  }

  [[nodiscard]] Dossier made() const { return dossier_of(files_, options_); }

  /// What `locate --record` says about the same files.
  [[nodiscard]] stocktake::RecordLocations located(const std::vector<std::string>& records) {
    const auto saved = [&](const std::string& name, ByteView bytes) {
      const std::string path = directory_.path() + "/" + name;
      EXPECT_TRUE(write_text(path, text_of(bytes)));
      return path;
    };
    stocktake::CompareFilesOptions input;
    for (const std::string& name : records)
      input.files.push_back(saved(name, files_[name]));
    for (const auto& [name, key] : options_.trust.keys)
      input.trust.push_back(saved(name, key));
    input.simulation_root = saved("root.pem", bytes_of(stocktake::testing::maker().root()));
    input.reader.query.zone = options_.place.value().zone;
    input.reader.place_names = std::make_shared<const geo::PlaceNames>();
    return stocktake::locate_in_records(std::move(input), options_.as_of).value();
  }

  [[nodiscard]] State place() const { return line_in(made(), Proof::place).state; }

  stocktake::testing::TestBeacon singapore_ =
      stocktake::testing::beacon_at(1, {13'500'000, 1'038'200'000});
  stocktake::testing::TestBeacon chengdu_ =
      stocktake::testing::beacon_at(2, {306'600'000, 1'040'600'000});
  tlog::testing::TemporaryFolder directory_;
  FolderInMemory files_;
  ExamineOptions options_;
  std::string listed_site_;
  bool names_site_ = true;
  Millis auditor_clock_error_{};
};

TEST_F(DossierHistory, AReplacedCardIsOneDifference) {
  const stocktake::StocktakeResult first = add_record(0, "A1", "old", singapore_);
  add_record(1, "A1", "new", singapore_);
  EXPECT_EQ(made().differences.size(), 1);
  const stocktake::StocktakeResult second = add_record(1, "A1", "new", singapore_, &first);
  EXPECT_EQ(made().differences.size(), 1);
  EXPECT_EQ(title_of(second, stocktake::GpuStatus::moved, Language::english),
            "Replaced or relabelled");
}

TEST_F(DossierHistory, NotesAListedSiteThatWasNotChecked) {
  listed_site_ = "east";
  for (const bool names_site : {true, false}) {
    names_site_ = names_site;
    add_record(0, "A1", "key", singapore_);
    EXPECT_NE(to_text(made(), Language::english).contains("The listed site was not checked"),
              names_site);
  }
}

TEST_F(DossierHistory, ADamagedMeasurementIsInvalidEvidence) {
  add_record(0, "A1", "key", chengdu_);
  files_["0.record"].back() ^= 1;  // The record ends with the beacon's signature.
  const Dossier dossier = made();
  EXPECT_EQ(adverse_files(dossier), 1);
  EXPECT_TRUE(to_text(dossier, Language::english).contains("measurement in the answer is damaged"));
  EXPECT_TRUE(to_text(dossier, Language::english).contains("The invalid answers are: n1.answer"));
  const auto invalid = located({"0.record"}).invalid_answers;
  ASSERT_EQ(invalid.size(), 1);
  EXPECT_EQ(invalid[0].answer, "n1.answer");
}

TEST_F(DossierHistory, ADeclaredMoveDiffersUntilItIsMeasured) {
  const auto place_with = [&](const char* first_site, const char* second_site) {
    listed_site_ = first_site;
    add_record(0, "A1", "key", chengdu_);
    listed_site_ = second_site;
    add_record(1, "A1", "key", singapore_);
    files_["1.record"].back() ^= 1;
    const evidence::Basis basis = basis_of(located({"0.record", "1.record"}).locations.at(0));
    EXPECT_TRUE(basis.is_adverse());
    EXPECT_EQ(basis.strength() == evidence::Strength::contradicted, place() == State::contradicted);
    return place();
  };
  EXPECT_EQ(place_with("west", "west"), State::contradicted);
  EXPECT_EQ(place_with("east", "west"), State::contradicted) << "It was not at its listed site.";
  EXPECT_EQ(place_with("west", "east"), State::differs);
  add_record(1, "A1", "key", singapore_);
  EXPECT_EQ(place(), State::declared);
}

TEST_F(DossierHistory, AnUnusableFileIsNamedAndChangesNoCheck) {
  add_record(0, "A1", "key", singapore_);
  files_.put("1.record", "").put("answers.json", R"({"format": "daymark answers v1", "by)");
  EXPECT_TRUE(to_text(made(), Language::english).contains("1.record: The file is empty."));
  EXPECT_EQ(adverse_files(made()), 2);
  EXPECT_EQ(place(), State::declared);
}

TEST_F(DossierHistory, ARepeatSettlesAStocktakeWithAWrongClock) {
  for (const Millis error : {hours(5), hours(-5), days(30)}) {
    auditor_clock_error_ = error;
    add_record(0, "A1", "key", singapore_);
    add_record(1, "A1", "key", singapore_);
    EXPECT_GT(adverse_files(made()), 0) << error.value;
    EXPECT_EQ(place(), State::missing) << error.value;
    auditor_clock_error_ = {};
    add_record(1, "A1", "key", singapore_);
    EXPECT_EQ(adverse_files(made()), 0) << error.value;
    EXPECT_EQ(place(), State::declared) << error.value;
  }
}

TEST_F(DossierHistory, ACertificateContradictsTheModelOnTheDossiersList) {
  add_record(0, "A1", "key", singapore_);
  options_.serials = {{"A1", "B200"}};
  EXPECT_EQ(line_in(made(), Proof::genuine).state, State::contradicted);
  options_.serials = {{"A1", "H200"}};
  EXPECT_EQ(line_in(made(), Proof::genuine).state, State::differs);
}

TEST_F(DossierHistory, AStocktakeOfMoreGpusIsNotSaidToBeAboutOthers) {
  stocktake::testing::Stocktake take({"A1", "A2"});
  take.challenge.expected = stocktake::hash_serials(take.list);
  take.answer({"n1", "", {{"A1", true}, {"A2", false}}});
  files_.put("c.challenge", text_of(print_challenge(take.challenge)))
      .put("c.list", text_of(print_expected(take.list)))
      .put("c.answer", text_of(take.files.at(0).second));
  for (const std::string serial : {"A1", "B1"}) {
    options_.serials = {{serial, ""}};
    EXPECT_EQ(to_text(made(), Language::english).contains("about a GPU of this dossier"),
              serial == "B1");
  }
}

TEST_F(DossierHistory, ALocationIsSaidToBeNotShownOnceAndWithItsDate) {
  options_.serials = {{"A1", ""}, {"A2", ""}};
  options_.trust.keys.clear();
  add_record(0, "A1", "key", chengdu_);
  const std::string text = to_text(made(), Language::english);
  EXPECT_TRUE(text.contains("it is not shown that the hosts of all 2 GPUs are not in")) << text;
  EXPECT_TRUE(text.contains("The measurement of " + to_rfc3339(noon).substr(0, 10))) << text;
}

TEST_F(DossierHistory, TheCommandForARecordTrustsTheSameBeacons) {
  add_record(0, "A1", "key", singapore_);
  EXPECT_TRUE(
      made().exhibits.at(0).command.contains("--trust " + shell_word(singapore_.entry.name)));
}

TEST_F(DossierHistory, ACopyOfARecordAddsNoDifference) {
  const stocktake::StocktakeResult first = add_record(0, "A1", "old", singapore_);
  add_record(1, "A1", "new", singapore_, &first);
  files_.put("copy.record", text_of(files_["1.record"]));
  const Dossier dossier = made();
  ASSERT_EQ(dossier.differences.size(), 1);
  EXPECT_EQ(line_in(dossier, Proof::stocktake).state, State::differs);
  const Difference& one = dossier.differences[0];
  EXPECT_TRUE(dossier.exhibits[one.exhibit].findings[one.finding].words[0].starts_with(
      "Replaced or relabelled: 1. GPUs: 1 (n1). A different GPU"));
}

TEST_F(DossierHistory, ANewLabelDoesNotShedALocation) {
  options_.serials = {{"B1", ""}};
  add_record(0, "B1", "key", singapore_);
  EXPECT_EQ(place(), State::declared);
  add_record(1, "A1", "key", chengdu_);
  stocktake::testing::Stocktake unmeasured({"B1"});
  unmeasured.challenge.expected = stocktake::hash_serials(unmeasured.list);
  unmeasured.challenge.from = noon + hours(2);
  unmeasured.challenge.until = noon + hours(3);
  unmeasured.answer({"n1", "", {{"B1", true, "key"}}});
  files_.put("c.challenge", text_of(print_challenge(unmeasured.challenge)))
      .put("c.list", text_of(print_expected(unmeasured.list)))
      .put("c.answer", text_of(unmeasured.files.at(0).second));
  EXPECT_EQ(place(), State::contradicted);
}

TEST_F(DossierHistory, AClearedLocationStaysInTheNotes) {
  add_record(0, "A1", "key", chengdu_);
  EXPECT_EQ(place(), State::contradicted);
  const std::size_t notes = made().exhibits.at(0).notes.size();
  add_record(1, "A1", "substitute", singapore_);
  EXPECT_EQ(place(), State::contradicted);
  add_record(1, "A1", "key", singapore_);
  EXPECT_EQ(place(), State::declared);
  EXPECT_EQ(made().exhibits.at(0).notes.size(), notes + 1);
}

TEST_F(DossierHistory, AContradictionDoesNotExpire) {
  add_record(0, "A1", "key", chengdu_);
  options_.max_age = hours(1);
  EXPECT_EQ(place(), State::contradicted);
}

TEST_F(DossierHistory, ExcludesAStocktakeThatNobodyHadAnsweredYet) {
  auditor_clock_error_ = minutes(-2);
  add_record(1, "A1", "a", singapore_);
  options_.as_of = noon + minutes(59);
  const auto notes = notes_of(made());
  ASSERT_EQ(notes.size(), 1U);
  EXPECT_TRUE(notes[0][0].contains("1.record: This evidence does not count")) << notes[0][0];
}

}  // namespace
}  // namespace daymark::dossier::testing
