#!/usr/bin/env bash
# Model servers looked at: stand-ins that answer as Triton and vLLM document it, and others that don't. serving.sh SOURCE_DIR PROGRAM_DIR
# Everything listens on loopback, and nothing but these servers is asked.
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
. tests/program/checks.sh
echo 0 >"$work/clock"
clean() {
  # shellcheck disable=SC2046 # one id a word
  kill $(jobs -p) 2>/dev/null
  wait 2>/dev/null
  rm -rf "$work"
}
trap clean EXIT
python=$(python3 -c 'import sys; print(sys.executable)')
mkdir "$work/bin"
# A program's name is that of its file: so a process is taken for Triton or vLLM.
for name in tritonserver vllm server; do
  { echo "#!$python"; cat tests/program/serving_server.py; } >"$work/bin/$name"
  chmod +x "$work/bin/$name"
done
serve() { # PROGRAM KIND WORD… : one server; its port is in $work/KIND.port, each request a line of $work/KIND.asked
  "$work/bin/$1" "$2" "$work" "${@:3}" 2>/dev/null &
  until_true test -s "$work/$2.port"
  port=$(cat "$work/$2.port")
}
asked() { sort -u "$work/$1.asked" | tr '\n' ' '; } # KIND

# Triton: version, models, what was asked.
serve server triton
json 1 '.open and .servers[0].version == "2.59.0" and (.servers[0].models | map([.name, .backend]) == [["llama", "python"], ["resnet", "onnxruntime"], ["old", null]])' \
  audit serving --triton "http://127.0.0.1:$port"
json 1 '.servers[0].vulnerabilities | map(.before) | index("2.59.1") != null' audit serving --triton "127.0.0.1:$port/v2/"
check "only questions that read" test "$(asked triton)" = \
  "GET /v2 GET /v2/cudasharedmemory/status GET /v2/models/llama/config GET /v2/models/resnet/config GET /v2/systemsharedmemory/status POST /v2/repository/index "
serve server triton-new
json 0 '.open == false and .servers[0].vulnerabilities == [] and (.servers[0].findings | map(.name) == ["serving_repository", "serving_python"])' audit serving --triton "http://127.0.0.1:$port"

# vLLM: with and without a key.
serve server vllm
json 1 '.servers[0].findings | map(select(.open).name) == ["serving_keyless", "serving_controls", "serving_vulnerable"]' audit serving --vllm "http://127.0.0.1:$port/v1"
check "each by GET" test "$(asked vllm)" = "GET /metrics GET /openapi.json GET /v1/models GET /version "
serve server vllm-key
json 1 '.servers[0] | .models == [] and (.findings | map(select(.open).name) == ["serving_past_key", "serving_vulnerable"])' audit serving --vllm "http://127.0.0.1:$port"

# Others: each is one sentence, and no redirect is followed.
serve server other
other=$port
serve server redirect "$other"
json 3 '.servers[0].problem | .name == "serving_redirect" and (.detail | contains("/v2"))' audit serving --triton "http://127.0.0.1:$port"
check "nobody was asked there" test ! -s "$work/other.asked"
json 3 '.servers[0].problem.name == "serving_not_triton"' audit serving --triton "http://127.0.0.1:$other"
json 3 '.servers[0].problem.name == "serving_not_vllm"' audit serving --vllm "http://127.0.0.1:$other"
serve server huge
json 3 '.servers[0].problem.name == "net_answer_too_large"' audit serving --triton "http://127.0.0.1:$port"
serve server broken
json 3 '.servers[0].problem.name == "serving_answer"' audit serving --triton "http://127.0.0.1:$port"
json 3 '.servers[0].problem.name == "net_closed"' audit serving --vllm "http://127.0.0.1:$port"
serve server slow
begun=$SECONDS
json 3 '.servers[0].problem.name == "net_timeout"' audit serving --vllm "http://127.0.0.1:$port"
check "it waits for ten seconds" test $((SECONDS - begun)) -lt 20
for address in ftp://127.0.0.1 "" "http://a b"; do json 2 '.error.name == "usage_wrong"' audit serving --triton "$address"; done
refused json_malformed audit serving --list data/audit/README.md
refused audit_list audit serving --list data/audit/management.json
daymark --lang zh-Hans audit serving --vllm "http://127.0.0.1:$(cat "$work/vllm.port")" >"$work/answer"
check "in other languages" grep -q "密钥\|任何能访问" "$work/answer"

# Without an address those that run here are found by their names; none else is asked.
json 0 '.servers == []' audit serving
serve tritonserver local --http-port=PORT --model-control-mode=explicit
json 1 ".servers[0] | .url == \"http://127.0.0.1:$port\" and (.findings | map(select(.open).name) == [\"serving_loads\"])" audit serving
serve vllm everywhere serve llama --port PORT
json 1 "[.servers[] | select(.server == \"vllm\")][0].findings | any(.name == \"serving_everywhere\")" audit serving
finish
