# shellcheck shell=bash
# The mock BMC of the source directory.
ln -s "$GUIDE_SOURCE/tools" .
