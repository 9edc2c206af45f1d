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
#include <future>
#include <regex>

#include "unit_pch_macros.h"

#include "daymark/base/error_table.h"
#include "daymark/base/file_simulated_testing.h"
#include "daymark/governor/governor_testing.h"
#include "daymark/net/http/http_client.h"
#include "daymark/net/http/http_server.h"
#include "daymark/order/order_file.h"
#include "daymark/order/order_testing.h"
#include "daymark/tlog/log_store.h"
#include "daymark/tlog/log_testing.h"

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

template <class... Values>
void use_equality() {
  ([] { EXPECT_EQ(Values(), Values()); }(), ...);
}

template <class... Arguments>
void use_property() {
  rc::detail::checkGTest(static_cast<void (*)(Arguments...)>(nullptr));
}

inline void use_properties() {
  use_property<>();
  use_property<std::vector<Byte>>();
  use_property<const std::vector<Byte>&>();
  use_property<const std::string&>();
  (void)*rc::gen::container<std::string>(rc::gen::elementOf(std::string()));
  (void)*rc::gen::container<std::string>(1, rc::gen::elementOf(std::string()));
  (void)*rc::gen::container<std::vector<Byte>>(1, rc::gen::arbitrary<Byte>());
  RC_ASSERT(*rc::gen::arbitrary<bool>());
}

/// Instantiates the special members of a type, and those of the containers in it.
template <class T>
void use_copy(T* value) {
  T copy(*value);
  *value = copy;
  *value = T(std::move(copy));
}

template <class T>
void use_list(std::vector<T>* list) {
  use_copy(list);
  for (const T& item : std::as_const(*list))
    *list = {item};
  list->push_back(list->front());
  list->push_back(std::move(list->back()));
}

inline void use_core_types() {
  use_equality<bool, const void*, std::nullptr_t, Digest, Millis, UnixMillis, ChipId, JobId, Level,
               FieldId, crypto::PublicKey, governor::Standing, std::optional<std::uint64_t>,
               std::optional<double>, std::optional<std::string>, std::vector<std::uint64_t>,
               std::vector<std::string_view>, std::vector<std::string>>();
  use_copy<order::OrderFile>(nullptr);
  use_copy<net::HttpRequest>(nullptr);
  use_copy<net::HttpServerOptions>(nullptr);
  use_copy<Outcome<net::HttpResponse>>(nullptr);
  (void)std::make_shared<simulated::Files>();
  use_list<net::HttpHeader>(nullptr);
  use_list<ChipId>(nullptr);
  use_list<governor::OrderParts>(nullptr);
  std::async([] {}).get();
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
  EXPECT_THAT(std::vector<std::string>(), ::testing::ElementsAre(""));
  EXPECT_EQ(json, json);
  EXPECT_EQ(Errc(), Errc());
  EXPECT_THAT(std::string(), ::testing::HasSubstr(""));
}

}  // namespace daymark::pch_instances
#endif
