// The three functions that JavaScript calls.
#include <algorithm>
#include <array>
#include <memory>

#include "platform.h"
#include "question.h"

#include "daymark/base/errors.h"
#include "daymark/base/json.h"

namespace daymark::console {

namespace {

/// A session with the buffers that JavaScript writes and reads.
struct Core {
  Session session;
  std::vector<Byte> question;
  std::string answer;
};

constexpr auto answers = std::to_array<NamedAnswer>({
    {"verifyBundle", verify_bundle},
    {"makeBundle", make_bundle},
    {"verifySignature", verify_signature},
    {"verifyInclusion", verify_inclusion},
    {"trustCharter", trust_charter},
    {"takeAmendment", take_amendment},
    {"proveOrder", prove_order},
    {"proveAppeal", prove_appeal},
    {"draftOrder", draft_order},
    {"readOrderFile", read_order_file},
    {"readInbox", read_inbox},
    {"readAppealFile", read_appeal_file},
    {"proveEnrolments", prove_enrolments},
    {"verifyStatements", verify_statements},
    {"proveLeaves", prove_leaves},
    {"verifyHead", verify_head},
    {"judgeEntries", judge_entries},
    {"appendEntries", append_entries},
    {"rootAt", root_at},
});

Outcome<Json> dispatch(Session& session, Question& question) {
  constexpr std::size_t arguments_max = 16;
  DAYMARK_CHECK(question.in.enter_array_of(3));
  DAYMARK_TRY(const std::string_view name, question.text());
  DAYMARK_TRY(const std::string_view language, question.text());
  DAYMARK_CHECK(question.in.enter_array(arguments_max));
  question.language = language_of(language);
  const std::vector<NamedAnswer> general(answers.begin(), answers.end());
  for (const auto& table : {general, dossier_answers(), evidence_answers(), file_answers(),
                            signing_answers(), stocktake_answers(), usage_answers()}) {
    const auto found = std::ranges::find(table, name, &NamedAnswer::name);
    if (found != table.end()) return found->answer(session, question);
  }
  return refuse(errc::usage_wrong, std::string(name));
}

}  // namespace

extern "C" {

/// A core that lives as long as the module's instance.
[[clang::export_name("open")]] Core* open_core() {
  seed_libcrypto();
  return std::make_unique<Core>().release();
}

/// Returns a buffer for the next question.
[[clang::export_name("reserve")]] Byte* reserve(Core* core, std::size_t size) {
  core->question.resize(size);
  return core->question.data();
}

/// The answer ends with a zero byte, and is valid until the next call.
[[clang::export_name("ask")]] const char* ask(Core* core) {
  Question question{cbor::Reader(core->question)};
  const Json answer = question.settle(dispatch(core->session, question));
  core->answer = print_json(answer);
  return core->answer.c_str();
}

}  // extern "C"

}  // namespace daymark::console
