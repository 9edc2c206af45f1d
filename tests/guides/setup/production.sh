# shellcheck shell=bash
# Runs on each machine of the production guide. It provides mock GPUs, and the functions that the hidden steps of the pages call.
export LD_LIBRARY_PATH=$GUIDE_BUILD/fakes DAYMARK_FAKE_NVML=$GUIDE_SCRATCH/$HOSTNAME.gpus DAYMARK_TPM=none
export DAYMARK_JOBS=$GUIDE_SCRATCH/$HOSTNAME.jobs
mkdir -p "$DAYMARK_JOBS"

plug_in_gpus() { # SERIAL…
  local serial
  for serial; do printf '%s\n' gpu "name NVIDIA H20" "uuid GPU-$serial" "serial $serial" "watts 400" "busy 97"; done >"$DAYMARK_FAKE_NVML"
}

# The gateway's certificate comes from a CA that stands for a public one, and its nginx is configured as in the manual.
export SSL_CERT_FILE=$GUIDE_SCRATCH/ca.pem CURL_CA_BUNDLE=$GUIDE_SCRATCH/ca.pem
new_key=(openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365)
issue_certificate() {
  [ -e "$SSL_CERT_FILE" ] || "${new_key[@]}" -subj /CN=ca -keyout ca.key -out "$SSL_CERT_FILE" 2>/dev/null
  "${new_key[@]}" -subj /CN=fleet -addext subjectAltName=DNS:fleet.example.org,DNS:gpus.example.org -addext basicConstraints=CA:FALSE \
    -CA "$SSL_CERT_FILE" -CAkey ca.key -keyout privkey.pem -out fullchain.pem 2>/dev/null
}
# shellcheck disable=SC2120 # A page passes arguments.
nginx() { command /usr/sbin/nginx -p "$PWD" -c nginx.conf -e nginx.log "$@"; }
start_gateway() {
  issue_certificate
  {
    echo 'user root; pid nginx.pid; events {} http { access_log off;'
    printf '%s_temp_path nginx.tmp;\n' client_body proxy fastcgi uwsgi scgi
    sed -n '/^```nginx/,/^```/{/^```/!p}' "$GUIDE_SOURCE/docs/reference/network.md" | sed 's|/etc/ssl/fleet/||'
    echo '}'
  } >nginx.conf
  nginx
  nft 'table ip nat { chain in { type nat hook prerouting priority dstnat; iifname eth0 udp dport 7104 dnat to 10.0.0.2; }; }'
}
set_name() { # NAME [ADDRESS] : the file is mounted, so it must be changed in place
  local others
  others=$(grep -vwF "$1" "$GUIDE_SCRATCH/hosts")
  printf '%s\n' "$others" ${2:+"$2 $1"} >"$GUIDE_SCRATCH/hosts"
}
# shellcheck disable=SC2034 # The page uses the variable.
copy_fingerprint() { fingerprint=$(jq -r .fingerprint "$GUIDE_HOMES/hub/.daymark/client/context.json"); }
start_alertmanager() {
  printf '%s\n' 'route: {receiver: nobody}' 'receivers: [{name: nobody}]' >alertmanager.yml
  prometheus-alertmanager --config.file alertmanager.yml --storage.path alertmanager --web.listen-address 127.0.0.1:9093 \
    --cluster.listen-address '' 2>alertmanager.log &
}

catch_up() { daymark simulate clock advance 0s; }

fails_with() { # STATUS PATTERN COMMAND…
  local output status=0
  output=$("${@:3}" 2>&1) || status=$?
  echo "$output"
  [ "$status" = "$1" ] && grep -q "$2" <<<"$output"
}

# Counts the commands that the reader types on all machines, and the simulated hours.
start_counting() {
  counted_commands=$(wc -l <"$GUIDE_SCRATCH/history")
  counted_milliseconds=$(<"$GUIDE_CLOCK")
}
took() { # COMMANDS HOURS
  local commands=$(($(wc -l <"$GUIDE_SCRATCH/history") - counted_commands)) hours=$((($(<"$GUIDE_CLOCK") - counted_milliseconds) / 3600000))
  echo "$commands commands, $hours hours"
  ((commands == $1 && hours <= $2))
}

# These do what the reader does by hand: they copy IDs from the inbox, or from a case.
own_key=${HOSTNAME/signer/authority}.key
copy_ids() { # KIND…
  ids=$(daymark inbox --key "$own_key" --json | jq -r '.items[] | select(.kind | IN($ARGS.positional[])) | .id' --args "$@")
  [ -n "$ids" ]
}
# shellcheck disable=SC2034 # The page uses the variable.
copy_case() { # GPU
  case=$(daymark gpu deny "$1" --key "$own_key" --json | jq -er .case)
}

