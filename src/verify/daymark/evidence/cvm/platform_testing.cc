#include "daymark/evidence/cvm/platform_testing.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <openssl/rsa.h>

#include "daymark/base/encode.h"

namespace daymark::evidence::cvm::simulated {

namespace {

std::string unhex(std::string_view text) {
  return std::string(text_of(from_hex(text).value()));
}

std::string reversed(std::string bytes) {
  std::ranges::reverse(bytes);
  return bytes;
}

Byte* writable(std::string& bytes) {
  return reinterpret_cast<Byte*>(bytes.data());
}

std::string digest_with(const EVP_MD* hash, std::string_view bytes) {
  std::string out(static_cast<std::size_t>(EVP_MD_get_size(hash)), 0);
  EVP_Digest(bytes.data(), bytes.size(), writable(out), nullptr, hash, nullptr);
  return out;
}

EVP_PKEY* key_named(const std::string& name) {
  static std::map<std::string, KeyOwner> keys;
  KeyOwner& key = keys[name];
  if (!key && name.starts_with("rsa"))
    key.reset(EVP_PKEY_Q_keygen(nullptr, nullptr, "RSA", std::size_t{2048}));
  if (!key) {
    key.reset(
        EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", name.starts_with("p384") ? "P-384" : "P-256"));
  }
  return key.get();
}

std::string number_bytes(const BIGNUM* number, int size) {
  std::string out(static_cast<std::size_t>(size), 0);
  BN_bn2binpad(number, writable(out), size);
  return out;
}

std::string key_parameter(const std::string& key, const char* name, int size) {
  BIGNUM* number = nullptr;
  EVP_PKEY_get_bn_param(key_named(key), name, &number);
  return number_bytes(BigNumberOwner(number).get(), size);
}

std::string public_point(const std::string& key) {
  return key_parameter(key, "qx", 32) + key_parameter(key, "qy", 32);
}

DigestContextOwner signing_context(const std::string& key, bool uses_pss) {
  DigestContextOwner out(EVP_MD_CTX_new());
  EVP_PKEY_CTX* settings = nullptr;
  const EVP_MD* const hash = uses_pss || key.starts_with("p384") ? EVP_sha384() : EVP_sha256();
  EVP_DigestSignInit(out.get(), &settings, hash, nullptr, key_named(key));
  if (uses_pss) {
    EVP_PKEY_CTX_set_rsa_padding(settings, RSA_PKCS1_PSS_PADDING);
    EVP_PKEY_CTX_set_rsa_pss_saltlen(settings, 48);
  }
  return out;
}

/// Returns PKCS #1 v1.5 for RSA, and otherwise r and s, big-endian.
std::string sign_with(const std::string& key, std::string_view message) {
  std::string out(256, 0);
  std::size_t size = out.size();
  EVP_DigestSign(signing_context(key, false).get(), writable(out), &size, bytes_of(message).data(),
                 message.size());
  if (key.starts_with("rsa")) return out;
  const Byte* at = writable(out);
  const EcdsaOwner pair(d2i_ECDSA_SIG(nullptr, &at, static_cast<long>(size)));
  const int half = key.starts_with("p384") ? 48 : 32;
  return number_bytes(ECDSA_SIG_get0_r(pair.get()), half) +
         number_bytes(ECDSA_SIG_get0_s(pair.get()), half);
}

auto x509_name(const std::string& common_name) {
  std::unique_ptr<X509_NAME, Freed<X509_NAME_free>> out(X509_NAME_new());
  X509_NAME_add_entry_by_txt(out.get(), "O", MBSTRING_UTF8, bytes_of("Test").data(), -1, -1, 0);
  X509_NAME_add_entry_by_txt(out.get(), "CN", MBSTRING_UTF8, bytes_of(common_name).data(), -1, -1,
                             0);
  return out;
}

using Asn1Owner = std::unique_ptr<ASN1_STRING, Freed<ASN1_STRING_free>>;

Asn1Owner x509_time(std::time_t time) {
  return Asn1Owner(ASN1_TIME_set(nullptr, time));
}

template <class Object>
std::string der_of(const Object* object, int (*encode)(const Object*, Byte**)) {
  std::string out(static_cast<std::size_t>(encode(object, nullptr)), 0);
  Byte* at = writable(out);
  encode(object, &at);
  return out;
}

std::string der_element(char tag, const std::string& content) {
  const std::size_t size = content.size();
  if (size < 128) return tag + little_endian(size, 1) + content;
  const std::size_t digits = size < 256 ? 1 : 2;
  return tag + little_endian(0x80 + digits, 1) + reversed(little_endian(size, digits)) + content;
}

std::string der_number(char value) {
  return der_element(2, std::string(static_cast<Byte>(value) / 128U, 0) + value);
}

RawExtension raw_extension(std::string oid, std::string_view content, bool is_critical = false) {
  return {std::move(oid), is_critical, {content.begin(), content.end()}};
}

void add_extension(X509* certificate, const RawExtension& raw) {
  const ObjectOwner oid(OBJ_txt2obj(raw.identifier.c_str(), 1));
  const Asn1Owner content(ASN1_OCTET_STRING_new());
  ASN1_OCTET_STRING_set(content.get(), raw.content.data(), static_cast<int>(raw.content.size()));
  X509_EXTENSION* const extension =
      X509_EXTENSION_create_by_OBJ(nullptr, oid.get(), raw.critical ? 1 : 0, content.get());
  X509_add_ext(certificate, extension, -1);
  X509_EXTENSION_free(extension);
}

RawExtension sgx_extension(const IntelHost& host) {
  const std::string base = "1.2.840.113741.1.13.1";
  const auto entry = [&](const std::string& suffix, const std::string& value) {
    const ObjectOwner oid(OBJ_txt2obj((base + suffix).c_str(), 1));
    return der_element(0x30, der_of(oid.get(), i2d_ASN1_OBJECT) + value);
  };
  std::string tcb;
  for (std::size_t i = 0; i < host.versions.size(); ++i)
    tcb += entry(".2." + std::to_string(i + 1), der_number(host.versions[i]));
  tcb += entry(".2.18", der_element(4, host.versions.substr(0, 16)));
  return raw_extension(base,
                       der_element(0x30, entry(".1", der_element(4, host.ppid)) +
                                             entry(".2", der_element(0x30, tcb)) +
                                             entry(".3", der_element(4, unhex("0000"))) +
                                             entry(".4", der_element(4, unhex("b0c06f000000"))) +
                                             entry(".5", der_element(10, "\1"))));
}

Json tcb_levels(bool is_platform) {
  Json out;
  for (const int version : {5, 3}) {
    Json tcb{{is_platform ? "pcesvn" : "isvsvn", version}};
    for (std::size_t i = 0; is_platform && i < 16; ++i) {
      tcb["sgxtcbcomponents"][i]["svn"] = version;
      tcb["tdxtcbcomponents"][i]["svn"] = i == 1 ? 0 : version;
    }
    out.push_back({{"tcb", tcb}, {"tcbStatus", version == 5 ? "UpToDate" : "OutOfDate"}});
  }
  out[1]["advisoryIDs"].push_back(is_platform ? "INTEL-SA-1" : "INTEL-SA-2");
  return out;
}

Json intel_document(const char* id, int version) {
  return {{"id", id},
          {"version", version},
          {"issueDate", "2026-02-10T00:00:00Z"},
          {"nextUpdate", "2026-03-12T00:00:00Z"},
          {"tcbEvaluationDataNumber", 18}};
}

std::string with_length(const std::string& bytes, std::size_t size) {
  return little_endian(bytes.size(), size) + bytes;
}

/// The leaf is first. TestChain cannot put several GPUs under one root.
std::vector<CertificateSpec> gpu_chain(int gpu) {
  const auto plan = good_plan();
  const auto key = [&](std::size_t i) { return fmt::format("p384 {} {}", i, i < 2 ? gpu : 0); };
  std::vector<CertificateSpec> out;
  for (std::size_t i = 0; i < plan.size(); ++i) {
    const std::size_t issuer = std::min(i + 1, plan.size() - 1);
    out.push_back({plan.at(i).name, key(i), plan.at(issuer).name, key(issuer), 1, i != 0});
    out.back().extensions = plan.at(i).extensions;
  }
  return out;
}

AnswerVerifier verifier_for(const Request& request) {
  return {Verifier::create().value(),
          NvidiaVerifier(ChainVerifier::create(gpu_chain(0).back().pem()).value()),
          roots_of(request)};
}

}  // namespace

std::string hex(std::string_view bytes) {
  return to_hex(bytes_of(bytes));
}

std::string base64(std::string_view bytes) {
  return to_base64(bytes_of(bytes));
}

std::string hash256(std::string_view bytes) {
  return digest_with(EVP_sha256(), bytes);
}

std::string hash384(std::string_view bytes) {
  return digest_with(EVP_sha384(), bytes);
}

std::string little_endian(std::size_t value, std::size_t size) {
  std::string out;
  for (; out.size() < size; value >>= 8U)
    out += static_cast<char>(value);
  return out;
}

std::string padded(std::string bytes, std::size_t size) {
  bytes.resize(size);
  return bytes;
}

void overwrite(std::string& bytes, std::size_t offset, std::string_view value) {
  bytes.replace(offset, value.size(), value);
}

std::string flipped(std::string bytes, std::size_t offset) {
  bytes.at(offset) = static_cast<char>(bytes.at(offset) ^ (1 << offset % 8));
  return bytes;
}

// Signatures are randomised, so equal specifications must share one certificate.
std::string CertificateSpec::der() const {
  static std::map<std::string, std::string> issued;
  std::vector<RawExtension> all = extensions;
  all.push_back(raw_extension("2.5.29.19", unhex(is_authority ? "30030101ff" : "3000"), true));
  all.push_back(
      raw_extension("2.5.29.15", unhex(signs_certificates ? "03020106" : "03020780"), true));
  std::string id =
      fmt::format("{}/{}/{}/{}/{}/{}/{}", name, key, issuer, issuer_key, serial, from, until);
  for (const RawExtension& one : all)
    id += fmt::format("/{}/{}/{}", one.identifier, one.critical, text_of(one.content));
  if (issued.contains(id)) return issued[id];
  const X509Owner out(X509_new());
  X509_set_version(out.get(), X509_VERSION_3);
  ASN1_INTEGER_set(X509_get_serialNumber(out.get()), serial);
  X509_set_subject_name(out.get(), x509_name(name).get());
  X509_set_issuer_name(out.get(), x509_name(issuer).get());
  X509_set1_notBefore(out.get(), x509_time(from).get());
  X509_set1_notAfter(out.get(), x509_time(until).get());
  X509_set_pubkey(out.get(), key_named(key));
  for (const RawExtension& one : all)
    add_extension(out.get(), one);
  X509_sign_ctx(out.get(), signing_context(issuer_key, issuer_key.starts_with("rsa")).get());
  return issued[id] = der_of(out.get(), i2d_X509);
}

std::string CertificateSpec::pem() const {
  const std::string text = base64(der());
  std::string out = "-----BEGIN CERTIFICATE-----\n";
  for (std::size_t at = 0; at < text.size(); at += 64)
    out += text.substr(at, 64) + "\n";
  return out + "-----END CERTIFICATE-----\n";
}

std::string CrlSpec::der() const {
  const std::unique_ptr<X509_CRL, Freed<X509_CRL_free>> out(X509_CRL_new());
  X509_CRL_set_version(out.get(), X509_CRL_VERSION_2);
  X509_CRL_set_issuer_name(out.get(), x509_name(issuer).get());
  X509_CRL_set1_lastUpdate(out.get(), x509_time(from).get());
  X509_CRL_set1_nextUpdate(out.get(), x509_time(until).get());
  for (const long serial : serials) {
    const Asn1Owner number(ASN1_INTEGER_new());
    ASN1_INTEGER_set(number.get(), serial);
    X509_REVOKED* const entry = X509_REVOKED_new();
    X509_REVOKED_set_serialNumber(entry, number.get());
    X509_REVOKED_set_revocationDate(entry, x509_time(from).get());
    X509_CRL_add0_revoked(out.get(), entry);
  }
  X509_CRL_sign_ctx(out.get(), signing_context(issuer_key, issuer_key.starts_with("rsa")).get());
  return der_of(out.get(), i2d_X509_CRL);
}

IntelHost::IntelHost()
    : header(padded(unhex("040002008100000000000000939a7233f79c4ca9940a0db3957f0607"), 48)),
      body(padded(std::string(16, 5) + std::string(48, 'S'), 584)),
      enclave(384, 0),
      tcb(intel_document("TDX", 3)),
      identity(intel_document("TD_QE", 2)) {
  body[1] = 1;       // The module is TDX_01.
  body[123] = 0x10;  // SEPT_VE_DISABLE
  overwrite(body, 136, std::string(48, 'M'));
  overwrite(body, 328, MeasuredBoot().rtmrs);
  enclave[48] = 0x11;
  overwrite(enclave, 128, std::string(32, 'E'));
  overwrite(enclave, 256, little_endian(2, 2) + little_endian(5, 2));
  Json seam{{"mrsigner", std::string(96, '0')},
            {"attributes", std::string(16, '0')},
            {"attributesMask", std::string(16, 'F')}};
  tcb.update(Json{{"fmspc", "B0C06F000000"},
                  {"pceId", "0000"},
                  {"tcbType", 0},
                  {"tdxModule", seam},
                  {"tcbLevels", tcb_levels(true)}});
  seam.update(Json{{"id", "TDX_01"}, {"tcbLevels", tcb_levels(false)}});
  tcb["tdxModuleIdentities"].push_back(seam);
  identity.update(Json{{"miscselect", "00000000"},
                       {"miscselectMask", "FFFFFFFF"},
                       {"attributes", "11000000000000000000000000000000"},
                       {"attributesMask", "FBFFFFFFFFFFFFFF0000000000000000"},
                       {"mrsigner", hex(std::string(32, 'E'))},
                       {"isvprodid", 2},
                       {"tcbLevels", tcb_levels(false)}});
}

void IntelHost::use_version_5(unsigned body_type, std::size_t body_size) {
  header[0] = 5;
  header += little_endian(body_type, 2) + little_endian(body_size, 4);
  body = padded(body + body.substr(0, 16), body_size);
}

std::string IntelHost::quote() const {
  const std::string authentication(32, 'A');
  std::string report = enclave;
  overwrite(report, 320, hash256(public_point(certified_key) + authentication));
  CertificateSpec leaf = pck;
  leaf.extensions.push_back(sgx_extension(*this));
  const std::string certification = report + sign_with(enclave_key, report) +
                                    with_length(authentication, 2) + little_endian(5, 2) +
                                    with_length(leaf.pem() + ca.pem() + root.pem() + '\0', 4);
  return header + body +
         with_length(sign_with(quote_key, header + body) + public_point("attestation") +
                         little_endian(6, 2) + with_length(certification, 4),
                     4);
}

Json IntelHost::collateral() const {
  return {{"pck_crl_issuer_chain", ca.pem() + root.pem()},
          {"root_ca_crl", hex(root_crl.der())},
          {"pck_crl", hex(pck_crl.der())},
          {"tcb_info_issuer_chain", signer.pem() + root.pem()},
          {"tcb_info", tcb.dump()},
          {"tcb_info_signature", hex(sign_with(tcb_key, tcb.dump()))},
          {"qe_identity", identity.dump()},
          {"qe_identity_signature", hex(sign_with(identity_key, identity.dump()))}};
}

// The products share their RSA keys, which are slow to generate.
AmdHost::AmdHost(const std::string& product, bool uses_vlek)
    : root{"ARK-" + product, "rsa 1", "ARK-" + product, "rsa 1", 0x20000, true},
      intermediate{(uses_vlek ? "SEV-VLEK-" : "SEV-") + product,
                   "rsa 2",
                   root.name,
                   root.key,
                   0x20001,
                   true},
      leaf{uses_vlek ? "SEV-VLEK" : "SEV-VCEK", "p384 chip", intermediate.name, intermediate.key},
      body(0x2A0, 0) {
  const bool has_fmc = product != "Milan" && product != "Genoa";
  const std::string chip(has_fmc ? 8 : 64, 'C');
  const auto extend = [&](const std::string& suffix, const std::string& content) {
    leaf.extensions.push_back(raw_extension("1.3.6.1.4.1.3704.1" + suffix, content));
  };
  extend(".2", der_element(0x16, product == "Milan" ? "Milan-B0" : product));
  extend(".3.1", der_number(4));
  extend(".3.2", der_number(2));
  extend(".3.3", der_number(24));
  extend(".3.8", der_number('\xdb'));
  if (has_fmc) extend(".3.9", der_number(1));
  extend(uses_vlek ? ".5" : ".4", uses_vlek ? der_element(0x16, "CN=cloud.example") : chip);
  body[0] = 3;
  body[10] = 3;  // The policy allows SMT, and has the bit that must be one.
  body[0x34] = 1;
  body[0x48] = uses_vlek ? '\4' : '\0';
  overwrite(body, 0x90, std::string(48, 'M'));
  overwrite(body, 0x180, unhex(has_fmc ? "01040218000000db" : "04020000000018db"));
  if (!uses_vlek) overwrite(body, 0x1A0, chip);
}

std::string AmdHost::report() const {
  const std::string pair = sign_with(report_key, body);
  return padded(body + padded(reversed(pair.substr(0, 48)), 72) + reversed(pair.substr(48)), 1184);
}

std::vector<std::string> AmdHost::collateral() const {
  std::vector<std::string> out{leaf.der(), intermediate.der(), root.pem()};
  if (crl) out.push_back(crl->der());
  return out;
}

MeasuredBoot::MeasuredBoot() : rtmrs(192, 0) {
  const auto record = [&](std::size_t index, std::size_t type, const std::string& digest) {
    ccel += little_endian(index, 4) + little_endian(type, 4) + unhex("010000000c00") + digest +
            with_length("data", 4);
  };
  ccel = padded(little_endian(1, 4) + little_endian(3, 4), 28) +
         with_length(padded("Spec ID Event03", 20) + unhex("00020002010000000c00300000"), 4);
  record(1, 3, std::string(48, 0));  // EV_NO_ACTION extends nothing.
  for (std::size_t i = 0; i < 8; ++i) {
    const std::size_t index = i % 4;
    const std::size_t type = index == 3 ? 0x08000001 : 13;
    const std::string payload = "payload " + std::to_string(i);
    const std::string digest =
        hash384(index == 3 ? little_endian(type, 4) + ":app:" + payload : payload);
    record(index + 1, type, digest);
    dstack.push_back({{"imr", index},
                      {"event_type", type},
                      {"digest", hex(digest)},
                      {"event", index == 3 ? "app" : ""},
                      {"event_payload", hex(payload)}});
    overwrite(rtmrs, 48 * index, hash384(rtmrs.substr(48 * index, 48) + digest));
  }
  ccel.append(64, '\xff');
}

std::string tdx_quote(std::string_view data) {
  IntelHost host;
  overwrite(host.body, 520, data);
  return host.quote();
}

std::string snp_report(std::string_view data) {
  AmdHost host;
  overwrite(host.body, 0x50, data);
  return host.report();
}

Json gpu_reports(std::initializer_list<int> gpus, std::string_view nonce) {
  std::string report(text_of(ReportPlan().signed_bytes()));
  overwrite(report, 4, nonce);
  Json out = Json::array();
  for (const int gpu : gpus) {
    const std::vector<CertificateSpec> chain = gpu_chain(gpu);
    std::string pem;
    for (const CertificateSpec& one : chain)
      pem += one.pem();
    out.push_back({{"certificate", base64(pem)},
                   {"evidence", base64(report + sign_with(chain[0].key, report))}});
  }
  return out;
}

std::string azure_claims(const std::string& key, std::string_view user_data) {
  std::string modulus = base64(key_parameter(key, "n", 256));
  std::ranges::replace(modulus, '+', '-');
  std::ranges::replace(modulus, '/', '_');
  std::erase(modulus, '=');
  return fmt::format(
      R"({{"keys":[{{"kid":"HCLAkPub","kty":"RSA","e":"AQAB","n":"{}"}}],"user-data":"{}"}})",
      modulus, hex(padded(std::string(user_data), 64)));
}

std::string azure_report(std::string_view hardware_report, std::string_view claims) {
  return padded(padded(padded("HCLA\1", 32).append(hardware_report), 1232) +
                    with_length(std::string(claims), 4),
                2600);
}

Json azure_tpm_quote(const std::string& key, std::string_view nonce) {
  Json pcrs;
  std::string values;
  for (char pcr = 0; pcr < 24; ++pcr) {
    pcrs.push_back(hex(std::string(32, pcr)));
    values.append(32, pcr);
  }
  // TPMS_ATTEST has the signer's name, the nonce, the clock, the firmware and the selected PCRs.
  const std::string message = unhex("ff54434780180022000b") + hash256(key) +
                              reversed(little_endian(nonce.size(), 2)).append(nonce) +
                              std::string(16, 0) + "\1firmware" +
                              unhex("00000001000b03ffffff0020") + hash256(values);
  return {{"signature", hex(sign_with(key, message))}, {"message", hex(message)}, {"pcrs", pcrs}};
}

VendorRoots roots_of(const Request& request) {
  const auto read = [](const CertificateSpec& one) {
    return parse_certificate(bytes_of(one.der())).value();
  };
  VendorRoots out{Signer(read(request.intel_root.value_or(IntelHost().root))), {}, {}};
  for (const char* const product : {"Milan", "Genoa", "Turin"})
    out.amd.push_back(read(request.amd_root.value_or(AmdHost(product).root)));
  return out;
}

Collateral collateral_of(const Request& request) {
  static const std::vector<std::string> usual{IntelHost().collateral().dump(), AmdHost().leaf.der(),
                                              AmdHost().intermediate.der()};
  Collateral out;
  for (const std::string& file : request.collateral.value_or(usual))
    (void)out.add("collateral", bytes_of(file), request.source);
  return out;
}

AnswerVerdict Request::verify() const {
  static const AnswerVerifier usual = verifier_for({});
  const EvidencePolicy rules = parse_policy(policy.empty() ? "{}" : policy).value();
  Question question;
  question.as_of = test_time;
  if (!nonce.empty()) question.challenge = Challenge::of(bytes_of(nonce)).value();
  if (!policy.empty()) question.policy = &rules;
  if (log) question.tpm_parts.log.emplace(log->begin(), log->end());
  std::vector<NamedContent> named;
  named.reserve(files.size());
  for (const std::string& file : files)
    named.push_back({std::string(1, static_cast<char>('a' + named.size())), bytes_of(file)});
  if (intel_root || amd_root)
    return verifier_for(*this).verify(named, question, collateral_of(*this)).value();
  return usual.verify(named, question, collateral_of(*this)).value();
}

std::string Request::outcome() const {
  return outcome_of(verify());
}

Request request_for(const IntelHost& host) {
  return {.files = {host.quote()}, .collateral = std::vector{host.collateral().dump()}};
}

Request request_for(const AmdHost& host) {
  return {.files = {host.report()}, .collateral = host.collateral()};
}

std::string outcome_of(const AnswerVerdict& answer) {
  if (answer.verdict == Verdict::genuine) return "genuine";
  return fmt::format("{} {}", name_of(answer.verdict), entry_of(answer.reason.code).name);
}

}  // namespace daymark::evidence::cvm::simulated
