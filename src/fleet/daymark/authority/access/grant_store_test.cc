#include "daymark/authority/access/grant_store.h"

#include <string>

#include <gtest/gtest.h>

#include "daymark/authority/access/grant_folder.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/crypto/random.h"

namespace daymark::authority {

namespace {

TEST(GrantStore, GrantsOnlyACredentialThatWasWritten) {
  const TemporaryDirectory root = TemporaryDirectory::make().value();
  const GrantStore store = open_grant_store(root.path(), "").value();
  EXPECT_TRUE(store.is_unused);
  crypto::SeededRandom random(1);
  const std::string file = root.path() + "/auditor.credential";
  const auto issue = [&] {
    return issue_credential(*store.grants, {Role::auditor, {}}, file, {1000}, random);
  };
  const Grant granted = issue().value();
  EXPECT_EQ(credential_hash(read_credential(file).value()).value(), granted.hash);
  EXPECT_EQ(issue().error().error.code, errc::file_exists);
  EXPECT_EQ(store.grants->current().value()->list().size(), 1U);

  ASSERT_TRUE(write_text(root.path() + "/register.key", ""));
  EXPECT_FALSE(open_grant_store(root.path(), "").value().is_unused);
}

}  // namespace

}  // namespace daymark::authority
