// Simulated sites for tests: GPUs under one root certificate, hosts that answer for them, and
// beacons that measure the hosts.
#pragma once

#include <array>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "daymark/evidence/evidence_testing.h"
#include "daymark/evidence/tpm/tpm_testing.h"
#include "daymark/inventory/stocktake/answer.h"
#include "daymark/inventory/stocktake/compare.h"
#include "daymark/ranging/receipt_batch.h"

namespace daymark::stocktake::testing {

/// Certifies devices that have different boot ROM keys but share the key that signs reports.
class TestMaker {
 public:
  TestMaker() : chain_(evidence::good_plan()), verifier_(*make_verifier(chain_.root())) {}

  [[nodiscard]] const evidence::NvidiaVerifier& verifier() const { return verifier_; }

  [[nodiscard]] std::string root() const { return chain_.root(); }

  /// Returns the chain as PEM, leaf first, and always the same one for a name. `model` is the name
  /// of the boot ROM.
  [[nodiscard]] const std::string& chain_of(const std::string& name,
                                            const std::string& model = "GH100 TEST BROM") {
    std::string& out = chains_[name];
    if (out.empty()) out = certify(model);
    return out;
  }

  /// Returns the report that any of its devices signs for this nonce.
  [[nodiscard]] std::vector<Byte> sign_report(const Digest& number) const {
    evidence::ReportPlan plan;
    copy_bytes(number, MutableBytes(plan.request).subspan(4));
    return plan.report(chain_);
  }

 private:
  static Result<evidence::NvidiaVerifier> make_verifier(const std::string& root) {
    DAYMARK_TRY(auto chains, evidence::ChainVerifier::create(root));
    return evidence::NvidiaVerifier(std::move(chains));
  }

  /// Gives a certificate another key and signs it again.
  static void issue(X509* certificate, EVP_PKEY* key, EVP_PKEY* issuer) {
    X509_set_pubkey(certificate, key);
    X509_sign(certificate, issuer, EVP_sha384());
  }

  static void rename(X509_NAME* name, const std::string& text) {
    X509_NAME_ENTRY_free(X509_NAME_delete_entry(name, 0));
    X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_UTF8,
                               reinterpret_cast<const unsigned char*>(text.c_str()), -1, -1, 0);
  }

  static std::string to_pem(X509* certificate) {
    const evidence::BioOwner memory(BIO_new(BIO_s_mem()));
    PEM_write_bio_X509(memory.get(), certificate);
    char* text = nullptr;
    const long size = BIO_get_mem_data(memory.get(), &text);
    return {text, static_cast<std::size_t>(size)};
  }

  [[nodiscard]] std::string certify(const std::string& model) const {
    const evidence::KeyOwner boot_rom(EVP_EC_gen("P-384"));
    const evidence::X509Owner leaf = chain_.certificate(0);
    const evidence::X509Owner device = chain_.certificate(1);
    rename(X509_get_issuer_name(leaf.get()), model);
    rename(X509_get_subject_name(device.get()), model);
    issue(leaf.get(), chain_.leaf_key(), boot_rom.get());
    issue(device.get(), boot_rom.get(), chain_.key(2));
    return to_pem(leaf.get()) + to_pem(device.get()) + chain_.pem(2);
  }

  evidence::TestChain chain_;
  evidence::NvidiaVerifier verifier_;
  std::map<std::string, std::string> chains_;
};

struct TestDevice {
  std::string serial;
  bool is_signing = true;
  std::string chip = {};  ///< Selects its certificate. Defaults to the serial.
  std::string uuid = {};  ///< Defaults to "GPU-" and the serial.
  std::string product = "NVIDIA H100 80GB HBM3";
  std::string boot_rom = "GH100 TEST BROM";
};

struct TestBeacon {
  crypto::SecretKey key;
  ListeningBeacon entry;
};

/// One beacon's measurement of a host.
struct TestTiming {
  const TestBeacon* beacon = nullptr;
  UnixMillis time;
  double round_trip_ms = 0.2;
};

