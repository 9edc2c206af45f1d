// Seals secrets as keyed-hash objects under the storage key, which only a policy can unseal. The
// policy is PolicyPCR or, with a SealGrace, PolicyOR(PolicyPCR, PolicyCounterTimer(resets <=
// last)).

#include "daymark/crypto/ports.h"
#include "daymark/tpm/errors.h"
#include "daymark/tpm/esys_internal.h"

namespace daymark::tpm {

namespace {

using internal::accepted;
using internal::Held;
using internal::HeldKey;
using internal::Owned;
using internal::tss;

/// Binds `session` to the present values of `pcrs`.
Outcome<void> bind_to_pcrs(ESYS_CONTEXT* context, const Held& session, evidence::PcrMask pcrs) {
  const TPM2B_DIGEST present{};  // If it is empty, the TPM uses the present PCR values.
  const TPML_PCR_SELECTION selection = internal::selection_of(pcrs);
  return accepted(tss().Esys_PolicyPCR(context, session.handle(), ESYS_TR_NONE, ESYS_TR_NONE,
                                       ESYS_TR_NONE, &present, &selection),
                  "PolicyPCR");
}

/// The TPM refuses this if its reset count is higher, except in a trial session.
Outcome<void> bind_to_resets(ESYS_CONTEXT* context, const Held& session, std::uint32_t last) {
  constexpr UINT16 reset_count_at = 16;  // In TPMS_TIME_INFO, after time and clock.
  ByteArray<4> limit{};
  put_big_endian(last, std::span(limit));
  const auto operand = internal::sized_of<TPM2B_OPERAND>(limit);
  return accepted(
      tss().Esys_PolicyCounterTimer(context, session.handle(), ESYS_TR_NONE, ESYS_TR_NONE,
                                    ESYS_TR_NONE, &operand, reset_count_at, TPM2_EO_UNSIGNED_LE),
      "PolicyCounterTimer");
}

Outcome<Digest> digest_of(ESYS_CONTEXT* context, const Held& session) {
  TPM2B_DIGEST* policy = nullptr;
  DAYMARK_CHECK(accepted(tss().Esys_PolicyGetDigest(context, session.handle(), ESYS_TR_NONE,
                                                    ESYS_TR_NONE, ESYS_TR_NONE, &policy),
                         "PolicyGetDigest"));
  const Owned<TPM2B_DIGEST> owner(policy);
  if (policy->size != sizeof(Digest)) return refuse(errc::tpm_refused, "PolicyGetDigest");
  return array_of<sizeof(Digest)>(ByteView(policy->buffer, policy->size));
}

/// Returns the policy digest that results from applying `step` to a session.
template <class Step>
Outcome<Digest> trial_digest(ESYS_CONTEXT* context, Step step) {
  DAYMARK_TRY(const Held session, internal::start_session(context, TPM2_SE_TRIAL, std::nullopt));
  DAYMARK_CHECK(step(session));
  return digest_of(context, session);
}

/// Applies PolicyOR to the two branches of `grace`. It fails unless `session` has satisfied one.
Outcome<void> allow_either(ESYS_CONTEXT* context, const Held& session, const SealGrace& grace) {
  DAYMARK_TRY(const Digest resets, trial_digest(context, [&](const Held& trial) {
                return bind_to_resets(context, trial, grace.last_reset);
              }));
  TPML_DIGEST ways{};
  ways.count = 2;
  ways.digests[0] = internal::sized_of<TPM2B_DIGEST>(grace.pcr_policy);
  ways.digests[1] = internal::sized_of<TPM2B_DIGEST>(resets);
  return accepted(tss().Esys_PolicyOR(context, session.handle(), ESYS_TR_NONE, ESYS_TR_NONE,
                                      ESYS_TR_NONE, &ways),
                  "PolicyOR");
}

TPM2B_PUBLIC sealed_shape(const Digest& policy) {
  TPM2B_PUBLIC out{};
  out.publicArea.type = TPM2_ALG_KEYEDHASH;
  out.publicArea.nameAlg = TPM2_ALG_SHA256;
  out.publicArea.objectAttributes = TPMA_OBJECT_FIXEDTPM | TPMA_OBJECT_FIXEDPARENT;
  out.publicArea.authPolicy = internal::sized_of<TPM2B_DIGEST>(policy);
  out.publicArea.parameters.keyedHashDetail.scheme.scheme = TPM2_ALG_NULL;
  return out;
}

/// Seals `secret` in an object that `policy` can unseal, and fills both areas of `out`.
Outcome<void> create_sealed(ESYS_CONTEXT* context, ByteView secret, const Digest& policy,
                            Sealed& out) {
  DAYMARK_TRY(const HeldKey storage, internal::load_storage(context));
  DAYMARK_TRY(const Held session,
              internal::start_session(context, TPM2_SE_HMAC, storage.object.handle()));
  TPM2B_SENSITIVE_CREATE sensitive{};
  sensitive.sensitive.data = internal::sized_of<TPM2B_SENSITIVE_DATA>(secret);
  const TPM2B_PUBLIC shape = sealed_shape(policy);
  const TPM2B_DATA outside{};
  const TPML_PCR_SELECTION none{};
  TPM2B_PRIVATE* hidden = nullptr;
  TPM2B_PUBLIC* area = nullptr;
  const TSS2_RC answer = tss().Esys_Create(context, storage.object.handle(), session.handle(),
                                           ESYS_TR_NONE, ESYS_TR_NONE, &sensitive, &shape, &outside,
                                           &none, &hidden, &area, nullptr, nullptr, nullptr);
  crypto::erase(sensitive.sensitive.data.buffer);
  const Owned<TPM2B_PRIVATE> hidden_owner(hidden);
  const Owned<TPM2B_PUBLIC> area_owner(area);
  DAYMARK_CHECK(accepted(answer, "Create"));
  out.public_area.resize(sizeof(TPMT_PUBLIC));
  std::size_t size = 0;
  DAYMARK_CHECK(
      accepted(tss().Tss2_MU_TPMT_PUBLIC_Marshal(&area->publicArea, out.public_area.data(),
                                                 out.public_area.size(), &size),
               "marshal"));
  out.public_area.resize(size);
  out.private_area.assign(hidden->buffer, hidden->buffer + hidden->size);
  return {};
}

Outcome<Held> load_sealed(ESYS_CONTEXT* context, const HeldKey& storage, const Sealed& sealed) {
  TPM2B_PUBLIC area{};
  TPM2B_PRIVATE hidden{};
  std::size_t used = 0;
  const ByteView shown(sealed.public_area);
  const bool whole = tss().Tss2_MU_TPMT_PUBLIC_Unmarshal(shown.data(), shown.size(), &used,
                                                         &area.publicArea) == TSS2_RC_SUCCESS &&
                     used == shown.size() && sealed.private_area.size() <= sizeof(hidden.buffer);
  if (!whole) return refuse(errc::tpm_sealed_malformed, "sealed key");
  hidden = internal::sized_of<TPM2B_PRIVATE>(sealed.private_area);
  ESYS_TR handle = ESYS_TR_NONE;
  const TSS2_RC loaded = tss().Esys_Load(context, storage.object.handle(), ESYS_TR_PASSWORD,
                                         ESYS_TR_NONE, ESYS_TR_NONE, &hidden, &area, &handle);
  if (loaded != TSS2_RC_SUCCESS) {
    return refuse(errc::tpm_unsealed_not, "Load",
                  std::string("it was sealed by another TPM, or this TPM was cleared: ") +
                      tss().Tss2_RC_Decode(loaded));
  }
  return Held(context, handle, internal::Keeps::transient);
}

/// The branch of the policy that a session satisfies.
enum class Way { pcrs, resets };

Outcome<void> go(ESYS_CONTEXT* context, const Held& session, const Sealed& sealed, Way way) {
  if (way == Way::pcrs) {
    DAYMARK_CHECK(bind_to_pcrs(context, session, sealed.pcrs));
  } else {
    DAYMARK_CHECK(bind_to_resets(context, session, sealed.grace->last_reset));
  }
  return sealed.grace ? allow_either(context, session, *sealed.grace) : Outcome<void>();
}

Outcome<std::vector<Byte>> open_sealed(ESYS_CONTEXT* context, const HeldKey& storage,
                                       const Sealed& sealed, Way way) {
  DAYMARK_TRY(const Held object, load_sealed(context, storage, sealed));
  DAYMARK_TRY(const Held session,
              internal::start_session(context, TPM2_SE_POLICY, storage.object.handle()));
  // Unseal has no parameter that could be encrypted on its way in.
  DAYMARK_CHECK(
      accepted(tss().Esys_TRSess_SetAttributes(context, session.handle(), 0, TPMA_SESSION_DECRYPT),
               "session"));
  const Outcome<void> there = go(context, session, sealed, way);
  if (!there) return refuse(errc::tpm_unsealed_not, there.error().subject, there.error().detail);
  TPM2B_SENSITIVE_DATA* secret = nullptr;
  const TSS2_RC answer = tss().Esys_Unseal(context, object.handle(), session.handle(), ESYS_TR_NONE,
                                           ESYS_TR_NONE, &secret);
  const Owned<TPM2B_SENSITIVE_DATA> owner(secret);
  if (answer != TSS2_RC_SUCCESS) {
    return refuse(errc::tpm_unsealed_not, "Unseal", tss().Tss2_RC_Decode(answer));
  }
  std::vector<Byte> out(secret->buffer, secret->buffer + secret->size);
  crypto::erase(MutableBytes(secret->buffer, secret->size));
  return out;
}

}  // namespace

Outcome<Sealed> Tpm::seal(ByteView secret, evidence::PcrMask pcrs,
                          std::optional<std::uint32_t> last_reset) {
  ESYS_CONTEXT* const esys = context_->esys;
  if (secret.size() > sealed_secret_max) return refuse(errc::tpm_refused, "secret");
  // Without the bank, the TPM would accept an empty selection, and unseal in any boot state.
  DAYMARK_CHECK(read_pcrs(pcrs));
  Sealed out;
  out.pcrs = pcrs;
  DAYMARK_TRY(Digest policy, trial_digest(esys, [&](const Held& trial) {
                return bind_to_pcrs(esys, trial, pcrs);
              }));
  if (last_reset) {
    out.grace = SealGrace{*last_reset, policy};
    DAYMARK_TRY(policy, trial_digest(esys, [&](const Held& trial) {
                  return allow_either(esys, trial, *out.grace);
                }));
  }
  DAYMARK_CHECK(create_sealed(esys, secret, policy, out));
  return out;
}

Outcome<std::vector<Byte>> Tpm::unseal(const Sealed& sealed) {
  ESYS_CONTEXT* const esys = context_->esys;
  DAYMARK_TRY(const HeldKey storage, internal::load_storage(esys));
  auto out = open_sealed(esys, storage, sealed, Way::pcrs);
  const bool again = !out && sealed.grace && out.error().error.code == errc::tpm_unsealed_not;
  return again ? open_sealed(esys, storage, sealed, Way::resets) : std::move(out);
}

}  // namespace daymark::tpm
