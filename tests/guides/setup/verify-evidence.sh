# shellcheck shell=bash
# The sample files of the source directory.
ln -s "$GUIDE_SOURCE/examples" "$GUIDE_SOURCE/data" .
