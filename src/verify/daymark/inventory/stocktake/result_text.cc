#include <algorithm>
#include <span>

#include <fmt/format.h>

#include "daymark/base/csv_cell.h"
#include "daymark/base/hex.h"
#include "daymark/base/text_table.h"
#include "daymark/inventory/stocktake/cloud_answers.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/image/errors.h"
#include "daymark/inventory/stocktake/image/messages.h"
#include "daymark/inventory/stocktake/image/phrases_internal.h"
#include "daymark/inventory/stocktake/phrases_internal.h"
#include "daymark/inventory/stocktake/place_summary_internal.h"
#include "daymark/inventory/stocktake/result_messages.h"
#include "daymark/inventory/stocktake/result_print.h"
#include "daymark/inventory/stocktake/totals.h"

namespace daymark::stocktake {
namespace {

/// More lines would scroll the counts off the screen.
constexpr std::size_t lines_most = 20;

class ResultText {
 public:
  ResultText(const StocktakeResult& result, Language language)
      : result_(result), language_(language) {}

  [[nodiscard]] std::string write() const {
    std::string out = result_.title.empty() ? "" : result_.title + ": ";
    out += summary_of(result_, language_) + "\n";
    if (result_.rehearsal) out += rehearsal_words(result_, language_) + "\n";
    out += section(image_phrase::title, image_paragraphs(result_, language_));
    if (!passes(result_)) out += attention();
    out += refused_answers() +
           section(phrase::cloud_title, cloud_paragraphs(result_.cloud_answers, language_)) +
           section(phrase::compute_title, compute_sentences(result_, language_)) + "\n" +
           phrase::text_limits_title.format(language_) + "\n";
    for (const std::string& limit : limits_of(result_, language_))
      out += "  " + limit + "\n";
    return out;
  }

 private:
  [[nodiscard]] std::string attention() const {
    TextTable table({{Align::right, 7}}, {.indent = 2});
    for (const GpuStatus status : attention_order) {
      const auto needs_attention = [&](const GpuResult& one) {
        return one.standing == status && one.reason.code != errc::image_reported;
      };
      if (status == GpuStatus::present ||
          std::ranges::none_of(result_.accelerators, needs_attention))
        continue;
      const std::size_t total = total_of(result_, status);
      table.add_row({std::to_string(total), title_of(result_, status, language_) +
                                                extra_words(result_, status, language_)});
    }
    const std::string counts = table.str();
    return counts.empty()
               ? counts
               : "\n" + phrase::attention_text.format(language_) + "\n" + counts + "\n" + lines();
  }

  /// Prints the first few groups of each status, so that one status does not hide the others.
  [[nodiscard]] std::string lines() const {
    std::vector<std::vector<GpuGroup>> all;
    for (const GpuStatus status : attention_order) {
      if (status != GpuStatus::present) all.push_back(groups_of(result_, status));
    }
    const auto is_expected = [](const GpuGroup& one) {
      return one.first->reason.code == errc::image_reported;
    };
    for (std::vector<GpuGroup>& groups : all)
      std::erase_if(groups, is_expected);
    std::erase_if(all, [](const auto& groups) { return groups.empty(); });
    std::string out;
    std::size_t left = 0;
    for (const std::vector<GpuGroup>& groups : all) {
      const std::size_t shown = std::min(groups.size(), lines_most / all.size());
      for (const GpuGroup& one : std::span(groups).first(shown))
        out += line(one);
      for (const GpuGroup& one : std::span(groups).subspan(shown))
        left += one.serials.size();
    }
    return out + (left == 0 ? "" : "  " + phrase::more_text.format(language_, left) + "\n");
  }

  /// Returns a line such as "1610000005600 and 7 more, north, node7: …".
  [[nodiscard]] std::string line(const GpuGroup& group) const {
    const GpuResult& one = *group.first;
    std::string out = "  " + std::string(group.serials.front());
    if (group.serials.size() > 1)
      out += phrase::others_text.format(language_, group.serials.size() - 1);
    if (!one.chassis.empty() && one.standing == GpuStatus::missing) {
      out = "  " + phrase::of_server_text.format(language_, one.chassis, group.serials.size());
    }
    const std::string place = place_words(one.hall, one.host);
    if (!place.empty()) out += ", " + place;
    return out + ": " + reason_words(one.reason, one.words, language_) + "\n";
  }

  [[nodiscard]] std::string section(const Phrase& title,
                                    const std::vector<std::string>& paragraphs) const {
    std::string out;
    for (const std::string& line : paragraphs)
      out += "  " + line + "\n";
    return out.empty() ? out : "\n" + title.format(language_) + "\n" + out;
  }

  /// This includes the answers from which no GPU could be read.
  [[nodiscard]] std::string refused_answers() const {
    std::string out;
    std::size_t count = 0;
    for (const HostResult& host : result_.hosts) {
      const bool is_rejected = host.refused || host.reason.code == errc::stocktake_bad_receipt;
      if (!is_rejected || ++count > lines_most) continue;
      out += fmt::format("  {}: {}\n", host.file, reason_words(host.reason, {}, language_));
    }
    if (count > lines_most) {
      out += "  " + phrase::more_text.format(language_, count - lines_most) + "\n";
    }
    return out.empty() ? out : "\n" + phrase::refused_answers_text.format(language_) + "\n" + out;
  }

  const StocktakeResult& result_;
  Language language_;
};

}  // namespace

std::string to_text(const StocktakeResult& result, Language language) {
  return ResultText(result, language).write();
}

namespace {

std::string csv_line(const GpuResult& one, Language language, std::string_view root,
                     bool has_regions) {
  std::string out =
      fmt::format("{},L{},{},{}", name_of(one.standing), static_cast<unsigned>(one.level), root,
                  entry_of(one.reason.code).name);
  const std::string device = one.device == Digest{} ? "" : to_hex(one.device);
  const std::string reason(sentence(one.reason.code, language));
  for (const std::string& text :
       {one.serial, one.model, one.hall, one.host, one.uuid, device, reason, one.words,
        one.listed_model, one.listed_hall, one.chassis}) {
    out += ',';
    out += csv_cell(text);
  }
  out += one.is_extra ? ",yes" : ",no";
  if (has_regions) out += "," + csv_cell(internal::region_words(one, language));
  return out + "\r\n";
}

}  // namespace

std::string to_csv(const StocktakeResult& result, Language language) {
  std::string out =
      "standing,level,root,rule,serial,model,hall,host,uuid,device,reason,about,"
      "listed_model,listed_hall,chassis,extra";
  const bool has_regions = std::ranges::any_of(
      result.accelerators, [](const GpuResult& one) { return one.location != nullptr; });
  out += has_regions ? ",region\r\n" : "\r\n";
  const std::string_view nvidia_root = result.rehearsal ? "rehearsal" : "NVIDIA";
  for (const GpuResult& one : result.accelerators) {
    out +=
        csv_line(one, language, one.signer == Signer::ascend ? "user" : nvidia_root, has_regions);
  }
  return out;
}

}  // namespace daymark::stocktake
