#include "daymark/inventory/stocktake/result_messages.h"

#include <algorithm>
#include <iterator>
#include <tuple>

#include <fmt/format.h>

#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/totals.h"
#include "daymark/report/story.h"

namespace daymark::stocktake {

namespace {

using report::Translated;

struct StandingWords {
  Translated title;
  Translated meaning;
};

const StandingWords here_words{
    {"Proved", "已证明", "已證明"},
    {"They are on the list and signed this challenge themselves.",
     "它们在清单上，并自行签署了本次盘点请求。", "它們在清單上，並自行簽署了本次盤點請求。"}};
const StandingWords vouched_words{
    {"Reported, with a known TPM", "主机自报（已知 TPM）", "主機自報（已知 TPM）"},
    {"They are reported by a host whose TPM key the auditor knows. They signed nothing, and root "
     "on that host can report GPUs that do not exist, so inspect the sample.",
     "由审计方凭 TPM 识别的主机自报。加速卡本身未签名，该主机的 root "
     "可以报告并不存在的加速卡：请实地抽查。",
     "由稽核方憑 TPM 識別的主機自報。加速卡本身未簽章，該主機的 root "
     "可以回報並不存在的加速卡：請實地抽查。"}};
const StandingWords declared_words{
    {"Reported by the host", "主机自报", "主機自報"},
    {"They are only self-reported by their hosts. Inspect the sample, or turn on confidential mode "
     "and repeat the stocktake.",
     "仅由其主机自报：请实地抽查，或开启机密计算模式后重新盘点。",
     "僅由其主機自報：請實地抽查，或開啟機密運算模式後重新盤點。"}};
const StandingWords missing_words{
    {"Missing", "盘亏", "盤虧"},
    {"They are on the list but appear in no answer. They may be switched off, under repair or "
     "gone, so ask the audited party about them.",
     "在清单上，但不在任何应答中：可能已关机、在维修，或不在此处，请追问。",
     "在清單上，但不在任何應答中：可能已關機、在維修，或不在此處，請追問。"}};
const StandingWords twice_words{
    {"Shown twice", "重复出现", "重複出現"},
    {"The same key, serial or TPM appears in two locations. At most one of the two is right. If "
     "Daymark can't tell which, both are listed here.",
     "同一密钥、序列号或 TPM 出现在两处，至多一处属实；无法判断时两者均列出。",
     "同一金鑰、序號或 TPM 出現在兩處，至多一處屬實；無法判斷時兩者均列出。"}};
const StandingWords unexpected_words{
    {"Not on the list", "盘盈", "盤盈"},
    {"They appear in an answer but are not on the list.", "出现在应答中，但不在清单上。",
     "出現在應答中，但不在清單上。"}};
const StandingWords moved_words{
    {"Moved", "已移动", "已移動"},
    {"They answered, but their details differ from the list or from the previous stocktake.",
     "已应答，但与清单或上次盘点结果不符。", "已應答，但與清單或上次盤點結果不符。"}};
const StandingWords elsewhere_words{
    {"Not shown to be here", "未能证明在位", "未能證明在位"},
    {"They answered, but no round-trip measurement shows that their host is at the site. A long "
     "round trip is not evidence of wrongdoing, because the network may be slow.",
     "它们已应答，但没有信标的往返时延能将其主机限定在机房内。时延长并不构成指控：可能是网络"
     "所致。",
     "它們已應答，但沒有信標的往返時延能將其主機限定在機房內。時延長並不構成指控：可能是網路"
     "所致。"}};
const StandingWords refused_words{
    {"Refused", "不予采信", "不予採信"},
    {"Their evidence is invalid, late, or about another model.",
     "其证据无效、逾期，或属于其他型号。", "其證據無效、逾期，或屬於其他型號。"}};

const StandingWords& words_of_standing(GpuStatus standing) {
  static const std::array all{&here_words,      &declared_words,   &missing_words,
                              &twice_words,     &unexpected_words, &moved_words,
                              &elsewhere_words, &refused_words,    &vouched_words};
  return *all.at(static_cast<std::size_t>(standing));
}

const Translated placed_topic{"Presence at the site", "在位情况", "在位情況"};
const Translated timed_topic{"A timely answer that matches the list", "账实是否相符、应答是否及时",
                             "帳實是否相符、應答是否及時"};
const Translated untimed_topic{"An answer that matches the list", "账实是否相符", "帳實是否相符"};
const Translated timed_ending{". The location was not checked.", "。未核验地点。",
                              "。未核驗地點。"};
const Translated untimed_ending{". No beacon checked the location or the time.",
                                "。没有信标核验地点和时间。", "。沒有信標核驗地點和時間。"};
const Translated unexpected_text{" Not on the list: {}.", "盘盈 {} 张。", "盤盈 {} 張。"};
const Translated skipped_text{" Rows of the list without a serial: {}.",
                              "清单中没有序列号的行：{} 行。", "清單中沒有序號的列：{} 列。"};
const Translated rehearsal_mark{"(Simulation) ", "（模拟）", "（模擬）"};
const Translated rehearsal_text{
    "This is a simulation. The reports were verified against a root certificate other than "
    "NVIDIA's and prove nothing about real GPUs.",
    "本次为模拟：报告是按非 NVIDIA 的根证书核验的，不能证明任何真实加速卡的情况。",
    "本次為模擬：報告是按非 NVIDIA 的根憑證核驗的，不能證明任何真實加速卡的情況。"};

const Translated serial_limit{
    "Only the driver links a serial to a GPU's key, so check some of the printed serials yourself.",
    "序列号与加速卡密钥的对应关系仅为驱动程序自报：请亲自核对部分印刷序列号。",
    "序號與加速卡金鑰的對應關係僅為驅動程式自報：請親自核對部分印刷序號。"};
const Translated helper_limit{
    "A round trip only locates the machine that had the answer's key. A machine at the site could "
    "relay signatures from GPUs elsewhere.",
    "往返时延只表明持有应答密钥的机器在何处：机房内的一台机器可以转发别处加速卡的签名。",
    "往返時延只表明持有應答金鑰的機器在何處：機房內的一台機器可以轉發別處加速卡的簽章。"};
const Translated placeless_limit{
    "No beacon measured these answers, so nothing shows where they were made.",
    "没有信标测量这些应答的时延：无法证明其产生地点。",
    "沒有信標測量這些應答的時延：無法證明其產生地點。"};
const Translated untimed_limit{
    "{} of {} answers were not seen by any beacon. They were made after the challenge, but nothing "
    "shows that they were made before its window closed.",
    "{1} 份应答中有 {0} 份没有信标记录：它们晚于盘点请求，但无法证明产生于时间窗口关闭之前。",
    "{1} 份應答中有 {0} 份沒有信標記錄：它們晚於盤點請求，但無法證明產生於時間窗口關閉之前。"};
const Translated silent_limit{
    "{} GPUs signed nothing themselves. Their hosts could report them even if they were another "
    "model or did not exist.",
    "{} 张加速卡自身未签名：即使它们是其他型号或并不存在，其主机也可以如此报告。",
    "{} 張加速卡自身未簽章：即使它們是其他型號或並不存在，其主機也可以如此回報。"};
const Translated hopper_limit{
    "H20, H100, H200 and H800 all have the certificate of the GH100 chip. Which of them signed is "
    "known only from the driver.",
    "H20、H100、H200 和 H800 的证书都是 GH100 芯片的证书：签名的是哪一型号，仅为驱动程序自报。",
    "H20、H100、H200 和 H800 的憑證都是 GH100 "
    "晶片的憑證：簽章的是哪一型號，僅為驅動程式自報。"};
const Translated tpm_limit{
    "An answer does not prove that a TPM's key belongs to its endorsement certificate. That "
    "depends on how the auditor obtained the key.",
    "应答不能证明 TPM 的密钥属于其背书证书：这取决于审计方如何取得该密钥。",
    "應答不能證明 TPM 的金鑰屬於其背書憑證：這取決於稽核方如何取得該金鑰。"};
const Translated purpose_limit{
    "The stocktake does not show what the GPUs are used for, or by whom.",
    "盘点不能说明加速卡的用途或使用者。", "盤點不能說明加速卡的用途或使用者。"};

const std::string& in(const Translated& text, Language language) {
  return text.at(static_cast<std::size_t>(language));
}

template <class... Values>
std::string numbered(const Translated& text, Language language, const Values&... values) {
  return fmt::format(fmt::runtime(in(text, language)), values...);
}

/// Adds the limitations that apply to answers from hosts with a known TPM.
void add_tpm_limits(const StocktakeResult& judgement, Language language,
                    std::vector<std::string>& out) {
  if (count_of(judgement, GpuStatus::vouched) == 0) return;
  out.push_back(in(tpm_limit, language));
  const auto is_unchecked = [](const HostResult& host) {
    return host.tpm_certificate == errc::stocktake_ek_unchecked;
  };
  if (std::ranges::any_of(judgement.hosts, is_unchecked)) {
    out.emplace_back(sentence(errc::stocktake_ek_unchecked, language));
  }
}

bool says_it_is_here(const GpuResult& one) {
  return one.standing != GpuStatus::missing && one.standing != GpuStatus::refused;
}

}  // namespace

std::string title_of(GpuStatus standing, Language language) {
  return in(words_of_standing(standing).title, language);
}

std::string meaning_of(GpuStatus standing, Language language) {
  return in(words_of_standing(standing).meaning, language);
}

std::string summary_of(const StocktakeResult& judgement, Language language) {
  const std::vector<ChallengeSummary>& all = judgement.challenges;
  const bool is_timed =
      !all.empty() && std::ranges::all_of(all, [](const auto& one) { return one.beacons > 0; });
  const bool is_placed = is_timed && std::ranges::all_of(all, &ChallengeSummary::checks_place);
  const Translated& unplaced_topic = is_timed ? timed_topic : untimed_topic;
  const Translated& unplaced_ending = is_timed ? timed_ending : untimed_ending;
  std::string out = judgement.rehearsal ? in(rehearsal_mark, language) : "";
  out += describe(basis_of(judgement), in(is_placed ? placed_topic : unplaced_topic, language),
                  language);
  out += is_placed ? evidence::full_stop(language) : in(unplaced_ending, language);
  if (judgement.skipped_rows > 0) out += numbered(skipped_text, language, judgement.skipped_rows);
  const std::size_t unexpected = count_of(judgement, GpuStatus::unexpected);
  return unexpected == 0 ? out : out + numbered(unexpected_text, language, unexpected);
}

std::string rehearsal_words(const StocktakeResult& judgement, Language language) {
  return judgement.rehearsal ? in(rehearsal_text, language) : "";
}

std::vector<std::string> limits_of(const StocktakeResult& judgement, Language language) {
  std::vector<std::string> out;
  const auto answers =
      static_cast<std::size_t>(std::ranges::count(judgement.hosts, false, &HostResult::refused));
  const auto untimed = static_cast<std::size_t>(std::ranges::count_if(
      judgement.hosts, [](const HostResult& host) { return !host.refused && !host.time; }));
  const auto silent = std::ranges::count_if(judgement.accelerators, [](const auto& one) {
    return says_it_is_here(one) && one.level != Level::device_attested;
  });
  out.push_back(in(serial_limit, language));
  out.push_back(in(untimed < answers ? helper_limit : placeless_limit, language));
  if (untimed > 0) out.push_back(numbered(untimed_limit, language, untimed, answers));
  if (silent > 0) out.push_back(numbered(silent_limit, language, silent));
  add_tpm_limits(judgement, language, out);
  const auto is_hopper = [](const GpuResult& one) { return one.chip.starts_with("GH1"); };
  if (std::ranges::any_of(judgement.accelerators, is_hopper))
    out.push_back(in(hopper_limit, language));
  std::ranges::move(caveats_of(judgement, language), std::back_inserter(out));
  out.push_back(in(purpose_limit, language));
  return out;
}

std::vector<GpuGroup> groups_of(const StocktakeResult& judgement, GpuStatus standing) {
  const auto said_of = [](const GpuResult* one) {
    return std::tuple(std::string_view(one->hall), std::string_view(one->host), one->reason.code,
                      std::string_view(one->words), one->level, std::string_view(one->model),
                      std::string_view(one->listed_model), std::string_view(one->listed_hall),
                      std::string_view(one->chassis));
  };
  std::vector<const GpuResult*> all;
  for (const GpuResult& one : judgement.accelerators) {
    if (one.standing == standing) all.push_back(&one);
  }
  std::ranges::stable_sort(all, {}, said_of);
  std::vector<GpuGroup> out;
  for (const GpuResult* const one : all) {
    if (out.empty() || said_of(out.back().first) != said_of(one)) out.push_back({one, {}});
    const std::string& nameless = one->uuid.empty() ? one->chassis : one->uuid;
    out.back().serials.emplace_back(one->serial.empty() ? nameless : one->serial);
  }
  return out;
}

std::string reason_words(const Error& reason, const std::string& words, Language language) {
  std::string_view text = sentence(reason.code, language);
  if (words.empty()) return std::string(text);
  const std::string_view stop = language == Language::english ? "." : "。";
  if (text.ends_with(stop)) text.remove_suffix(stop.size());
  return std::string(text) + (language == Language::english ? ": " : "：") + words;
}

std::string place_words(const std::string& hall, const std::string& host) {
  return hall + (hall.empty() || host.empty() ? "" : ", ") + host;
}

}  // namespace daymark::stocktake
