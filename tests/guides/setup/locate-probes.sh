# shellcheck shell=bash
# A running fleet, and the mocks of the probe networks in the source directory.
ln -s "$GUIDE_SOURCE/tests" .
export PYTHONDONTWRITEBYTECODE=1
daymark up --detach --gpu-source simulated:2
