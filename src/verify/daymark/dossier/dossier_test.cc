#include "daymark/dossier/dossier.h"

#include <gtest/gtest.h>

#include "daymark/crypto/key_file.h"
#include "daymark/crypto/random.h"
#include "daymark/dossier/dossier_testing.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/summary.h"
#include "daymark/egress/errors.h"
#include "daymark/egress/record.h"
#include "daymark/evidence/errors.h"

namespace daymark::dossier {
namespace {

using testing::dossier_of;
using testing::FolderInMemory;
using testing::line_in;

State state_in(const Dossier& dossier, Proof proof) {
  return line_in(dossier, proof).state;
}

TEST(Dossier, AnEmptyDirectoryProvesNothing) {
  const Dossier dossier = dossier_of({});
  for (const Line& line : dossier.lines.at(0)) {
    const bool testable = kind_of(line.proof).is_testable();
    EXPECT_EQ(line.state, testable ? State::missing : State::untestable);
  }
  EXPECT_EQ(state_in(dossier, Proof::back_door), State::untestable);
}

Errc first_reason(const Dossier& dossier, Proof proof) {
  return line_in(dossier, proof).grounds.at(0).finding.reason;
}

TEST(Dossier, AReportThatAnswersNoStocktakeProvesNothing) {
  const Dossier dossier = dossier_of(FolderInMemory().put_h100());
  for (const Proof proof : {Proof::genuine, Proof::firmware}) {
    EXPECT_EQ(state_in(dossier, proof), State::missing);
    EXPECT_EQ(first_reason(dossier, proof), errc::dossier_unbound);
  }
  EXPECT_EQ(dossier.exhibits[1].command,
            "daymark verify evidence gpu.hex --chain gpu.pem --rim driver.xml --rim vbios.xml "
            "--as-of 2025-08-21T12:00:00Z");
}

TEST(Dossier, FileNamesDoNotMatter) {
  FolderInMemory files;
  files.copy("a.txt", testing::h100 + "rim-vbios.xml")
      .copy("b", testing::h100 + "report.hex")
      .copy("chain.hex", testing::h100 + "rim-driver.xml")
      .copy("sub/report.xml", testing::h100 + "chain.pem");
  const Dossier dossier = dossier_of(files);
  EXPECT_EQ(first_reason(dossier, Proof::genuine), errc::dossier_unbound);
  EXPECT_EQ(first_reason(dossier, Proof::firmware), errc::dossier_unbound);
}

TEST(Dossier, MissingEvidenceHasAReason) {
  FolderInMemory alone;
  alone.copy("gpu.hex", testing::h100 + "report.hex");
  const Dossier without_chain = dossier_of(alone);
  EXPECT_EQ(state_in(without_chain, Proof::genuine), State::missing);
  EXPECT_EQ(line_in(without_chain, Proof::genuine).grounds.at(0).finding.reason,
            errc::evidence_chain_missing);
  alone.copy("gpu.pem", testing::h100 + "chain.pem");
  const Dossier without_values = dossier_of(alone);
  EXPECT_EQ(state_in(without_values, Proof::firmware), State::missing);
  EXPECT_EQ(line_in(without_values, Proof::firmware).grounds.at(0).finding.reason,
            errc::dossier_no_references);
}

TEST(Dossier, OutdatedReferenceValuesAreNoContradiction) {
  ExamineOptions options = testing::recorded_options();
  options.as_of = *from_rfc3339("2026-12-24T00:00:00Z");
  FolderInMemory files;
  files.put_h100();
  const Dossier dossier = dossier_of(files, options);
  EXPECT_EQ(adverse_files(dossier), 0);
  EXPECT_EQ(line_in(dossier, Proof::firmware).grounds[0].finding.reason, errc::rim_expired);
}

TEST(Dossier, AForgedReportIsNamedButContradictsNothing) {
  FolderInMemory files;
  files.put_h100()
      .copy("forged.hex", "data/evidence/nvidia/bad-signature/report.hex")
      .copy("forged.pem", "data/evidence/nvidia/bad-signature/chain.pem");
  const Dossier dossier = dossier_of(files);
  const Line& line = line_in(dossier, Proof::genuine);
  EXPECT_EQ(line.state, State::missing);
  EXPECT_EQ(adverse_files(dossier), 1);
  ASSERT_EQ(line.grounds.size(), 2);
  EXPECT_EQ(dossier.exhibits[line.grounds[0].exhibit].name, "forged.hex");
  EXPECT_EQ(line.grounds[0].finding.reason, errc::evidence_signature);
  EXPECT_EQ(line.grounds[1].finding.bearing, Bearing::open);
}

TEST(Dossier, AnUnrelatedChainIsNoContradiction) {
  FolderInMemory files;
  files.copy("gpu.hex", testing::h100 + "report.hex")
      .copy("other.pem", "data/evidence/nvidia/bad-signature/chain.pem")
      .copy("another.pem", "data/evidence/nvidia/bad-signature/chain.pem");
  EXPECT_EQ(state_in(dossier_of(files), Proof::genuine), State::missing);
}

class BundleInDossier : public ::testing::Test {
 protected:
  BundleInDossier() {
    files_.copy("chip.bundle", "examples/bundles/chip-2.bundle");
    options_.trust.charters = {testing::example_charter()};
    options_.as_of = *from_rfc3339("2026-03-20T00:00:00Z");
  }

