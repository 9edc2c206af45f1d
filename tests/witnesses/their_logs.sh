# shellcheck shell=bash disable=SC2154 # the variables are those of witnesses.sh and rules.sh
# Daymark's witness and mirror follow a log that Tessera wrote and the peer's. Sourced.

tessera=$work/files/tessera
tessera_key=example.com/log/testdata+33d7b496+AeHTu4Q3hEIMHNqc6fASMsq3rKNx280NI+oO5xCFkkSx
cp -r tests/vectors/tlog/tessera-log "$tessera"
chmod -R u+w "$tessera"
mirror=$(at 14)
ours=("$(witness_key north)" "$(witness_key east.mirror)")
start_ours mirror 14 --mirror-key "$work/keys/east.mirror.key" \
  --log "$tessera_key" --log-url "$files/tessera" --log "$(log_key other)" --log-url "$files/other"

# Every checkpoint that Tessera signed, from the empty tree on.
copy=$mirror/$(origin_hash example.com/log/testdata)
old=0
for size in {0..15}; do
  answers 200 "$mirror" < <(peer request "$files/tessera" "$old" <"$tessera/checkpoint.$size")
  succeeds is_cosigned "$tessera/checkpoint.$size" "${ours[@]}"
  old=$size
done
succeeds serves "$copy/checkpoint" "$tessera/checkpoint" "$tessera_key" "${ours[@]}"
succeeds peer audit "$copy" "$tessera_key" <"$tessera/checkpoint"
conflicts 15 "$mirror" < <(peer request "$files/tessera" 14 <"$tessera/checkpoint")

# Full tiles, a second level, and a partial bundle that has given way to the full one.
copy=$mirror/$(origin_hash log.other.example/2026)
succeeds is_absent "$copy/checkpoint"
rm -r "$work/files/other/tile/entries/000.p"
answers 200 "$mirror" < <(from 0 255)
succeeds is_cosigned "$work/head.255" "${ours[@]}"
answers 200 "$mirror" < <(from 255 700)
succeeds is_cosigned "$work/head.700" "${ours[@]}"
succeeds peer audit "$copy" "$(log_key other)" <"$work/head.700"
fails "another root" peer audit "$copy" "$(log_key other)" <"$work/fork.700"

# Entries that don't lead to the root get the witness's cosignature, but not the mirror's.
bundle=$work/files/other/tile/entries/003.p/32
mv "$bundle" "$work/bundle"
sed 's/entry 799/entry 999/' "$work/bundle" >"$bundle"
answers 200 "$mirror" < <(from 700 800)
succeeds is_cosigned "$work/head.800" "${ours[0]}"
fails "no verifiable signatures" is_cosigned "$work/head.800" "${ours[1]}"
mv "$work/bundle" "$bundle"
answers 200 "$mirror" < <(from 800 800)
succeeds serves "$copy/checkpoint" "$work/head.800" "$(log_key other)" "${ours[@]}"
succeeds peer audit "$copy" "$(log_key other)" <"$work/head.800"
stop mirror

# Daymark's monitor reads the peer's log, and notices its second history.
printf 'log %s\nquorum none\n' "$(log_key other)" >"$work/other.policy"
monitor=(log monitor --once --policy "$work/other.policy" --dir "$work/monitor")
json 0 '.alarms == []' "${monitor[@]}" --log-url "$files/other"
json 1 '[.alarms[].alarm] == ["log_split"]' "${monitor[@]}" --log-url "$files/fork"

# A log may compress its bundles without being asked.
start_ours packed 15 --mirror --log "$tessera_key" --log-url "$files/gzip/tessera"
answers 200 "$(at 15)" < <(peer request "$files/gzip/tessera" 0 <"$tessera/checkpoint")
stop packed