struct TestHost {
  std::string name;
  std::string hall;
  std::vector<TestDevice> devices;
  const evidence::TestTpm* tpm = nullptr;
  std::vector<TestTiming> timings = {};
  /// If set, the GPUs sign this old nonce instead of the current one.
  std::optional<Digest> stale_number = {};  // NOLINT(readability-redundant-member-init)
  std::vector<Byte> endorsement = {};       // NOLINT(readability-redundant-member-init)
  std::vector<std::string> chassis = {};    // NOLINT(readability-redundant-member-init)
  std::string driver = "550.90.07";
};

[[nodiscard]] inline TestBeacon beacon_at(Byte seed, order::PlaceE7 place) {
  TestBeacon out;
  out.key.seed.fill(seed);
  out.entry = {"beacon " + std::to_string(seed), crypto::ed25519_public(out.key), place,
               "192.0.2.1:4460"};
  return out;
}

/// A quote that commits to the description.
[[nodiscard]] inline TpmStatement quote_of(const evidence::TestTpm& tpm, ByteView description) {
  evidence::PcrBanks pcrs;
  pcrs[evidence::tpm_alg::sha256][0] = evidence::TestBytes(32, 1);
  const std::array<evidence::TestBank, 1> banks{{{evidence::tpm_alg::sha256, 1}}};
  TpmStatement out;
  out.attest =
      evidence::quote_over(banks, pcrs, tpm.hash(), evidence::host_commitment(description));
  out.signature = tpm.sign(out.attest);
  out.key = tpm.area();
  return out;
}

/// Returns the answer that the unmodified program would give on this host.
[[nodiscard]] inline std::vector<Byte> answer_of(const TestHost& host, const Digest& challenge,
                                                 TestMaker& maker) {
  static Byte next_key = 0;
  crypto::SecretKey secret;
  secret.seed.fill(++next_key);
  copy_bytes(bytes_of(host.name).first(std::min<std::size_t>(host.name.size(), 16)), secret.seed);
  HostStatement statement;
  statement.challenge = challenge;
  statement.key = crypto::ed25519_public(secret);
  statement.hall = host.hall;
  const Digest number = number_for(challenge, statement.key);
  evidence::HostDescription description{host.name, host.driver, {number.begin(), number.end()}, {}};
  description.chassis = host.chassis;
  for (const TestDevice& one : host.devices) {
    const std::string uuid = one.uuid.empty() ? "GPU-" + one.serial : one.uuid;
    description.devices.push_back({one.product, uuid, one.serial, "0000:3B:00.0", "96.00.88"});
    if (!one.is_signing) continue;
    statement.reports.push_back(
        {uuid, "nvidia-spdm", maker.sign_report(host.stale_number.value_or(number)),
         maker.chain_of(one.chip.empty() ? one.serial : one.chip, one.boot_rom)});
  }
  const std::string text = evidence::print_host_description(description);
  statement.description.assign(text.begin(), text.end());
  if (host.tpm != nullptr) statement.tpm = quote_of(*host.tpm, statement.description);
  if (statement.tpm) statement.tpm->endorsement = host.endorsement;
  const std::vector<Byte> message = sign_statement(statement, secret);
  std::vector<BeaconReceipt> receipts;
  for (const TestTiming& one : host.timings) {
    ranging::Receipt receipt;
    receipt.chip = statement.key;
    receipt.chip_nonce = crypto::sha256(message);
    receipt.least_round_trip = {static_cast<std::int64_t>(one.round_trip_ms * 1e6)};
    receipt.exchanges = 4;
    receipt.place = one.beacon->entry.place;
    receipt.time = one.time;
    receipt.radius = {20};
    receipts.push_back({one.beacon->entry.key, *ranging::sign_receipt(receipt, one.beacon->key)});
  }
  return print_answer(message, receipts);
}

}  // namespace daymark::stocktake::testing
