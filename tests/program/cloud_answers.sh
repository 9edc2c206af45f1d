#!/usr/bin/env bash
# `evidence verify` on the wrappings of GPU clouds, and `model verify` on each purpose of a signer's certificate.
# Usage: cloud_answers.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. tests/program/checks.sh
reports=tests/vectors/evidence/h100-590.12-ppcie.json
nonce=$(jq -r '.[0].nonce' $reports)

gives() { # WHAT "VERDICT GPUS" ARGUMENT…
  daymark evidence verify --json "${@:3}" >"$work/out"
  same "$1: exit status" "$?" "$([[ $2 == genuine* ]] && echo 0 || echo 1)"
  same "$1" "$2" "$(jq -r '"\(.verdict) \(.answer.distinct_gpus // 0)"' "$work/out")"
}

wrapped() { # FILTER "VERDICT GPUS" OPTION…
  jq "map(del(.nonce)) | $1" $reports >"$work/answer.json"
  gives "$1" "$2" "$work/answer.json" "${@:3}"
}

wrapped '{payload: {evidence_list: .} | tojson}' "genuine 1" --nonce "$nonce"
wrapped '{payload: tojson | @base64}' "genuine 1"
wrapped '{payload: tojson} | . + {all: [.]}' "genuine 1"
wrapped '{cards: map({report: .evidence, chain: .certificate})}' "genuine 1"
wrapped '{evidence: [{quote: "AAAA", certificate: "AAAA", gpus: .}]}' "genuine 1"
check "the unread quote is named" jq -e '.answer.unchecked | any(endswith(":.evidence[0].quote"))' "$work/out"
wrapped '{intel_quote: "AAAA", gpus: .}' "undecided 1"
wrapped '. + .' "refused 1"
wrapped '{nonce: ("5a" * 32), gpus: .}' "genuine 1"
check "the nonces are said to differ" grep "freshness is not shown" "$work/out"
wrapped '{nonce: ("5a" * 32), gpus: .}' "genuine 1" --nonce "$nonce"
wrapped '{gpus: .}' "refused 0" --nonce "$(openssl rand -hex 32)"
wrapped '{body: "H4sIAAAA"}' "undecided 0"
gives "reference values for other firmware" "undecided 1" $reports --collateral=data/evidence/nvidia/h100-550.90.07/rim-{driver,vbios}.xml
jq '{model: "通义", gpus: .}' $reports | iconv -t UTF-16 -f UTF-8 >"$work/wide.json"
gives "UTF-16 with Chinese text" "genuine 1" "$work/wide.json"
wrapped '{gpus: ., more: {evidence_list: .} | tojson | .[:900]}' "undecided 1"
printf 'HTTP/2 200\r\nserver: a\r\n\r\n' | cat - $reports >"$work/saved"
gives "the output of curl -i" "genuine 1" "$work/saved"
gzip <$reports >"$work/saved"
gives "a compressed answer" "undecided 0" "$work/saved"
echo '<html>502 Bad Gateway</html>' >"$work/saved"
gives "an error page" "undecided 0" "$work/saved"
gives "a GPU in two files counts once" "genuine 1" $reports $reports

mkdir "$work/model"
echo weights >"$work/model/a"
new_key=(openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -config /dev/null)
"${new_key[@]}" -subj /CN=CA -addext basicConstraints=CA:true -keyout "$work/ca.key" -out "$work/ca.pem" 2>/dev/null
digest() { sha256sum | cut -c 1-64; }
statement=$(jq -nc --arg file "$(digest <"$work/model/a")" --arg all "$(openssl sha256 -binary "$work/model/a" | digest)" '
  {_type: "https://in-toto.io/Statement/v1", subject: [{name: "model", digest: {sha256: $all}}],
   predicateType: "https://model_signing/signature/v1.0",
   predicate: {serialization: {method: "files", hash_type: "sha256", allow_symlinks: false},
               resources: [{name: "a", algorithm: "sha256", digest: $file}]}}')

signer() { # EXPECTED_TEXT OPENSSL_OPTION…
  local type=application/vnd.in-toto+json signature
  "${new_key[@]}" -subj /CN=Signer -CA "$work/ca.pem" -CAkey "$work/ca.key" "${@:2}" -keyout "$work/key" -outform DER -out "$work/der" 2>/dev/null
  signature=$(printf %s "DSSEv1 ${#type} $type ${#statement} $statement" | openssl sha256 -sign "$work/key" | base64 -w 0)
  jq -n --arg type $type --arg statement "$statement" --arg sig "$signature" --arg der "$(base64 -w 0 "$work/der")" '
    {mediaType: "application/vnd.dev.sigstore.bundle.v0.3+json",
     verificationMaterial: {x509CertificateChain: {certificates: [{rawBytes: $der}]}},
     dsseEnvelope: {payload: $statement | @base64, payloadType: $type, signatures: [{$sig}]}}' >"$work/model.sig"
  daymark model verify "$work/model" --bundle "$work/model.sig" --ca "$work/ca.pem" >"$work/out" 2>&1
  check "${*:2}: $(head -n 1 "$work/out")" grep "$1" "$work/out"
}

signer ^genuine -addext keyUsage=digitalSignature
signer ^genuine -addext extendedKeyUsage=codeSigning
signer "restricted to purposes" -addext keyUsage=digitalSignature -addext extendedKeyUsage=serverAuth
signer "restricted to purposes" -addext keyUsage=keyAgreement

if ! cd "${DAYMARK_VECTORS:-/nonexistent}/evidence/cvm" 2>/dev/null; then
  finish "DAYMARK_VECTORS has no recordings of confidential VMs"
  exit
fi
april=(--collateral intel --as-of 2026-04-05T12:00:00Z)
gives "two files are one answer" "genuine 1" gpu/secretvm-{gpu.json,quote.hex} "${april[@]}"
same "with its link" "shared nonce" "$(jq -r .answer.gpu_link "$work/out")"
gives "an unrelated quote" "undecided 1" gpu/secretvm-gpu.json tdx/v4-logged.bin "${april[@]}"
gives "the log of another boot" "refused 0" tdx/v4-logged.bin --event-log tdx/other-boot.ccel "${april[@]}"
gives "a directory without the chip's certificate" "undecided 0" snp/genoa.bin --collateral amd
gives "a quote after --collateral PATH" "refused 1" "${april[@]}" --collateral amd tdx/v4-debug.bin gpu/secretvm-gpu.json
mapfile -t many < <(yes azure/snp.json | head -n 17)
gives "an unlinked report among many files" "undecided 1" "${many[@]}" gpu/secretvm-gpu.json "${april[@]}"
check "copies of a quote count once" grep "1 of 1 VM quotes" "$work/out"
daymark evidence verify azure/snp.json --nonce "" &>/dev/null
same "an empty nonce is a usage error" 2 $?
gives "repeated --collateral" "genuine 0" snp/genoa.bin --collateral amd --collateral snp/genoa-vcek.pem "${april[@]}"
finish
