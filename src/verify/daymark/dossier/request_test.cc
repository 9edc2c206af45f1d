#include "daymark/dossier/request.h"

#include <gtest/gtest.h>

#include "daymark/dossier/dossier_testing.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/inputs.h"
#include "daymark/dossier/manifest.h"

namespace daymark::dossier::testing {
namespace {

/// A page that uses most options, and the files that are sent with it.
class DossierRequest : public ::testing::Test {
 protected:
  DossierRequest() {
    const auto file = [](const std::string& path) {
      return read_file(source_dir + "/" + path).value();
    };
    request_.form = "mine.json";
    request_.own_form = file("data/dossier/h20-buyers.json");
    request_.as_of = december_options().as_of + Millis{250};
    request_.max_age = "30d";
    request_.location = "1.35, 103.82, 500";
    request_.submitter = "</template><script>&";
    request_.recipient = "-x";
    request_.language = Language::simplified_chinese;
    request_.trust = {{example_charter()}, {ChipId{}}, {{"ca.pem", file(h100 + "chain.pem")}}};
    request_.files.allow = TrustedKey{"allowed.txt", {'1', '.', '2', '.', '3', '.', '4'}};
    request_.serials = {{"A1", "H20"}};
    FolderInMemory evidence;
    evidence.put_host("n1", {"A1"})
        .put("notes.txt", "unused")
        .put("owner.key", "daymark-secret-key 1");
    evidence.put("\xB4\xF0\xB8\xB4.json", R"({"format": "daymark answers v1", "by": "Office",
      "date": "2026-12-24", "answers": {"why": {"text": "So.", "files": ["owner.key"]}}})");
    dossier_ = make_dossier(request_, evidence.folder(), data_).value();
    page_ = page_with_manifest(dossier_, request_);
    const auto keep = [&](const std::string& name, ByteView content) -> Outcome<void> {
      sent_.put(name, text_of(content));
      return {};
    };
    EXPECT_TRUE(copy_evidence(dossier_, request_, evidence.folder(), keep));
  }

  [[nodiscard]] PageCheck verified() const {
    return verify_page(page_, sent_.folder(), data_).value();
  }

  void alter(const std::string& from, const std::string& to) {
    page_.replace(page_.find(from), from.size(), to);
  }

  using Names = std::vector<std::string>;

  ShippedData data_ = shipped_data_in(source_dir + "/data", nullptr);
  Request request_;
  Dossier dossier_;
  std::string page_;
  FolderInMemory sent_;
};

TEST_F(DossierRequest, TheRecipientMakesTheSamePage) {
  EXPECT_EQ(sent_.folder().files,
            (Names{"SHA256SUMS", "allowed.txt", "ca.pem", "dossier-serials.csv", "mine.json",
                   "n1.json", "\xB4\xF0\xB8\xB4.json"}));
  EXPECT_EQ(page_.find("<script"), page_.rfind("<script"));
  sent_.put("elsewhere/renamed", text_of(sent_["n1.json"])).put("extra", "x").put("page", page_);
  sent_.remove("n1.json");
  const PageCheck check = verified();
  EXPECT_TRUE(check.is_same);
  EXPECT_EQ(check.request.submitter, request_.submitter);
  EXPECT_EQ(check.unused, Names{"extra"});
}

TEST_F(DossierRequest, AnEditedPageIsNotTheSame) {
  alter("class=\"line missing\"", "class=\"line proved\"");
  const PageCheck check = verified();
  EXPECT_FALSE(check.is_same);
  EXPECT_EQ(check.page, page_with_manifest(dossier_, request_));
}

TEST_F(DossierRequest, MissingAndChangedFilesAreNamed) {
  sent_.put("n1.json", "{}").remove("ca.pem");
  const PageCheck check = verified();
  EXPECT_FALSE(check.is_same);
  EXPECT_FALSE(check.dossier);
  EXPECT_EQ(check.changed, Names{"n1.json"});
  EXPECT_EQ(check.missing, Names{"ca.pem"});
  EXPECT_TRUE(check.unused.empty());
  sent_.put("dossier.files/n1.json", "{}").remove("n1.json");
  EXPECT_EQ(verified().changed, Names{"n1.json"});
  EXPECT_TRUE(verified().unused.empty());
}

TEST_F(DossierRequest, ADamagedManifestIsRefused) {
  EXPECT_EQ(read_manifest("<html>").error().error.code, errc::dossier_no_manifest);
  EXPECT_EQ(read_manifest(page_.substr(0, 300)).error().error.code, errc::dossier_manifest);
  const std::string good = page_;
  for (const auto& [from, to] :
       {std::pair("dossier v1", "dossier v9"), std::pair("\"mine.json", "\"../mine"),
        std::pair("\"language\":\"zh", "\"language\":\"fr"),
        std::pair("\"sha256\":\"", "\"sha256\":\"0")}) {
    page_ = good;
    alter(from, to);
    EXPECT_EQ(read_manifest(page_).error().error.code, errc::dossier_manifest) << to;
  }
}

TEST_F(DossierRequest, TheRemakeCommandQuotesItsValues) {
  request_.trust = {};
  EXPECT_EQ(remake_command(dossier_, request_),
            "daymark audit dossier --form mine.json --evidence . --as-of 2026-12-25T00:00:00.250Z "
            "--allow allowed.txt --location 1.35,103.82,500 --serials dossier-serials.csv "
            "--max-age 30d --submitter '</template><script>&' --recipient=-x "
            "--lang zh-Hans --out ../again.html");
}

}  // namespace
}  // namespace daymark::dossier::testing
