// Tests on the output of real hardware, which need DAYMARK_VECTORS, and changes to signed bytes.
#include <algorithm>
#include <cstdlib>

#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/base/time.h"
#include "daymark/evidence/cvm/find_answer.h"
#include "daymark/evidence/cvm/platform_testing.h"

namespace daymark::evidence::cvm::simulated {
namespace {

/// It includes the detection of the platform, which a change must not defeat.
Verdict verdict_on_quote(const std::string& quote, const QuoteContext& context) {
  const auto platform = platform_of(bytes_of(quote));
  if (!platform) return Verdict::undecided;
  return platform == Platform::tdx ? verify_tdx_quote(bytes_of(quote), {}, context).item.verdict
                                   : verify_snp_report(bytes_of(quote), {}, context).item.verdict;
}

/// Changes every byte before a TDX quote's certificates, and every `step`th byte of their text.
void expect_changes_refused(const std::string& quote, const QuoteContext& context,
                            std::size_t step = 1) {
  ASSERT_EQ(verdict_on_quote(quote, context), Verdict::genuine);
  const std::size_t chain = quote.find("-----BEGIN");
  const bool is_tdx = chain != std::string::npos;
  const std::size_t end = is_tdx ? quote.rfind("-----END") : quote.size();
  for (std::size_t at = 0; at < end; at += at < chain ? 1 : step) {
    if (at > chain && quote[at] == '\n') continue;
    // Nothing signs the first length, or the two types of certification data.
    const auto is_in = [&](std::size_t before_chain, std::size_t size) {
      return at >= chain - before_chain && at < chain - before_chain + size;
    };
    const bool is_unsigned = is_tdx && (is_in(626, 4) || is_in(494, 2) || is_in(6, 2));
    const Verdict verdict = verdict_on_quote(flipped(quote, at), context);
    EXPECT_TRUE(is_unsigned ? verdict != Verdict::genuine : verdict == Verdict::refused) << at;
  }
}

TEST(SimulatedQuotes, AreRefusedWithAnySignedByteChanged) {
  const VendorRoots roots = roots_of({});
  const Collateral collateral = collateral_of({});
  IntelHost host;
  host.use_version_5(4, 885);
  expect_changes_refused(host.quote(), {roots, collateral, test_time});
  expect_changes_refused(snp_report(""), {roots, collateral, test_time});
}

TEST(SimulatedQuotes, AreRefusedUnderTheBuiltInRoots) {
  const VendorRoots roots = VendorRoots::built_in().value();
  for (const Request& request : {request_for(IntelHost()), request_for(AmdHost())}) {
    EXPECT_EQ(verdict_on_quote(request.files[0], {roots, collateral_of(request), test_time}),
              Verdict::refused);
  }
}

struct CvmRecordings : ::testing::Test {
  void SetUp() override {
    const char* const root = std::getenv("DAYMARK_VECTORS");  // NOLINT(concurrency-mt-unsafe)
    if (root == nullptr) GTEST_SKIP() << "DAYMARK_VECTORS names no directory";
    directory = std::string(root) + "/evidence/cvm/";
    cases = Json::parse(read("cases.json"));
    ASSERT_EQ(cases.size(), 31U);
  }

  [[nodiscard]] std::string read(const std::string& name) const {
    return std::string(text_of(read_file(directory + name).value()));
  }

  [[nodiscard]] Collateral collateral_for(const Json& one) const {
    std::vector<std::string> paths;
    for (const char* const member : {"collateral", "certificate", "crl"})
      if (one.contains(member)) paths.push_back(directory + one.value(member, ""));
    return read_collateral(paths).value();
  }

  [[nodiscard]] AnswerVerdict verify_case(const AnswerVerifier& verifier, const Json& one) const {
    Question question;
    question.as_of = from_rfc3339(one.value("as_of", "")).value();
    const std::string nonce = one.value("nonce", one["facts"].value("tpm_nonce", ""));
    if (!nonce.empty()) question.challenge = Challenge::from_text(nonce).value();
    if (one.contains("event_log"))
      question.tpm_parts.log = read_file(directory + one.value("event_log", "")).value();
    const std::string evidence = read(one["evidence"]);
    const std::string gpus = one.contains("gpus") ? read(one["gpus"]) : "";
    std::vector<NamedContent> files{{"evidence", bytes_of(evidence)}};
    if (!gpus.empty()) files.push_back({"gpus", bytes_of(gpus)});
    return verifier.verify(files, question, collateral_for(one)).value();
  }

