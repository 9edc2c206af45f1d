#include "up/report.h"

#include <algorithm>

#include "common/home.h"
#include "common/localised.h"
#include <fmt/format.h>

#include "daymark/authority/service.h"
#include "daymark/base/time.h"
#include "daymark/node/installation/enforcement.h"
#include "daymark/node/installation/setup.h"

namespace daymark::cli {

namespace {

/// Describes the limits that apply to the GPUs. {0} is the terms file and {1} is when they take
/// effect.
report::Translated limits_of(const UpReport& report) {
  if (report.settings.joined) {
    return {"The fleet's parties decide which limits apply to its GPUs.\n",
            "加速卡受哪些限制，由机群的签署方决定。\n", "加速卡受哪些限制，由機群的簽署方決定。\n"};
  }
  if (!installation::is_enforcing(report.folder)) {
    return {
        "Daymark is in observe-only mode. To enforce limits, restart with `daymark up "
        "--enforce`.\n",
        "当前为仅观察模式。若要实施限制，请用 `daymark up --enforce` 重新启动。\n",
        "目前為僅觀察模式。若要實施限制，請用 `daymark up --enforce` 重新啟動。\n"};
  }
  if (report.limited_from.value == 0) {
    return {"The GPUs have no licences yet. Check for them with `daymark status`.\n",
            "加速卡尚未获得许可。请用 `daymark status` 查看进展。\n",
            "加速卡尚未取得許可。請用 `daymark status` 查看進度。\n"};
  }
  if (report.limited_from <= report.now) {
    return {"The GPUs are licensed, and the limits in {0} apply.\n",
            "加速卡已获得许可，{0} 中的限制已生效。\n", "加速卡已取得許可，{0} 中的限制已生效。\n"};
  }
  return {
      "The limits in {0} take effect at {1}.\nUntil then, Daymark only records what it would have "
      "refused.\n",
      "{0} 中的限制将于 {1} 生效。\n在此之前，Daymark 只记录本应拒绝的操作。\n",
      "{0} 中的限制將於 {1} 生效。\n在此之前，Daymark 只記錄本應拒絕的操作。\n"};
}

report::Translated services_of(const installation::Settings& settings) {
  if (!settings.joined) {
    return {"authority, witness, two mirrors, beacon, GPU host service",
            "管理机构、见证人、两个镜像、信标、加速卡主机服务",
            "管理機構、見證人、兩個鏡像、信標、加速卡主機服務"};
  }
  if (settings.joined->duty == installation::NodeRole::witness)
    return {"witness", "见证人", "見證人"};
  if (settings.joined->duty == installation::NodeRole::beacon) return {"beacon", "信标", "信標"};
  return {"GPU host service", "加速卡主机服务", "加速卡主機服務"};
}

std::string headline(const UpReport& report) {
  const Language language = report.language;
  const std::vector<installation::GovernedChip>& chips = report.settings.chips;
  if (chips.empty()) {
    return localised(language,
                     {"Daymark is running as a {}.\n", "Daymark 正在作为{}运行。\n",
                      "Daymark 正以{}身分執行。\n"},
                     localised(language, services_of(report.settings)));
  }
  const std::string model =
      chips.front().is_simulated()
          ? localised(language, {"simulated from recorded telemetry", "用采集的遥测数据模拟",
                                 "以錄製的遙測資料模擬"})
          : chips.front().model;
  return localised(language,
                   {"Daymark is running with {0} GPU{1} ({2}).\n",
                    "Daymark 正在运行，管理 {0} 张加速卡（{2}）。\n",
                    "Daymark 正在執行，管理 {0} 張加速卡（{2}）。\n"},
                   chips.size(), chips.size() == 1 ? "" : "s", model);
}

/// Explains the limits of a trial charter, and how to end the trial.
report::Translated charter_note(const UpReport& report) {
  if (report.settings.joined) return {};
  if (report.is_unfair) {
    return {std::string(authority::unfair_charter_warning) + "\n",
            "章程未标记为试用，且未通过 `daymark charter "
            "check`，因此单个签署方或单台机器即可停用加速卡。\n"
            "请运行 `daymark charter amend --trial "
            "yes`，或在同一次修订中补齐检查所要求的见证人和信标，并加上 `--faults 1`。\n",
            "章程未標記為試用，且未通過 `daymark charter "
            "check`，因此單一簽署方或單台機器即可停用加速卡。\n"
            "請執行 `daymark charter amend --trial "
            "yes`，或在同一次修訂中補齊檢查所要求的見證人和信標，並加上 `--faults 1`。\n"};
  }
  if (!report.context.trial) return {};
  if (installation::holds_parties(report.folder)) {
    return {
        "This is a trial: you hold every party's key, so it proves nothing to anyone else yet.\n",
        "这是试用安装：所有签署方的密钥都由您持有，因此尚不能向他人证明任何事。\n",
        "這是試用安裝：所有簽署方的金鑰都由您持有，因此尚不能向他人證明任何事。\n"};
  }
  return {
      "The charter is a trial, because the witness and the beacon run on this machine.\n"
      "Once other operators' witnesses and beacons are admitted, end the trial with\n"
      "daymark charter amend --trial no --faults 1.\n",
      "见证人和信标都在本机运行，因此章程为试用章程。\n"
      "批准其他运营方的见证人和信标加入后，可用以下命令结束试用：\n"
      "daymark charter amend --trial no --faults 1\n",
      "見證人和信標都在本機執行，因此章程為試用章程。\n"
      "核准其他營運方的見證人和信標加入後，可用以下命令結束試用：\n"
      "daymark charter amend --trial no --faults 1\n"};
}

/// Says what is still waiting for the parties' approval.
std::string waiting_text(const UpReport& report) {
  const auto pending =
      std::ranges::count_if(report.context.chips, &installation::ContextChip::pending);
  if (pending == 0 && !report.settings.chips.empty()) return {};
  const std::string what =
      pending == 0 ? localised(report.language, {"This machine is", "本机", "本機"})
                   : localised(report.language, {"{} GPU{}", "{} 张加速卡", "{} 張加速卡"}, pending,
                               pending == 1 ? " is" : "s are");
  return localised(
      report.language,
      {"{} waiting for approval. Run `daymark admit` where the parties' keys are kept.\n",
       "{}正在等待批准。请在存放签署方密钥的机器上运行 `daymark admit`。\n",
       "{}正在等待核准。請在存放簽署方金鑰的機器上執行 `daymark admit`。\n"},
      what);
}

}  // namespace

nlohmann::ordered_json report_json(const UpReport& report) {
  nlohmann::ordered_json chips = nlohmann::ordered_json::array();
  for (std::size_t i = 0; i < report.context.chips.size(); ++i) {
    chips.push_back({{"name", report.context.chips[i].name},
                     {"chip", report.context.chips[i].id},
                     {"model", report.settings.chips[i].model},
                     {"pending", report.context.chips[i].pending}});
  }
  nlohmann::ordered_json out{{"folder", report.folder.root()},
                             {"charter", report.context.charter},
                             {"trial", report.context.trial},
                             {"fingerprint", report.context.fingerprint},
                             {"authority", report.context.authority},
                             {"chips", chips},
                             {"limited_from", nullptr}};
  if (report.settings.joined) out["joined"] = name_of(report.settings.joined->duty);
  if (report.limited_from.value != 0) out["limited_from"] = to_rfc3339(report.limited_from);
  return out;
}

std::string report_text(const UpReport& report) {
  const Language language = report.language;
  const auto row = [&](const report::Translated& label, const std::string& value) {
    return fmt::format("  {:11}  {}\n", localised(language, label), value);
  };
  std::string out = headline(report);
  out += row({"directory", "目录", "目錄"}, report.folder.root());
  out += row({"charter", "章程", "章程"}, report.context.charter);
  out += row({"fingerprint", "章程指纹", "章程指紋"}, report.context.fingerprint);
  out += row({"services", "服务", "服務"}, localised(language, services_of(report.settings)));
  out += row({"address", "地址", "位址"}, report.context.authority);
  out += localised(language, limits_of(report), report.folder.terms(),
                   to_rfc3339(report.limited_from));
  out += localised(language, charter_note(report)) + waiting_text(report);
  out +=
      localised(language, {"Next, try these commands in another terminal:\n",
                           "接下来可在另一个终端中运行：\n", "接下來可在另一個終端機中執行：\n"});
  // A new terminal may not inherit DAYMARK_HOME.
  if (report.folder.root() != home_folder() || !report.folder.root().ends_with("/.daymark")) {
    out += fmt::format("  export DAYMARK_HOME={}\n", report.folder.root());
  }
  return out + "  daymark console\n  daymark status\n  daymark gate run -- PROGRAM\n";
}

}  // namespace daymark::cli
