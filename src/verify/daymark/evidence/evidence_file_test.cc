#include "daymark/evidence/evidence_file.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "daymark/base/encode.h"
#include "daymark/base/errors.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/evidence_testing.h"

namespace daymark::evidence {
namespace {

struct Bench {
  TestChain chain{good_plan()};
  std::vector<Byte> report = ReportPlan{}.report(chain);
  NvidiaVerifier verifier{*ChainVerifier::create(chain.root())};

  [[nodiscard]] std::vector<EvidenceVerdict> verify(ByteView content) const {
    return verify_file(verifier, {"file", content, chain.pem()}, {std::nullopt, test_time});
  }

  [[nodiscard]] std::string object() const {
    return R"({"arch":"HOPPER","nonce":")" + std::string(64, 'a') + R"(","evidence":")" +
           to_base64(report) + R"(","certificate":")" + to_base64(bytes_of(chain.pem())) + R"("})";
  }
};

Errc file_refusal(std::string_view text) {
  const auto items = parse_evidence_file(bytes_of(text));
  return items ? Errc{} : items.error().code;
}

TEST(EvidenceFile, RawHexAndJsonGiveTheSameVerdict) {
  const Bench bench;
  const std::string hex = to_hex(bench.report) + "\n";
  const std::string json = " [" + bench.object() + "]\n";
  for (const ByteView content : {ByteView(bench.report), bytes_of(hex), bytes_of(json)}) {
    const auto verdicts = bench.verify(content);
    ASSERT_EQ(verdicts.size(), 1U);
    EXPECT_EQ(verdicts[0].verdict, Verdict::genuine) << content.size();
    EXPECT_EQ(verdicts[0].file, "file");
  }
}

TEST(EvidenceFile, SeveralItemsAreJudgedEachByItself) {
  const Bench bench;
  const std::string bad = R"({"arch":"HOPPER","nonce":"00","evidence":"","certificate":""})";
  const std::string json = "[" + bench.object() + "," + bad + "," + bench.object() + "]";
  const auto verdicts = bench.verify(bytes_of(json));
  ASSERT_EQ(verdicts.size(), 3U);
  EXPECT_EQ(verdicts[0].verdict, Verdict::genuine);
  EXPECT_EQ(verdicts[0].file, "file#0");
  EXPECT_EQ(verdicts[1].verdict, Verdict::refused);
  EXPECT_EQ(verdicts[1].reason.code, errc::evidence_json);
  EXPECT_EQ(verdicts[1].reason.offset, 1U);
  EXPECT_EQ(verdicts[2].verdict, Verdict::genuine);
  EXPECT_EQ(verdicts[2].file, "file#2");
}

TEST(EvidenceFile, WhatIsNoEvidenceIsRefusedByName) {
  EXPECT_EQ(file_refusal(""), errc::evidence_form);
  EXPECT_EQ(file_refusal(" \n"), errc::evidence_form);
  EXPECT_EQ(file_refusal("hello"), errc::evidence_form);
  EXPECT_EQ(file_refusal("{}"), errc::evidence_form);
  EXPECT_EQ(file_refusal("11e00"), errc::hex_malformed);
  EXPECT_EQ(file_refusal("11 e0 x"), errc::hex_malformed);
  const Bench bench;
  const auto verdicts = bench.verify(bytes_of("hello"));
  ASSERT_EQ(verdicts.size(), 1U);
  EXPECT_EQ(verdicts[0].verdict, Verdict::refused);
  EXPECT_EQ(verdicts[0].kind, "unknown");
}