  [[nodiscard]] EvidenceGroup group_in(const Json& one) const {
    return find_answer("evidence", bytes_of(read(one["evidence"]))).value().groups.at(0);
  }

  std::string directory;
  Json cases;
};

/// These two return what Daymark found, under the names that the cases use.
Json parsed_facts(const EvidenceGroup& group) {
  if (group.platform == Platform::snp) {
    const SnpReport report = parse_snp_report(group.quote).value();
    return {{"version", report.version},
            {"policy", fmt::format("{:#x}", report.policy)},
            {"signing_key", report.is_signed_by_vlek ? 1 : 0},
            {"platform_info", fmt::format("{:#x}", report.platform_info)}};
  }
  const TdxQuote quote = parse_tdx_quote(group.quote).value();
  return {{"version", quote.version},
          {"body_bytes", quote.signed_part.size() - (quote.version == 4 ? 48 : 54)},
          {"pck_from",
           to_rfc3339(parse_certificates(quote.chain).value().at(0).valid_from).substr(0, 10)},
          {"tee_tcb_svn", to_hex(quote.tee_tcb_svn.first(3))},
          {"attributes", fmt::format("{:#x}", quote.attributes)},
          {"service_td", !is_zero(quote.service_td)}};
}

Json verified_facts(const AnswerVerdict& answer) {
  const VmVerdict& vm = answer.vms.at(0);
  if (!vm.quote.claims) return {{"signatures", false}};
  const auto has = [&](std::string_view question, Finding finding = Finding::held) {
    return std::ranges::any_of(vm.quote.item.grounds, [&](const Ground& one) {
      return one.question == question && one.finding == finding;
    });
  };
  const Json printed = Json::parse(to_json(answer))["answer"]["vms"][0];
  const Json& tcb = printed["tcb"];
  Json out{{"signatures", has("validity")},
           {"fmspc", printed["fmspc"]},
           {"ppid", printed["hardware_id"]},
           {"vmpl", printed["vmpl"]},
           {"report_data", printed["report_data"]},
           {"tpm_nonce", printed["nonce"]},
           {"evaluation_number", tcb["evaluation_number"]},
           {"debug", outcome_of(answer) == "refused cvm_debug"},
           {"revoked", has("revocation", Finding::failed)},
           {"log_matches", has("event log")},
           {"key_bound", has("key binding") || has("TPM key")},
           {"tpm_signature", has("virtual TPM")},
           {"pcrs_match", has("virtual TPM")},
           {"gpu_reports", answer.device_reports},
           {"bound", has("freshness") && vm.link != GpuLink::none}};
  out.update(printed["measurements"]);
  for (const char* const name : {"rtmr0", "rtmr1", "rtmr2", "rtmr3"})
    out["rtmr"].push_back(printed["measurements"].value(name, ""));
  for (const auto& [name, version] : vm.quote.claims->tcb_versions)
    out["tcb"][name == "boot_loader" ? "boot" : name] = version;
  if (!tcb["status"].is_null())
    out.update(Json{{"tcb", tcb["status"]}, {"tcb_parts", tcb["parts"]}});
  if (outcome_of(answer) == "refused tdx_no_tcb_level") out["tcb"] = "no level";
  // Daymark does not count a GPU that answers another nonce.
  if (out["bound"] == true) out["distinct_gpus"] = answer.gpus.size();
  return out;
}

TEST_F(CvmRecordings, HaveTheirVerdictsReasonsAndFacts) {
  std::map<std::string, std::string> reasons{
      {"tdx-v4-expired-collateral", " collateral_not_current"},
      {"tdx-v4-a-year-later", " tdx_tcb_status"},
      {"tdx-v4-no-collateral", " collateral_missing"},
      {"tdx-v4-other-platform", " collateral_missing"},
      {"tdx-v4-changed", " cvm_signature"},
      {"tdx-v5-no-level", " tdx_no_tcb_level"},
      {"tdx-v5-alibaba", " tdx_service_td"},
      {"tdx-debug", " cvm_debug"},
      {"tdx-no-level-hex", " tdx_no_tcb_level"},
      {"tdx-ccel-other-boot", " cvm_log_mismatch"},
      {"snp-other-chip", " snp_other_chip"},
      {"snp-debug", " cvm_debug"},
      {"snp-vlek-expired", " chain_expired"},
      {"gpu-near-replayed", " answer_nonce"},
      {"gpu-near-foreign", " evidence_nonce"},
      {"gpu-near-twice", " answer_repeated"}};
  const AnswerVerifier verifier = AnswerVerifier::create().value();
  std::size_t compared = 0;
  for (const Json& one : cases) {
    SCOPED_TRACE(one.value("name", ""));
    const AnswerVerdict answer = verify_case(verifier, one);
    EXPECT_EQ(outcome_of(answer), one.value("verdict", "") + reasons[one.value("name", "")]);
    Json found = parsed_facts(group_in(one));
    found.update(verified_facts(answer));
    for (const auto& [name, value] : one["facts"].items()) {
      if (!found.contains(name)) continue;
      // The order of members does not matter to this type.
      EXPECT_EQ(nlohmann::json::parse(found[name].dump()), nlohmann::json::parse(value.dump()))
          << name;
      ++compared;
    }
  }
  EXPECT_GE(compared, 462U);
}

TEST_F(CvmRecordings, AreRefusedWithAnySignedByteChanged) {
  const VendorRoots roots = VendorRoots::built_in().value();
  for (const std::string name : {"tdx-v4", "tdx-v5", "snp-turin", "snp-vlek"}) {
    SCOPED_TRACE(name);
    const auto one = std::find_if(cases.begin(), cases.end(),
                                  [&](const Json& each) { return each["name"] == name; });
    expect_changes_refused(
        read(one->at("evidence")),
        {roots, collateral_for(*one), from_rfc3339(one->value("as_of", "")).value()}, 7);
  }
}

/// Returns the content of an object's DER encoding, in hexadecimal.
template <class Object>
std::string openssl_content(const Object* object, int (*encode)(const Object*, Byte**)) {
  Byte* encoded = nullptr;
  const int size = encode(object, &encoded);
  const BytesOwner owner(encoded);
  const ByteView whole(encoded, static_cast<std::size_t>(size));
  return to_hex(whole.subspan(whole[1] < 0x80 ? 2U : 2U + whole[1] % 0x80U));
}

void expect_same_dates(const SignedObject& ours, const ASN1_TIME* from, const ASN1_TIME* until) {
  const auto millis = [](const ASN1_TIME* time) {
    std::tm fields{};
    ASN1_TIME_to_tm(time, &fields);
    return UnixMillis{timegm(&fields) * 1000};
  };
  EXPECT_EQ(ours.valid_from, millis(from));
  EXPECT_EQ(ours.valid_until, millis(until) + Millis{999});
}

X509Owner compare_certificate(const VendorCertificate& ours) {
  const Byte* at = ours.der->data();
  X509Owner owner(d2i_X509(nullptr, &at, std::ssize(*ours.der)));
  X509* const theirs = owner.get();
  EXPECT_EQ(to_hex(ours.serial), openssl_content(X509_get0_serialNumber(theirs), i2d_ASN1_INTEGER));
  EXPECT_EQ(to_hex(ours.issuer), openssl_content(X509_get_issuer_name(theirs), i2d_X509_NAME));
  EXPECT_EQ(to_hex(ours.subject), openssl_content(X509_get_subject_name(theirs), i2d_X509_NAME));
  EXPECT_EQ(to_hex(ours.spki), openssl_content(X509_get_X509_PUBKEY(theirs), i2d_X509_PUBKEY));
  EXPECT_EQ(ours.is_authority, X509_check_ca(theirs) == 1);
  expect_same_dates(ours, X509_get0_notBefore(theirs), X509_get0_notAfter(theirs));
  std::array<char, 100> name{};
  X509_NAME_get_text_by_NID(X509_get_subject_name(theirs), NID_commonName, name.data(), 100);
  EXPECT_EQ(ours.common_name, name.data());
  EXPECT_EQ(std::ssize(ours.extensions), X509_get_ext_count(theirs));
  for (int i = 0; const auto& [type, value] : ours.extensions) {
    X509_EXTENSION* const extension = X509_get_ext(theirs, i++);
    EXPECT_EQ(to_hex(type), openssl_content(X509_EXTENSION_get_object(extension), i2d_ASN1_OBJECT));
    EXPECT_EQ(to_hex(value),
              openssl_content(X509_EXTENSION_get_data(extension), i2d_ASN1_OCTET_STRING));
  }
  return owner;
}

auto compare_list(const RevocationList& ours) {
  const Byte* at = ours.der->data();
  std::unique_ptr<X509_CRL, Freed<X509_CRL_free>> owner(
      d2i_X509_CRL(nullptr, &at, std::ssize(*ours.der)));
  X509_CRL* const theirs = owner.get();
  EXPECT_EQ(to_hex(ours.issuer), openssl_content(X509_CRL_get_issuer(theirs), i2d_X509_NAME));
  expect_same_dates(ours, X509_CRL_get0_lastUpdate(theirs), X509_CRL_get0_nextUpdate(theirs));
  const auto* const entries = X509_CRL_get_REVOKED(theirs);
  EXPECT_EQ(std::ssize(ours.serials), std::max(0, sk_X509_REVOKED_num(entries)));
  for (int i = 0; const ByteView serial : ours.serials) {
    const X509_REVOKED* const entry = sk_X509_REVOKED_value(entries, i++);
    EXPECT_EQ(to_hex(serial),
              openssl_content(X509_REVOKED_get0_serialNumber(entry), i2d_ASN1_INTEGER));
  }
  return owner;
}

TEST_F(CvmRecordings, CertificatesAndListsAreReadAsOpenSslReadsThem) {
  const ErrorQueueGuard errors;
  Collateral all =
      read_collateral(std::vector{directory + "intel", directory + "amd", directory + "snp"})
          .value();
  for (const std::string& file : all.skipped_files)
    EXPECT_TRUE(file.ends_with(".bin")) << file;
  for (const Json& one : cases) {
    const EvidenceGroup group = group_in(one);
    for (const VendorCertificate& enclosed : group.certificates)
      all.certificates.emplace_back(enclosed, CollateralSource::named);
    if (group.platform != Platform::tdx) continue;
    ASSERT_TRUE(all.add("chain", parse_tdx_quote(group.quote).value().chain));
  }
  std::map<std::string_view, std::pair<Signer, X509Owner>> distinct;
  for (const auto& [one, source] : all.certificates)
    distinct.try_emplace(text_of(*one.der), Signer(one), compare_certificate(one));
  const auto expect_same_issuers = [&](const SignedObject& ours, auto* theirs, auto verifies) {
    bool has_issuer = false;
    for (const auto& [encoded, issuer] : distinct) {
      if (!issuer.first.certificate.is_authority) continue;
      const bool is_issuer = verifies(theirs, X509_get0_pubkey(issuer.second.get())) == 1;
      EXPECT_EQ(issuer.first.issued(ours), is_issuer);
      has_issuer = has_issuer || is_issuer;
    }
    EXPECT_TRUE(has_issuer);
  };
  for (const auto& [encoded, one] : distinct)
    expect_same_issuers(one.first.certificate, one.second.get(), X509_verify);
  for (const RevocationList& list : all.revocation_lists)
    expect_same_issuers(list, compare_list(list).get(), X509_CRL_verify);
  EXPECT_GE(distinct.size(), 32U);
  EXPECT_EQ(all.revocation_lists.size(), 16U);
}

}  // namespace
}  // namespace daymark::evidence::cvm::simulated
