#include "daymark/evidence/nvidia/chain.h"

#include <algorithm>
#include <span>
#include <vector>

#include "daymark/base/hex.h"
#include "daymark/crypto/ports.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/nvidia/tcb_info_internal.h"
#include "daymark/evidence/pki/certificate_internal.h"
#include "daymark/evidence/pki/ecdsa_internal.h"
#include "daymark/evidence/pki/pem.h"
#include "daymark/evidence/pki/revocation_internal.h"

namespace daymark::evidence {

namespace {

#ifdef __wasi__
/// WebAssembly has one thread here, and its standard library no mutex.
struct CacheMutex {
  void lock() {}

  void unlock() {}
};
#else
using CacheMutex = std::mutex;
#endif

using Certificates = std::vector<Certificate>;

Error in_certificate(Error error, std::size_t number) {
  return {error.code, error.field, static_cast<std::uint32_t>(number)};
}

/// Parses `ders`, of which the first is number `first` of its chain.
Result<Certificates> parse_all(std::span<std::vector<Byte>> ders, std::size_t first) {
  Certificates out;
  out.reserve(ders.size());
  for (std::size_t i = 0; i < ders.size(); ++i) {
    auto certificate = Certificate::parse(std::move(ders[i]));
    if (!certificate) return fail(in_certificate(certificate.error(), first + i));
    out.push_back(*std::move(certificate));
  }
  return out;
}

/// Checks that `issuer` issued `issued`, which is number `number` of its chain.
Result<void> check_link(const Certificate& issued, const Certificate& issuer, std::size_t number) {
  const auto link = issued.check_issued_by(issuer, number);
  return link ? ok() : fail(in_certificate(link.error(), number));
}

/// From a device's own certificates: the report key's first, the boot ROM's last.
Result<CertifiedDevice> device_of(const Certificates& own) {
  const Certificate& leaf = own.front();
  const Certificate& boot_rom = own.back();
  CertifiedDevice out;
  out.model = boot_rom.common_name();
  out.ueid = leaf.serial();
  DAYMARK_TRY(out.device_info, certified_device_info(leaf));
  DAYMARK_TRY(out.firmware, certified_firmware(leaf));
  out.tcb = certified_tcb(leaf);
  const std::vector<Byte> key = boot_rom.public_key();
  const std::array<ByteView, 2> parts{key, bytes_of(out.device_info)};
  out.device = crypto::tagged_hash("daymark device v1", parts);
  return out;
}

/// NVIDIA issued two certificates for its root key: device_root.pem, and device_root_2020.pem, in
/// which the chains of ERoTs end. These are their SHA-256 fingerprints.
constexpr std::array<std::string_view, 2> nvidia_root_fingerprints{
    "102bf659d5419614c9d8e6aecebc80454eb26b1df6a769ac720b9a690b167b48",
    "8805700fd307db6801f9a8a7a91acbf72e513cdf8ed16e0bfeaf62318037ad96"};

bool is_nvidia_root(ByteView der) {
  return std::ranges::count(nvidia_root_fingerprints, to_hex(crypto::sha256(der))) > 0;
}

/// Leaf first, whichever way round they came, and the root at the end alone: another one further
/// down would pass an issuer off as a device.
Result<void> put_in_order(std::vector<std::vector<Byte>>& ders, const Certificate& root) {
  const bool is_nvidia = is_nvidia_root(root.der());
  const auto is_root = [&](const std::vector<Byte>& der) {
    return is_nvidia ? is_nvidia_root(der) : equal(der, root.der());
  };
  if (is_root(ders.front()) && !is_root(ders.back())) std::ranges::reverse(ders);
  if (ders.size() < chain_certificates || ders.size() > chain_certificates_max ||
      std::ranges::count_if(ders, is_root) > 1) {
    return fail(errc::chain_length, field::certificate);
  }
  const auto last = static_cast<std::uint32_t>(ders.size() - 1);
  return is_root(ders.back()) ? ok() : fail(errc::chain_root, field::certificate, last);
}

}  // namespace

/// Provisioner and architecture: the certificates between a device's own and the root. Few exist,
/// and every device of a kind brings the same.
using Issuers = std::shared_ptr<const Certificates>;

struct VerifiedChain::Parts {
  CertifiedDevice device;
  std::vector<Validity> validity;
  KeyOwner key;
  std::shared_ptr<EVP_MD> digest;
  /// From firmware's certificate, if any, to the boot ROM's.
  std::vector<RevocationSubject> own;
  /// Kept for the issuers among them; empty for GPUs.
  Certificates own_issuers;
  Issuers issuers;
  std::shared_ptr<const Certificate> root;

