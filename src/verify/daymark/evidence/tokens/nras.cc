#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/crypto/ports.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/tokens/cose_message.h"
#include "daymark/evidence/tokens/nras_internal.h"

namespace daymark::evidence {

namespace {

/// Removes `marks` from the start of the text, allowing white space before each.
bool take_marks(std::string_view& text, std::string_view marks) {
  for (const char mark : marks) {
    const std::size_t at = text.find_first_not_of(" \t\r\n");
    if (at == std::string_view::npos || text[at] != mark) return false;
    text.remove_prefix(at + 1);
  }
  return true;
}

}  // namespace

bool is_nras_answer(std::string_view text) {
  return take_marks(text, "[[\"") && text.starts_with("JWT\"");
}

Result<NrasAnswer> read_nras_answer(std::string_view text) {
  const auto refused = fail(errc::token_form, field::token);
  if (text.size() > token_size_max) return refused;
  const auto document = parse_json(text);
  const bool form = document && document->is_array() && !document->empty() &&
                    document->front().is_array() && document->front().size() == 2 &&
                    document->front()[1].is_string();
  if (!form) return refused;
  NrasAnswer out;
  out.result = document->front()[1].get<std::string>();
  if (document->size() < 2 || !(*document)[1].is_object()) return out;
  for (const auto& [name, token] : (*document)[1].items())
    if (token.is_string()) out.devices.emplace(name, token.get<std::string>());
  return out;
}

std::string_view device_token_words(const NrasAnswer& answer, std::string_view name,
                                    std::string_view sha256) {
  const auto token = answer.devices.find(name);
  if (token == answer.devices.end()) return "digest of a token that was not given";
  const auto stated = from_hex(sha256);
  const bool same = stated && equal(*stated, crypto::sha256(bytes_of(token->second)));
  return same ? "the accompanying token is the one that the result refers to"
              : "the accompanying token is not the one that the result refers to, and was not read";
}

}  // namespace daymark::evidence
