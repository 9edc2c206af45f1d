# shellcheck shell=bash
# shellcheck source=tests/guides/database.sh
. "$GUIDE_SOURCE/tests/guides/database.sh"
