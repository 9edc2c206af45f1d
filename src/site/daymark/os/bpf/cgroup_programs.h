// Programs that stay on a control group when whoever put them there ends. Others may stand beside
// them and on groups below, and all of them must agree: none takes another's place
// (BPF_F_ALLOW_MULTI). Errors of all: errc::bpf_refused with what the kernel said.
#pragma once

#include <cstdint>
#include <vector>

#include <linux/bpf.h>

#include "daymark/base/failure.h"

namespace daymark::bpf {

struct CgroupHook {
  int group = -1;  ///< a descriptor of its folder
  bpf_attach_type hook{};
};

/// Ids of those that stand on the group itself.
[[nodiscard]] Outcome<std::vector<std::uint32_t>> programs_on(CgroupHook place);

/// A program stands only once on a group.
[[nodiscard]] Outcome<void> put_program(CgroupHook place, int program);
/// At once: no call comes between them.
[[nodiscard]] Outcome<void> replace_program(CgroupHook place, int program, int by);
[[nodiscard]] Outcome<void> take_program(CgroupHook place, int program);

}  // namespace daymark::bpf
