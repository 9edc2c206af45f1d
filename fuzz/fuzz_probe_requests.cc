// The responder never amplifies a datagram, signs only challenges, and never answers its own reply.
#include <cstdlib>

#include "daymark/locate/probes/challenge.h"
#include "daymark/locate/probes/dns.h"

namespace daymark {

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const ByteView input(data, size);
  const auto sign = [](std::string_view challenge) {
    std::string out(challenge);
    out.resize(88, '=');
    return out;
  };
  (void)probes::answer_in_reply(input);
  if (!text_of(input).starts_with("GET ") && !probes::challenge_in_request(text_of(input)).empty())
    std::abort();
  const std::vector<Byte> reply = probes::reply_to(input, sign);
  if (reply.size() > probes::dns_amplification_max * size) std::abort();
  if (reply.empty()) return 0;
  const std::string challenge = probes::challenge_in_query(input).value();
  if (probes::answer_in_reply(reply) != (challenge.empty() ? "" : sign(challenge))) std::abort();
  if (!probes::reply_to(reply, sign).empty()) std::abort();
  return 0;
}

}  // namespace daymark
