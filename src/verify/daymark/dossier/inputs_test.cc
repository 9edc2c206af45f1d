#include "daymark/dossier/inputs.h"

#include <filesystem>

#include <gtest/gtest.h>

#include "daymark/crypto/key_file.h"
#include "daymark/crypto/ports.h"
#include "daymark/crypto/random.h"
#include "daymark/dossier/dossier_testing.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/evidence_directory.h"
#include "daymark/locate/errors.h"

namespace daymark::dossier {
namespace {

class DossierFiles : public ::testing::Test {
 protected:
  void SetUp() override { ASSERT_NE(::mkdtemp(root_.data()), nullptr); }

  void TearDown() override { std::filesystem::remove_all(root_); }

  [[nodiscard]] std::string path(const std::string& name) const { return root_ + "/" + name; }

  std::string put(const std::string& name, std::string_view text) {
    std::filesystem::create_directories(std::filesystem::path(path(name)).parent_path());
    EXPECT_TRUE(write_text(path(name), text));
    return path(name);
  }

  /// Records a file in the directory "in" as evidence, without the cost of examining it.
  void add_exhibit(Dossier& dossier, const std::string& name, FileKind kind) {
    put("in/" + name, name);
    Exhibit& exhibit = dossier.exhibits.emplace_back();
    exhibit.name = name;
    exhibit.kind = kind;
    exhibit.size = name.size();
    exhibit.sha256 = crypto::sha256(bytes_of(name));
  }

