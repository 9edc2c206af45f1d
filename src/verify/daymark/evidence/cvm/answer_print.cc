#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/phrase.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/evidence/cvm/answer.h"

namespace daymark::evidence::cvm::phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/evidence/cvm/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::evidence::cvm::phrase

namespace daymark::evidence::cvm {

namespace {

using nlohmann::ordered_json;

std::string_view link_name(GpuLink link) {
  if (link == GpuLink::covered) return "covered";
  return link == GpuLink::shared_nonce ? "shared nonce" : "none";
}

/// The weakest link of any GPU to a quote.
GpuLink weakest_link(const AnswerVerdict& answer) {
  std::set<Digest> linked;
  GpuLink out = GpuLink::covered;
  for (const VmVerdict& vm : answer.vms) {
    if (!vm.gpus.empty()) out = std::min(out, vm.link);
    linked.insert(vm.gpus.begin(), vm.gpus.end());
  }
  return linked.empty() || linked != answer.gpus ? GpuLink::none : out;
}

EvidenceVerdict as_item(const AnswerVerdict& answer) {
  EvidenceVerdict out;
  out.file = out.kind = "answer";
  out.verdict = answer.verdict;
  out.reason = answer.reason;
  out.as_of = answer.as_of;
  return out;
}

ordered_json items_json(std::span<const EvidenceVerdict> items) {
  return printed_json(evidence::to_json(items));
}

ordered_json facts_json(std::span<const Fact> facts) {
  ordered_json out = ordered_json::object();
  for (const Fact& fact : facts)
    out[fact.name] = fact.value;
  return out;
}

ordered_json vm_json(const VmVerdict& vm) {
  const GuestClaims claims = vm.quote.claims.value_or(GuestClaims());
  std::vector<std::string> gpus;
  std::ranges::transform(vm.gpus, std::back_inserter(gpus),
                         [](const Digest& id) { return to_hex(id); });
  return {{"verdict", name_of(vm.verdict)},
          {"reason", entry_of(vm.reason.code).name},
          {"processor", text_or_null(claims.processor)},
          {"hardware_id", text_or_null(claims.hardware_id)},
          {"fmspc", text_or_null(claims.fmspc)},
          {"vmpl", value_or_null(claims.vmpl)},
          {"measurements", facts_json(claims.measurements)},
          {"image", text_or_null(claims.image)},
          {"tcb",
           {{"status", text_or_null(claims.tcb_status)},
            {"parts", claims.tcb_parts},
            {"advisories", claims.advisories},
            {"evaluation_number", value_or_null(claims.evaluation_number)},
            {"versions", claims.tcb_versions}}},
          {"report_data", text_or_null(to_hex(claims.report_data))},
          {"layout", text_or_null(vm.layout)},
          {"nonce", text_or_null(to_hex(vm.nonce))},
          {"keys", facts_json(vm.keys)},
          {"gpus", gpus},
          {"gpu_link", link_name(vm.link)},
          {"quote", items_json({&vm.quote.item, 1})},
          {"tpm", vm.tpm ? items_json({&*vm.tpm, 1}) : ordered_json()}};
}

ordered_json answer_json(const AnswerVerdict& answer) {
  ordered_json out{{"summary", summary_of(answer, Language::english)},
                   {"fresh", answer.has_challenge && answer.verdict == Verdict::genuine},
                   {"distinct_gpus", answer.gpus.size()},
                   {"device_reports", answer.device_reports},
                   {"gpu_link", link_name(weakest_link(answer))},
                   {"vms", ordered_json::array()},
                   {"unchecked", answer.unchecked},
                   {"notes", ordered_json::array()}};
  for (const VmVerdict& vm : answer.vms)
    out["vms"].push_back(vm_json(vm));
  for (const Errc note : answer.notes)
    out["notes"].push_back({{"name", entry_of(note).name}, {"text", entry_of(note).english}});
  return out;
}

/// The quote's item, with its claims as facts.
EvidenceVerdict described_quote(const VmVerdict& vm) {
  EvidenceVerdict out = vm.quote.item;
  if (!vm.quote.claims) return out;
  const GuestClaims& claims = *vm.quote.claims;
  std::vector<Fact> facts{{"processor", claims.processor},
                          {"hardware ID", claims.hardware_id},
                          {"FMSPC", claims.fmspc},
                          {"TCB status", claims.tcb_status},
                          {"advisories", fmt::format("{}", fmt::join(claims.advisories, ", "))},
                          {"image", sanitise(claims.image)}};
  for (const auto& [name, version] : claims.tcb_versions)
    facts.push_back({"TCB " + name, std::to_string(version)});
  if (claims.vmpl) facts.push_back({"VMPL", std::to_string(*claims.vmpl)});
  for (const auto& [name, value] : claims.measurements)
    facts.push_back({name, value.find_first_not_of('0') == std::string::npos ? "zero" : value});
  facts.push_back({"report data", to_hex(claims.report_data)});
  facts.push_back({"nonce", to_hex(vm.nonce)});
  for (const auto& [name, value] : vm.keys)
    facts.push_back({name, sanitise(value)});
  std::erase_if(facts, [](const Fact& one) { return one.value.empty(); });
  out.facts.insert(out.facts.begin(), facts.begin(), facts.end());
  return out;
}

std::vector<EvidenceVerdict> quotes_and_items(const AnswerVerdict& answer) {
  std::vector<EvidenceVerdict> out;
  std::set<std::string_view> quotes;
  for (const VmVerdict& vm : answer.vms) {
    out.push_back(described_quote(vm));
    quotes.insert(vm.quote.item.file);
    if (vm.tpm) out.push_back(*vm.tpm);
  }
  std::ranges::copy_if(answer.items, std::back_inserter(out), [&](const EvidenceVerdict& item) {
    return item.device || !quotes.contains(item.file);
  });
  return out;
}

std::string overview(const AnswerVerdict& answer, Language language) {
  constexpr std::array verdicts{phrase::genuine, phrase::refused, phrase::undecided};
  std::string out =
      phrase::headline.format(language, verdicts.at(static_cast<std::size_t>(answer.verdict)),
                              to_rfc3339(answer.as_of), summary_of(answer, language));
  if (answer.verdict == Verdict::genuine && !answer.has_challenge)
    out += phrase::may_be_old.in(language);
  out += fmt::format("\n  {}\n", sentence(answer.reason.code, language));
  if (!answer.unchecked.empty()) {
    out += fmt::format("  {}\n    {}\n", phrase::unchecked.in(language),
                       fmt::join(answer.unchecked, "\n    "));
  }
  if (answer.verdict == Verdict::refused || answer.notes.empty()) return out;
  out += fmt::format("  {}\n", phrase::limits.in(language));
  for (const Errc note : answer.notes)
    out += fmt::format("    {}\n", sentence(note, language));
  return out;
}

}  // namespace

std::string summary_of(const AnswerVerdict& answer, Language language) {
  // Two files can have the same quote.
  std::set<std::pair<std::string, std::vector<Byte>>> passed;
  std::size_t others = 0;
  for (const VmVerdict& vm : answer.vms) {
    if (vm.quote.item.verdict == Verdict::genuine) {
      passed.emplace(vm.quote.claims->guest_id(), vm.quote.claims->report_data);
    } else {
      ++others;
    }
  }
  const std::size_t count = answer.gpus.size();
  const std::string gpus = phrase::gpus.format(language, count, count == 1 ? "" : "s");
  if (answer.vms.empty()) return phrase::gpus_alone.format(language, gpus);
  const std::string quotes = phrase::quotes.format(language, passed.size(), passed.size() + others);
  if (answer.device_reports == 0) return phrase::quotes_alone.format(language, quotes);
  if (count == 0) return phrase::no_gpu_passed.format(language, quotes);
  constexpr std::array links{phrase::unlinked, phrase::shared_nonce, phrase::covered};
  return links.at(static_cast<std::size_t>(weakest_link(answer))).format(language, quotes, gpus);
}

std::string to_json(const AnswerVerdict& answer) {
  const EvidenceVerdict whole = as_item(answer);
  ordered_json out = answer.items.empty() ? ordered_json::object() : items_json(answer.items);
  const bool is_only_item = answer.items.size() == 1 && answer.items[0].verdict == answer.verdict;
  out["verdict"] = name_of(answer.verdict);
  if (!is_only_item) out["reason"] = items_json({&whole, 1})["reason"];
  if (!answer.vms.empty() || answer.device_reports != 0) out["answer"] = answer_json(answer);
  return print_json(out, 2);
}

std::string to_text(const AnswerVerdict& answer, Language language) {
  const bool says_more = !answer.vms.empty() || answer.device_reports > 1 ||
                         !answer.unchecked.empty() ||
                         (answer.items.size() == 1 && answer.items[0].verdict != answer.verdict);
  std::string out = says_more ? overview(answer, language) : "";
  for (const EvidenceVerdict& part : quotes_and_items(answer))
    out += evidence::to_text(part, language);
  return out;
}

std::vector<EvidenceVerdict> parts_of(const AnswerVerdict& answer) {
  std::vector<EvidenceVerdict> out = quotes_and_items(answer);
  if (std::ranges::count(out, answer.verdict, &EvidenceVerdict::verdict) == 0)
    out.push_back(as_item(answer));
  return out;
}

}  // namespace daymark::evidence::cvm
