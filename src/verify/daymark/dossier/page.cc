#include "daymark/dossier/page.h"

#include <algorithm>
#include <span>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/crypto/ports.h"
#include "daymark/dossier/page_internal.h"
#include "daymark/dossier/phrases_internal.h"

namespace daymark::dossier {

namespace {

using report::escape;
using report::translated_html;

std::string sources_html(const Form& form) {
  std::string out = fmt::format("<dt>{}</dt>", translated_html(phrase::source_label));
  for (const Source& source : form.sources) {
    out += fmt::format("<dd>{}, {}<br><a href=\"{}\">{}</a></dd>", escape(source.title),
                       escape(source.date), escape(source.address), escape(source.address));
  }
  return out;
}

std::string trust_html(const Trust& trust) {
  std::string out;
  for (const Digest& charter : trust.charters)
    out += fmt::format("<code>charter or challenge {}</code><br>", to_hex(charter));
  for (const ChipId& chip : trust.chips)
    out += fmt::format("<code>chip {}</code><br>", to_hex(chip.view()));
  for (const TrustedKey& key : trust.keys) {
    out += fmt::format("<code>{} SHA-256 {}</code><br>", escape(key.file),
                       to_hex(crypto::sha256(key.content)));
  }
  if (out.empty()) return out;
  return fmt::format("<dt>{}</dt><dd>{}<span class=\"soft\">{}</span></dd>",
                     translated_html(phrase::trusted_label), out,
                     translated_html(phrase::trust_note));
}

std::string facts_html(const Dossier& dossier) {
  std::string out = "<dl>" + sources_html(dossier.form);
  for (const auto& [label, given] :
       {std::pair(phrase::simulation_root_label, &dossier.files.simulation_root),
        std::pair(phrase::ascend_root_label, &dossier.files.ascend_root),
        std::pair(phrase::allow_label, &dossier.files.allow)}) {
    if (!*given) continue;
    out += fmt::format("<dt>{}</dt><dd><code>{} SHA-256 {}</code></dd>", translated_html(label),
                       escape((*given)->file), to_hex(crypto::sha256((*given)->content)));
  }
  return out + trust_html(dossier.trust) + "</dl>\n";
}

std::string clause_html(std::size_t number, const Dossier& dossier) {
  const Clause& clause = dossier.form.clauses[number];
  std::string out = fmt::format("<section id=\"{}\"><h2>{}. {}</h2>\n", escape(clause.id),
                                number + 1, translated_html(clause.text));
  if (!clause.where.empty()) out += fmt::format("<p class=\"where\">{}</p>", escape(clause.where));
  if (!clause.quote.empty())
    out += fmt::format("<blockquote>{}</blockquote>", escape(clause.quote));
  if (!clause.note[0].empty())
    out += fmt::format("<p class=\"note\">{}</p>", translated_html(clause.note));
  for (const Line& line : dossier.lines[number]) {
    const auto asks = [&](const Clause& one) {
      return std::ranges::count(one.proof, line.proof) > 0;
    };
    const auto& clauses = dossier.form.clauses;
    const auto first =
        static_cast<std::size_t>(std::ranges::find_if(clauses, asks) - clauses.begin());
    out += line.proof == Proof::statement || first == number
               ? internal::line_html(line, dossier)
               : internal::repeated_line_html(line, first + 1, dossier);
  }
  return out + "</section>\n";
}

std::string outside_control_html(const Dossier& dossier) {
  std::string out;
  for (const std::vector<Translated>& answer : outside_control_of(dossier)) {
    out += "<p>" + translated_html(answer.front()) + "</p><ul>";
    for (const Translated& text : std::span(answer).subspan(1))
      out += "<li>" + translated_html(text) + "</li>\n";
    out += "</ul>\n";
  }
  return out.empty() ? out : internal::heading(phrase::outside_control_title) + out;
}

}  // namespace

std::string page_of(const Dossier& dossier, const PageFrame& frame) {
  std::string out =
      fmt::format("<div class=\"cover\"><p class=\"soft\">{}</p>\n<h1>{}</h1>\n{}</div>\n",
                  translated_html(dossier.files.simulation_root ? phrase::simulation_subtitle
                                                                : phrase::page_subtitle),
                  translated_html(dossier.form.title), internal::cover_html(dossier));
  if (!dossier.form.status[0].empty())
    out += fmt::format("<p class=\"soft\">{}</p>\n", translated_html(dossier.form.status));
  out += facts_html(dossier) + internal::overview_html(dossier) + internal::legend_html() +
         internal::differences_html(dossier);
  for (std::size_t i = 0; i < dossier.form.clauses.size(); ++i)
    out += clause_html(i, dossier);
  out += outside_control_html(dossier) + internal::limits_html() +
         internal::annexes_html(dossier, frame.remake);
  const report::Page page{.style = report::PageStyle::dossier,
                          .title = in_language(dossier.form.title, frame.first),
                          .language = frame.first,
                          .has_language_switch = true,
                          .head_html = frame.manifest_html};
  return page.render(out);
}

}  // namespace daymark::dossier
