// Retries commands while the TPM limits the rate of NV writes. TPM_RC_NV_RATE means that the
// command had no effect and should be repeated (TPM 2.0 Library, part 2 §6.6.3).
#pragma once

#include <chrono>
#include <thread>

#include <tss2/tss2_tpm2_types.h>

namespace daymark::tpm::internal {

/// The pauses are 25 ms, 50 ms and so on, and 6.4 s in total.
inline constexpr int nv_rate_repeats = 8;

/// Ignores the layer bits that a resource manager adds to the TPM's code.
[[nodiscard]] inline bool is_nv_rate(TSS2_RC answer) {
  return (answer & 0xFFFFU) == TPM2_RC_NV_RATE;
}

/// Returns the response code of `command`, which is retried with growing pauses.
template <class Command, class Pause>
[[nodiscard]] TSS2_RC repeat_at_nv_rate(Command command, Pause pause) {
  std::chrono::milliseconds wait{25};
  TSS2_RC answer = command();
  for (int i = 0; i < nv_rate_repeats && is_nv_rate(answer); ++i, wait *= 2) {
    pause(wait);
    answer = command();
  }
  return answer;
}

template <class Command>
[[nodiscard]] TSS2_RC repeat_at_nv_rate(Command command) {
  return repeat_at_nv_rate(
      command, [](std::chrono::milliseconds wait) { std::this_thread::sleep_for(wait); });
}

}  // namespace daymark::tpm::internal
