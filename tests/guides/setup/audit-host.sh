# shellcheck shell=bash
# The files of the source directory, and a mock checkout of NVIDIA's driver.
ln -s "$GUIDE_SOURCE/examples" "$GUIDE_SOURCE/tools" .
# shellcheck source=tests/program/driver_tree.sh
. "$GUIDE_SOURCE/tests/program/driver_tree.sh"
new_driver_tree open-gpu-kernel-modules 9999.1