 private:
  std::string root_ = ::testing::TempDir() + "dossier-XXXXXX";
};

TEST(DossierInputs, LoadsFormsByNameAndByPath) {
  const std::string forms = testing::source_dir + "/data/dossier";
  EXPECT_EQ(load_form("cac-h20", forms).value().name, "cac-h20");
  EXPECT_EQ(load_form(forms + "/cac-h20.json", "/nowhere").value().name, "cac-h20");
  EXPECT_EQ(load_form("other", forms).error().error.code, errc::dossier_form_unknown);
  const std::vector<Form> all = load_forms(forms).value();
  EXPECT_EQ(all.size(), 4U);
  EXPECT_TRUE(std::ranges::is_sorted(all, {}, &Form::name));
}

TEST(DossierInputs, ParsesACircleOrACountry) {
  const std::string borders = testing::source_dir + "/data/borders/countries.txt";
  EXPECT_EQ(parse_location("1.35, 103.82, 500", "/nowhere").value().text, "1.35,103.82,500");
  EXPECT_EQ(parse_location("de", borders).value().text, "DE");
  const DeclaredPlace both = parse_location("sg, my; Not in cn,mo", borders).value();
  EXPECT_EQ(both.zone.describe(), "in SG+MY and not in CN+MO");
  EXPECT_EQ(parse_location(both.text, borders).value().text, "SG,MY; not in CN,MO");
  EXPECT_EQ(parse_location("; not in d:5", borders).value().text, "not in D:5@2026-07-23");
  EXPECT_EQ(parse_location("cn; not in D:5", borders).error().error.code, errc::locate_zone_empty);
  for (const char* wrong : {"1.35,103.82", "1.35,103.82,5km", "91,0,5", "SG,", "not in"})
    EXPECT_EQ(parse_location(wrong, borders).error().error.code, errc::dossier_place) << wrong;
}

TEST_F(DossierFiles, TrustedKeysAreNamedAsInTheEvidence) {
  const std::string key = crypto::print_public_keys({"beacon", {}, {}});
  Trust trust;
  for (const std::string& text :
       {std::string(64, 'a'), std::string(32, 'b'), put("in/keys/a.pub", key), put("b.pub", key)})
    ASSERT_TRUE(add_trust(text, path("in"), trust)) << text;
  EXPECT_EQ(trust.charters.size(), 1U);
  EXPECT_EQ(trust.chips.size(), 1U);
  EXPECT_EQ(trust.keys.at(0).file, "keys/a.pub");
  EXPECT_EQ(trust.keys.at(1).file, "b.pub");
  put("in/b.pub", "another file");
  EXPECT_EQ(add_trust(path("b.pub"), path("in"), trust).error().error.code, errc::usage_wrong);
  EXPECT_EQ(add_trust(path("none"), path("in"), trust).error().error.code, errc::dossier_trust);
}

TEST_F(DossierFiles, OnlyPublicKeysAreTrustedAndCopiedForTheRecipient) {
  crypto::SystemRandom random;
  ASSERT_TRUE(crypto::write_keys(crypto::generate_keys("north", random), path("")));
  const std::string long_pem =
      put("both.pem", "-----BEGIN CERTIFICATE-----\n" + std::string(5000, 'A') +
                          "\n-----END CERTIFICATE-----\n-----BEGIN PRIVATE KEY-----\n");
  Trust trust;
  for (const std::string& file : {path("north.key"), long_pem, put("gpus.csv", "Serial\n1\n")})
    EXPECT_EQ(add_trust(file, path("in"), trust).error().error.code, errc::dossier_trust) << file;
  EXPECT_TRUE(trust.keys.empty());
  EXPECT_TRUE(add_trust(path("north.pub"), path("in"), trust));
  for (const std::string& file : {path("north.key"), long_pem}) {
    EXPECT_EQ(read_option_file("--simulation-root", file, path("in")).error().error.code,
              errc::dossier_secret);
  }
}

TEST(DossierSerials, EveryRowNeedsASerial) {
  const auto read = [](std::string_view text) {
    return serials_of(stocktake::parse_shipping_list(text, "a.csv").value(), "a.csv");
  };
  const std::map<std::string, std::string> expected{{"1650522000001", "H20"}};
  EXPECT_EQ(read("serial,model\n1650522000001,H20\n").value(), expected);
  EXPECT_EQ(read("serial,model\n1650522000001,H20\n,H20\n").error().detail,
            "line 3 names no serial");
}

TEST_F(DossierFiles, HiddenFilesAndEarlierCopiesAreNotEvidence) {
  for (const char* name : {"b", "a/c", ".hidden", ".git/x", "old.files/SHA256SUMS", "own.files/d"})
    put(name, "x");
  EXPECT_EQ(open_evidence(path("")).value().files,
            (std::vector<std::string>{"a/c", "b", "own.files/d"}));
  EXPECT_EQ(open_evidence(path("none")).error().error.code, errc::file_not_opened);
}

TEST_F(DossierFiles, TheCopyOmitsSecretKeysAndSurvivesAFailedRun) {
  Dossier dossier;
  add_exhibit(dossier, "gpu.bundle", FileKind::bundle);
  add_exhibit(dossier, "owner.key", FileKind::secret_key);
  const Folder evidence = open_evidence(path("in")).value();
  Outcome<void> page_result = refuse(errc::file_not_written, "page.html");
  const auto write = [&] {
    return write_evidence(dossier, {}, evidence, path("page.html"), [&] { return page_result; });
  };
  EXPECT_EQ(write().error().subject, "page.html");
  EXPECT_FALSE(std::filesystem::exists(path("page.files")));

  page_result = {};
  ASSERT_EQ(write().value(), path("page.files"));
  EXPECT_EQ(read_text(path("page.files/SHA256SUMS")).value(),
            to_hex(dossier.exhibits[0].sha256) + "  gpu.bundle\n");
  EXPECT_FALSE(std::filesystem::exists(path("page.files/owner.key")));

  put("in/gpu.bundle", "changed");
  EXPECT_EQ(write().error().error.code, errc::file_not_read);
  EXPECT_EQ(read_text(path("page.files/gpu.bundle")).value(), "gpu.bundle");
  std::filesystem::remove(path("page.files/SHA256SUMS"));
  EXPECT_EQ(write().error().error.code, errc::dossier_foreign_folder);
}

}  // namespace
}  // namespace daymark::dossier
