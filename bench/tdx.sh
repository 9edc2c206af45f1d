#!/usr/bin/env bash
# Runs bench_tdx, which must be on the PATH, and then npm's @phala/dcap-qvl on the same bytes.
# Usage: bench/tdx.sh QUOTE COLLATERAL.json TIME
set -euo pipefail
[ $# = 3 ] || { sed -n 's/^# Usage/Usage/p' "$0" >&2; exit 2; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
npm install --prefix "$work" --ignore-scripts --no-audit --no-fund --loglevel=error @phala/dcap-qvl@0.7.4 >/dev/null
bench_tdx "$@" >"$work/figures"
NODE_PATH=$work/node_modules node - "$@" >"$work/peer" <<'END'
const { verify } = require("@phala/dcap-qvl");
const [quote, collateral] = process.argv.slice(2, 4).map((name) => require("fs").readFileSync(name));
const times = [];
for (let i = 0; i < 200; i++) {
  const before = process.cpuUsage();
  if (verify(quote, JSON.parse(collateral), Date.parse(process.argv[4]) / 1000).status !== "UpToDate") process.exit(1);
  const { user, system } = process.cpuUsage(before);
  times.push((user + system) / 1000);
}
// The first half warms up the compiler.
console.log(times.slice(100).sort((a, b) => a - b)[50]);
END
jq -c --argjson peer "$(<"$work/peer")" '., (select(.id == "tdx.time") |
  {id: "tdx.peer", what: "  speed ÷ that of dcap-qvl", unit: "ratio", goal: 5, value: ($peer / .value), samples: 100})' "$work/figures"