  /// Declares a circle of `km` around this position as the location.
  void declare(double latitude, double longitude, double km) {
    const auto centre = geo::LatLon::of(latitude, longitude).value();
    options_.place = {geo::Zone::within(centre, {km * 1000}).value(), "somewhere"};
  }

  FolderInMemory files_;
  ExamineOptions options_ = testing::recorded_options();
};

TEST_F(BundleInDossier, ProvesUnderATrustedCharterAlone) {
  const Dossier trusted = dossier_of(files_, options_);
  options_.trust = {};
  const Dossier strange = dossier_of(files_, options_);
  for (const Proof proof : {Proof::commands, Proof::custody, Proof::licence}) {
    EXPECT_EQ(state_in(trusted, proof), proof == Proof::commands ? State::declared : State::proved);
    EXPECT_EQ(line_in(trusted, proof).level, Level::host_signed);
    EXPECT_EQ(state_in(strange, proof), State::declared);
    EXPECT_TRUE(line_in(strange, proof)
                    .grounds[0]
                    .finding.by.ends_with(to_hex(testing::example_charter())));
  }
  EXPECT_EQ(state_in(trusted, Proof::genuine), State::missing) << "nothing binds the report inside";
}

TEST_F(BundleInDossier, NotesEachTrustedValueThatHadNoEffect) {
  const auto text = [&] { return to_text(dossier_of(files_, options_), Language::english); };
  EXPECT_FALSE(text().contains("had no effect"));
  options_.trust.charters.emplace_back();
  options_.trust.chips.emplace_back();
  options_.trust.keys.push_back({"other.pub", {}});
  for (const std::string& value :
       {to_hex(Digest{}), to_hex(ChipId{}.view()), std::string("other.pub")})
    EXPECT_TRUE(text().contains("--trust " + value + " had no effect")) << value;
  EXPECT_FALSE(text().contains(to_hex(testing::example_charter()) + " had no effect"));
}

TEST_F(BundleInDossier, ChecksTheDeclaredLocation) {
  EXPECT_EQ(state_in(dossier_of(files_, options_), Proof::place), State::missing);
  declare(1.35, 103.82, 5000);
  EXPECT_EQ(state_in(dossier_of(files_, options_), Proof::place), State::declared);
  declare(52.5, 13.4, 500);
  EXPECT_EQ(state_in(dossier_of(files_, options_), Proof::place), State::contradicted);
  declare(1.35, 103.82, 50);
  EXPECT_EQ(state_in(dossier_of(files_, options_), Proof::place), State::missing)
      << "the round trips allow more than that";
}

TEST_F(BundleInDossier, AgesFromTheDateOfTheDossier) {
  declare(1.35, 103.82, 5000);
  for (const auto& [date, reason] : {std::pair("2032-01-01T00:00:00Z", errc::dossier_too_old),
                                     std::pair("2025-08-21T12:00:00Z", errc::dossier_later)}) {
    options_.as_of = *from_rfc3339(date);
    const Dossier dossier = dossier_of(files_, options_);
    for (const Proof proof : {Proof::place, Proof::commands, Proof::custody, Proof::licence}) {
      EXPECT_EQ(state_in(dossier, proof), State::missing);
      EXPECT_EQ(first_reason(dossier, proof), reason);
    }
  }
}

TEST_F(BundleInDossier, OneChangedByteMakesItCountForNothing) {
  files_["chip.bundle"][5000] ^= 1;
  const Dossier dossier = dossier_of(files_, options_);
  EXPECT_EQ(state_in(dossier, Proof::commands), State::missing);
  EXPECT_EQ(state_in(dossier, Proof::licence), State::missing);
  EXPECT_EQ(adverse_files(dossier), 1);
}

class EgressInDossier : public ::testing::Test {
 protected:
  EgressInDossier() { options_.as_of = *from_rfc3339("2026-12-24T00:00:00Z"); }

