#include "daymark/sim/supernode/page.h"

#include <array>

#include <fmt/format.h>

#include "daymark/agent/words.h"
#include "daymark/base/error_table.h"
#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/report/svg.h"

namespace daymark::supernode {

namespace {

using governor::Standing;
using report::xml_text;

constexpr std::string_view page_style = R"(<style>
:root{color-scheme:light dark;--ink:#22303c;--soft:#5c6770;--line:#dde3e8;--paper:#fbfcfd;
--card:#fff;--idle:#eef2f5}
@media (prefers-color-scheme:dark){:root{--ink:#e3e9ed;--soft:#a3b0b9;--line:#3a4650;
--paper:#161c21;--card:#1f272e;--idle:#2b353d}}
*{box-sizing:border-box}body{margin:0;background:var(--paper);color:var(--ink);
font:16px/1.55 system-ui,"Noto Sans CJK SC",sans-serif}
main{max-width:1080px;margin:0 auto;padding:24px 16px 60px}h1{font-size:28px;margin:8px 0}
h2{font-size:21px;margin:36px 0 10px}.lead,footer{color:var(--soft);max-width:75ch}
ol{list-style:none;margin:0;padding:0}li{margin:0 0 22px}
li>p{margin:0 0 8px;max-width:90ch}time{color:var(--soft);font-size:14px;display:block}
.no>p{border-left:4px solid #b3261e;padding-left:10px}
figure{margin:0;background:var(--card);border:1px solid var(--line);border-radius:10px;
padding:12px}
.all{display:grid;grid-template-columns:repeat(auto-fill,minmax(76px,1fr));gap:8px}
.node{display:grid;grid-template-columns:repeat(4,1fr);gap:2px}
.node b{grid-column:1/-1;font:11px/1.3 system-ui,sans-serif;color:var(--soft)}
i{font:600 12px/20px ui-monospace,monospace;text-align:center;border-radius:3px;color:#fff;
height:20px;print-color-adjust:exact;-webkit-print-color-adjust:exact}
.idle{background:var(--idle);color:var(--soft)}.j1{background:#2f6f9f}.j2{background:#7a4fa3}
.j3{background:#1b7a70}.soon{background:#806300;outline:1px dashed var(--ink)}
.grace{background:#b45309}.lapsed{background:#b3261e}
.held{background:repeating-linear-gradient(45deg,#4b545e 0 4px,#6a7480 4px 8px)}
figcaption{color:var(--soft);font-size:14px;margin-top:10px;display:flex;flex-wrap:wrap;
gap:4px 18px}
figcaption i{display:inline-block;width:22px;margin-right:6px}
pre{background:var(--card);border:1px solid var(--line);border-radius:10px;padding:12px;
white-space:pre-wrap;overflow-wrap:anywhere;font-size:14px}
</style>)";

/// The CSS class, letter and description of a cell.
struct Look {
  std::string_view style;
  char letter = 0;
  std::string words;
};

class PageWriter {
 public:
  PageWriter(const ScenarioResult& account, const std::string& proof_path)
      : account_(account), proof_path_(proof_path) {}

  [[nodiscard]] std::string write() const {
    std::string out = fmt::format(
        "<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">{}<meta "
        "name=\"viewport\" "
        "content=\"width=device-width,initial-scale=1\"><title>A governed supernode</title>{}"
        "</head>\n<body><main>\n",
        page_generator, page_style);
    out += fmt::format(
        "<h1>A governed supernode</h1>\n"
        "<p class=\"lead\">This is a simulation of {} GPUs in {} nodes{}, licensed as one cluster. "
        "Each step shows the actual responses of Daymark's components: the governors, the "
        "authority, the log, the witnesses, the agents and the cluster quota service all run their "
        "real code. Time and distances are simulated, and no real GPU was used.</p>\n"
        "<ol>\n",
        account_.nodes * node_chips, account_.nodes,
        account_.nodes == cloud_matrix_nodes ? ", as in Huawei's CloudMatrix384" : "");
    for (const Step& step : account_.steps)
      out += step_html(step);
    return out + "</ol>\n" + ending() + "</main></body></html>\n";
  }

 private:
  [[nodiscard]] std::string step_html(const Step& step) const {
    std::string out =
        fmt::format("<li{}><p><time>{}</time>{}{}</p>\n", step.kept ? "" : " class=\"no\"",
                    to_rfc3339(step.time), step.kept ? "" : "<strong>Unexpected result.</strong> ",
                    xml_text(step.text));
    if (step.moment) out += grid(account_.moments.at(*step.moment));
    return out + "</li>\n";
  }

  [[nodiscard]] Look look_of(const ChipStatus& cell) const {
    switch (cell.standing) {
      case Standing::suspended: return {"held", 'S', "suspended"};
      case Standing::lapsed: return {"lapsed", 'X', "stopped: grace period expired"};
      case Standing::grace: return {"grace", 'G', "in grace period"};
      case Standing::licensed: break;
      default: return {"idle", 'o', std::string(agent::name_of(cell.standing))};
    }
    if (cell.announced) return {"soon", '!', "running, suspension announced"};
    if (cell.job == 0) return {"idle", '-', "licensed, no job"};
    constexpr std::array<std::string_view, 3> styles{"j1", "j2", "j3"};
    const std::size_t job = cell.job - 1;
    return {styles.at(job % styles.size()), static_cast<char>('A' + job % 26),
            "running " + account_.jobs.at(job).name};
  }

  [[nodiscard]] std::string cell_html(const Moment& moment, std::size_t chip) const {
    const ChipStatus& cell = moment.cells.at(chip);
    const Look look = look_of(cell);
    const std::string why =
        cell.reason == Errc{} ? "" : fmt::format(" ({})", entry_of(cell.reason).name);
    return fmt::format(R"(<i class="{}" title="{}: {}{}">{}</i>)", look.style,
                       chip_name(chip, account_.nodes), xml_text(look.words), why, look.letter);
  }

  [[nodiscard]] std::string grid(const Moment& moment) const {
    std::string out = "<figure><div class=\"all\">";
    for (std::size_t node = 0; node < account_.nodes; ++node) {
      out += fmt::format("<div class=\"node\"><b>node {}</b>", node + 1);
      for (std::size_t i = 0; i < node_chips; ++i)
        out += cell_html(moment, node * node_chips + i);
      out += "</div>\n";
    }
    out += "<div class=\"node\"><b>spare</b>";
    return out + cell_html(moment, account_.nodes * node_chips) + "</div></div>\n" +
           legend(moment) + "</figure>\n";
  }

  /// Lists each kind of cell with its count, in order of first appearance.
  [[nodiscard]] std::string legend(const Moment& moment) const {
    std::vector<std::pair<Look, std::size_t>> seen;
    for (const ChipStatus& cell : moment.cells) {
      Look look = look_of(cell);
      const auto known = std::ranges::find_if(
          seen, [&](const auto& one) { return one.first.words == look.words; });
      if (known != seen.end()) {
        ++known->second;
      } else {
        seen.emplace_back(std::move(look), 1);
      }
    }
    std::string out = "<figcaption>";
    for (const auto& [look, count] : seen) {
      out += fmt::format(R"(<span><i class="{}">{}</i>{} {}</span>)", look.style, look.letter,
                         count, xml_text(look.words));
    }
    return out + "</figcaption>";
  }

  [[nodiscard]] std::string ending() const {
    if (!account_.kept()) {
      return "<p><strong>The simulation stopped here, because this result is not what the rules "
             "require.</strong></p>\n";
    }
    return fmt::format(
        "<h2>Verify it yourself</h2>\n"
        "<p class=\"lead\">The proof file contains every order with its signatures and its "
        "position in the log, the statement that each GPU signed at each step above, and the "
        "record of the cluster quota service. To verify it, you need the fingerprint of a charter "
        "that you trust:</p>\n"
        "<pre>daymark verify supernode {} --trust {}</pre>\n"
        "<footer>This is level L1 evidence: the governors are ordinary processes, so root on their "
        "host could have forged their statements. The cluster quota service counts only the jobs "
        "that register with it.</footer>\n",
        xml_text(proof_path_), to_hex(account_.charter));
  }

  const ScenarioResult& account_;
  const std::string& proof_path_;
};

}  // namespace

std::string render_page(const ScenarioResult& account, const std::string& proof_path) {
  return PageWriter(account, proof_path).write();
}

}  // namespace daymark::supernode
