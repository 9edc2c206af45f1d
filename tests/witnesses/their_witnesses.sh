# shellcheck shell=bash disable=SC2154 # the variables are those of witnesses.sh
# Daymark's authority under a charter whose three witnesses are all the peer's; two must cosign.
# Sourced.

theirs=(w1 w2 w3) their_keys=()
for i in 0 1 2; do
  peer_keygen "${theirs[i]}.example/witness" "${theirs[i]}"
  their_keys+=("$(witness_key "${theirs[i]}")")
  start_theirs "${theirs[i]}" $((20 + i)) "$(log_key log.example)"
  # The second line has the length of an ML-DSA-44 cosignature.
  { cat tests/witnesses/examples/response && echo "— post-quantum.example $(head -c 2432 /dev/zero | base64 -w0)"; } \
    >"$work/${theirs[i]}/strangers"
done
jq --argjson port "$port" '.witnesses = [$ARGS.positional | to_entries[] |
  {name: "w\(.key + 1)", vkey: .value, url: "http://127.0.0.1:\($port + 20 + .key)/prefix"}]' \
  "$work/fleet.json" --args "${their_keys[@]}" >"$work/theirs.json"
dm charter new "$work/theirs.json" --out "$work/fleet.charter" >/dev/null
start_witness 1 # as mirrors alone
start_witness 2
start_authority

draft() { # REASON : an order that needs no chip, ready to be submitted
  as signer dm order draft suspend --authority "$authority" --reason "$1" --for 1h --out "$work/next.order" >/dev/null
  as signer dm order sign "$work/next.order" --authority "$authority" \
    --key "$work/keys/owner.key" --key "$work/keys/regulator-a.key" >/dev/null
}
submit=(order submit "$work/next.order" --authority "$authority" --credential "$work/credentials/signer")
is_not_logged() { json 3 ".error.text | contains(\"$1\")" "${submit[@]}"; } # WORDS
faults() { local i; for i in 0 1 2; do echo "${*:i+1:1}" >"$work/${theirs[i]}/fault"; done; } # OF EACH WITNESS
verdicts_of() { paste -sd ' ' "$work/$1.log"; }
audit() { curl -sf "$authority/checkpoint" | peer audit "$authority" "$(log_key log.example)" "$@"; } # VKEY…

for reason in one two three; do
  draft "$reason"
  json 0 .logged_at "${submit[@]}"
done
order=$(jq -r .hash "$work/answer")
succeeds audit "${their_keys[@]}"
succeeds test "$(verdicts_of w1)" = "200 200 200"

# The proof that a chip gets holds for the stranger too.
as auditor dm log proof "$order" --authority "$authority" --out "$work/third" >/dev/null
proof=$work/third.tlog-proof
succeeds peer included "$work/third.entry" "$(log_key log.example)" "${their_keys[@]}" <"$proof"
fails "invalid transparency proof" peer included "$work/next.order" "$(log_key log.example)" <"$proof"
verify=(log verify --entry "$work/third.entry" --charter "$work/fleet.charter" --mirrors)
json 0 '.verdict == "logged"' "${verify[@]}" --proof "$proof"
grep -v '^— w[12]\.example' "$proof" >"$work/short.tlog-proof"
json 1 '.reason.name == "proof_quorum"' "${verify[@]}" --proof "$work/short.tlog-proof"

# After a start it doesn't know what they hold, and learns it from their 409.
stop authority
start_authority
draft four
json 0 .logged_at "${submit[@]}"
succeeds test "$(verdicts_of w1)" = "200 200 200 409 200"

# A forged cosignature is left out, and an answer of strangers alone counts for nothing.
faults forged none none
draft five
json 0 .logged_at "${submit[@]}"
succeeds audit "${their_keys[@]:1}"
fails "no verifiable signatures" audit "${their_keys[0]}"
faults forged missing none
draft six
is_not_logged "Too few witnesses"
faults none none none
json 0 .logged_at "${submit[@]}"
succeeds audit "${their_keys[@]}"

# The same key over an empty folder begins a second history: it gets no cosignature from them.
stop authority
stop east
stop west
rm -r "$work"/{authority,credentials,east,west}
truncate -s 0 "$work"/w?.log
start_witness 1
start_witness 2
start_authority
draft anew
is_not_logged "already cosigned a later checkpoint"
succeeds test "$(sort -u "$work"/w?.log)" = 409
stop authority

# Past full tiles, which would take hundreds of orders: the same log and client under a benchmark.
# At this rate the first group alone fills a tile, however slow the machine.
bench=(log bench --key "$work/keys/log.example.key" --for 150ms --rate 13000 --batch 1 --entry-bytes 64)
mkdir "$work/bench" "$work/bench-fork"
peer_keygen wide.example wide
start_theirs wide 23 "$(log_key log.example)"
json 0 '.proof_samples > 256' "${bench[@]}" --dir "$work/bench" --witness "$(at 23)/prefix"
succeeds test "$(sort -u "$work/wide.log")" = 200
ln -s "$work/bench/log-grouped" "$work/files/wide"
succeeds peer audit "$files/wide" "$(log_key log.example)" "$(witness_key wide)" <"$work/files/wide/checkpoint"

# To the authority's witnesses that is a second history too, and a longer one: its proof fails.
refused net_witness_refused "${bench[@]}" --dir "$work/bench-fork" --witness "$(at 20)/prefix"
succeeds test "$(tail -n 2 "$work/w1.log" | paste -sd ' ')" = "409 422"
