// Describes tokens for verdicts and explanations.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/evidence/tokens/corim.h"
#include "daymark/evidence/tokens/ear_reader.h"
#include "daymark/evidence/tokens/eat_claims.h"
#include "daymark/evidence/tokens/eat_json_internal.h"
#include "daymark/evidence/tokens/eat_psa.h"
#include "daymark/evidence/verdict.h"

namespace daymark::evidence {

/// Removes white space, a byte order mark, quotes and "Bearer" from around a token.
[[nodiscard]] std::string_view trimmed_text(ByteView content);

/// Without the line ends that an editor or a mail put into a token.
[[nodiscard]] std::string one_line(std::string_view text);

void add_facts(const EatClaims& claims, std::vector<Fact>& out);
void add_facts(const PsaToken& token, std::vector<Fact>& out);
void add_facts(const Corim& corim, std::vector<Fact>& out);
void add_facts(const Ear& ear, std::vector<Fact>& out);
void add_facts(const JsonEat& claims, std::vector<Fact>& out);

}  // namespace daymark::evidence
