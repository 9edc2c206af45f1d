#include "daymark/gate/served_model.h"

#include <filesystem>
#include <thread>

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/base/file.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/tokens/token_testing.h"
#include "daymark/gate/errors.h"
#include "daymark/gate/gate_testing.h"
#include "daymark/gate/read_only_view.h"

namespace daymark::gate {
namespace {

namespace fs = std::filesystem;

class ServedModelTest : public ::testing::Test {
 protected:
  ServedModelTest() {
    fs::create_directories(workshop.path("llama/deep"));
    workshop.write("llama/config.json", "{}");
    workshop.write("llama/deep/weights", "0123456789");
    sign();
  }

  void sign() const {
    const auto bundle = evidence::sign_model(place(), {key.private_pem(), {}}, {});
    ASSERT_TRUE(bundle);
    ASSERT_TRUE(write_text(place().bundle, *bundle));
  }

  [[nodiscard]] evidence::ModelPlace place() const {
    return {workshop.path("llama"), workshop.path("llama/model.sig")};
  }

  [[nodiscard]] std::string admitted() {
    auto out = ServedModel::admit(place(), trust, {}, Millis{0});
    if (out) model = *std::move(out);
    return std::string(out ? "ok" : entry_of(out.error().error.code).name);
  }

  [[nodiscard]] std::string said() const {
    const auto seen = model->look();
    return seen ? "ok"
                : std::string(entry_of(seen.error().error.code).name) + " " + seen.error().subject;
  }

  testing::Workshop workshop;
  evidence::TestKey key;
  evidence::ModelTrust trust{key.verifying(), "", {}};
  std::unique_ptr<ServedModel> model;
};

TEST_F(ServedModelTest, IsNamedByAllThatWasSigned) {
  ASSERT_EQ(admitted(), "ok");
  EXPECT_EQ(model->entry().name, "llama");
  EXPECT_EQ(to_hex(model->entry().statement), model->verdict().statement);
  const auto entry = entry_of_bundle(*read_text(place().bundle), trust);
  ASSERT_TRUE(entry);
  EXPECT_EQ(entry->statement, model->entry().statement);
}

TEST_F(ServedModelTest, WhatIsNotWholeIsRefused) {
  workshop.write("llama/config.json", "{ }");
  EXPECT_EQ(admitted(), "model_changed");
  workshop.write("llama/config.json", "{}");
  workshop.write("llama/more", "");
  EXPECT_EQ(admitted(), "model_unlisted");
  fs::remove(workshop.path("llama/more"));
  EXPECT_EQ(admitted(), "ok");
  trust.key = evidence::TestKey().verifying();
  EXPECT_EQ(admitted(), "model_key");
  EXPECT_FALSE(entry_of_bundle(*read_text(place().bundle), trust));
}

TEST_F(ServedModelTest, IsLookedAfterWhileItIsServed) {
  ASSERT_EQ(admitted(), "ok");
  EXPECT_TRUE(model->look());
  // Only its times change.
  const std::string weights = workshop.path("llama/deep/weights");
  fs::permissions(weights, fs::perms::owner_read);
  EXPECT_EQ(said(), "ok");
  fs::permissions(weights, fs::perms::owner_all);
  workshop.write("llama/deep/weights", "012345678X");
  EXPECT_EQ(said(), "model_changed deep/weights");
  workshop.write("llama/deep/weights", "0123456789");
  EXPECT_EQ(said(), "ok") << "what was put back is good";
  fs::remove(weights);
  EXPECT_EQ(said(), "model_missing deep/weights");
}

TEST(ModelEntries, HaveRoomForShortNames) {
  EXPECT_EQ(model_entry("", {}).name, "model");
  EXPECT_EQ(model_entry(std::string(48, 'a'), {}).name.size(), 48U);
  // Exactly 16 three-byte characters fit.
  std::string name;
  for (int i = 0; i < 20; ++i)
    name += "模";
  EXPECT_EQ(model_entry("a" + name, {}).name, "a" + name.substr(0, 45));
}

TEST(ReadOnlyView, IsThatOfOneThread) {
  const testing::Workshop workshop;
  fs::create_directories(workshop.path("held"));
  const auto can_write = [&] { return write_text(workshop.path("held/new"), "x").has_value(); };
  std::string why;
  bool held_can_write = true;
  std::thread([&] {
    const auto held = hold_read_only(workshop.path("held"));
    if (!held) why = held.error().detail;
    held_can_write = can_write();
  }).join();
  if (!why.empty()) GTEST_SKIP() << why;
  EXPECT_FALSE(held_can_write);
  EXPECT_TRUE(can_write()) << "others write as before";
}

}  // namespace
}  // namespace daymark::gate