  void record_for(Millis length) {
    egress::Record record;
    record.host = "node7";
    record.asked = hours(24);
    const UnixMillis morning{1'796'083'200'000};
    record.periods = {
        {morning, morning + length, egress::CountingMethod::programs, errc::egress_over}};
    record.unseen = {errc::egress_unseen_root};
    record.flows = {
        {{"rsync", "", "", {{192, 0, 2, 9}, false}, 22, 6, false}, {900, 1}, morning, morning}};
    crypto::SecretSigner signer(keys_.sign);
    const auto file = egress::sign_record(record, signer);
    EXPECT_TRUE(file);
    files_.put("node7", text_of(*file));
  }

  crypto::SeededRandom random_{3};
  crypto::KeyPair keys_ = crypto::generate_keys("node7", random_);
  FolderInMemory files_;
  ExamineOptions options_ = testing::recorded_options();
};

TEST_F(EgressInDossier, NamesUndeclaredDestinations) {
  const auto allowing = [&](std::string_view list) {
    options_.files.allow = {"allow.txt", {list.begin(), list.end()}};
    return line_in(dossier_of(files_, options_), Proof::destinations);
  };
  record_for(hours(24));
  EXPECT_EQ(state_in(dossier_of(files_, options_), Proof::destinations), State::missing);
  EXPECT_EQ(allowing("192.0.2.0/24").state, State::declared);
  record_for(hours(1));
  EXPECT_EQ(allowing("192.0.2.0/24").state, State::missing);
  const Line line = allowing("192.0.2.1");
  EXPECT_EQ(line.state, State::contradicted);
  EXPECT_TRUE(line.grounds.at(0).finding.words[1].contains("rsync → 192.0.2.9:22"));
}

TEST_F(EgressInDossier, IsOnlyReportedUnderAnyKey) {
  record_for(hours(24));
  const Dossier strange = dossier_of(files_, options_);
  EXPECT_EQ(state_in(strange, Proof::egress), State::declared);
  EXPECT_EQ(line_in(strange, Proof::egress).grounds[0].finding.by, "node7");
  const std::string text = crypto::print_public_keys(crypto::public_keys(keys_));
  const ByteView bytes = bytes_of(text);
  options_.trust.keys.push_back({"node7.pub", {bytes.begin(), bytes.end()}});
  EXPECT_EQ(state_in(dossier_of(files_, options_), Proof::egress), State::declared);
  files_["node7"].back() ^= 1;
  EXPECT_EQ(adverse_files(dossier_of(files_, options_)), 1);
}

TEST_F(EgressInDossier, LessThanADayDoesNotCountAndTheLimitsAreShown) {
  record_for(seconds(2));
  const Line line = line_in(dossier_of(files_, options_), Proof::egress);
  EXPECT_EQ(line.state, State::missing);
  EXPECT_TRUE(line.grounds.at(0).finding.words[0].contains("/ 2 s,"));
  EXPECT_TRUE(line.grounds.at(0).finding.words[0].contains(sentence(errc::egress_unseen_root)));
}

TEST_F(EgressInDossier, CountsForTheAcceleratorsOfItsOwnHost) {
  record_for(hours(24));
  files_.put_host("node8", {"B1"});
  EXPECT_EQ(first_reason(dossier_of(files_, options_), Proof::egress), errc::dossier_other_chips);
  files_.put_host("NODE7.example.org", {"A1", "A2"});
  const Dossier dossier = dossier_of(files_, options_);
  EXPECT_EQ(extent_of(line_in(dossier, Proof::egress), dossier)[0], "for 1 of 3");
  EXPECT_EQ(state_in(dossier, Proof::egress), State::missing);
}

TEST(Dossier, AHostAuditIsOnlyReported) {
  FolderInMemory files;
  files.put("audit", R"({"time": "2026-12-24T05:20:23Z", "verified": false, "host": {},
                        "warnings": ["a", "b"], "levels": [], "management": {"functions": [
                        {"name": "Redfish", "state": "listening"},
                        {"name": "IPMI", "state": "present"}]}})");
  const Dossier dossier = dossier_of(files, testing::december_options());
  EXPECT_EQ(state_in(dossier, Proof::host), State::declared);
  EXPECT_EQ(line_in(dossier, Proof::host).grounds[0].finding.words[0],
            "Warnings: 2. Versions with known vulnerabilities: 0. Management functions that are "
            "open: Redfish (listening).");
  EXPECT_EQ(state_in(dossier, Proof::egress), State::missing);
}

TEST(Dossier, WrittenAnswersAreDeclarationsOfWhoeverSignedThem) {
  FolderInMemory files;
  files
      .put("said.json", R"({"format": "daymark answers v1", "by": "Ada", "date": "2026-12-02",
                            "answers": {"all": {"text": "Yes.", "files": ["lab.pdf"]}}})")
      .put("lab.pdf", "%PDF-1.7 what a laboratory found");
  const Dossier dossier = dossier_of(files, testing::december_options());
  const Line& line = line_in(dossier, Proof::statement);
  EXPECT_EQ(line.state, State::declared);
  EXPECT_EQ(line.grounds[0].finding.by, "Ada, 2026-12-02");
  EXPECT_EQ(line.grounds[0].finding.files, std::vector<std::string>{"lab.pdf"});
  EXPECT_EQ(dossier.exhibits[0].kind, FileKind::attachment);
}

