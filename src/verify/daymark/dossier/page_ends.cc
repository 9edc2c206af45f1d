// The sections after the clauses: the limits of testing, and the annexes.
#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/hex.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/page_internal.h"
#include "daymark/report/chart.h"

namespace daymark::dossier::internal {

namespace {

using report::escape;
using report::Translated;

const Translated limits_title{"Why no test shows that there is no back door",
                              "为何没有测试能证明不存在后门", "為何沒有測試能證明不存在後門"};

const std::array<Translated, 3> limits_texts{
    {{"A chip has more possible inputs than anyone can test. Opening a chip to read its circuits "
      "destroys it and shows little about any other chip.",
      "可能的输入多到无人能够穷尽；剖开芯片读取电路会毁掉该芯片，也难以说明其他芯片的情况。",
      "可能的輸入多到無人能夠窮盡；剖開晶片讀取電路會毀掉該晶片，也難以說明其他晶片的情況。"},
     {"Even genuine firmware does whatever its maker wants, and the next update may behave "
      "differently.",
      "即使证明固件出自制造商，它仍按制造商的意愿行事，而下一次更新可能有所不同。",
      "即使證明韌體出自製造商，它仍按製造商的意願行事，而下一次更新可能有所不同。"},
     {"Evidence can show less: which firmware a chip runs, which orders it accepted and what "
      "traffic left the machine. A back door would have to stay hidden in all three.",
      "能够证明的范围较窄：芯片运行何种固件、接受过哪些指令、本机外发了什么。后门必须在所有这些方"
      "面都不被察觉。",
      "能夠證明的範圍較窄：晶片執行何種韌體、接受過哪些指令、本機外送了什麼。後門必須在所有這些方"
      "面都不被察覺。"}}};

const Translated serials_title{"Annex A: GPUs", "附件 A：加速卡", "附件 A：加速卡"};
const Translated files_title{"Annex B: Files", "附件 B：文件", "附件 B：檔案"};
const Translated commands_title{"Annex C: Commands", "附件 C：命令", "附件 C：命令"};
const Translated check_text{
    "These commands check the files again, without a network. Run them in the directory with the "
    "files, which is beside this page and ends in .files if they came with it. For evidence that "
    "is "
    "only reported, a command may end with a status other than 0 although the file is intact.",
    "以下命令可离线再次检验各文件，须在存放文件的目录中执行。若文件随本页一同提供，该目录位于本页旁"
    "边，名称以 .files 结尾。对于仅为单方声明的证据，即使文件完好，命令的退出状态也可能不为 0。",
    "以下命令可離線再次檢驗各檔案，須在存放檔案的目錄中執行。若檔案隨本頁一同提供，該目錄位於本頁旁"
    "邊，名稱以 .files 結尾。對於僅為單方聲明的證據，即使檔案完好，命令的結束狀態也可能不為 0。"};
const Translated remake_text{"This command recreates the page byte for byte.",
                             "以下命令会逐字节重新生成本页。", "以下命令會逐位元組重新產生本頁。"};
const Translated get_title{"For the submitter: how to add what is not shown",
                           "供提交方参考：如何补充未能证明的内容",
                           "供提交方參考：如何補充未能證明的內容"};
const Translated file_word{"File", "文件", "檔案"};
const Translated kind_word{"Type", "类型", "類型"};

/// Trusted public keys are listed elsewhere, and the page must not reveal where a secret key is.
bool is_listed(const Exhibit& exhibit) {
  if (exhibit.kind == FileKind::secret_key || exhibit.kind == FileKind::public_key) return false;
  return exhibit.kind != FileKind::other || exhibit.problem != Errc{};
}

std::string row_html(const Exhibit& exhibit, const Dossier& dossier) {
  std::string out = fmt::format(
      "<tr><td><code>{}</code><br><code class=\"soft\">{}</code></td>"
      "<td>{}",
      escape(exhibit.name), to_hex(exhibit.sha256), say(title_of(exhibit.kind)));
  if (exhibit.problem != Errc{}) {
    out += fmt::format("<br><span class=\"state contradicted\">!</span> {} {}",
                       say(sentences_of(exhibit.problem)), escape(exhibit.problem_words));
  }
  for (const Errc remark : unasked_remarks(dossier, exhibit))
    out += "<br>" + say(sentences_of(remark));
  return out + "</td></tr>\n";
}

std::string files_html(const Dossier& dossier) {
  std::string out = heading(files_title);
  out += fmt::format("<table><thead><tr><th>{}, SHA-256</th><th>{}</th></tr></thead><tbody>",
                     say(file_word), say(kind_word));
  for (const Exhibit& exhibit : dossier.exhibits) {
    if (is_listed(exhibit)) out += row_html(exhibit, dossier);
  }
  return out + "</tbody></table>\n";
}

std::string missing_html(const Dossier& dossier) {
  std::set<Proof> missing;
  for (const std::vector<Line>& lines : dossier.lines) {
    for (const Line& line : lines)
      if (line.state == State::missing) missing.insert(line.proof);
  }
  std::string out = missing.empty() ? "" : "<h3>" + say(get_title) + "</h3>\n";
  for (const Proof proof : missing) {
    const ProofKind& kind = kind_of(proof);
    std::string commands = fmt::format("{}", fmt::join(kind.commands, "\n"));
    const std::size_t place = commands.find("FORM");
    if (place != std::string::npos) commands.replace(place, 4, dossier.form.name);
    out += fmt::format("<p><b>{}</b>: {}</p><pre>{}</pre>\n", say(kind.title),
                       say(sentences_of(kind.get)), escape(commands));
  }
  return out;
}

}  // namespace

std::string limits_html() {
  std::string out = heading(limits_title) + "<ul>";
  out += "<li>" + say(sentences_of(errc::dossier_shows_back_door)) + "</li>";
  for (const Translated& text : limits_texts)
    out += "<li>" + say(text) + "</li>";
  return out + "</ul>\n";
}

std::string annexes_html(const Dossier& dossier, const std::string& remake) {
  std::string checks;
  for (const Exhibit& exhibit : dossier.exhibits)
    if (!exhibit.command.empty()) checks += escape(exhibit.command) + "\n";
  std::string out = "<div class=\"annex\">" + heading(serials_title);
  out += fmt::format(
      "<p><code>{}</code></p>\n",
      dossier.serials.empty() ? "–" : escape(fmt::format("{}", fmt::join(dossier.serials, ", "))));
  out += files_html(dossier) + heading(commands_title);
  if (!checks.empty()) out += fmt::format("<p>{}</p><pre>{}</pre>\n", say(check_text), checks);
  out += fmt::format("<p>{}</p><pre>{}</pre>\n", say(remake_text), escape(remake));
  return out + missing_html(dossier) + "</div>\n";
}

}  // namespace daymark::dossier::internal