sign_all() { # KIND
  # shellcheck disable=SC2086 # Each ID is an argument.
  copy_ids "$1" && daymark inbox sign $ids
}
# shellcheck disable=SC2034 # The page uses the variable.
copy_notified_order() {
  grep 'suspend order for hub/gpu1 .* Reason: Export review' events.txt && grep 'the suspension ends at' events.txt &&
    order=$(curl -s 127.0.0.1:9093/api/v2/alerts | jq -er '.[].labels | select(.kind == "restriction").subject')
}

# Whether COUNT lines of the status match after the clock has advanced.
status_shows() { # PATTERN COUNT [DURATION]
  local table
  daymark simulate clock advance "${3:-0s}" && table=$(daymark status) || return
  echo "$table"
  [ "$(grep -c "$1" <<<"$table")" = "$2" ]
}
# The authority drafts a batch of licences at most once an hour.
licences_show() { status_shows "$1" "$2" 61m; }
were_renewed() { licences_show ' licensed .*licence ends in 6 d' "$1"; }
got_first_licences() { licences_show 'new licence takes effect' "$1"; }

# The trial's party keys are recorded by their hashes, so that a copy under any name is found.
record_trial_keys() {
  sha256sum ~/.daymark/law/keys/{owner,maker,regulator,authority}{,-spare}.key >"$GUIDE_SCRATCH/party-keys"
}
holds_no_party_key() {
  sha256sum "$GUIDE_HOMES"/{owner,maker,regulator,signer}/*.key >>"$GUIDE_SCRATCH/party-keys"
  local hashes
  hashes=$(find ~ -type f -size -8 -exec sha256sum {} +) && ! grep -Ff <(cut -c1-64 "$GUIDE_SCRATCH/party-keys") <<<"$hashes"
}

# A reader's mistakes are refused, and change nothing.
refuses_missing_keys() { ! daymark fleet production --parties . && test ! -e .daymark/parties; }
refuses_other_key() {
  daymark charter keygen other && fails_with 2 'revision 2, does not list this key' daymark inbox sign "$ids" --key other.key
}
suspension_is_unsigned() { daymark inbox --json | jq -e '[.items[] | select(.kind == "suspend") | .signed_by] == [[]]'; }
refuses_unknown_gpu() {
  fails_with 2 'No GPU has the name' daymark gpu retire hub/gpu7 && daymark inbox --json | jq -e 'all(.items[]; .kind != "release")'
}

finds_stopped_service() { daymark down && fails_with 1 'Daymark is not running' daymark doctor && daymark up --detach; }
all_are_metered() { catch_up && daymark status --json | jq -e 'all(.chips[]; .not_metered == null)'; }

# The GPU keeps working during the notice period, and the host's other GPU is still renewed afterwards.
denial_takes_effect() {
  status_shows '^gpu0 .* licensed .*was denied' 1 && catch_up && daymark gpu deny hub/gpu0 --json | jq -e .in_batch &&
    daymark simulate clock advance 7d && were_renewed 1 && status_shows '^gpu0 .* lapsed .*was denied' 1
}

# An order and a batch of licences are logged after the backup, and the restore must recover the order.
propose_second_suspension() { daymark gpu suspend hub/gpu1 --for 2d --reason "Second review"; }
count_batches() { batches=$(grep -c issued signer.log); }
issued_another_batch() { catch_up && (($(grep -c issued signer.log) > batches)); }
is_restored() { catch_up && daymark doctor && daymark gpu show hub/gpu1 --json | jq -e .suspension; }

processes_here() { pgrep --count --ns $$ --nslist net --exact daymark; }
keeps_data_without_consent() {
  fails_with 2 'usage records of gpu0, gpu1' daymark fleet uninstall && test -e .daymark && (($(processes_here) > 0))
}
is_uninstalled() { test ! -e .daymark && test "$(processes_here)" = 0; }

# A job that runs until the GPU's ledger has a record of it.
write_training_script() {
  cat >train <<END
#!/bin/bash
echo "training on \$CUDA_VISIBLE_DEVICES"
until daymark usage report --by account 2>&1 | grep -q physics; do daymark simulate clock advance 1m >/dev/null || exit; done
END
  chmod +x train
}

# Unpacks an installation that release cff2357 made, and gives this machine a clock that continues from there.
install_previous_release() {
  tar -xJf "$GUIDE_SOURCE/tests/released/cff2357/stored.tar.xz" ./fleet ./stored-at
  mv fleet .daymark
  sed -i "s|/srv/fleet|$HOME/.daymark|" .daymark/client/context.json .daymark/pods.json
  GUIDE_CLOCK=$GUIDE_SCRATCH/$HOSTNAME.clock
  echo $((($(date -ud "$(<stored-at)" +%s) + 60 - $(date +%s)) * 1000)) >"$GUIDE_CLOCK"
  plug_in_gpus 1650001 1650002
}
kept_ids_and_usage() {
  local usage
  status_shows '0ba20352f927\|5942a72e00b4' 2 && usage=$(daymark usage report --by account | tr -s ' ') &&
    grep 'chemistry 0.07 0.001 221 36705' <<<"$usage" && grep 'physics 0.04 0.001 147 18501' <<<"$usage"
}
