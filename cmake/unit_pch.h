// The precompiled header of unit tests: pch.h, the test libraries and the core formats.
#pragma once

#include <cstdlib>
#include <fstream>
#include <random>
#include <sstream>

#include "pch.h"
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <rapidcheck/gtest.h>

#include "daymark/cbor/encode.h"
#include "daymark/crypto/key_file.h"
#include "daymark/crypto/random.h"
#include "daymark/crypto/signer.h"
#include "daymark/ledger/sum_tree.h"
#include "daymark/order/appeal.h"
#include "daymark/order/leaf.h"
#include "daymark/order/proven.h"
#include "daymark/ranging/receipt.h"
#include "daymark/tlog/note_writer.h"
#include "daymark/tlog/tree.h"

#ifdef DAYMARK_PCH_CODEGEN
#include <regex>

namespace daymark::pch_instances {

template <class T>
void use_assertions(const T& value) {
  EXPECT_EQ(value, value) << value;
  EXPECT_NE(value, value);
  EXPECT_LT(value, value);
  EXPECT_LE(value, value);
  EXPECT_GT(value, value);
  EXPECT_GE(value, value);
  RC_ASSERT(value == value);
}

template <class... Integers>
void use_integers(Integers... values) {
  (use_assertions(*rc::gen::inRange(values, *rc::gen::arbitrary<Integers>())), ...);
}

/// A comparison with a string literal is a separate instance for each length.
template <std::size_t... N>
void use_literals(std::index_sequence<N...>) {
  const auto compare = [](const auto& literal) { EXPECT_EQ(std::string(), literal); };
  (compare(std::type_identity_t<const char[N + 1]>{}), ...);  // NOLINT(*-avoid-c-arrays)
}

/// Instantiates the assertions and generators that most tests use; see pch_instances.h.
inline void use_test_libraries(const nlohmann::json& json) {
  use_integers(1, 1U, 1L, 1UL, Byte());
  use_assertions(1.0);
  const std::string text;
  EXPECT_TRUE(std::regex_search(text, std::regex("")) || std::regex_match(text, std::regex(text)));
  use_literals(std::make_index_sequence<28>());
  use_assertions(std::string_view());
  use_assertions(*rc::gen::arbitrary<std::string>());
  const auto bytes = *rc::gen::arbitrary<std::vector<Byte>>();
  EXPECT_EQ(bytes, bytes);
  EXPECT_EQ(std::vector<std::string>(), std::vector<std::string>());
  EXPECT_EQ(json, json);
  EXPECT_EQ(Errc(), Errc());
  EXPECT_THAT(std::string(), ::testing::HasSubstr(""));
  rc::detail::checkGTest([] { RC_ASSERT(*rc::gen::arbitrary<bool>()); });
}

}  // namespace daymark::pch_instances
#endif
