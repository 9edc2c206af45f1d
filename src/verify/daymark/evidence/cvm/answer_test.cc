#include <algorithm>

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/base/encode.h"
#include "daymark/evidence/cvm/errors.h"
#include "daymark/evidence/cvm/find_answer.h"
#include "daymark/evidence/cvm/platform_testing.h"

namespace daymark::evidence::cvm::simulated {
namespace {

const std::string our_nonce(32, 'n');
const std::string old_nonce(32, 'o');
const std::string signing_address(20, 'a');
const std::string tls_key(32, 't');
const std::string foreign_key(32, 'x');

struct CloudAnswer {
  Json json;
  std::string nonce = our_nonce;
  std::string policy = {};

  Json& operator[](const char* pointer) { return json[Json::json_pointer(pointer)]; }
};

Request request_for(const CloudAnswer& answer) {
  return {{answer.json.dump()}, answer.nonce, answer.policy};
}

AnswerVerdict verdict_on(const Json& json) {
  return Request{{json.dump()}, our_nonce}.verify();
}

/// Returns the outcome, with the counts and the link that the printed JSON has.
std::string counted(const AnswerVerdict& verdict) {
  Json answer = Json::parse(to_json(verdict))["answer"];
  return outcome_of(verdict) + ", " + std::to_string(answer["vms"].size()) + " VM, " +
         answer["distinct_gpus"].dump() + " GPU, " + answer["gpu_link"].get<std::string>();
}

Json gpu_payload(std::initializer_list<int> gpus, const std::string& nonce = our_nonce) {
  return {{"nonce", hex(nonce)}, {"evidence_list", gpu_reports(gpus, nonce)}};
}

Json near_answer(std::initializer_list<int> gpus = {0, 1}, char machine = 'P') {
  IntelHost host;
  host.ppid[0] = machine;
  overwrite(host.body, 520, padded(signing_address, 32) + our_nonce);
  return {{"signing_address", "0x" + hex(signing_address)},
          {"request_nonce", hex(our_nonce)},
          {"intel_quote", hex(host.quote())},
          {"nvidia_payload", gpu_payload(gpus).dump()},
          {"event_log", MeasuredBoot().dstack}};
}

Json tinfoil_answer(std::string (*quote)(std::string_view), bool has_gpus = true) {
  const std::string hpke_key(32, 'h');
  Json out;
  out["report_data"] = {
      {"tls_key_fp", hex(tls_key)}, {"hpke_key", hex(hpke_key)}, {"nonce", hex(our_nonce)}};
  if (has_gpus) out["gpu"]["evidences"] = gpu_reports({0, 1}, our_nonce);
  const std::string gpus = has_gpus ? hash256(out["gpu"].dump()) : "";
  out["cpu"]["report"] = base64(quote(hash256(tls_key + hpke_key + our_nonce + gpus)));
  return out;
}

Json azure_answer(Platform platform, char vmpl = 0, std::string_view user_data = {}) {
  const std::string claims = azure_claims("rsa 1", user_data);
  AmdHost host;
  host.body[0x30] = vmpl;
  overwrite(host.body, 0x50, hash256(claims));
  Json out{{"tpm_quote", azure_tpm_quote("rsa 1", our_nonce)},
           {"hcl_report",
            base64(azure_report(platform == Platform::snp ? host.report() : "\x81", claims))}};
  if (platform == Platform::tdx) out["td_quote"] = base64(tdx_quote(hash256(claims)));
  return out;
}

TEST(AnswerBinding, NearHasTheKeyAndThenTheNonce) {
  CloudAnswer answer{near_answer()};
  EXPECT_EQ(counted(verdict_on(answer.json)), "genuine, 1 VM, 2 GPU, shared nonce");
  expect_outcomes(
      answer,
      {
          {"genuine", [](auto& a) { a.nonce.clear(); }},
          {"refused answer_nonce", [](auto& a) { a.nonce = old_nonce; }},
          {"refused answer_nonce", [](auto& a) { a["/request_nonce"] = hex(a.nonce = old_nonce); }},
          {"refused answer_nonce",
           [](auto& a) { a["/nvidia_payload"] = gpu_payload({0}, a.nonce = old_nonce); }},
          {"refused answer_key", [](auto& a) { a["/signing_address"] = std::string(40, '1'); }},
          {"refused evidence_nonce",
           [](auto& a) { a["/nvidia_payload"] = gpu_payload({2}, old_nonce); }},
          {"refused answer_gpu_nonce",
           [](auto& a) {
             a["/more"] = gpu_payload({2}, old_nonce);
             a.nonce.clear();
           }},
          {"refused answer_gpu_nonce",
           [](auto& a) {
             a["/nvidia_payload"] = gpu_payload({2}, old_nonce);
             a.nonce.clear();
           }},
          {"refused policy_model", [](auto& a) { a.policy = R"({"models": ["GB100"]})"; }},
      });
  // A shared nonce cannot reveal that a GPU was dropped or replaced by one that is fresh.
  answer["/nvidia_payload"] = gpu_payload({2});
  EXPECT_EQ(counted(verdict_on(answer.json)), "genuine, 1 VM, 1 GPU, shared nonce");
}

TEST(AnswerBinding, NearHashesTheKeyWithAFingerprint) {
  CloudAnswer answer{near_answer()};
  answer["/tls_cert_fingerprint"] = hex(tls_key);
  EXPECT_EQ(verdict_on(answer.json).unchecked, std::vector<std::string>{"a:.tls_cert_fingerprint"});
  answer["/intel_quote"] = hex(tdx_quote(hash256(signing_address + tls_key) + our_nonce));
  expect_outcomes(
      answer,
      {
          {"genuine", [](auto&) {}},
          {"refused answer_nonce", [](auto& a) { a.nonce = old_nonce; }},
          {"refused answer_key", [](auto& a) { a["/signing_address"] = std::string(40, '1'); }},
          {"refused answer_key", [](auto& a) { a["/tls_cert_fingerprint"] = hex(foreign_key); }},
          {"undecided answer_key_unknown", [](auto& a) { a.json.erase("tls_cert_fingerprint"); }},
      });
}

TEST(AnswerBinding, SecretVmHasTwoFilesAndStatesNoKey) {
  const std::string quote = hex(tdx_quote(tls_key + our_nonce)) + "\n";
  const std::string gpu = gpu_payload({0}).dump();
  const std::string foreign = gpu_payload({2}, old_nonce).dump();
  const AnswerVerdict answer = Request{{gpu, quote}, our_nonce}.verify();
  EXPECT_EQ(counted(answer), "genuine, 1 VM, 1 GPU, shared nonce");
  EXPECT_TRUE(answer.notes.contains(errc::note_no_key));
  EXPECT_EQ(counted(Request{{quote}, our_nonce}.verify()), "genuine, 1 VM, 0 GPU, none");
  EXPECT_EQ((Request{{quote, gpu}, old_nonce}.outcome()), "refused answer_nonce");
  EXPECT_EQ((Request{{quote, foreign}, our_nonce}.outcome()), "refused evidence_nonce");
  EXPECT_EQ((Request{{quote, foreign}}.outcome()), "undecided answer_unlinked");
  EXPECT_EQ((Request{{quote, gpu, gpu}}.outcome()), "refused answer_repeated");
}

TEST(AnswerBinding, TinfoilCoversTheGpuReportsOnBothPlatforms) {
  for (const auto quote : {tdx_quote, snp_report}) {
    CloudAnswer answer{tinfoil_answer(quote)};
    EXPECT_EQ(counted(verdict_on(answer.json)), "genuine, 1 VM, 2 GPU, covered");
    EXPECT_EQ(counted(Request{{answer.json.dump(2)}}.verify()), "genuine, 1 VM, 2 GPU, covered");
    expect_outcomes(
        answer,
        {
            {"refused answer_nonce", [](auto& a) { a.nonce = old_nonce; }},
            {"refused answer_key",
             [](auto& a) { a["/report_data/tls_key_fp"] = hex(foreign_key); }},
            {"refused answer_key", [](auto& a) { a["/report_data/hpke_key"] = hex(foreign_key); }},
            {"refused answer_key",
             [](auto& a) { a["/gpu/evidences/1"] = gpu_reports({2}, our_nonce)[0]; }},
            {"refused answer_key", [](auto& a) { a["/gpu/evidences"].erase(1); }},
            {"refused answer_key", [](auto& a) { a.json.erase("gpu"); }},
        });
    answer["/report_data/gpu_evidence_hash"] = hex(hash256(answer["/gpu"].dump()));
    expect_outcomes(
        answer, {
                    {"genuine", [](auto&) {}},
                    {"refused answer_gpus_changed", [](auto& a) { a["/gpu/evidences"].erase(1); }},
                    {"refused answer_gpus_changed", [](auto& a) { a.json.erase("gpu"); }},
                });
    expect_outcomes(
        CloudAnswer{tinfoil_answer(quote, false)},
        {
            {"genuine", [](auto&) {}},
            {"refused answer_gpus_changed", [](auto& a) { a["/gpu"] = gpu_payload({0}); }},
        });
  }
}

TEST(AnswerBinding, TheHashOfDroppedGpusCannotPassAsThatOfSwitches) {
  Json answer = tinfoil_answer(tdx_quote);
  answer["report_data"]["nvswitch_evidence_hash"] = hex(hash256(answer["gpu"].dump()));
  answer.erase("gpu");
  EXPECT_EQ(outcome_of(verdict_on(answer)), "refused answer_key");
}

TEST(AnswerBinding, AGpuOutsideTheHashedSectionIsNotCovered) {
  for (const std::string& prefix : {std::string(), std::string(200, 'k')}) {
    Json answer{{prefix + "a", tinfoil_answer(tdx_quote)}};
    answer[prefix + "b"]["gpu"] = gpu_payload({2});
    EXPECT_EQ(counted(verdict_on(answer)), "genuine, 1 VM, 3 GPU, shared nonce");
  }
}

TEST(AnswerBinding, ChutesHashesTheNonceWithTheKey) {
  const std::string key = base64(std::string(1184, 'k'));
  const std::string hash = hash256(hex(our_nonce) + key);
  CloudAnswer answer{{{"nonce", hex(our_nonce)},
                      {"e2e_pubkey", key},
                      {"intel_quote", base64(tdx_quote(hash + tls_key))},
                      {"gpu_evidence", gpu_reports({0, 1}, hash)}}};
  expect_outcomes(
      answer, {
                  {"genuine", [](auto& a) { a.nonce.clear(); }},
                  {"genuine", [](auto& a) { a.json.erase("nonce"); }},
                  {"refused answer_nonce", [](auto& a) { a.nonce = old_nonce; }},
                  {"refused answer_key", [](auto& a) { a["/nonce"] = hex(a.nonce = old_nonce); }},
                  {"refused answer_key", [](auto& a) { a["/e2e_pubkey"] = base64(foreign_key); }},
                  {"refused evidence_nonce",
                   [](auto& a) { a["/gpu_evidence/1"] = gpu_reports({2}, our_nonce)[0]; }},
              });
  answer["/gpu_evidence"].erase(1);
  EXPECT_EQ(counted(verdict_on({{"all_attestations", Json::array({answer.json})}})),
            "genuine, 1 VM, 1 GPU, shared nonce");
}

TEST(AnswerBinding, AnUnknownLayoutIsNotAForgery) {
  const Json hashed{{"nonce", hex(our_nonce)}, {"quote", hex(tdx_quote(hash384(our_nonce)))}};
  EXPECT_EQ(outcome_of(verdict_on(hashed)), "undecided answer_nonce_unknown");
  const Json keyed{{"e2e_pubkey", base64(tls_key)},
                   {"quote", hex(tdx_quote(hash256(tls_key) + our_nonce))}};
  EXPECT_EQ(outcome_of(verdict_on(keyed)), "undecided answer_key_unknown");
}

TEST(AzureAnswer, ChecksTheQuoteOfTheVirtualTpm) {
  for (const Platform platform : {Platform::tdx, Platform::snp}) {
    CloudAnswer answer{azure_answer(platform)};
    expect_outcomes(
        answer,
        {
            {"genuine", [](auto&) {}},
            {"genuine", [](auto& a) { a["/gpus"] = gpu_payload({0}); }},
            {"refused answer_nonce", [](auto& a) { a.nonce = old_nonce; }},
            {"refused tpm_signature",
             [](auto& a) { a["/tpm_quote"] = azure_tpm_quote("rsa 2", our_nonce); }},
            {"refused tpm_pcrs", [](auto& a) { a["/tpm_quote/pcrs/7"] = hex(foreign_key); }},
            {"undecided answer_nonce_unknown", [](auto& a) { a["/tpm_quote"] = "another form"; }},
        });
    answer.policy = R"({"pcrs": ["SHA256:7:)" + hex(std::string(32, 7)) + "\"]}";
    expect_outcomes(answer, {
                                {"genuine", [](auto&) {}},
                                {"refused policy_pcr",
                                 [](auto& a) { overwrite(a.policy, a.policy.find(":7:"), ":8:"); }},
                                {"refused answer_no_tpm", [](auto& a) { a.json = near_answer(); }},
                            });
  }
}

TEST(AzureAnswer, NeedsTheParavisorToCertifyTheKey) {
  const std::string certified = hash256(azure_claims("rsa 1"));
  Json answer{{"tpm_quote", azure_tpm_quote("rsa 2", our_nonce)},
              {"hcl_report", base64(azure_report(snp_report(certified), azure_claims("rsa 2")))}};
  EXPECT_EQ(outcome_of(verdict_on(answer)), "refused azure_key");
  answer["hcl_report"] = base64(azure_report("\x81", azure_claims("rsa 2")));
  answer["td_quote"] = base64(tdx_quote(certified));
  EXPECT_EQ(outcome_of(verdict_on(answer)), "refused azure_key");
  EXPECT_EQ(outcome_of(verdict_on(azure_answer(Platform::snp, 2))), "refused azure_key");
}

TEST(AzureAnswer, FindsItsPartsInOtherArrangements) {
  Json answer = azure_answer(Platform::tdx, 0, our_nonce);
  answer.erase("tpm_quote");
  EXPECT_EQ(outcome_of(verdict_on(answer)), "genuine") << "The user data has the nonce.";
  Json flat = azure_tpm_quote("rsa 2", our_nonce);
  flat.update(answer);
  EXPECT_EQ(outcome_of(verdict_on(flat)), "refused tpm_signature");
  const std::string claims = azure_claims("rsa 1");
  const std::string report = snp_report(hash256(claims));
  const Json both{{"snp_report", hex(report)},
                  {"hcl_report", base64(azure_report(report, claims))},
                  {"tpm_quote", azure_tpm_quote("rsa 1", our_nonce)}};
  EXPECT_EQ(counted(verdict_on(both)), "genuine, 1 VM, 0 GPU, none");
}

TEST(WholeAnswer, TheWeakestOfSeveralVmsDecides) {
  CloudAnswer answer{
      Json::array({tinfoil_answer(snp_report), near_answer({2}), near_answer({3}, 'Q')})};
  EXPECT_EQ(counted(verdict_on(answer.json)), "genuine, 3 VM, 4 GPU, shared nonce");
  expect_outcomes(
      answer,
      {
          {"undecided cvm_unreadable", [](auto& a) { a["/1/intel_quote"] = "AAAA"; }},
          {"refused cvm_log_mismatch", [](auto& a) { a["/2/event_log"].erase(1); }},
          {"refused answer_repeated", [](auto& a) { a["/2/nvidia_payload"] = gpu_payload({2}); }},
      });
  answer["/1/intel_quote"] = "AAAA";
  answer["/2/signing_address"] = hex(foreign_key);
  const AnswerVerdict verdict = verdict_on(answer.json);
  EXPECT_EQ(outcome_of(verdict), "refused answer_key");
  EXPECT_EQ(verdict.vms.at(0).verdict, Verdict::genuine);
}

TEST(WholeAnswer, RefusesOneGpuInTwoGuestsThatNameNoChip) {
  AmdHost host("Genoa", true);
  overwrite(host.body, 0x50, our_nonce);
  Json answer;
  for (const char guest : {'1', '2'}) {
    host.body[0x90] = host.body[0x140] = guest;
    answer.push_back({{"report", hex(host.report())}, {"gpus", gpu_payload({0})}});
  }
  EXPECT_EQ((Request{.files = {answer.dump()}, .collateral = host.collateral()}.outcome()),
            "refused answer_repeated");
}

TEST(WholeAnswer, RecomputesTheDigestsOfDstackEvents) {
  expect_outcomes(
      CloudAnswer{near_answer()},
      {
          {"genuine", [](auto& a) { a["/event_log"][3]["digest"] = ""; }},
          {"refused cvm_log_mismatch", [](auto& a) { a["/event_log"][3]["event"] = "other"; }},
          {"refused cvm_log_mismatch", [](auto& a) { a["/event_log"][3]["event_payload"] = "00"; }},
          {"refused cvm_log_mismatch", [](auto& a) { a["/event_log"][3]["event_type"] = 13; }},
          {"refused cvm_log_mismatch",
           [](auto& a) { a["/event_log"][0].swap(a["/event_log"][4]); }},
          {"refused cvm_log_mismatch", [](auto& a) { a["/event_log"].erase(7); }},
          {"undecided cvm_log_incomplete",
           [](auto& a) {
             a["/event_log"].erase(7);
             a["/event_log"].erase(3);
           }},
          {"undecided cvm_log_unreadable", [](auto& a) { a["/event_log"][0]["imr"] = 4; }},
          {"undecided cvm_log_unreadable", [](auto& a) { a["/event_log"][0]["imr"] = -1; }},
      });
}

TEST(WholeAnswer, RefusesARepeatedGpu) {
  EXPECT_EQ(counted(verdict_on(near_answer({0, 1, 0}))),
            "refused answer_repeated, 1 VM, 2 GPU, shared nonce");
  Json reports = gpu_reports({0, 1}, our_nonce);
  EXPECT_EQ(counted(verdict_on(reports)), "genuine, 0 VM, 2 GPU, none");
  reports.push_back(Json(reports[0]));
  EXPECT_EQ(counted(verdict_on(reports)), "refused answer_repeated, 0 VM, 2 GPU, none");
}

TEST(WholeAnswer, CountsACopiedVmOnce) {
  for (const Json& vm : {near_answer(), azure_answer(Platform::snp)}) {
    Json answer = vm;
    answer["all_attestations"].push_back(vm);
    EXPECT_EQ(counted(verdict_on(answer)), counted(verdict_on(vm)));
  }
  const Json vm = near_answer();
  EXPECT_EQ(counted(verdict_on({{"quote", vm["intel_quote"]}, {"all", Json::array({vm})}})),
            counted(verdict_on(vm)));
}

TEST(WholeAnswer, ASecondQuoteDoesNotHideASwappedKey) {
  const Json honest = near_answer();
  Json answer = honest;
  answer["signing_address"] = hex(foreign_key);
  EXPECT_EQ(outcome_of(verdict_on(Json::array({honest, answer}))), "refused answer_key");
  for (const std::string& quote :
       {honest["intel_quote"].get<std::string>() + "00", hex(tdx_quote(our_nonce))}) {
    answer["second"] = quote;
    EXPECT_NE(verdict_on(answer).verdict, Verdict::genuine);
  }
}

TEST(WholeAnswer, AKeyBesideSeveralQuotesMustBeInOneOfThem) {
  const Json bare{{"first", near_answer()["intel_quote"]}, {"second", hex(tdx_quote(our_nonce))}};
  const Json listed{{"all", Json::array({near_answer({0}), near_answer({1}, 'Q')})}};
  for (Json answer : {bare, listed}) {
    answer["signing_address"] = hex(signing_address);
    EXPECT_EQ(outcome_of(verdict_on(answer)), "genuine");
    EXPECT_TRUE(verdict_on(answer).unchecked.empty());
    answer["signing_address"] = hex(foreign_key);
    EXPECT_EQ(outcome_of(verdict_on(answer)), "undecided answer_key_unknown");
    EXPECT_EQ(verdict_on(answer).unchecked, std::vector<std::string>{"a:.signing_address"});
  }
}

TEST(WholeAnswer, AnUnrelatedKeyInAWrapperIsOnlyUnchecked) {
  CloudAnswer answer;
  answer["/account/signing_address"] = hex(foreign_key);
  answer["/response/data"] = near_answer();
  EXPECT_EQ(outcome_of(verdict_on(answer.json)), "genuine");
  EXPECT_EQ(verdict_on(answer.json).unchecked, std::vector<std::string>{"a:.account"});
  answer["/signing_address"] = hex(foreign_key);
  EXPECT_EQ(outcome_of(verdict_on(answer.json)), "refused answer_key");
}

TEST(WholeAnswer, PaddingDoesNotAnswerANonceOfZeros) {
  for (const std::size_t size : {8U, 32U}) {
    const Request request{{tdx_quote(old_nonce)}, std::string(size, '\0')};
    EXPECT_EQ(request.outcome(), "refused answer_nonce");
  }
}

TEST(WholeAnswer, NamesAMistakeInSavingTheFile) {
  const std::string json = near_answer().dump();
  const std::map<std::string, std::string> files{{"is empty", "\n"},
                                                 {"gzip", "\x1f\x8b\x08"},
                                                 {"web page", "<html>502</html>"},
                                                 {"event stream", "data: " + json},
                                                 {"Python", "{'a': None}"},
                                                 {"cut off", json.substr(0, 99)},
                                                 {"text follows", json + "200"},
                                                 {"several JSON", json + "\n" + json},
                                                 {"is valid JSON", R"({"error": "Unauthorized"})"}};
  for (const auto& [cause, content] : files) {
    const AnswerVerdict answer = Request{{content}}.verify();
    EXPECT_EQ(answer.verdict, Verdict::undecided) << cause;
    EXPECT_TRUE(to_text(answer, Language::english).contains(cause)) << cause;
  }
}

TEST(WholeAnswer, WhatCannotBeReadIsUndecided) {
  for (const char* const place : {"/intel_quote", "/quote", "/cpu/report"}) {
    CloudAnswer answer{near_answer()};
    answer.json.erase("intel_quote");
    answer[place] = "AAAA";
    EXPECT_EQ(request_for(answer).outcome(), "undecided cvm_unreadable") << place;
  }
  for (const char* const file :
       {"", "{}", "[]", "{\"a\":", "Bad Gateway", R"({"evidence": "AAAA"})"})
    EXPECT_EQ(Request{{file}}.verify().verdict, Verdict::undecided) << file;
}

TEST(WholeAnswer, AVmDoesNotAdoptTheGpusOfAnotherEntry) {
  const Json other{{"quote", "AAAA"}, {"nvidia_payload", gpu_payload({2})}};
  EXPECT_EQ(counted(verdict_on(Json::array({near_answer(), other}))),
            "undecided answer_unlinked, 1 VM, 3 GPU, none");
}

TEST(WholeAnswer, AGpuReportOrChainInAnotherFormatIsUndecided) {
  expect_outcomes(
      CloudAnswer{gpu_reports({0}, our_nonce)},
      {
          {"undecided evidence_form", [](auto& a) { a["/0/evidence"] = base64(foreign_key); }},
          {"undecided evidence_form", [](auto& a) { a["/0/certificate"] = base64(foreign_key); }},
      });
}

TEST(WholeAnswer, MayBeOneJsonStringOrListOfBytes) {
  const std::string quote = tdx_quote(our_nonce);
  EXPECT_EQ(outcome_of(verdict_on(base64(quote))), "genuine");
  EXPECT_EQ(outcome_of(verdict_on(std::vector<Byte>(quote.begin(), quote.end()))), "genuine");
  EXPECT_EQ(outcome_of(verdict_on(near_answer().dump())), "genuine");
}

TEST(WholeAnswer, DroppingTheGpusDoesNotSatisfyAPolicyForThem) {
  CloudAnswer answer{near_answer(), our_nonce, R"({"models": ["GH100"]})"};
  EXPECT_EQ(request_for(answer).outcome(), "genuine");
  answer.json.erase("nvidia_payload");
  EXPECT_EQ(request_for(answer).outcome(), "refused answer_no_gpu");
}

TEST(WholeAnswer, NamesWhatItDidNotCheck) {
  CloudAnswer answer{near_answer(), ""};
  answer["/info/compose"] = "text";
  const AnswerVerdict verdict = request_for(answer).verify();
  EXPECT_EQ(verdict.unchecked, std::vector<std::string>{"a:.info"});
  EXPECT_TRUE(to_text(verdict, Language::english).contains(".info"));
  EXPECT_EQ(verdict.notes,
            (std::set{errc::note_no_nonce, errc::note_image, errc::note_shared_nonce,
                      errc::note_gpu_collateral, errc::note_physical, errc::note_scope}));
  answer["/request_nonce"] = hex(old_nonce);
  EXPECT_EQ(std::ranges::count(request_for(answer).verify().unchecked, "a:.request_nonce"), 1);
}

TEST(WholeAnswer, IsUndecidedBeyondItsLimits) {
  const char* const too_large = "undecided evidence_json_limit";
  Json nested = hex(tdx_quote(our_nonce));
  for (std::size_t depth = 0; depth < json_tree_depth_max; ++depth)
    nested = Json{{"a", nested}};
  EXPECT_EQ(outcome_of(verdict_on(nested)), "genuine");
  EXPECT_EQ(outcome_of(verdict_on({{"a", nested}})), too_large);
  Json quotes(answer_quotes_max, Json(hex(IntelHost().header)));
  EXPECT_EQ(outcome_of(verdict_on(quotes)), "undecided cvm_truncated");
  quotes.push_back(Json(quotes[0]));
  EXPECT_EQ(outcome_of(verdict_on(quotes)), too_large);
  EXPECT_EQ(outcome_of(verdict_on(Json(evidence_items_max + 1, Json{{"evidence", "AAAA"}}))),
            "undecided evidence_items");
  const auto found = find_answer("a", bytes_of(padded(tdx_quote(""), evidence_file_max + 1)));
  EXPECT_TRUE(!found && found.error().code == errc::evidence_json_limit);
}

std::size_t random_below(std::size_t end) {
  return *rc::gen::resize(100, rc::gen::inRange<std::size_t>(0, end));
}

Json randomly_encoded(const std::string& bytes) {
  std::string text = base64(bytes);
  switch (random_below(7)) {
    case 0: return hex(bytes);
    case 1: return "0x" + hex(bytes);
    case 2: return text;
    case 3: return text.insert(16, "\r\n");
    case 4: return std::vector<Byte>(bytes.begin(), bytes.end());
    case 5: return Json::array({"application/octet-stream", text});
    default:
      std::ranges::replace(text, '+', '-');
      std::ranges::replace(text, '/', '_');
      return text.substr(0, text.find('='));
  }
}

/// At most one of the layers is a string, because their total size is limited.
Json randomly_wrapped(Json value) {
  const std::array names{"data", "evidence", "result", "quote", "报告", "a.b", ""};
  for (std::size_t layers = random_below(3); layers > 0; --layers) {
    if (random_below(2) == 0) value = Json::array({value});
    value = Json{{"status", "[ok]"}, {names.at(random_below(names.size())), value}, {"id", 7}};
  }
  const std::size_t form = random_below(4);
  if (form == 0) return value.dump();
  if (form == 1) return base64(value.dump());
  return value;
}

RC_GTEST_PROP(AnswerWrapping, KeepsTheVerdict, ()) {
  const std::array outcomes{"genuine", "refused answer_key", "refused cvm_signature"};
  const std::size_t fault = random_below(outcomes.size());
  const std::string quote =
      (random_below(2) == 0 ? tdx_quote : snp_report)(padded(signing_address, 32) + our_nonce);
  Json gpu = gpu_reports({0}, our_nonce)[0];
  for (Json& member : gpu)
    member = randomly_encoded(std::string(text_of(from_base64(member.get<std::string>()).value())));
  if (random_below(2) == 0) gpu = Json{{"spdm", gpu["evidence"]}, {"chain", gpu["certificate"]}};
  const std::array<Json, 3> parts{
      Json{{"signing_address", hex(fault == 1 ? foreign_key : signing_address)}},
      Json{{"vm", randomly_wrapped(
                      {{"blob", randomly_encoded(fault == 2 ? flipped(quote, 200) : quote)}})}},
      Json{{"devices", randomly_wrapped(gpu)}}};
  Json answer;
  for (std::size_t i = random_below(parts.size()); answer.size() < parts.size(); ++i)
    answer.update(parts.at(i % parts.size()));
  const AnswerVerdict verdict = verdict_on({{"body", randomly_wrapped(answer)}});
  RC_ASSERT(outcome_of(verdict) == outcomes.at(fault));
  RC_ASSERT(verdict.vms.size() == 1U);
  RC_ASSERT(verdict.vms[0].gpus.size() == 1U);
}

}  // namespace
}  // namespace daymark::evidence::cvm::simulated