  /// `certificates` are the device's own, leaf first.
  void take_own(Certificates certificates) {
    EVP_PKEY_up_ref(certificates.front().key());
    key.reset(certificates.front().key());
    const std::size_t count = certificates.size();
    for (std::size_t i = 1; i < count; ++i) {
      const Certificate& issuer = i + 1 < count ? certificates[i + 1] : issuers->front();
      own.push_back(subject_of(certificates[i], issuer));
    }
    // Moved as a whole, so that the subjects' issuers stay where they are.
    if (count > 2) own_issuers = std::move(certificates);
  }
};

const CertifiedDevice& VerifiedChain::device() const {
  return parts_->device;
}

Result<void> VerifiedChain::check_valid_at(UnixMillis time) const {
  for (std::size_t i = 0; i < parts_->validity.size(); ++i) {
    const Validity& span = parts_->validity[i];
    const auto number = static_cast<std::uint32_t>(i);
    if (time < span.not_before) {
      return fail(errc::chain_not_yet_valid, field::certificate, number);
    }
    if (time > span.not_after) return fail(errc::chain_expired, field::certificate, number);
  }
  return ok();
}

Result<void> VerifiedChain::verify_signature(ByteView message, ByteView signature) const {
  const ErrorQueueGuard queue;
  const std::vector<Byte> der = der_signature(signature);
  const DigestContextOwner context(EVP_MD_CTX_new());
  const bool good =
      !der.empty() && context &&
      EVP_DigestVerifyInit(context.get(), nullptr, parts_->digest.get(), nullptr,
                           parts_->key.get()) == 1 &&
      EVP_DigestVerify(context.get(), der.data(), der.size(), message.data(), message.size()) == 1;
  return good ? ok() : fail(errc::evidence_signature, field::report);
}

std::vector<RevocationSubject> VerifiedChain::revocable() const {
  const Certificates& issuers = *parts_->issuers;
  std::vector<RevocationSubject> out = parts_->own;
  out.push_back(subject_of(issuers[0], issuers[1]));
  out.push_back(subject_of(issuers[1], *parts_->root));
  for (std::size_t i = 0; i < out.size(); ++i) {
    out[i].chain = "device";
    out[i].number = i + 1;
  }
  return out;
}

struct ChainVerifier::State {
  std::shared_ptr<const Certificate> root;
  std::shared_ptr<EVP_MD> digest;
  CacheMutex guard;
  std::map<Digest, VerifiedChain> remembered;
  std::map<Digest, Issuers> issuers;  ///< by the hash of both; verified up to the root

  std::optional<VerifiedChain> find(const Digest& name) {
    const std::lock_guard lock(guard);
    const auto found = remembered.find(name);
    if (found == remembered.end()) return std::nullopt;
    return found->second;
  }

  void remember(const Digest& name, const VerifiedChain& chain) {
    const std::lock_guard lock(guard);
    if (remembered.size() >= remembered_max) remembered.clear();
    remembered.insert_or_assign(name, chain);
  }

  /// Verified up to the root, now or before. The first is number `number` of its chain, on which
  /// the path lengths that authorities allow depend.
  Result<Issuers> issuers_of(std::span<std::vector<Byte>, 2> ders, std::size_t number) {
    const std::array<Byte, 1> place{static_cast<Byte>(number)};
    const std::array<ByteView, 3> parts{ders[0], ders[1], place};
    const Digest name = crypto::tagged_hash("daymark issuers v1", parts);
    if (Issuers known = find_issuers(name)) return known;
    DAYMARK_TRY(Certificates parsed, parse_all(ders, number));
    DAYMARK_CHECK(check_link(parsed[0], parsed[1], number));
    DAYMARK_CHECK(check_link(parsed[1], *root, number + 1));
    auto verified = std::make_shared<const Certificates>(std::move(parsed));
    const std::lock_guard lock(guard);
    if (issuers.size() >= remembered_issuers_max) issuers.clear();
    issuers.insert_or_assign(name, verified);
    return verified;
  }

  Issuers find_issuers(const Digest& name) {
    const std::lock_guard lock(guard);
    const auto found = issuers.find(name);
    return found == issuers.end() ? nullptr : found->second;
  }
};

ChainVerifier::ChainVerifier(std::unique_ptr<State> state) : state_(std::move(state)) {}

ChainVerifier::~ChainVerifier() = default;
ChainVerifier::ChainVerifier(ChainVerifier&&) noexcept = default;
ChainVerifier& ChainVerifier::operator=(ChainVerifier&&) noexcept = default;

Result<ChainVerifier> ChainVerifier::create(std::string_view root_pem) {
  const ErrorQueueGuard queue;
  DAYMARK_TRY(auto ders, parse_pem_certificates(root_pem));
  DAYMARK_TRY(Certificates roots, parse_all(ders, 0));
  if (roots.size() != 1) return fail(errc::chain_pem, field::certificate);
  auto state = std::make_unique<State>();
  state->root = std::make_shared<const Certificate>(std::move(roots.front()));
  state->digest.reset(EVP_MD_fetch(nullptr, "SHA2-384", nullptr), Freed<EVP_MD_free>{});
  if (!state->digest) return fail(errc::chain_algorithm);
  return ChainVerifier(std::move(state));
}

Result<VerifiedChain> ChainVerifier::verify(std::string_view pem) const {
  if (pem.size() > chain_text_max) return fail(errc::chain_too_large, field::certificate);
  const Digest name = crypto::sha256(bytes_of(pem));
  if (auto known = state_->find(name)) return *std::move(known);
  const ErrorQueueGuard queue;
  DAYMARK_TRY(auto ders, parse_pem_certificates(pem));
  DAYMARK_CHECK(put_in_order(ders, *state_->root));
  const std::size_t issued = ders.size() - 3;
  DAYMARK_TRY(Certificates own, parse_all(std::span(ders).first(issued), 0));
  DAYMARK_TRY(const Issuers issuers,
              state_->issuers_of(std::span(ders).subspan(issued).first<2>(), issued));
  for (std::size_t i = 0; i < issued; ++i)
    DAYMARK_CHECK(check_link(own[i], i + 1 < issued ? own[i + 1] : issuers->front(), i));
  DAYMARK_CHECK(own.front().check_signs_reports());
  auto parts = std::make_shared<VerifiedChain::Parts>();
  DAYMARK_TRY(parts->device, device_of(own));
  for (const Certificate& one : own)
    parts->validity.push_back(one.validity());
  for (const Certificate& one : *issuers)
    parts->validity.push_back(one.validity());
  parts->validity.push_back(state_->root->validity());
  parts->digest = state_->digest;
  parts->issuers = issuers;
  parts->root = state_->root;
  parts->take_own(std::move(own));
  VerifiedChain verified(std::move(parts));
  state_->remember(name, verified);
  return verified;
}

}  // namespace daymark::evidence