TEST(EvidenceJson, StructureIsStrict) {
  EXPECT_EQ(file_refusal("[]"), errc::evidence_items);
  EXPECT_EQ(file_refusal("["), errc::evidence_json);
  EXPECT_EQ(file_refusal("[1]"), errc::evidence_json);
  EXPECT_EQ(file_refusal("[[]]"), errc::evidence_json);
  EXPECT_EQ(file_refusal("[{}] x"), errc::evidence_json);
  EXPECT_EQ(file_refusal("[{\"arch\":\"\xff\"}]"), errc::evidence_json);
  EXPECT_EQ(file_refusal(std::string(100'000, '[')), errc::evidence_json_limit);
}

TEST(EvidenceJson, RepeatedKeysAreRefused) {
  const Bench bench;
  std::string object = bench.object();
  object.insert(1, R"("arch":"HOPPER",)");
  EXPECT_EQ(file_refusal("[" + object + "]"), errc::evidence_json);
}

TEST(EvidenceJson, UnknownPlainKeysAreIgnored) {
  const Bench bench;
  std::string object = bench.object();
  object.insert(1, R"("version":2,"note":"x","flag":true,"none":null,"f":1.5,)");
  const auto items = parse_evidence_json("[" + object + "]");
  ASSERT_TRUE(items);
  EXPECT_TRUE(items->at(0));
}

TEST(EvidenceJson, MissingOrBadValuesSpoilTheItem) {
  const auto item_of = [](const std::string& object) {
    const auto items = parse_evidence_json("[" + object + "]");
    return items && items->size() == 1 && !items->front();
  };
  EXPECT_TRUE(item_of("{}"));
  EXPECT_TRUE(item_of(R"({"arch":{}})"));
  EXPECT_TRUE(item_of(R"({"arch":"","nonce":"zz","evidence":"AQID","certificate":"AQID"})"));
  EXPECT_TRUE(item_of(R"({"nonce":["application/octet-stream","AQID"],"evidence":"AQID"})"));
  const std::string nonce(64, 'a');
  const std::string head = R"({"arch":"","nonce":")" + nonce + R"(",)";
  EXPECT_TRUE(item_of(head + R"("evidence":"A","certificate":"AQID"})"));
  EXPECT_TRUE(item_of(head + R"("evidence":"AQID","certificate":""})"));
  EXPECT_FALSE(item_of(head + R"("evidence":"AQID","certificate":"AQID"})"));
}

TEST(EvidenceJson, NumberOfItemsIsBounded) {
  const auto many = [](std::size_t count) {
    std::string out = "[{}";
    for (std::size_t i = 1; i < count; ++i)
      out += ",{}";
    return out + "]";
  };
  EXPECT_EQ(file_refusal(many(evidence_items_max)), Errc{});
  EXPECT_EQ(file_refusal(many(evidence_items_max + 1)), errc::evidence_items);
}

/// One line end after every 64 characters, as base64 and xxd write them.
std::string in_lines(const std::string& text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); i += 64)
    out += text.substr(i, 64) + "\n";
  return out;
}

std::string escaped_lines(const std::string& text) {
  std::string out;
  for (const char c : in_lines(text))
    out += c == '\n' ? std::string("\\n") : std::string(1, c);
  return out;
}

/// URL-safe, without padding.
std::string for_urls(ByteView bytes) {
  std::string out = to_base64(bytes);
  out.erase(out.find_last_not_of('=') + 1);
  std::ranges::replace(out, '+', '-');
  std::ranges::replace(out, '/', '_');
  return out;
}

/// Files as tools write them, all of one device.
struct Written : Bench {
  std::string nonce = std::string(64, 'a');

  [[nodiscard]] std::string device(const std::string& more = "") const {
    return R"({"evidence":")" + to_base64(report) + R"(","certificate":")" +
           to_base64(bytes_of(chain.pem())) + "\"" + more + "}";
  }

  [[nodiscard]] std::string wrapped(std::string_view type, ByteView value) const {
    return R"(["application/)" + std::string(type) + R"(",")" + for_urls(value) + R"("])";
  }

  [[nodiscard]] std::string collection() const {
    const std::string item = R"({"__cmwc_t":"tag:example,2026:item","certificate":)" +
                             wrapped("vnd.nvidia.pem-cert-chain", bytes_of(chain.pem())) +
                             R"(,"evidence":)" +
                             wrapped("vnd.nvidia.spdm-measurement-transcript", report) + "}";
    return R"({"__cmwc_t":"tag:example,2026:all","gpu_0":)" + item + R"(,"tray":{"gpu_1":)" + item +
           R"(},"nonce":)" + wrapped("octet-stream", *from_hex(nonce)) + "}";
  }

  void expect_genuine(const std::string& text, std::size_t devices = 1) const {
    const auto verdicts = verify(bytes_of(text));
    ASSERT_EQ(verdicts.size(), devices) << text.substr(0, 60);
    for (const EvidenceVerdict& one : verdicts)
      EXPECT_EQ(one.reason.code, errc::evidence_genuine) << text.substr(0, 60);
  }
};

TEST(EvidenceForms, WhatToolsPrint) {
  const Written file;
  // nvattest collect-evidence --format json
  file.expect_genuine(R"({"evidences":[)" + file.device(R"(,"arch":"HOPPER","version":"1.0")") +
                      R"(],"result_code":0,"result_message":"Ok"})");
  // The request to NVIDIA's service
  file.expect_genuine(R"({"nonce":")" + file.nonce + R"(","evidence_list":[)" + file.device() +
                          "," + file.device() + R"(],"arch":"HOPPER"})",
                      2);
  file.expect_genuine(file.collection(), 2);
  file.expect_genuine(file.device());
}

TEST(EvidenceForms, WhatStandsAroundDevicesHoldsForEach) {
  const Written file;
  const std::string list = R"(,"evidence_list":[)" + file.device() + "]}";
  EXPECT_EQ(file.verify(bytes_of(R"({"arch":"blackwell")" + list)).front().reason.code,
            errc::evidence_arch);
  EXPECT_EQ(file.verify(bytes_of(R"({"nonce":")" + std::string(64, 'b') + "\"" + list))
                .front()
                .facts.at(0)
                .name,
            "stated nonce");
  const std::string collection = file.collection();
  const std::string other = for_urls(*from_hex(std::string(64, 'b')));
  std::string bent = collection;
  const std::string nonce = for_urls(*from_hex(file.nonce));
  bent.replace(bent.rfind(nonce), nonce.size(), other);
  EXPECT_EQ(file.verify(bytes_of(bent)).back().facts.at(0).name, "stated nonce");
}