TEST(Dossier, OneMistakeInTheAnswersHidesNoOther) {
  FolderInMemory files;
  files.put("a", R"({"format": "daymark answers v1", "by": "Office", "date": "2026-12-02",
                     "answers": {"typo": "No.", "all": {"text": "Yes.", "files": ["lost.pdf"]}}})");
  const std::string text = to_text(dossier_of(files), Language::english);
  EXPECT_TRUE(text.contains("(typo)") && text.contains("(lost.pdf)")) << text;
}

TEST(Dossier, BrokenAnswersAreShownAsSuch) {
  const std::string head = R"({"format": "daymark answers v1", "by": "Ada", "date": "2026-12-02",)";
  FolderInMemory files;
  files.put("a", head + R"("answers": {"other": "Yes."}})")
      .put("b", head + R"("answers": {"all": {"text": "Yes.", "files": ["lost.pdf"]}}})")
      .put("c", head + R"("answers": {"all": 7}})")
      .put("d", head + R"("form": "another", "answers": {"all": "No."}})");
  const Dossier dossier = dossier_of(files);
  EXPECT_EQ(dossier.exhibits[0].problem, errc::dossier_other_clause);
  EXPECT_EQ(dossier.exhibits[1].problem, errc::dossier_attachment);
  EXPECT_EQ(dossier.exhibits[1].problem_words, "lost.pdf");
  EXPECT_EQ(dossier.exhibits[2].problem, errc::dossier_answers);
  EXPECT_EQ(dossier.exhibits[3].problem, errc::dossier_other_form) << "they are for another form";
  EXPECT_EQ(line_in(dossier, Proof::statement).grounds.size(), 1);
}

TEST(Dossier, WarnsOfSecretKeysAndSkipsOtherFiles) {
  crypto::SeededRandom random(5);
  FolderInMemory files;
  files.put("notes.txt", "07bc4019e91ad39802a93b61e18741ee930e49b153d78ac6e5754462f842a449\n")
      .put("page.html", "<html><body>not evidence</body></html>")
      .put("pem", "-----BEGIN PRIVATE KEY-----\nMC4=\n-----END PRIVATE KEY-----\n");
  const Dossier dossier = dossier_of(files);
  EXPECT_EQ(dossier.exhibits[0].kind, FileKind::other) << "no report, though hexadecimal";
  EXPECT_EQ(dossier.exhibits[1].kind, FileKind::other) << "no reference values, though markup";
  EXPECT_EQ(dossier.exhibits[2].problem, errc::dossier_secret);
  EXPECT_EQ(count_of(dossier, State::contradicted), 0);
}

}  // namespace
}  // namespace daymark::dossier
