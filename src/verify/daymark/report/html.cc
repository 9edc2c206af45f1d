#include "daymark/report/html.h"

#include <fmt/format.h>

#include "daymark/base/time.h"
#include "daymark/report/chart.h"
#include "daymark/report/page.h"
#include "daymark/report/phrases_internal.h"

namespace daymark::report {

namespace {

std::string figure(const Translated& title, const std::string& svg, const std::string& below = {}) {
  if (svg.empty()) return {};
  return fmt::format("{}<figure>{}{}</figure>\n", heading_html(translated_html(title)), svg, below);
}

std::string mark_list(const std::vector<Mark>& marks) {
  std::string out = R"(<figcaption><ol class="marks">)";
  for (const Mark& mark : marks) {
    out += fmt::format("<li>{} {}</li>", to_rfc3339(mark.time).substr(5, 11),
                       translated_html(mark.label));
  }
  return out + "</ol></figcaption>";
}

std::string verdict_html(const Verdict& verdict) {
  std::string out = fmt::format(R"(<div class="verdict"><b>{}</b>)", escape(verdict.verdict));
  if (!verdict.reason_name.empty()) {
    out += fmt::format(" <code>{}</code> {}", escape(verdict.reason_name),
                       escape(verdict.reason_text));
  }
  if (!verdict.level.empty())
    out += fmt::format(R"( <span class="level">{}</span>)", escape(verdict.level));
  if (!verdict.as_of.empty())
    out += fmt::format(" {} {}", translated_html(phrase::as_of_text), escape(verdict.as_of));
  if (verdict.forgeable)
    out += fmt::format(R"( <span class="forge">⚠ {}</span>)", translated_html(phrase::forge_text));
  if (!verdict.grounds.empty()) {
    out += "<ul>";
    for (const std::string& ground : verdict.grounds)
      out += fmt::format("<li>{}</li>", escape(ground));
    out += "</ul>";
  }
  return out + "</div>";
}

std::string_view class_of(Tone tone) {
  switch (tone) {
    case Tone::granted: return "granted";
    case Tone::refused: return "refused";
    case Tone::restriction: return "restriction";
    case Tone::finding: return "finding";
    case Tone::note: break;
  }
  return "note";
}

std::string step_html(const Step& step) {
  std::string out =
      fmt::format(R"(<div class="step {}"><time>{}</time><p>{}</p>)", class_of(step.tone),
                  to_rfc3339(step.time), translated_html(step.text));
  if (!step.command.empty())
    out += fmt::format("<pre>$ {}\n{}</pre>", escape(step.command), escape(step.output));
  for (const Verdict& verdict : step.verdicts)
    out += verdict_html(verdict);
  return out + "</div>\n";
}

/// One row for each act that has a summary, with a link to the act.
std::string summary_html(const std::vector<Act>& acts) {
  std::string rows;
  for (std::size_t i = 0; i < acts.size(); ++i) {
    if (acts[i].summary == Translated{}) continue;
    rows += fmt::format("<tr><th><a href=\"#act-{}\">{}</a></th><td>{}</td></tr>\n", i + 1,
                        translated_html(acts[i].title), translated_html(acts[i].summary));
  }
  return rows.empty() ? rows : "<table class=\"summary\">\n" + rows + "</table>\n";
}

std::string act_html(const Act& act, std::size_t number) {
  std::string out = fmt::format("<h2 id=\"act-{}\">{}</h2>\n", number, translated_html(act.title));
  for (const Step& step : act.steps)
    out += step_html(step);
  return out;
}

std::string limits_html(const Story& story) {
  if (story.limits.empty()) return {};
  std::string out = heading_html(translated_html(phrase::limits_title)) + R"(<ul class="limits">)";
  for (const Translated& limit : story.limits)
    out += fmt::format("<li>{}</li>", translated_html(limit));
  return out + "</ul>\n";
}

std::string closing_html(const Story& story) {
  if (story.closing_commands.empty()) return {};
  std::string out = heading_html(translated_html(phrase::closing_title)) + "<pre>";
  for (const std::string& command : story.closing_commands)
    out += "$ " + escape(command) + "\n";
  return out + "</pre>\n";
}

}  // namespace

std::string render_html(const Story& story, Language first) {
  std::string out = fmt::format("<h1>{}</h1>\n<p class=\"lead\">{}</p>\n",
                                translated_html(story.title), translated_html(story.introduction));
  out += summary_html(story.acts);
  const std::string marks = mark_list(story.marks);
  out += figure(phrase::timeline_title, timeline_svg(story.lanes, story.marks), marks);
  out += figure(phrase::throughput_title,
                throughput_svg(story.throughput, story.marks, story.throughput_unit), marks);
  out += figure(phrase::map_title, story.map_svg);
  for (std::size_t i = 0; i < story.acts.size(); ++i)
    out += act_html(story.acts[i], i + 1);
  const Page page{.style = PageStyle::story,
                  .title = story.title[0],
                  .language = first,
                  .has_language_switch = true};
  return page.render(out + limits_html(story) + closing_html(story));
}

}  // namespace daymark::report
