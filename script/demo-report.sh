# shellcheck shell=bash disable=SC2154 # script/demo and script/demo-quick.sh set work, out and output
# Prints the steps of script/demo-quick.sh and collects them for the report (docs/spec/reports.md).
acts=()
steps=()
step_title=
sentences=()
transcript=

json_string() { # TEXT
  local text=${1//\\/\\\\}
  text=${text//\"/\\\"}
  text=${text//$'\n'/\\n}
  printf '"%s"' "${text//[[:cntrl:]]/ }"
}

translated() { # ENGLISH SIMPLIFIED TRADITIONAL
  printf '{"en":%s,"zh-Hans":%s,"zh-Hant":%s}' "$(json_string "$1")" "$(json_string "$2")" "$(json_string "$3")"
}

joined() { local IFS=,; echo "[$*]"; } # JSON…

end_step() {
  [ -n "$step_title" ] || return 0
  acts+=("{\"title\":$step_title,\"summary\":$(translated "${sentences[@]}"),\"steps\":$(joined "${steps[@]}")}")
  steps=()
  sentences=()
}

step() { # ENGLISH SIMPLIFIED TRADITIONAL : begins the next step
  end_step
  local number=$((${#acts[@]} + 1))
  step_title=$(translated "$number. $1" "$number. $2" "$number. $3")
  printf '\n%d. %s\n' $number "$1"
}

record_command() { # ARGUMENT… : adds a daymark command and its `output` to the next result
  local word
  transcript+=${transcript:+$'\n$ '}daymark
  for word; do
    [[ $word != *' '* || $word == /* ]] || word="'$word'"
    transcript+=" $word"
  done
  transcript+=$'\n'$output
}

result() { # TONE ENGLISH SIMPLIFIED TRADITIONAL : a step's results together are its summary
  local text=${transcript//"$work/"/}
  text=$(sed -E 's/([0-9a-f]{12})[0-9a-f]{20,}/\1…/g' <<<"${text//"$PWD/"/}")
  sentences=("${sentences[0]:+${sentences[0]} }$2" "${sentences[1]:-}$3" "${sentences[2]:-}$4")
  steps+=("{\"time\":\"$(date -u -d "+$(($(<"$work/clock") / 1000)) seconds" +%FT%TZ)\",\"tone\":\"$1\",\"text\":$(translated "${@:2}"),
    \"command\":$(json_string "${text%%$'\n'*}"),\"output\":$(json_string "${text#*$'\n'}")}")
  transcript=
  echo "   $2"
}

write_report() { # CLOSING_COMMAND
  end_step
  cat >"$out/story.json" <<JSON
{
"title": $(translated "Daymark demo: eight GPUs governed" "Daymark 演示：治理八块 GPU" "Daymark 示範：治理八塊 GPU"),
"introduction": $(translated \
    "The GPUs and the clock are simulated. The attestation report, the round-trip times and the telemetry are real recordings." \
    "GPU 和时钟为模拟；证明报告、往返时延和遥测数据均为真实录制。" "GPU 和時鐘為模擬；證明報告、往返時延和遙測資料均為真實錄製。"),
"acts": $(joined "${acts[@]}"),
"map_svg": $(json_string "$(<"$out/map.svg")"),
"limits": [
  $(translated "One person held every key, and there was one witness and one beacon. Step 3 warns of this: the run proves nothing to anyone else." \
    "所有密钥由一人持有，且只有一个见证人和一个信标。第 3 步对此作了警告：本次运行不能向他人证明任何事。" "所有金鑰由一人持有，且只有一個見證人和一個信標。第 3 步對此作了警告：本次執行不能向他人證明任何事。"),
  $(translated "The three recordings come from other machines, and nothing ties them to the simulated GPUs. Nobody signed the round-trip times or the telemetry." \
    "三份录制数据来自其他机器，与模拟 GPU 没有关联。往返时延和遥测数据均未经签名。" "三份錄製資料來自其他機器，與模擬 GPU 沒有關聯。往返時延和遙測資料均未經簽名。"),
  $(translated "Jobs were started through daymark gate run. A job that is started directly is not checked, and root on a host can bypass every gate." \
    "作业通过 daymark gate run 启动。直接启动的作业不受检查，主机 root 用户可绕过所有准入控制。" "作業透過 daymark gate run 啟動。直接啟動的作業不受檢查，主機 root 使用者可繞過所有准入控制。"),
  $(translated "Nothing here shows that a GPU's own firmware has no back door." \
    "本演示不能证明 GPU 自身的固件没有后门。" "本示範不能證明 GPU 自身的韌體沒有後門。")
],
"closing_commands": [$(json_string "$1")]
}
JSON
  quietly simulate report "$out/story.json" --out "$out/report.html"
}