TEST(EvidenceForms, TextAsPeopleSaveIt) {
  const Written file;
  const std::string hex = to_hex(file.report);
  file.expect_genuine(in_lines(hex));
  file.expect_genuine("\xEF\xBB\xBF" + hex + "\r\n");
  file.expect_genuine("\xEF\xBB\xBF[" + file.device() + "]");
  std::string wide = "\xFF\xFE";
  for (const char c : "[" + file.device() + "]")
    wide += {c, '\0'};
  file.expect_genuine(wide);
  file.expect_genuine(R"({"evidence":")" + escaped_lines(to_base64(file.report)) +
                      R"(","certificate":")" +
                      escaped_lines(to_base64(bytes_of(file.chain.pem()))) + "\"}");
}

TEST(EvidenceForms, AFileMayHoldARackOfDevices) {
  const Written file;
  std::string text = "[" + file.device();
  for (int i = 1; i < 72; ++i)
    text += "," + file.device();
  file.expect_genuine(text + "]", 72);
}

TEST(EvidenceForms, ObjectsWithoutADeviceAreNoEvidence) {
  EXPECT_EQ(file_refusal(R"({"parties":[{"name":"x"}]})"), errc::evidence_form);
  EXPECT_EQ(file_refusal(R"({"evidences":[]})"), errc::evidence_form);
  EXPECT_EQ(file_refusal(R"([["JWT","a.b.c"],{"GPU-0":"a.b.c"}])"), errc::evidence_service_answer);
  EXPECT_EQ(file_refusal(R"([["a"]])"), errc::evidence_json);
  EXPECT_EQ(file_refusal(R"({"evidence":["a"]})"), errc::evidence_form);
  EXPECT_EQ(file_refusal(R"({"evidence":["a","b","c"]})"), errc::evidence_form);
  EXPECT_EQ(file_refusal(R"({"evidence":[["a","b"]]})"), errc::evidence_form);
  EXPECT_EQ(file_refusal(R"({"a":)" + std::string(32, '[') + std::string(32, ']') + "}"),
            errc::evidence_json_limit);
}

}  // namespace
}  // namespace daymark::evidence
