# shellcheck shell=bash disable=SC2034 # the guide uses `nonce`
# A recorded answer, the day of its recording, and a mock of the vendors' services.
recordings=${DAYMARK_VECTORS:-/nonexistent}/evidence/cvm
[ -d "$recordings" ] || skip_guide "DAYMARK_VECTORS has no recordings of confidential VMs"
cp "$recordings/gpu/near.json" answer.json
nonce=$(jq -r '.model_attestations[0].request_nonce' answer.json)
echo $((($(date -ud 2026-06-15 +%s) - $(date +%s)) * 1000)) >"$GUIDE_SCRATCH/clock"
daymark() { command daymark --clock-file "$GUIDE_SCRATCH/clock" "$@" 2>>"$GUIDE_SCRATCH/messages"; }

# NVIDIA's collateral for these GPUs was not recorded, so the mock serves only Intel's.
fetch_from_mock() { # ARGUMENT…
  local url
  read -r url < <("$GUIDE_SOURCE/tools/mock_collateral.py" --intel "$recordings/intel/90c06f000000-2026-06-08.json" --lacks ocsp 2>/dev/null)
  daymark evidence fetch "$@" --{intel,amd,nvidia-rim,nvidia-ocsp}-url="$url" || [ $? = 3 ]
}
