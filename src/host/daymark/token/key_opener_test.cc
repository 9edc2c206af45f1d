#include "daymark/token/key_opener.h"

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/base/errors.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/crypto/key_file.h"
#include "daymark/crypto/random.h"

namespace daymark::token {

namespace {

TEST(KeyOpener, OpensOnlyKeyFilesThatOthersCannotRead) {
  const TemporaryDirectory directory = TemporaryDirectory::make().value();
  crypto::SeededRandom random(1);
  const crypto::KeyPair pair = crypto::generate_keys("owner", random);
  ASSERT_TRUE(crypto::write_keys(pair, directory.path()));
  const std::vector<std::string> files{directory.path() + "/owner.key"};
  KeyOpener opener(std::nullopt);
  EXPECT_EQ(opener.open_all(files).value().at(0)->public_key(), crypto::public_keys(pair).sign);
  std::filesystem::permissions(files[0], std::filesystem::perms::all);
  EXPECT_EQ(opener.open_all(files).error().error.code, errc::secret_exposed);
}

TEST(KeyOpener, DoesNotRepeatARejectedUri) {
  const auto signer = KeyOpener(std::nullopt).open("pkcs11:object=a?pin-value=918273");
  ASSERT_FALSE(signer);
  EXPECT_FALSE(describe(signer.error()).contains("918273"));
}

}  // namespace

}  // namespace daymark::token
