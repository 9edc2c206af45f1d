// Forms and written answers: what is accepted has what a page needs, each mistake is about its
// file, and the page of an accepted form holds no markup of the form's.
#include <cstdlib>

#include "daymark/dossier/answers.h"
#include "daymark/dossier/page.h"
#include "daymark/dossier/prompts.h"

namespace {

std::size_t count_of(const std::string& text, std::string_view part) {
  std::size_t out = 0;
  for (std::size_t i = text.find(part); i != std::string::npos; i = text.find(part, i + 1))
    ++out;
  return out;
}

void check_page(const daymark::dossier::Form& form) {
  using namespace daymark;
  const dossier::Folder empty{{}, [](const std::string&) { return std::vector<Byte>(); }};
  const auto made = dossier::make_dossier(form, empty, {});
  if (!made || made->lines.size() != form.clauses.size()) std::abort();
  const std::string page = dossier::page_of(*made, {});
  if (count_of(page, "<script") != 1 || count_of(page, "<style") != 1) std::abort();
  if (count_of(page, "<a ") != form.sources.size()) std::abort();
  for (const char* bad : {"<img", "<link", "<iframe", "<object", "<!--"})
    if (count_of(page, bad) != 0) std::abort();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const daymark::Byte* data, std::size_t size) {
  using namespace daymark;
  const std::string_view text = text_of({data, size});
  const auto answers = dossier::parse_answers(text, "file");
  if (!answers && answers.error().subject != "file") std::abort();
  if (answers) {
    const std::string printed = dossier::print_answers(*answers);
    const auto again = dossier::parse_answers(printed, "printed");
    if (!again || dossier::print_answers(*again) != printed) std::abort();
  }
  const auto form = dossier::parse_form(text, "file");
  if (form) {
    check_page(*form);
    // What is to be filled in reads as no answer at all.
    const std::string blank = dossier::blank_answers(*form, Language::english);
    const auto read = dossier::parse_answers(blank, "blank");
    if (!read || !read->answers.empty()) std::abort();
  } else if (form.error().subject != "file" || form.error().detail.empty()) {
    std::abort();
  }
  return 0;
}
