#include "daymark/dossier/page.h"

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/crypto/ports.h"
#include "daymark/dossier/page_internal.h"
#include "daymark/report/chart.h"

namespace daymark::dossier {

namespace {

using internal::heading;
using internal::say;
using report::escape;
using report::Translated;

constexpr std::array<std::string_view, 3> page_tags{"en", "zh-Hans", "zh-Hant"};
constexpr std::array<std::string_view, 3> page_tag_labels{"English", "简体", "繁體"};

const Translated kicker{"Dossier: answers with their evidence", "答复材料：附证据的回答",
                        "答覆材料：附證據的回答"};
const Translated source_word{"Source of the questions", "问题出处", "問題出處"};
const Translated trusted_word{"Signers that the author trusts", "编制者信任的签名者",
                              "編制者信任的簽章者"};
const Translated place_word{"Declared location", "声明的地点", "聲明的地點"};
const Translated trust_note{"Confirm these with their owners. Do not rely on this page for them.",
                            "请向其所有者核实，而不要以本页为准。",
                            "請向其所有者核實，而不要以本頁為準。"};

std::string language_switch() {
  std::string out = "<nav>";
  for (std::size_t i = 0; i < page_tags.size(); ++i) {
    out += fmt::format(R"(<button type="button" data-to="{}">{}</button>)", page_tags[i],
                       page_tag_labels[i]);
  }
  return out + "</nav>\n";
}

std::string sources_html(const Form& form) {
  std::string out = fmt::format("<dt>{}</dt>", say(source_word));
  for (const Source& source : form.sources) {
    out += fmt::format("<dd>{}, {}<br><a href=\"{}\">{}</a></dd>", escape(source.title),
                       escape(source.date), escape(source.address), escape(source.address));
  }
  return out;
}

std::string trust_html(const Trust& trust) {
  std::string out;
  for (const Digest& charter : trust.charters)
    out += fmt::format("<code>charter {}</code><br>", to_hex(charter));
  for (const ChipId& chip : trust.chips)
    out += fmt::format("<code>chip {}</code><br>", to_hex(chip.view()));
  for (const TrustedKey& key : trust.keys) {
    out += fmt::format("<code>{} SHA-256 {}</code><br>", escape(key.file),
                       to_hex(crypto::sha256(key.content)));
  }
  if (out.empty()) return out;
  return fmt::format("<dt>{}</dt><dd>{}<span class=\"soft\">{}</span></dd>", say(trusted_word), out,
                     say(trust_note));
}

std::string facts_html(const Dossier& dossier) {
  std::string out = "<dl>" + sources_html(dossier.form);
  if (!dossier.place.empty())
    out += fmt::format("<dt>{}</dt><dd>{}</dd>", say(place_word), escape(dossier.place));
  return out + trust_html(dossier.trust) + "</dl>\n";
}

std::string clause_html(std::size_t number, const Dossier& dossier) {
  const Clause& clause = dossier.form.clauses[number];
  std::string out = fmt::format("<section id=\"{}\"><h2>{}. {}</h2>\n", escape(clause.id),
                                number + 1, say(clause.text));
  if (!clause.where.empty()) out += fmt::format("<p class=\"where\">{}</p>", escape(clause.where));
  if (!clause.quote.empty())
    out += fmt::format("<blockquote>{}</blockquote>", escape(clause.quote));
  if (!clause.note[0].empty()) out += fmt::format("<p class=\"note\">{}</p>", say(clause.note));
  for (const Line& line : dossier.lines[number])
    out += internal::line_html(line, dossier);
  return out + "</section>\n";
}

}  // namespace

std::string page_of(const Dossier& dossier, const PageFrame& frame) {
  const auto first = static_cast<std::size_t>(frame.first);
  std::string out = fmt::format(
      "<!doctype html>\n<html lang=\"{0}\"><head><meta charset=\"utf-8\"><meta name=\"viewport\" "
      "content=\"width=device-width,initial-scale=1\"><title>{1}</title>{2}</head>\n<body "
      "data-lang=\"{0}\"><main>\n",
      page_tags.at(first), escape(dossier.form.title.at(first)), internal::page_style);
  out += language_switch();
  out += fmt::format("<div class=\"cover\"><p class=\"soft\">{}</p>\n<h1>{}</h1>\n{}</div>\n",
                     say(kicker), say(dossier.form.title), internal::cover_html(dossier));
  if (!dossier.form.status[0].empty())
    out += fmt::format("<p class=\"soft\">{}</p>\n", say(dossier.form.status));
  out += facts_html(dossier) + internal::glance_html(dossier) + internal::legend_html();
  for (std::size_t i = 0; i < dossier.form.clauses.size(); ++i)
    out += clause_html(i, dossier);
  out += internal::limits_html() + internal::annexes_html(dossier, frame.remake);
  return out + "</main>" + std::string(internal::page_script) + "</body></html>\n";
}

}  // namespace daymark::dossier
