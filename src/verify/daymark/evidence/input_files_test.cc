#include "daymark/evidence/input_files.h"

#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/evidence/errors.h"

namespace daymark::evidence {

namespace {

TEST(InputFiles, ACorimIsVerifiedOnlyWithItsKey) {
  const std::string directory = DAYMARK_SOURCE_DIR "/tests/vectors/corim/";
  const std::vector<std::string> files{directory + "signed-good-corim.cbor"};
  const Verifier verifier = Verifier::create().value();
  const auto read = [&](const std::string& key) {
    return read_references(files, verifier.references(), read_verifying_key(key).value()).value();
  };
  EXPECT_EQ(read("").corims.at(0).corim.error().code, errc::verifying_key_missing);
  EXPECT_TRUE(read(directory + "ec-p256.pub.jwk").corims.at(0).corim);
  EXPECT_FALSE(read_verifying_key(files[0]));
}

TEST(InputFiles, OfTheTpmFilesOnlyTheEventLogMayBeEmpty) {
  const TemporaryDirectory directory = TemporaryDirectory::make().value();
  TpmFiles files;
  files.event_log = directory.path() + "/empty";
  files.signature = directory.path() + "/hex";
  ASSERT_TRUE(write_text(files.event_log, ""));
  ASSERT_TRUE(write_text(files.signature, std::string(64, 'a')));
  Question question;
  ASSERT_TRUE(read_tpm_files(files, question));
  EXPECT_EQ(question.tpm_parts.log, std::vector<Byte>());
  EXPECT_EQ(question.tpm_parts.signature, std::vector<Byte>(32, 0xAA));
  files.key = files.event_log;
  EXPECT_EQ(read_tpm_files(files, question).error().error.code, errc::tpm_part_empty);
}

TEST(InputFiles, LogKeysAreAddedToTheTrustedRoot) {
  const std::string directory = DAYMARK_SOURCE_DIR "/tests/vectors/oms/keys/";
  const std::string root = directory + "sigstore-trusted-root.json";
  const std::vector<std::string> keys{directory + "signing-key-pub.pem"};
  EXPECT_EQ(read_trusted_root(root, keys, "").value().logs.size(),
            read_trusted_root(root, {}, "").value().logs.size() + 1);
  EXPECT_EQ(read_trusted_root(keys[0], {}, "").error().subject, keys[0]);
}

}  // namespace

}  // namespace daymark::evidence
