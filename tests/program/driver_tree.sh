# Mock source trees and hosts for NVIDIA's open driver. The old layout is that of branch 515, and the new one that of 580 and 615.
# shellcheck shell=bash
driver_tree() { # DIRECTORY VERSION NON_PRIVILEGED ROUTE_TO_PHYSICAL INTERNAL
  mkdir -p "$1"/src/nvidia/{generated,inc/kernel/{rmapi,vgpu},kernel/inc/vgpu}
  echo "NVIDIA_VERSION = $2" >"$1/version.mk"
  printf '#define RMCTRL_FLAGS_%-40s 0x%09x\n' KERNEL_PRIVILEGED 0 PRIVILEGED_IF_RS_ACCESS_DISABLED 0x20 PRIVILEGED 4 \
    NON_PRIVILEGED "$3" ROUTE_TO_PHYSICAL "$4" INTERNAL "$5" >"$1/src/nvidia/inc/kernel/rmapi/control.h"
  {
    printf 'static const struct NVOC_EXPORTED_METHOD_DEF __nvoc_exported_method_def_Mock[] = \n{\n'
    printf '    {
        /*pFunc=*/      (void (*)(void)) NULL,
        /*flags=*/      0x%xu,
        /*accessRight=*/0x0u,
        /*methodId=*/   0x%xu,
#if NV_PRINTF_STRINGS_ALLOWED
        /*func=*/       "mockCtrlCmd%s"
#endif
    },\n' 0x48 0x101 Read 0x210 0x102 Write 4 0x103 Reset $(($3 | $5)) 0x104 Internal
    echo '};'
  } >"$1/src/nvidia/generated/g_mock_nvoc.c"
}
old_driver_tree() { # DIRECTORY VERSION
  driver_tree "$1" "$2" 0x10 0x200 0x400
  printf '    %s\n' '#define X(UNIT, RPC) RPC,' 'X(RM, NOP) // 0' 'X(GSP, PING) // 1 deprecated' 'X(RM, NUM_FUNCTIONS)' \
    'E(FIRST_EVENT = 0x1000)' 'E(READY)' 'E(NUM_EVENTS)' >"$1/src/nvidia/kernel/inc/vgpu/rpc_global_enums.h"
}
new_driver_tree() { # DIRECTORY VERSION
  driver_tree "$1" "$2" 0x8 0x40 0x80
  printf '    %s\n' '#define X(UNIT, RPC, VAL) RPC = VAL,' 'X(RM, NOP,  0)' 'X(GSP, PING,  10)' 'X(RM, NUM_FUNCTIONS,  11)' \
    'E(FIRST_EVENT,  0x1000)' 'E(READY,  0x1001)' 'E(NUM_EVENTS,  0x1002)' >"$1/src/nvidia/inc/kernel/vgpu/rpc_global_enums.h"
}
mock_driver_host() { # DIRECTORY VERSION
  mkdir -p "$1"/{sys/module,proc/driver}/nvidia
  echo "$2" >"$1/sys/module/nvidia/version"
  echo "NVRM version: NVIDIA UNIX Open Kernel Module for x86_64  $2  Release Build" >"$1/proc/driver/nvidia/version"
}
