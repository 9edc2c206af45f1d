#include "daymark/locate/probes/dns.h"

#include <algorithm>
#include <memory>

// Without this, ldns redefines bool, true and false.
#define HAVE_STDBOOL_H
#include <ldns/ldns.h>

#include "daymark/locate/errors.h"
#include "daymark/locate/probes/challenge.h"

namespace daymark::probes {

namespace {

struct LdnsDeleter {
  void operator()(ldns_pkt* packet) const { ldns_pkt_free(packet); }

  void operator()(ldns_buffer* buffer) const { ldns_buffer_free(buffer); }
};

using DnsPacket = std::unique_ptr<ldns_pkt, LdnsDeleter>;

DnsPacket parse_packet(ByteView bytes) {
  ldns_pkt* packet = nullptr;
  if (ldns_wire2pkt(&packet, bytes.data(), bytes.size()) != LDNS_STATUS_OK) return nullptr;
  return DnsPacket(packet);
}

/// The header is checked first, so that ldns parses at most one record besides the question.
DnsPacket parse_query(ByteView bytes) {
  if (bytes.size() < LDNS_HEADER_SIZE || bytes.size() > dns_query_size_max) return nullptr;
  const Byte* const header = bytes.data();
  const bool is_plain = LDNS_QR_WIRE(header) == 0 && LDNS_OPCODE_WIRE(header) == 0 &&
                        LDNS_QDCOUNT(header) == 1 && LDNS_ANCOUNT(header) == 0 &&
                        LDNS_NSCOUNT(header) == 0 && LDNS_ARCOUNT(header) <= 1;
  return is_plain ? parse_packet(bytes) : nullptr;
}

const ldns_rr* question_of(const DnsPacket& query) {
  return ldns_rr_list_rr(ldns_pkt_question(query.get()), 0);
}

std::string challenge_of(const ldns_rr* question) {
  const bool asks_for_text = ldns_rr_get_type(question) == LDNS_RR_TYPE_TXT &&
                             ldns_rr_get_class(question) == LDNS_RR_CLASS_IN;
  if (!asks_for_text) return {};
  // ldns has checked the labels. Its own conversion to text would add kilometres to a verdict.
  const ldns_rdf* const owner = ldns_rr_owner(question);
  std::string name;
  for (ByteView rest(ldns_rdf_data(owner), ldns_rdf_size(owner)); !rest.empty() && rest[0] != 0;) {
    const std::string_view label =
        text_of(rest.subspan(1, std::min<std::size_t>(rest[0], rest.size() - 1)));
    if (label.contains('.')) return {};
    name.append(label).push_back('.');
    rest = rest.subspan(label.size() + 1);
  }
  return challenge_in_name(name);
}

/// The TTL is 0, so that no resolver caches the record. The caller owns it.
ldns_rr* new_text_record(const ldns_rr* question, const std::string& text) {
  ldns_rr* const record = ldns_rr_new();
  ldns_rr_set_owner(record, ldns_rdf_clone(ldns_rr_owner(question)));
  ldns_rr_set_type(record, LDNS_RR_TYPE_TXT);
  ldns_rr_set_ttl(record, 0);
  const std::string counted = static_cast<char>(text.size()) + text;
  ldns_rr_push_rdf(record,
                   ldns_rdf_new_frm_data(LDNS_RDF_TYPE_STR, counted.size(), counted.data()));
  return record;
}

std::vector<Byte> print_packet(const DnsPacket& packet) {
  const std::unique_ptr<ldns_buffer, LdnsDeleter> buffer(ldns_buffer_new(dns_query_size_max));
  if (ldns_pkt2buffer_wire(buffer.get(), packet.get()) != LDNS_STATUS_OK) return {};
  return {ldns_buffer_begin(buffer.get()), ldns_buffer_current(buffer.get())};
}

}  // namespace

Outcome<void> check_dns_support() {
  return {};
}

Result<std::string> challenge_in_query(ByteView query) {
  const DnsPacket packet = parse_query(query);
  if (!packet) return fail(errc::probe_dns_message);
  return challenge_of(question_of(packet));
}

std::string answer_in_reply(ByteView reply) {
  constexpr std::size_t reply_size_max = 4096;
  const DnsPacket packet = reply.size() <= reply_size_max ? parse_packet(reply) : nullptr;
  if (!packet) return {};
  const ldns_rr_list* const answers = ldns_pkt_answer(packet.get());
  for (std::size_t i = 0; i < ldns_rr_list_rr_count(answers); ++i) {
    const ldns_rr* const record = ldns_rr_list_rr(answers, i);
    if (ldns_rr_get_type(record) != LDNS_RR_TYPE_TXT || ldns_rr_rd_count(record) == 0) continue;
    const ldns_rdf* const text = ldns_rr_rdf(record, 0);
    // The first byte is the length.
    return std::string(text_of(ByteView(ldns_rdf_data(text), ldns_rdf_size(text)).subspan(1)));
  }
  return {};
}

std::vector<Byte> reply_to(ByteView query,
                           const std::function<std::string(std::string_view)>& answer) {
  const DnsPacket asked = parse_query(query);
  if (!asked) return {};
  const ldns_rr* const question = question_of(asked);
  const DnsPacket reply(ldns_pkt_new());
  ldns_pkt_set_id(reply.get(), ldns_pkt_id(asked.get()));
  ldns_pkt_set_qr(reply.get(), true);
  ldns_pkt_set_rd(reply.get(), ldns_pkt_rd(asked.get()));
  ldns_pkt_push_rr(reply.get(), LDNS_SECTION_QUESTION, ldns_rr_clone(question));
  if (ldns_pkt_edns(asked.get())) ldns_pkt_set_edns_udp_size(reply.get(), dns_query_size_max);
  const std::string challenge = challenge_of(question);
  if (challenge.empty()) {
    ldns_pkt_set_rcode(reply.get(), LDNS_RCODE_REFUSED);
  } else {
    ldns_pkt_set_aa(reply.get(), true);
    ldns_pkt_push_rr(reply.get(), LDNS_SECTION_ANSWER,
                     new_text_record(question, answer(challenge)));
  }
  std::vector<Byte> out = print_packet(reply);
  if (out.size() > dns_amplification_max * query.size()) out.clear();
  return out;
}

}  // namespace daymark::probes
