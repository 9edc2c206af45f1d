// Evidence counts only for the GPUs that it is about.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>
#include <unistd.h>

#include "daymark/dossier/dossier_testing.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/examine/stocktakes_internal.h"
#include "daymark/dossier/summary.h"
#include "daymark/evidence/errors.h"
#include "daymark/inventory/stocktake/record.h"
#include "daymark/inventory/stocktake/result_print.h"
#include "daymark/inventory/stocktake/stocktake_testing.h"

namespace daymark::dossier::testing {
namespace {

using evidence::Strength;
using stocktake::testing::devices_of;
using stocktake::testing::noon;
using stocktake::testing::Stocktake;

ExamineOptions options_after_stocktake() {
  ExamineOptions out;
  out.as_of = noon + hours(1);
  out.reports = &stocktake::testing::maker().verifier();
  return out;
}

/// The challenge is made from its list, because the dossier checks that.
Stocktake stocktake_of(const std::vector<std::string>& serials) {
  Stocktake out(serials);
  out.challenge.expected = stocktake::hash_serials(out.list);
  return out;
}

FolderInMemory files_of(const Stocktake& take) {
  FolderInMemory out;
  out.put("a.challenge", text_of(print_challenge(take.challenge)));
  out.put("a.list", text_of(print_expected(take.list)));
  for (const auto& [name, content] : take.files)
    out.put(name, text_of(content));
  return out;
}

TEST(DossierSubject, AReportOfAnotherGpuDoesNotCount) {
  FolderInMemory files;
  files.put_host("n1", {"1", "2", "3", "4", "5", "6", "7", "8"}).put_h100();
  const Dossier dossier = dossier_of(files);
  EXPECT_EQ(line_in(dossier, Proof::genuine).state, State::declared);
  EXPECT_EQ(extent_of(line_in(dossier, Proof::genuine), dossier)[0], "for 8 of 8, L0");
  EXPECT_EQ(line_in(dossier, Proof::firmware).state, State::missing);
}

TEST(DossierSubject, TheWeakestAcceleratorDecides) {
  Stocktake take = stocktake_of({"A1", "A2"});
  take.answer({"n1", {}, devices_of({"A1", "A2"})});
  FolderInMemory files = files_of(take);
  ExamineOptions options = options_after_stocktake();
  const auto genuine = [&] { return line_in(dossier_of(files, options), Proof::genuine); };
  EXPECT_EQ(genuine().state, State::proved);
  EXPECT_EQ(genuine().level, Level::device_attested);
  files.put_host("n2", {"B1"});
  EXPECT_EQ(genuine().state, State::declared);
  EXPECT_EQ(genuine().level, Level::declared);
  options.serials = {{"a-1", "H100"}, {"A2", ""}};
  EXPECT_EQ(genuine().state, State::proved);
  options.serials = {{"A1", ""}, {"C1", ""}};
  EXPECT_EQ(genuine().state, State::missing);
  EXPECT_EQ(genuine().basis->count(Strength::proved), 1);
}

TEST(DossierSubject, ALaterStocktakeThatMissesAGpuOverridesAnEarlierOne) {
  Stocktake whole = stocktake_of({"A1", "A2"});
  whole.answer({"n1", {}, devices_of({"A1", "A2"})});
  const auto with_a2_missing = [&](UnixMillis from) {
    Stocktake part = stocktake_of({"A1", "A2"});
    part.challenge.from = from;
    part.challenge.until = from + minutes(10);
    part.answer({"n1", {}, devices_of({"A1"})});
    FolderInMemory files = files_of(whole);
    files.put("b.challenge", text_of(print_challenge(part.challenge)));
    files.put("b.answer", text_of(part.files.at(0).second));
    return dossier_of(files, options_after_stocktake());
  };
  const Dossier later = with_a2_missing(noon);
  EXPECT_EQ(line_in(later, Proof::stocktake).state, State::missing);
  EXPECT_EQ(line_in(later, Proof::stocktake).basis->count(Strength::proved), 1);
  EXPECT_EQ(line_in(later, Proof::genuine).state, State::proved);
  EXPECT_EQ(notes_of(later).at(0)[0],
            "The stocktake that began at " + evidence::minute_in_words(noon) +
                " does not show 1 of the 2 listed GPUs (A2), according to b.challenge.");
  EXPECT_EQ(line_in(with_a2_missing(noon - hours(1)), Proof::stocktake).state, State::proved);
  EXPECT_EQ(line_in(with_a2_missing(noon + hours(2)), Proof::stocktake).state, State::proved)
      << "a stocktake after the dossier's date does not count";
}

TEST(DossierSubject, AnUnsignedListNeitherProvesNorContradictsFirmware) {
  measurements::ListEntry entry{{"GH100 TEST BROM", "", "550.0", "96.00.9F.00.01", "", ""}, 8, {}};
  for (const unsigned index : {1U, 2U, 3U})
    entry.hashes[index].assign(48, static_cast<Byte>(index * 3));
  bool has_note = false;
  const auto state_for = [&](const std::vector<std::string>& serials, bool has_list) {
    Stocktake take = stocktake_of(serials);
    take.answer({"n1", {}, devices_of(serials)});
    FolderInMemory files = files_of(take);
    if (has_list) files.put("theirs", measurements::print_list({entry}, false));
    const Dossier dossier = dossier_of(files, options_after_stocktake());
    has_note = to_text(dossier, Language::english).contains("2 GPUs differs from");
    return line_in(dossier, Proof::same_firmware).state;
  };
  EXPECT_EQ(state_for({"A1"}, false), State::missing);
  EXPECT_EQ(state_for({"A1"}, true), State::declared);
  EXPECT_EQ(state_for({"A1", "A2"}, false), State::proved);
  EXPECT_EQ(state_for({"A1", "A2"}, true), State::proved);
  EXPECT_FALSE(has_note);
  entry.hashes[2][0] ^= 1;
  EXPECT_EQ(state_for({"A1", "A2"}, true), State::missing);
  EXPECT_TRUE(has_note);
}

TEST(DossierSubject, FirmwareGroupsThatRestOnABmcsClaimAreOnlyReported) {
  Stocktake take = stocktake_of({"A1", "A2", "B1", "B2"});
  take.answer({"n1", {}, devices_of({"A1", "A2", "B1", "B2"})});
  const auto bearing_if_b_claims = [&](const std::string& version) {
    const ExamineOptions options = options_after_stocktake();
    internal::FirmwareFindings comparison(options);
    Exhibit exhibit;
    stocktake::StocktakeResult result = take.judge();
    for (stocktake::GpuResult& gpu : result.accelerators) {
      auto claimed = std::make_shared<stocktake::SignedMeasurements>(*gpu.measurements);
      claimed->are_versions_signed = false;
      claimed->vbios = gpu.serial.starts_with('B') ? version : "1";
      gpu.measurements = claimed;
      comparison.add_gpu(gpu, gpu.serial, exhibit);
    }
    comparison.finish();
    return exhibit.findings.at(0).bearing;
  };
  EXPECT_EQ(bearing_if_b_claims("1"), Bearing::proves);
  EXPECT_EQ(bearing_if_b_claims("2"), Bearing::declares);
}

TEST(DossierSubject, AnotherModelThanTheSubmitterListsIsNotGenuine) {
  Stocktake take = stocktake_of({"A1"});
  take.answer({"n1", {}, devices_of({"A1"})});
  FolderInMemory files = files_of(take);
  files.put_host("n1", {"A1"}).put_host("n2", {"B1"});
  ExamineOptions options = options_after_stocktake();
  options.serials = {{"A1", "H20"}, {"B1", "H200"}};
  const Line line = line_in(dossier_of(files, options), Proof::genuine);
  EXPECT_EQ(line.basis->differing(), 1);
  EXPECT_EQ(line.basis->count(Strength::not_shown), 2) << "a description is not signed";
}

TEST(DossierSubject, WhatTheFormDoesNotAskIsNotHidden) {
  Stocktake take = stocktake_of({"A1"});
  take.answer({"n1", {}, devices_of({"A1", "B1"})});
  FolderInMemory files = files_of(take);
  files.put("notes.txt", "no evidence");
  Form form = form_of_everything();
  form.clauses[0].proof = {Proof::statement};
  const Dossier dossier = make_dossier(form, files.folder(), options_after_stocktake()).value();
  EXPECT_EQ(adverse_files(dossier), 1);
  const std::string text = to_text(dossier, Language::english);
  EXPECT_TRUE(text.contains("a.challenge: The answers to the stocktake do not match")) << text;
  EXPECT_TRUE(text.contains("notes.txt: not used")) << text;
}

TEST(DossierSubject, FirmwareFollowsTheReportsOfAStocktake) {
  Stocktake take = stocktake_of({"A1"});
  take.answer({"n1", {}, devices_of({"A1"})});
  FolderInMemory files = files_of(take);
  files.copy("driver.xml", h100 + "rim-driver.xml");
  const Dossier dossier = dossier_of(files, options_after_stocktake());
  EXPECT_EQ(line_in(dossier, Proof::genuine).state, State::proved);
  EXPECT_EQ(line_in(dossier, Proof::firmware).state, State::missing) << "for another driver";
  EXPECT_NE(line_in(dossier, Proof::firmware).grounds.at(0).finding.reason,
            errc::dossier_no_references);
  const auto strength_with = [&](evidence::Finding finding, Errc reason) {
    stocktake::StocktakeResult judgement = take.judge();
    judgement.accelerators.at(0).firmware = {finding, {reason, no_field, 0}};
    internal::Equipment equipment({});
    Exhibit exhibit;
    const ExamineOptions options;
    internal::FirmwareFindings comparison(options);
    internal::add_stocktake_findings(judgement, equipment, comparison, exhibit);
    return std::ranges::find(exhibit.findings, Proof::firmware, &Finding::proof)
        ->supports.at(0)
        .basis->strength();
  };
  EXPECT_EQ(strength_with(evidence::Finding::held, errc::evidence_genuine), Strength::proved);
  EXPECT_EQ(strength_with(evidence::Finding::failed, errc::rim_mismatch), Strength::contradicted);
}

TEST(DossierSubject, AStocktakeWithoutBeaconsIsNotCalledInTime) {
  Stocktake take = stocktake_of({"A1"});
  take.answer({"n1", {}, devices_of({"A1"})});
  const Line line =
      line_in(dossier_of(files_of(take), options_after_stocktake()), Proof::stocktake);
  EXPECT_EQ(line.grounds.at(0).finding.reason, errc::dossier_stocktake_untimed);
}

TEST(DossierSubject, AHostBehindAFirewallIsNotAccused) {
  Stocktake take = stocktake_of({"A1", "A2"});
  take.challenge.beacons = {stocktake::testing::beacon_at(1, {}).entry};
  take.answer({"n1", {}, devices_of({"A1"}, false)});
  const Dossier dossier = dossier_of(files_of(take), options_after_stocktake());
  EXPECT_EQ(line_in(dossier, Proof::stocktake).state, State::missing);
  EXPECT_EQ(adverse_files(dossier), 0);
}

TEST(DossierSubject, ARecordIsComparedWithItsEarlierJudgement) {
  Stocktake spring = stocktake_of({"A1"});
  spring.answer({"n1", "Singapore", devices_of({"A1"})});
  Stocktake take = stocktake_of({"A1"});
  take.answer({"n1", "Shenzhen", devices_of({"A1"})});
  const std::string path =
      ::testing::TempDir() + "dossier-" + std::to_string(::getpid()) + ".record";
  PosixCalls calls;
  stocktake::RecordWriter writer(calls, path);
  ASSERT_TRUE(writer.open({noon,
                           false,
                           {},
                           to_json(spring.judge()),
                           {{print_challenge(take.challenge), print_expected(take.list)}}},
                          1));
  ASSERT_TRUE(writer.add("n1.answer", take.files[0].second));
  ASSERT_TRUE(writer.finish());
  FolderInMemory files;
  files.put("record", text_of(read_file(path).value()));
  EXPECT_EQ(calls.unlink(path), 0);
  EXPECT_EQ(line_in(dossier_of(files, options_after_stocktake()), Proof::stocktake).state,
            State::differs);
}

TEST(DossierSubject, ALaterStocktakeSettlesADifferenceUnlessOnlyTheEarlierDateIsProved) {
  Stocktake first = stocktake_of({"A1"});
  first.list.accelerators[0].hall = "Singapore";
  first.answer({"n1", "新加坡", devices_of({"A1"})});
  FolderInMemory files = files_of(first);
  files.put("atlas.json", R"([{"type": "ping", "msm_id": 1, "prb_id": 1, "min": 1.5}])");
  ExamineOptions options = options_after_stocktake();
  EXPECT_EQ(line_in(dossier_of(files, options), Proof::stocktake).state, State::differs);
  EXPECT_EQ(adverse_files(dossier_of(files, options)), 1);

  Stocktake second = stocktake_of({"A1"});
  second.challenge.from = noon;
  second.answer({"n1", "Singapore", devices_of({"A1"})});
  files.put("b.challenge", text_of(print_challenge(second.challenge)));
  files.put("b.answer", text_of(second.files.at(0).second));
  EXPECT_EQ(line_in(dossier_of(files, options), Proof::stocktake).state, State::proved);
  EXPECT_EQ(adverse_files(dossier_of(files, options)), 0);

  options.trust.charters = {first.digest()};
  EXPECT_EQ(line_in(dossier_of(files, options), Proof::stocktake).state, State::differs);
}

/// Valid files about three GPUs, and files about other GPUs to substitute for them.
struct HonestDossier {
  HonestDossier() {
    Stocktake take = stocktake_of({"A1", "B1"});
    take.answer({"n1", {}, devices_of({"A1"})});
    take.answer({"n2", {}, devices_of({"B1"}, false)});
    files = files_of(take);
    files.put_host("n3", {"C1"})
        .put("said",
             R"({"format": "daymark answers v1", "by": "Office", "date": "2026-02-20",
                "answers": {"all": "Yes."}})");
    Stocktake other = stocktake_of({"X1"});
    other.answer({"x1", {}, devices_of({"X1"})});
    strangers = files_of(other);
    strangers.put_host("x2", {"X2"}).copy("gpu.hex", h100 + "report.hex");
  }

