# shellcheck shell=bash
# A mock Triton server on port 8000. The port file appears only once the mock itself listens there.
# shellcheck source=tests/program/checks.sh
. "$GUIDE_SOURCE/tests/program/checks.sh"
python3 -B "$GUIDE_SOURCE/tests/program/serving_server.py" triton "$GUIDE_SCRATCH" 8000 >/dev/null 2>&1 &
until_true test -s "$GUIDE_SCRATCH/triton.port"
