#!/usr/bin/env bash
# Extends the driver table from mock source trees, and audits mock hosts with it. driver_table.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. tests/program/checks.sh
. tests/program/driver_tree.sh
echo 0 >"$work/clock"
table=$work/table.csv
extend() { tools/extend_driver_table.py "$work/$1" --table "$table" --out "$table"; } # TREE

# The same flags, 0x48 and 0x210, mean different things in the two releases.
old_driver_tree "$work/old" 1.9.1
new_driver_tree "$work/new" 1.10.2
echo kind,number,name >"$table"
succeeds extend new
succeeds extend old
expected="kind,number,name,1.9.1,1.10.2
call,0,NOP,yes,yes
call,1,PING,yes,
call,10,PING,,yes
control,0x00000101,mockCtrlCmdRead,kernel,any+fw
control,0x00000102,mockCtrlCmdWrite,any+fw,kernel
control,0x00000103,mockCtrlCmdReset,admin,admin
control,0x00000104,mockCtrlCmdInternal,driver,driver
event,0x1001,READY,yes,yes"
same "the table" "$expected" "$(cat "$table")"
same "a second run" "Confirmed 1.9.1: 2 calls, 4 controls, 1 events" "$(extend old)"

refuses_edit() { # FILE SED-SCRIPT MESSAGE
  new_driver_tree "$work/edited" 1.10.2
  find "$work/edited" -name "$1" -exec sed -i "$2" {} +
  extend edited 2>"$work/why"
  same "the status after $2" 1 $?
  succeeds grep "$3" "$work/why"
}
refuses_edit g_mock_nvoc.c s/0x4u/0x8u/ "differ.*mockCtrlCmdReset"
refuses_edit g_mock_nvoc.c /func=.*Write/d "the name of a method was not found"
refuses_edit g_mock_nvoc.c s/METHOD_DEF/METHOD/ "not every exported method"
refuses_edit g_mock_nvoc.c d "incomplete"
refuses_edit control.h /INTERNAL/d "RMCTRL_FLAGS_INTERNAL was not found"
refuses_edit rpc_global_enums.h 's/ 10)/ BASE + 1)/' "PING.*could not be read"
same "the table after refusals" "$expected" "$(cat "$table")"

new_driver_tree "$work/next" 9999.1
succeeds tools/extend_driver_table.py "$work/next" --out "$work/next.csv"
check "the shipped releases are unchanged" diff data/audit/nvidia-driver/interface.csv <(sed 's/,[^,]*$//' "$work/next.csv" | grep -Ev '^\w+,\w+,\w+,+$')

host=(audit host --root "$work/host" --nvml libdaymark-none.so)
json 0 '.driver_interface | .state == "no_driver" and .version == null' "${host[@]}"
mock_driver_host "$work/host" 1.10.2
json 0 '.driver_interface | .state == "not_listed" and .counts == null and .changes == null' "${host[@]}"
refused audit_driver_release "${host[@]}" --since 1.9.1
refused audit_driver_table "${host[@]}" --driver-table data/audit/management.json
host+=(--driver-table "$table")
json 0 '.driver_interface | .module == "open" and .counts.callers == {any: 1, admin: 1, kernel: 1, driver: 1}
  and (.changes | [.since, .added[].number, .removed[].number, .changed[].after]) == ["1.9.1", "10", "1", "any+fw", "kernel"]' "${host[@]}"
echo "NVRM version: NVIDIA UNIX x86_64 Kernel Module  1.10.2" >"$work/host/proc/driver/nvidia/version"
json 0 '.driver_interface | .state == "not_open" and .counts == null' "${host[@]}"
rm -r "$work/host/proc"
json 0 '.driver_interface | .state == "listed" and .module == "unknown"' "${host[@]}"
# shellcheck disable=SC2119 # Nothing is skipped.
finish
