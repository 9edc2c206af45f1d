// RAII wrappers for ESAPI's handles and buffers, and the templates of our keys.
#pragma once

#include <memory>
#include <optional>
#include <utility>

#include "daymark/base/failure.h"
#include "daymark/evidence/tpm/tpm_structures.h"
#include "daymark/tpm/tpm.h"
#include "daymark/tpm/tss_internal.h"

namespace daymark::tpm::internal {

struct EsysFree {
  void operator()(void* memory) const { tss().Esys_Free(memory); }
};

template <class T>
using Owned = std::unique_ptr<T, EsysFree>;

/// Converts a failed response code to errc::tpm_refused, with `command` and the code's meaning.
[[nodiscard]] Outcome<void> accepted(TSS2_RC answer, const char* command);

enum class Keeps : std::uint8_t {
  transient,  ///< It occupies one of the TPM's few slots, and is flushed.
  permanent,  ///< It is in NV or persistent, so only our handle is closed.
};

/// Owns the handle of a loaded object or session.
class Held {
 public:
  Held(ESYS_CONTEXT* context, ESYS_TR handle, Keeps keeps)
      : context_(context), handle_(handle), keeps_(keeps) {}

  Held(Held&& other) noexcept
      : context_(other.context_),
        handle_(std::exchange(other.handle_, ESYS_TR_NONE)),
        keeps_(other.keeps_) {}

  Held(const Held&) = delete;
  Held& operator=(const Held&) = delete;
  Held& operator=(Held&&) = delete;

  ~Held() {
    if (handle_ == ESYS_TR_NONE) return;
    if (keeps_ == Keeps::permanent) {
      (void)tss().Esys_TR_Close(context_, &handle_);
    } else {
      (void)tss().Esys_FlushContext(context_, handle_);
    }
  }

  [[nodiscard]] ESYS_TR handle() const { return handle_; }

  /// Call this if the TPM has already removed the object.
  void forget() { handle_ = ESYS_TR_NONE; }

 private:
  ESYS_CONTEXT* context_;
  ESYS_TR handle_;
  Keeps keeps_;
};

/// A loaded key and its TPMT_PUBLIC.
struct HeldKey {
  Held object;
  std::vector<Byte> public_area;
};

[[nodiscard]] HeldKey held_key(ESYS_CONTEXT* context, ESYS_TR handle, const TPMT_PUBLIC& area,
                               Keeps keeps);

// These load the primary keys that tpm.h describes, and the storage key for sealing.
[[nodiscard]] Outcome<HeldKey> load_endorsement(ESYS_CONTEXT* context);
[[nodiscard]] Outcome<HeldKey> load_attestation(ESYS_CONTEXT* context, AttestationTemplate shape);
[[nodiscard]] Outcome<HeldKey> load_storage(ESYS_CONTEXT* context);

/// Starts an HMAC or policy session. If `salt` is a decryption key, the first parameter of each
/// command and response is encrypted.
[[nodiscard]] Outcome<Held> start_session(ESYS_CONTEXT* context, TPM2_SE kind,
                                          std::optional<ESYS_TR> salt);

[[nodiscard]] TPML_PCR_SELECTION selection_of(evidence::PcrMask pcrs);

/// The bytes are truncated to fit the buffer of the TPM2B.
template <class Sized>
[[nodiscard]] Sized sized_of(ByteView bytes) {
  Sized out{};
  const std::size_t size = std::min(bytes.size(), sizeof(out.buffer));
  out.size = static_cast<UINT16>(size);
  copy_bytes(bytes.first(size), out.buffer);
  return out;
}

[[nodiscard]] evidence::TpmSigned signed_of(const TPM2B_ATTEST& attest,
                                            const TPMT_SIGNATURE& signature);

}  // namespace daymark::tpm::internal

namespace daymark::tpm {

struct Tpm::Context {
  TSS2_TCTI_CONTEXT* tcti = nullptr;
  ESYS_CONTEXT* esys = nullptr;
  AttestationTemplate attestation = AttestationTemplate::no_lockout;

  Context() = default;
  Context(const Context&) = delete;
  Context& operator=(const Context&) = delete;
  Context(Context&&) = delete;
  Context& operator=(Context&&) = delete;
  ~Context();
};

}  // namespace daymark::tpm
