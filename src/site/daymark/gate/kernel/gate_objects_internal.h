// The gate's program and maps: made, or found where an earlier process left them.
#pragma once

#include <optional>
#include <string>

#include "daymark/base/failure.h"
#include "daymark/net/descriptor.h"

namespace daymark::kernel {

struct GateObjects {
  net::Descriptor program;
  net::Descriptor devices;
  net::Descriptor permits;
  net::Descriptor numbers;
  net::Descriptor attempts;
};

/// Nothing where the program is another's, or of a layout that this version does not write.
[[nodiscard]] std::optional<GateObjects> objects_of(net::Descriptor program);

/// A gate that is on no group yet and permits nothing. Errors: errc::bpf_refused.
[[nodiscard]] Outcome<GateObjects> make_objects();

/// Puts this version's program in place of an older one, over the same maps. Errors:
/// errc::bpf_refused.
[[nodiscard]] Outcome<void> renew_program(GateObjects& gate);

/// The folder of a group, opened.
[[nodiscard]] net::Descriptor open_folder(const std::string& folder);

/// The gate on this very group, if any. `group` is a descriptor of its folder. Errors:
/// errc::bpf_refused.
[[nodiscard]] Outcome<std::optional<GateObjects>> gate_on_group(int group);

/// Makes the gate the only one of ours on the group. Returns whether there was none. Errors:
/// errc::bpf_refused.
[[nodiscard]] Outcome<bool> put_on_group(int group, const GateObjects& gate);

/// Takes all of ours off; false where there was none. Errors: errc::bpf_refused.
[[nodiscard]] Outcome<bool> take_off_group(int group);

/// Whether a bpffs is mounted where the folder of the pins is, or would be.
[[nodiscard]] bool has_bpffs(const std::string& pins);

/// Nothing where there is none, or where others than root could have put it there.
[[nodiscard]] std::optional<GateObjects> pinned_gate(const std::string& pins);

/// Errors: errc::enforce_pins, errc::bpf_refused.
[[nodiscard]] Outcome<void> pin_objects(const std::string& pins, const GateObjects& gate);

/// Also where there is none.
void remove_pins(const std::string& pins);

}  // namespace daymark::kernel
