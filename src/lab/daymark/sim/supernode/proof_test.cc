// Tests the encoding of a proof. Verification is tested in scenario_test.cc.
#include "daymark/sim/supernode/proof.h"

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/cbor/encode.h"
#include "daymark/sim/supernode/errors.h"

namespace daymark::supernode {

namespace {

/// Chips that each have one shared part and one part of their own.
Proof two_chips() {
  const std::vector<Byte> shared(1000, 7);
  Proof out;
  for (const Byte own : {Byte{1}, Byte{2}}) {
    std::vector<bundle::Part>& chip = out.chips.emplace_back();
    chip.push_back({bundle::PartKind::charter, "charter", shared});
    chip.push_back({bundle::PartKind::attestation, "attestation", {own}});
  }
  out.moments.push_back({"a moment", {{1}, {2}}});
  out.pods = {3};
  out.owner = {4};
  return out;
}

std::string_view fate_of_file(ByteView file) {
  const auto read = parse_proof(file);
  return read ? "read" : entry_of(read.error().error.code).name;
}

TEST(SupernodeProofTest, KeepsWhatChipsShareOnce) {
  const std::vector<Byte> file = write_proof(two_chips());
  EXPECT_LT(file.size(), 1200U);
  EXPECT_TRUE(is_proof_file(file));
  const Proof read = parse_proof(file).value();
  ASSERT_EQ(read.chips.size(), 2U);
  EXPECT_EQ(read.chips[1][0].content.size(), 1000U);
  EXPECT_EQ(read.chips[1][1].content, std::vector<Byte>{2});
  EXPECT_EQ(read.chips[1][1].name, "attestation");
  EXPECT_EQ(read.moments.front().attestations.size(), 2U);
  EXPECT_EQ(write_proof(read), file);
}

TEST(SupernodeProofTest, AcceptsOnlyTheCanonicalEncoding) {
  Proof turned = two_chips();
  std::swap(turned.chips[0][0], turned.chips[0][1]);
  EXPECT_EQ(fate_of_file(write_proof(turned)), "supernode_form") << "kinds ascend";
  std::vector<Byte> longer = write_proof(two_chips());
  longer.push_back(0);
  EXPECT_NE(fate_of_file(longer), "read");
  for (std::size_t size = 0; size + 1 < longer.size(); size += 37)
    EXPECT_NE(fate_of_file(ByteView(longer).first(size)), "read") << size;
}

TEST(SupernodeProofTest, MomentsHavePlainNames) {
  EXPECT_TRUE(is_moment_name("one job on all chips"));
  for (const std::string_view name : {"short", "<b>bold</b>", "Capitals", "line\nbreak", ""})
    EXPECT_FALSE(is_moment_name(name)) << name;
  EXPECT_FALSE(is_moment_name(std::string(65, 'a')));
}

TEST(SupernodeProofTest, SmallFileDoesNotFillTheMemory) {
  const std::vector<Byte> large(65'536, 1);
  const std::vector<Byte> file = cbor::encode([&](cbor::Writer& out) {
    out.open_array(6);
    out.put_text("daymark-supernode-v1");
    out.open_array(1);
    out.put_bytes(large);
    out.open_array(1);
    out.open_array(16'384);
    for (int i = 0; i < 16'384; ++i) {
      out.open_array(2);
      out.put_unsigned(5);
      out.put_unsigned(0);
    }
    out.open_array(0);
    out.put_bytes(ByteView(large).first(1));
    out.put_bytes(ByteView(large).first(1));
  });
  EXPECT_EQ(fate_of_file(file), "supernode_form");
}

}  // namespace

}  // namespace daymark::supernode
