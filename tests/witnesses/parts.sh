# shellcheck shell=bash disable=SC2154 # the variables are those of witnesses.sh
# The peer, the servers and the checks that the other files share. Sourced.

# --- checks --------------------------------------------------------------------------------------
fails() { # WORDS COMMAND… : for that reason and no other
  if ! "${@:2}" >"$work/said" 2>&1 && grep -qF -- "$1" "$work/said"; then pass; else
    fail "${*:2}: expected '$1': $(head -c 300 "$work/said")"
  fi
}
http() { # URL [CURL OPTION…] : prints status and content type; the body goes to $work/body
  curl -s --noproxy '*' --max-time 20 -o "$work/body" -w '%{http_code} %{content_type}' "$@"
}
answers() { # STATUS WITNESS_URL <REQUEST
  local got
  got=$(http "$2/add-checkpoint" --data-binary @-)
  if [ "${got%% *}" = "$1" ]; then pass; else fail "$2: $got, expected $1: $(head -c 200 "$work/body")"; fi
}
conflicts() { # SIZE WITNESS_URL <REQUEST
  local got
  got=$(http "$2/add-checkpoint" --data-binary @-)
  if [ "$got" = "409 text/x.tlog.size" ] && cmp -s "$work/body" <(echo "$1"); then pass; else
    fail "$2: $got, expected 409 with $1: $(head -c 200 "$work/body")"
  fi
}
serves() { # URL CHECKPOINT_FILE VKEY… : that head, under all these keys
  [ "$(http "$1")" = "200 text/plain; charset=utf-8" ] &&
    cmp <(head -3 "$work/body") <(head -3 "$2") && peer open "${@:3}" <"$work/body"
}
is_absent() { [[ $(http "$1") == 404* ]]; }
origin_hash() { printf %s "$1" | sha256sum | cut -d ' ' -f 1; }
log_key() { jq -r .log_vkey "$work/$1.json"; }
witness_key() { jq -r .witness_vkey "$work/$1.json"; }

# --- the peer ------------------------------------------------------------------------------------
debian_go=/usr/share/gocode
has_go() { command -v go >/dev/null && [ -d $debian_go/src/golang.org/x/mod/sumdb ]; }
build_peer() {
  local go=(env GO111MODULE=off GOFLAGS='' GOPATH="$debian_go" GOCACHE="$work/go" go) unoptimised='-N -l -dwarf=false'
  # Go 1.19 ships its standard library compiled. Later versions compile it, which is quicker without optimisation.
  [ "$("${go[@]}" list -f '{{.Stale}}' net/http)" = false ] || unoptimised=all=$unoptimised
  "${go[@]}" build -gcflags="$unoptimised" -ldflags=-w -o "$work/peer" tests/witnesses/peer/*.go
}
peer() { "$work/peer" "$@"; }
peer_keygen() { peer keygen "$1" "$work/$2.json"; } # KEY_NAME NAME

# --- servers -------------------------------------------------------------------------------------
at() { echo "http://127.0.0.1:$((port + $1))"; } # SLOT
stop() { # NAME
  kill "${pid_of[$1]}"
  wait "${pid_of[$1]}" 2>/dev/null
  unset "pid_of[$1]"
}
start_ours() { # NAME SLOT OPTION… : under the key "north"
  spawn "$1" daymark --clock-file "$work/clock" witness serve --key "$work/keys/north.key" --dir "$work/$1" \
    --port $((port + $2)) "${@:3}"
  wait_for curl -sf "$(at "$2")/healthz"
}
start_theirs() { # NAME SLOT LOG_VKEY : its URL is "$(at SLOT)/prefix"
  mkdir -p "$work/$1"
  spawn "$1" "$work/peer" witness $((port + $2)) "$work/$1.json" "$3" "$(date -u -d "$(now)" +%s)" "$work/$1"
  wait_for curl -sf "$(at "$2")/prefix/vkey"
}
