// Helpers for calling libbpf.
#pragma once

#include <algorithm>
#include <cstring>
#include <string>
#include <string_view>

#include <bpf/bpf.h>
#include <bpf/libbpf.h>

#include "daymark/base/failure.h"
#include "daymark/net/descriptor.h"
#include "daymark/os/bpf/errors.h"

namespace daymark::bpf {

/// libbpf logs to standard error by default. Call this before any of its functions that create an
/// object.
inline void silence_libbpf() {
  [[maybe_unused]] static const libbpf_print_fn_t previous = libbpf_set_print(nullptr);
}

/// Returns one of libbpf's option structures with default values.
template <class Options>
Options default_options() {
  Options out{};
  std::memset(&out, 0, sizeof out);  // libbpf also requires the padding to be zero.
  out.sz = sizeof out;
  return out;
}

/// `operation` is the command of bpf(2) that has just failed and set errno.
inline std::unexpected<Failure> kernel_error(const char* operation) {
  return refuse(errc::bpf_refused, operation, net::os_error_text());
}

/// Like kernel_error, and adds the end of the verifier's log, which contains the reason.
inline std::unexpected<Failure> load_error(std::string_view log) {
  constexpr std::size_t shown_max = 200;
  const std::string error = net::os_error_text();
  log = log.substr(0, log.find('\0'));
  std::string reason(log.substr(log.size() - std::min(shown_max, log.size())));
  std::ranges::replace(reason, '\n', ' ');
  return refuse(errc::bpf_refused, "BPF_PROG_LOAD", reason.empty() ? error : error + ": " + reason);
}

/// libbpf fills the log only after a load has failed.
inline constexpr std::size_t verifier_log_size = std::size_t{1} << 20U;

inline Outcome<net::Descriptor> descriptor_or_error(int result, const char* operation) {
  if (result < 0) return kernel_error(operation);
  return net::Descriptor(result);
}

inline Outcome<void> success_or_error(int result, const char* operation) {
  if (result < 0) return kernel_error(operation);
  return {};
}

template <class Info>
Outcome<void> read_object_info(int object, Info& out) {
  std::uint32_t size = sizeof out;
  return success_or_error(bpf_obj_get_info_by_fd(object, &out, &size), "BPF_OBJ_GET_INFO_BY_FD");
}

}  // namespace daymark::bpf
