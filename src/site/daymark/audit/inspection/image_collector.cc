#include "daymark/audit/inspection/image_collector.h"

#include <fmt/format.h>

#include "daymark/base/error_table.h"
#include "daymark/base/hex.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/image/errors.h"
#include "daymark/inventory/stocktake/image/verify_boot.h"

namespace daymark::inspection {

namespace {

constexpr std::string_view credential_secret_purpose = "daymark collector secret v1";
constexpr std::string_view credential_seed_purpose = "daymark collector seed v1";

net::HttpResponse collector_message(unsigned status, Errc code) {
  return net::text_response(status, sentence(code, Language::english));
}

net::HttpResponse collector_response(const Outcome<std::vector<Byte>>& body) {
  if (!body) return collector_message(400, body.error().error.code);
  return {200, "application/cbor", std::string(text_of(*body)), {}};
}

}  // namespace

ImageCollector::ImageCollector(CollectorSetup setup)
    : setup_(std::move(setup)), digest_(stocktake::digest_of_challenge(setup_.challenge_file)) {}

net::HttpResponse ImageCollector::handle(const net::HttpRequest& request, UnixMillis now) {
  const std::string route = request.method + " " + request.path;
  if (now < setup_.challenge.from) return collector_message(403, errc::image_window_early);
  // The beacons date an answer, so one that was made in time may arrive later.
  if (route == "POST /answer") return take_answer(request);
  if (now > setup_.challenge.until) return collector_message(403, errc::image_window_closed);
  if (route == "GET /challenge") return collector_response(setup_.challenge_file);
  const ByteView body = bytes_of(request.body);
  if (route == "POST /credential") return collector_response(issue_credential(body, now));
  if (route == "POST /activation") return collector_response(sign_activation(body, now));
  return net::text_response(404, "This is a Daymark collector, which has no such route.");
}

Digest ImageCollector::derive(std::string_view purpose,
                              const evidence::TpmActivation& activation) const {
  const std::vector<Byte> keys = stocktake::print_credential_request(
      {activation.certificate, activation.endorsement, activation.attestation});
  const std::string time = std::to_string(activation.challenged.value);
  const std::array<ByteView, 3> parts{bytes_of(purpose), keys, bytes_of(time)};
  return crypto::hmac_sha256(setup_.key.seed, parts);
}

Outcome<std::vector<Byte>> ImageCollector::issue_credential(ByteView body, UnixMillis now) const {
  DAYMARK_TRY(const auto request, stocktake::parse_credential_request(body));
  DAYMARK_TRY(const auto endorsement, evidence::parse_endorsement_public(request.endorsement));
  DAYMARK_TRY(const auto key, evidence::AttestationKey::parse(request.attestation));
  evidence::TpmActivation out;
  // The list identifies the machine, so an unusable certificate counts as a missing one.
  const auto certificate = evidence::parse_ek_certificate(request.certificate);
  if (certificate && equal(certificate->modulus, endorsement.modulus))
    out.certificate = request.certificate;
  out.endorsement = request.endorsement;
  out.attestation = request.attestation;
  out.challenged = now;
  const Digest secret = derive(credential_secret_purpose, out);
  out.commitment = evidence::activation_commitment(secret);
  DAYMARK_TRY(out.credential,
              evidence::make_tpm_credential_from(out.endorsement, key.name(), secret,
                                                 derive(credential_seed_purpose, out)));
  return evidence::print_tpm_activation(out);
}

Outcome<std::vector<Byte>> ImageCollector::sign_activation(ByteView body, UnixMillis now) const {
  DAYMARK_TRY(evidence::TpmActivation activation, evidence::parse_tpm_activation(body));
  activation.commitment =
      evidence::activation_commitment(derive(credential_secret_purpose, activation));
  // Only hashes are compared, so the time that this takes reveals nothing about the secret.
  if (evidence::activation_commitment(activation.answer) != activation.commitment)
    return refuse(errc::image_key_unbound, "");
  activation.seed = derive(credential_seed_purpose, activation);
  activation.challenger = "collector";
  activation.answered = std::max(now, activation.challenged);
  crypto::SecretSigner signer(setup_.key);
  return evidence::sign_tpm_activation(activation, signer);
}

net::HttpResponse ImageCollector::take_answer(const net::HttpRequest& request) {
  const auto answer = stocktake::parse_answer(bytes_of(request.body));
  if (!answer) return collector_message(400, errc::stocktake_form);
  const Result<stocktake::VerifiedBoot> boot =
      answer->statement.challenge == digest_
          ? stocktake::VerifiedBoot::verify(answer->statement, *setup_.challenge.image)
          : fail(errc::stocktake_other_challenge);
  const auto* const machine = boot ? setup_.machines->find(boot->endorsement_key()) : nullptr;
  const std::string key = boot ? to_hex(boot->endorsement_key()) : "unknown";
  const std::string sender = machine != nullptr ? machine->name : boot ? key : request.peer;
  std::set<Digest>& stored = stored_[machine];
  if (stored.size() >= (machine != nullptr ? answers_per_machine_max : other_answers_max)) {
    setup_.log(sender, {errc::image_too_many, ""});
    return collector_message(429, errc::image_too_many);
  }
  const std::string name = fmt::format("{:.16}-{:.32}.answer", key, to_hex(answer->digest));
  if (const auto written = setup_.store(name, bytes_of(request.body)); !written) {
    setup_.log(sender, written.error());
    return collector_message(507, errc::image_not_stored);
  }
  stored.insert(answer->digest);
  const Result<void> accepted = boot ? boot->check_accepted(*setup_.machines) : fail(boot.error());
  const Errc outcome = accepted ? errc::image_received : accepted.error().code;
  setup_.log(sender, {outcome, name});
  return collector_message(accepted ? 200 : rejected_answer_status, outcome);
}

}  // namespace daymark::inspection
