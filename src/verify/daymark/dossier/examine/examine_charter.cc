// Answers the check `outside-control` from a charter.
#include "daymark/base/hex.h"
#include "daymark/dossier/context_internal.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/phrases_internal.h"
#include "daymark/order/charter/outside_control.h"

namespace daymark::dossier::internal {

std::vector<Translated> outside_control_in(const order::Charter& charter) {
  const order::OutsideControl control = order::outside_control(charter);
  std::vector<Translated> out{
      phrase::charter_answer.format_all(charter.name, to_hex(charter.hash), control.summary)};
  for (const order::OutsidePower& power : control.powers)
    out.push_back(power.text);
  out.insert(out.end(), control.notes.begin(), control.notes.end());
  return out;
}

void examine_charter(const evidence::NamedContent& file, const Context& context, Exhibit& out) {
  const auto charter = order::parse_charter(file.content);
  if (!charter) return;
  out.command = "daymark charter check " + shell_word(file.name);
  out.outside_control = outside_control_in(*charter);
  // A bundle shows which charter its GPU really has.
  Serials serials = context.equipment.subject();
  for (const auto& [chip, serial] : context.serials)
    serials.erase(serial);
  Finding finding = finding_of(Proof::outside_control, Bearing::open, errc::dossier_charter_file);
  finding.words = out.outside_control.front();
  support(finding, serials,
          evidence::Basis::reported(evidence::Source::third_party, Level::declared, {}));
  if (!serials.empty()) out.notes.push_back(phrase::charter_file_note.format_all(charter->name));
  out.findings.push_back(std::move(finding));
}

}  // namespace daymark::dossier::internal
