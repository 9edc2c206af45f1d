// Verifies a TDX quote and its collateral from their files' bytes, with nothing cached, and
// compares that with OpenSSL's signature checks alone: bench_tdx QUOTE COLLATERAL.json TIME
#include <array>
#include <string>
#include <vector>

#include "figures.h"

#include "daymark/base/file.h"
#include "daymark/base/time.h"
#include "daymark/evidence/cvm/answer.h"
#include "daymark/evidence/pki/ecdsa_internal.h"
#include "daymark/evidence/pki/public_key_internal.h"

namespace {

namespace bench = daymark::bench;
namespace cvm = daymark::evidence::cvm;
namespace evidence = daymark::evidence;
using bench::require;
using daymark::Byte;
using daymark::ByteView;

constexpr std::size_t rounds = 15;
constexpr double seconds_per_round = 0.1;

/// The nine signatures on which a quote rests, by five keys. The first key is Intel's root.
class BareChecks {
 public:
  BareChecks(ByteView content, const cvm::Collateral& collateral) {
    const cvm::TdxQuote quote = cvm::parse_tdx_quote(content).value();
    chain_ = cvm::parse_certificates(quote.chain).value();
    for (const auto& [certificate, source] : collateral.certificates)
      if (!certificate.is_authority && chain_.size() == 3) chain_.push_back(certificate);
    points_ = {chain_.at(2).spki, chain_.at(1).spki, chain_.at(0).spki, chain_.at(3).spki,
               quote.attestation_key};
    add(0, chain_[1]);
    add(0, chain_[3]);
    add(1, chain_[0]);
    for (const cvm::RevocationList& list : collateral.revocation_lists)
      add(daymark::equal(list.issuer, chain_[2].subject) ? 0 : 1, list);
    add(2, quote.enclave.whole, quote.enclave_signature);
    add(3, daymark::bytes_of(collateral.platforms.at(0).text), collateral.platforms[0].signature);
    add(3, daymark::bytes_of(collateral.enclaves.at(0).text), collateral.enclaves[0].signature);
    add(4, quote.signed_part, quote.signature);
    require(checks_.size() == 9, "the collateral must be for one platform");
    import_keys(0);
  }

  void import_keys(std::size_t first) {
    for (std::size_t i = first; i < keys_.size(); ++i) {
      keys_.at(i) = evidence::ec_public_key("P-256", points_.at(i).last(64).first(32),
                                            points_.at(i).last(32));
    }
  }

  void verify() const {
    for (const auto& [key, message, signature] : checks_) {
      const evidence::DigestContextOwner context(EVP_MD_CTX_new());
      EVP_DigestVerifyInit(context.get(), nullptr, EVP_sha256(), nullptr, keys_.at(key).get());
      EVP_MD_CTX_set_flags(context.get(), EVP_MD_CTX_FLAG_FINALISE);
      require(EVP_DigestVerify(context.get(), signature.data(), signature.size(), message.data(),
                               message.size()) == 1,
              "a signature is not valid");
    }
  }

 private:
  struct Check {
    std::size_t key;
    ByteView message;
    std::vector<Byte> signature;
  };

  void add(std::size_t key, const cvm::SignedObject& object) {
    checks_.push_back(
        {key, object.signed_part, {object.signature.begin(), object.signature.end()}});
  }

  void add(std::size_t key, ByteView message, ByteView pair) {
    checks_.push_back({key, message, evidence::der_signature(pair, 32)});
  }

  std::vector<cvm::VendorCertificate> chain_;
  std::array<ByteView, 5> points_;
  std::array<evidence::KeyOwner, 5> keys_;
  std::vector<Check> checks_;
};

}  // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): an input that cannot be read ends the benchmark
int main(int argc, char** argv) {
  require(argc == 4, "usage: bench_tdx QUOTE COLLATERAL.json TIME");
  const std::vector<Byte> quote = daymark::read_file(argv[1]).value();
  const std::vector<Byte> text = daymark::read_file(argv[2]).value();
  evidence::Question question;
  question.as_of = daymark::from_rfc3339(argv[3]).value();
  const cvm::AnswerVerifier verifier = cvm::AnswerVerifier::create().value();
  const evidence::NamedContent file{"quote", quote};
  const auto verify = [&] {
    cvm::Collateral collateral;
    require(collateral.add("collateral", text).has_value(), "the collateral cannot be read");
    const auto answer = verifier.verify({&file, 1}, question, collateral);
    require(answer && answer->verdict == evidence::Verdict::genuine, "the quote is not genuine");
    return collateral;
  };
  const cvm::Collateral collateral = verify();
  BareChecks bare(quote, collateral);
  std::vector<double> times;
  std::vector<double> ratios;
  std::vector<double> ratios_with_keys;
  for (std::size_t i = 0; i < rounds; ++i) {
    const double rate = bench::rate_of(seconds_per_round, verify);
    times.push_back(1000 / rate);
    ratios.push_back(bench::rate_of(seconds_per_round, [&] { bare.verify(); }) / rate);
    ratios_with_keys.push_back(bench::rate_of(seconds_per_round,
                                              [&] {
                                                bare.import_keys(1);
                                                bare.verify();
                                              }) /
                               rate);
  }
  bench::print_value({"tdx.time", "TDX quote with its collateral", "ms"}, bench::median(times),
                     rounds);
  bench::print_value({"tdx.bare", "  ÷ its nine signature checks", "times", 1.5},
                     bench::median(ratios), rounds);
  bench::print_value({"tdx.bare_keys", "  ÷ those and the import of four keys", "times"},
                     bench::median(ratios_with_keys), rounds);
}
