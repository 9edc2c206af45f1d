#include "daymark/sim/supernode/page.h"

#include <array>

#include <fmt/format.h>

#include "daymark/agent/words.h"
#include "daymark/base/error_table.h"
#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/report/page.h"

namespace daymark::supernode {

namespace {

using governor::Standing;
using report::escape;

/// The CSS class, letter and description of a cell.
struct CellStyle {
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
    const report::Page page{.style = report::PageStyle::supernode,
                            .title = "A governed supernode",
                            .head_html = page_generator};
    return page.render(out + "</ol>\n" + ending());
  }

 private:
  [[nodiscard]] std::string step_html(const Step& step) const {
    std::string out =
        fmt::format("<li{}><p><time>{}</time>{}{}</p>\n", step.kept ? "" : " class=\"no\"",
                    to_rfc3339(step.time), step.kept ? "" : "<strong>Unexpected result.</strong> ",
                    escape(step.text));
    if (step.moment) out += grid(account_.moments.at(*step.moment));
    return out + "</li>\n";
  }

  [[nodiscard]] CellStyle style_of(const ChipStatus& cell) const {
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
    const CellStyle look = style_of(cell);
    const std::string why =
        cell.reason == Errc{} ? "" : fmt::format(" ({})", entry_of(cell.reason).name);
    return fmt::format(R"(<i class="{}" title="{}: {}{}">{}</i>)", look.style,
                       chip_name(chip, account_.nodes), escape(look.words), why, look.letter);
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
    std::vector<std::pair<CellStyle, std::size_t>> seen;
    for (const ChipStatus& cell : moment.cells) {
      CellStyle look = style_of(cell);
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
                         count, escape(look.words));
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
        escape(proof_path_), to_hex(account_.charter));
  }

  const ScenarioResult& account_;
  const std::string& proof_path_;
};

}  // namespace

std::string render_page(const ScenarioResult& account, const std::string& proof_path) {
  return PageWriter(account, proof_path).write();
}

}  // namespace daymark::supernode
