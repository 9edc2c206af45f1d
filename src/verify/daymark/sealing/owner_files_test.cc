// The owner's side on disk: sealing data, answering requests and auditing the log.
#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/sealing/encrypt.h"
#include "daymark/sealing/log_audit.h"
#include "daymark/sealing/policy_file.h"
#include "daymark/sealing/release_service.h"
#include "daymark/sealing/sealed_file.h"
#include "daymark/sealing/sealing_testing.h"
#include "daymark/sealing/staged_output.h"

namespace daymark::sealing {

namespace {

using governor::testing::verdict;

class OwnerFilesTest : public ::testing::Test {
 protected:
  OwnerFilesTest() {
    EXPECT_TRUE(make_folder(at("data")));
    EXPECT_TRUE(write_text(at("data/a"), "secret"));
  }

  [[nodiscard]] std::string at(const std::string& name) const { return root.path() + "/" + name; }

  [[nodiscard]] std::ptrdiff_t file_count() const {
    return std::ranges::distance(std::filesystem::directory_iterator(root.path()));
  }

  Digest seal(const std::string& policy, const std::string& out = "data.sealed") {
    const SealPaths paths = resolve_seal_paths({at("data"), at(out), {}}).value();
    return seal_data(paths, policy, random, [](std::uint64_t) { return Outcome<void>(); })
        .value()
        .id;
  }

  TemporaryDirectory root = TemporaryDirectory::make().value();
  crypto::SeededRandom random{3};
  ZoneOf zones = zones_from(DAYMARK_SOURCE_DIR "/data/borders/countries.txt");
};

std::string policy_for(const testing::GovernedHost& host) {
  return R"({"charter": ")" + host.fingerprint() + R"(", "lasts": "8h"})";
}

TEST_F(OwnerFilesTest, OutputPathsHaveDefaultsAndMustBeFreeAndOutsideTheData) {
  const SealPaths paths = resolve_seal_paths({at("data/"), {}, {}}).value();
  EXPECT_EQ(paths.out, at("data.sealed"));
  EXPECT_EQ(paths.key, at("data.key"));
  EXPECT_EQ(verdict(resolve_seal_paths({at("data"), at("data/x"), {}})), "sealing_inside");
  ASSERT_TRUE(write_text(at("data.key"), "old"));
  EXPECT_EQ(verdict(resolve_seal_paths({at("data"), {}, {}})), "file_exists");
}

TEST_F(OwnerFilesTest, TheKeyFileDecryptsTheSealedFile) {
  const Digest id = seal("{}");
  const SealedFile sealed = open_sealed(at("data.sealed")).value();
  EXPECT_EQ(sealed.found.id, id);
  const OwnerKey key = parse_owner_key(read_secret(at("data.key")).value()).value();
  StreamOpener stream(key.data, sealed.found.header.start, sealed.chunks());
  PosixCalls calls;
  ASSERT_EQ(verdict(unpack(stream, {calls, at("copy"), {}})), "ok");
  EXPECT_EQ(read_text(at("copy/a")).value(), "secret");
  EXPECT_EQ(verdict(open_sealed(at("data/a"))), "sealing_form");
  EXPECT_EQ(verdict(read_sealing_file(at("data.sealed"), 8)), "sealing_form");
}

TEST_F(OwnerFilesTest, CancelledSealingLeavesNoFiles) {
  const auto cancel = [](std::uint64_t) -> Outcome<void> { return refuse(errc::interrupted, ""); };
  const SealPaths paths = resolve_seal_paths({at("data"), {}, {}}).value();
  EXPECT_EQ(verdict(seal_data(paths, "{}", random, cancel)), "interrupted");
  EXPECT_EQ(file_count(), 1);
}

TEST_F(OwnerFilesTest, StagedOutputNeverReplacesItsTarget) {
  {
    StagedOutput staged(at("out"), random);
    ASSERT_TRUE(write_text(staged.path(), "new"));
    ASSERT_TRUE(write_text(at("out"), "old"));
    EXPECT_EQ(verdict(staged.commit()), "file_exists");
  }
  EXPECT_EQ(read_text(at("out")).value(), "old");
  EXPECT_EQ(file_count(), 2);
}

TEST_F(OwnerFilesTest, APolicyFileMustNameAZoneThatExists) {
  const auto check = [&](const std::string& country) {
    EXPECT_TRUE(write_text(at("p"), R"({"charter": ")" + std::string(64, 'a') +
                                        R"(", "lasts": "8h", "zone": {"countries": [")" + country +
                                        R"("]}})"));
    return verdict(read_policy_file(at("p"), zones));
  };
  EXPECT_EQ(check("DE"), "ok");
  EXPECT_EQ(check("QQ"), "country_unknown");
}

TEST_F(OwnerFilesTest, ServicesThatShareAKeySeeEachOthersReleases) {
  testing::GovernedHost host;
  const auto asked = host.ask(seal(policy_for(host)));
  ReleaseService first = ReleaseService::open(at("data.key"), zones).value();
  ReleaseService second = ReleaseService::open(at("data.key"), zones).value();
  const KeyRequest request{asked.file, {}, {}, host.world.now};
  EXPECT_EQ(verdict(first.answer(request, random).value().grant), "ok");
  const ReleaseAnswer again = second.answer(request, random).value();
  EXPECT_EQ(verdict(again.grant), "release_again");
  EXPECT_EQ(again.release.number, 2U);
}

TEST_F(OwnerFilesTest, AnAuditFindsAMissingReleaseAndALogOfOtherData) {
  testing::GovernedHost host;
  const Digest id = seal(policy_for(host));
  ReleaseService service = ReleaseService::open(at("data.key"), zones).value();
  const auto release = [&](const char* grant) {
    const auto answer = service.answer({host.ask(id).file, {}, {}, host.world.now}, random);
    EXPECT_TRUE(write_file(at(grant), answer.value().grant.value()));
    return read_file(service.log_file()).value();
  };
  const std::vector<Byte> truncated = release("1.grant");
  const std::vector<Byte> whole = release("2.grant");
  const AuditFiles files{at("data.sealed"), {at("1.grant"), at("2.grant")}};
  EXPECT_EQ(audit_log(whole, files, zones).value().entries.size(), 2U);
  EXPECT_EQ(verdict(audit_log(truncated, files, zones)), "releases_missing");
  seal(policy_for(host), "other.sealed");
  EXPECT_EQ(verdict(audit_log(whole, {at("other.sealed"), {}}, zones)), "sealing_other");
}

}  // namespace

}  // namespace daymark::sealing
