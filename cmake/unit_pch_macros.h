// Defines GoogleTest's most common macros again, so that they compile faster. They compare the same
// values and report through the same functions, but expand to less code: an assertion needs no
// temporary with a destructor, and a test needs no factory class. Only clang's unoptimised builds
// use them. tests/assertions_test.cc checks that they fail when they must.
#pragma once
#pragma clang system_header

#include <memory>
#include <string>

#include <gtest/gtest.h>

namespace daymark_gtest {

/// The text of a failed assertion, or null. A Report takes ownership of it.
using FailureText = ::testing::Message*;
using Printer = std::string (*)(const void* value);

template <class T>
std::string print(const void* value) {
  return ::testing::PrintToString(*static_cast<const T*>(value));
}

inline FailureText check_true(bool is_true, const char* source) noexcept {
  return is_true ? nullptr : &(*new ::testing::Message() << "Expected: " << source << "\n");
}

inline FailureText check_true(const ::testing::AssertionResult& result,
                              const char* source) noexcept {
  return result ? nullptr : &(*check_true(false, source) << result.message() << "\n");
}

template <class T>
FailureText check_true(const T& value, const char* source) noexcept {
  return check_true(static_cast<bool>(value), source);
}

inline FailureText unequal(const char* source, const void* left, Printer print_left,
                           const void* right, Printer print_right) noexcept {
  return &(*check_true(false, source)
           << "  left:  " << print_left(left) << "\n  right: " << print_right(right) << "\n");
}

template <class Left, class Right>
FailureText check_equal(const Left& left, const Right& right, const char* source) noexcept {
  if (left == right) return nullptr;
  return unequal(source, std::addressof(left), print<Left>, std::addressof(right), print<Right>);
}

struct Report {
  const char* file;
  int line;
  bool is_fatal;

  /// As in GoogleTest, an assignment lets the assertion be followed by `<< details`.
  void operator=(const ::testing::Message& failure) const noexcept {
    const std::unique_ptr<const ::testing::Message> text(&failure);
    if (is_fatal) {
      GTEST_FAIL_AT(file, line) << *text;
    } else {
      ADD_FAILURE_AT(file, line) << *text;
    }
  }
};

template <class Fixture>
bool add_test(const char* suite, const char* name, const char* file, int line, Fixture* (*make)()) {
  return ::testing::RegisterTest(suite, name, nullptr, nullptr, file, line, make) != nullptr;
}

inline bool add_test(const char* suite, const char* name, const char* file, int line,
                     void (*body)()) {
  struct FunctionTest : ::testing::Test {
    explicit FunctionTest(void (*function)()) : run(function) {}

    void TestBody() override { run(); }

    void (*run)();
  };

  const auto make = [body]() -> ::testing::Test* { return new FunctionTest(body); };
  return ::testing::RegisterTest(suite, name, nullptr, nullptr, file, line, make) != nullptr;
}

}  // namespace daymark_gtest

// The switch keeps a following `else` from being reported as ambiguous.
// clang-format off
#define DAYMARK_GTEST_CHECK(check, is_fatal, action) \
  switch (0) default: \
    if (const auto gtest_failure = ::daymark_gtest::check; gtest_failure == nullptr) {} \
    else action ::daymark_gtest::Report{__FILE__, __LINE__, is_fatal} = *gtest_failure

#undef EXPECT_EQ
#undef EXPECT_TRUE
#undef EXPECT_FALSE
#undef ASSERT_EQ
#undef ASSERT_TRUE
#undef ASSERT_FALSE
#define EXPECT_EQ(a, b) DAYMARK_GTEST_CHECK(check_equal(a, b, #a " == " #b), false, )
#define EXPECT_TRUE(a) DAYMARK_GTEST_CHECK(check_true(a, #a), false, )
#define EXPECT_FALSE(a) DAYMARK_GTEST_CHECK(check_true(!(a), "not " #a), false, )
#define ASSERT_EQ(a, b) DAYMARK_GTEST_CHECK(check_equal(a, b, #a " == " #b), true, return)
#define ASSERT_TRUE(a) DAYMARK_GTEST_CHECK(check_true(a, #a), true, return)
#define ASSERT_FALSE(a) DAYMARK_GTEST_CHECK(check_true(!(a), "not " #a), true, return)

#define DAYMARK_GTEST_ADD(type, suite, name, function) \
  const bool type::gtest_is_added = \
      ::daymark_gtest::add_test(suite, name, __FILE__, __LINE__, type::function)

#undef TEST
#define TEST(suite, name) \
  struct suite##_##name##_Test : ::testing::Test { \
    static void gtest_body(); \
    [[maybe_unused]] static const bool gtest_is_added; \
  }; \
  DAYMARK_GTEST_ADD(suite##_##name##_Test, #suite, #name, gtest_body); \
  void suite##_##name##_Test::gtest_body()

#undef TEST_F
#define TEST_F(fixture, name) \
  struct fixture##_##name##_Test : fixture { \
    static fixture* gtest_make() { return new fixture##_##name##_Test; } \
    void TestBody() override; \
    [[maybe_unused]] static const bool gtest_is_added; \
  }; \
  DAYMARK_GTEST_ADD(fixture##_##name##_Test, #fixture, #name, gtest_make); \
  void fixture##_##name##_Test::TestBody()
// clang-format on
