# shellcheck shell=bash disable=SC2034,SC2154 # names shared with bench/hosts.sh
# The part "statements" of bench/hosts.sh, which sources this file. It runs `usage statement` and `usage check` on 31 days of summaries.

measure_command() { # ARGUMENT…: runs daymark, and sets `wall` to its seconds and `peak` to its megabytes
  local used
  used=$(python3 -c '
import resource, subprocess, sys, time
start = time.monotonic()
subprocess.run(sys.argv[1:], check=True, stdout=subprocess.DEVNULL)
print(time.monotonic() - start, resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss * 1024 / 1e6)' "${program[@]}" "$@")
  read -r wall peak <<<"$used"
}
write_statement() { # OPTION…
  measure_command usage statement --from "$(date -u -d @$((first_day * 86400)) +%F)" --to "$(date -u -d @$(((first_day + 30) * 86400)) +%F)" \
    --usage-key "$work/run/usage.key" --out "$work/run/statement" "${access[@]}" "$@"
}
collected_fleet() { # HOSTS EARLIER_DAYS: the authority has the 31 days from `first_day`, and so many days before them
  new_fleet daymark "$1" own new
  serve
  load sync
  enrol_all
  daymark keygen usage --out "$work/run" >/dev/null
  operator usage collect --recipient "$work/run/usage.pub" --key "$work/keys/owner.key"
  end generator authority
  first_day=$((EPOCHSECONDS / 86400 + 1))
  bench_statements summarise "$work/run/authority" "$gpus" $((first_day - $2)) $((31 + $2)) "$work/run/usage.pub"
  offset=$((33 * 86400 * 1000)) program=(daymark --clock-file "$work/clock")
  write_clock
  serve
}
median_statement_seconds() { for _ in 1 2 3 4 5; do write_statement && echo "$wall"; done | sort -g | sed -n 3p; }

statements() {
  local young
  collected_fleet $((hosts / 10)) 0
  write_statement
  figure statement "a month's statement for $gpus GPUs" s "$wall" 60
  figure statement_memory "  peak memory" MB "$peak" 500
  figure statement_authority "  peak memory of the authority" MB "$(mebibytes VmHWM) * 1.048576" 500
  figure statement_size "  its proof, for each GPU" kB "$(stat -c %s "$work/run/statement.proof") / 1000 / $gpus" 100
  measure_command usage check "$work/run/statement.proof" --trust "$(sha256sum <"$work/fleet.charter" | cut -c 1-64)"
  figure check "  verified" s "$wall" 60
  figure check_memory "  peak memory" MB "$peak" 500
  write_statement --account department7
  figure account "the statement of one of 50 accounts" s "$wall" 60
  figure account_memory "  peak memory" MB "$peak" 500
  collected_fleet $((hosts / 1000 + 1)) 0
  young=$(median_statement_seconds)
  collected_fleet $((hosts / 1000 + 1)) 1065
  figure statement_age "a month's statement, from three years and from one month" times "$(median_statement_seconds) / $young" 1.5
  bench_statements report "$work/run"
}
