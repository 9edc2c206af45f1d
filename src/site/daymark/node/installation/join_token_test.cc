#include "daymark/node/installation/join_token.h"

#include <gtest/gtest.h>

#include "daymark/crypto/random.h"
#include "daymark/node/installation/errors.h"

namespace daymark::installation {
namespace {

JoinToken example_token() {
  return {"https://192.0.2.7:7100", std::string(64, 'a'), Digest{7},
          "daymark-credential-" + std::string(64, '5')};
}

TEST(JoinToken, ReadsBackWhatWasPrinted) {
  JoinToken token = example_token();
  for (const char* pin : {"", "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"}) {
    token.tls_pin = pin;
    const std::string text = print_token(token);
    EXPECT_EQ(text.find_first_of(" '\"$\\&;|<>()*?#~!"), std::string::npos)
        << "one word of a shell";
    for (const std::string& typed : {text, " " + text + "\r\n"}) {
      const auto read = parse_token(typed);
      ASSERT_TRUE(read);
      EXPECT_EQ(read->authority, token.authority);
      EXPECT_EQ(read->tls_pin, token.tls_pin);
      EXPECT_EQ(read->charter, token.charter);
      EXPECT_EQ(read->credential, token.credential);
    }
  }
}

TEST(JoinToken, RefusesTruncatedAndMalformedTokens) {
  const std::string text = print_token(example_token());
  for (std::size_t size = 0; size < text.size(); ++size) {
    const auto read = parse_token(std::string_view(text).substr(0, size));
    ASSERT_FALSE(read) << size;
    EXPECT_EQ(read.error().code, errc::installation_token);
  }
  EXPECT_FALSE(parse_token(example_token().credential));
  EXPECT_FALSE(parse_token(text + "AAAA"));
}

}  // namespace
}  // namespace daymark::installation