  FolderInMemory files;
  FolderInMemory strangers;
};

RC_GTEST_PROP(DossierSubject, RemovingAgeingOrSwappingEvidenceNeverStrengthensALine, ()) {
  static HonestDossier honest;
  const auto one_of = [](const auto& items) {
    return *rc::gen::resize(100, rc::gen::elementOf(items));
  };
  FolderInMemory files = honest.files;
  ExamineOptions options = options_after_stocktake();
  for (const char* serial : {"A1", "B1", "C1"})
    if (options.serials.empty() || one_of(std::vector{0, 1}) == 1) options.serials[serial] = "";
  Dossier before = dossier_of(files, options);
  for (int step = 0; step < 2; ++step) {
    const std::string name = one_of(files.folder().files);
    const int how = one_of(std::vector{0, 1, 2});
    if (how == 0) files.remove(name);
    if (how == 1)
      options.as_of = options.as_of + hours(24 * one_of(std::vector<std::int64_t>{1, 87, 91}));
    if (how == 2) files[name] = honest.strangers[one_of(honest.strangers.folder().files)];
    Dossier after = dossier_of(files, options);
    for (const Line& line : after.lines.at(0)) {
      if (!line.basis) continue;
      const evidence::Basis& earlier = *line_in(before, line.proof).basis;
      RC_ASSERT(line.basis->asked() == options.serials.size());
      RC_ASSERT(line.basis->strength() <= earlier.strength());
      RC_ASSERT(line.basis->shown() <= earlier.shown());
      RC_ASSERT(line.basis->count(Strength::proved) <= earlier.count(Strength::proved));
    }
    RC_ASSERT(after.conclusions.at(0)->asked() == options.serials.size());
    before = std::move(after);
  }
}

}  // namespace
}  // namespace daymark::dossier::testing
