#include "daymark/redteam/threats/threat_list.h"

#include <array>

namespace daymark::threats {

namespace {

constexpr std::string_view needs_tpm = "needs a TPM, which simulated GPUs do not have";
constexpr std::string_view needs_sockets =
    "needs real network connections, which the simulation does not have";
constexpr std::string_view needs_reports = "needs files signed by real devices, TPMs and makers";

constexpr std::array threat_rows = {
    Threat{"authority", "a hostile authority", "", ""},
    Threat{"log", "a hostile log", "", ""},
    Threat{"witness", "a hostile witness", "", ""},
    Threat{"mirror", "a hostile mirror", "", ""},
    Threat{"signer", "a hostile signer", "", ""},
    Threat{"beacon", "a hostile beacon operator", "", ""},
    Threat{"host", "a hostile host", "", ""},
    Threat{"governor", "root edits the governor's state", "", ""},
    Threat{"governor-tpm", "root edits the state of a governor with a TPM", needs_tpm,
           "tests/program/tpm_port.sh"},
    Threat{"tpm", "a software TPM", needs_tpm, "evidence_test"},
    Threat{"firmware", "root on the machine that runs the firmware",
           "needs QEMU, which runs the whole firmware", "firmware_test"},
    Threat{"gates", "bypassing the gates",
           "depends on the machine's kernel: programs that skip the gates, and other cgroups",
           "daymark simulate attacks gates"},
    Threat{"order-unlogged", "an order that was never logged", "", ""},
    Threat{"order-without-mirror", "an order that no mirror stores", "", ""},
    Threat{"order-expired", "an order logged after its expiry", "", ""},
    Threat{"signer-key", "a signer's key read from disk",
           "concerns keys in an HSM, which simulated parties do not have", "token_test"},
    Threat{"denial-without-reason", "a licence denied without a reason", "", ""},
    Threat{"proposal-swapped", "a proposal swapped before it is signed",
           "simulated parties do not use the inbox", "authority_test"},
    Threat{"quorum-coerced", "a coerced minority of a quorum", "", ""},
    Threat{"order-replayed", "a replayed order", "", ""},
    Threat{"order-in-the-way", "orders that block other orders", "", ""},
    Threat{"licence-replayed", "a replayed licence, or another GPU's licence", "", ""},
    Threat{"request-replayed", "a replayed renewal request", "", ""},
    Threat{"licence-without-work", "a licence that permits no work", "", ""},
    Threat{"owner-key", "a stolen owner's key", "", ""},
    Threat{"confirmation-withheld", "a confirmation withheld from the GPU",
           "simulated parties neither appeal nor confirm", "governor_test"},
    Threat{"leaf-omitted", "a GPU left out of a batch", "", ""},
    Threat{"split-view", "a second history of the log", "", ""},
    Threat{"entry-withheld", "an entry withheld from mirrors", "", ""},
    Threat{"state-rolled-back", "a rolled-back governor state", "", ""},
    Threat{"beacon-lies", "lying beacons", "", ""},
    Threat{"receipt-moved", "a receipt presented under a different root", "", ""},
    Threat{"relay", "a relay near a beacon", "", ""},
    Threat{"probe-deceived", "a cached or replayed answer to a public probe", needs_sockets,
           "locate_probes_test"},
    Threat{"chip-carried-off", "a GPU moved outside its geofence", "", ""},
    Threat{"stocktake-cheated", "GPUs that are not what they claim to be", "", ""},
    Threat{"session-misdirected", "a wrong address for a session", needs_sockets, "agent_test"},
    Threat{"key-cloned", "a cloned key", "", ""},
    Threat{"clock-frozen", "a wrong or frozen clock", "", ""},
    Threat{"token-seen", "a leaked join token",
           "concerns joining an installation, and simulated GPUs are enrolled from the start",
           "tests/program/join.sh"},
    Threat{"server-posed", "a server that impersonates the fleet's server", needs_sockets,
           "tests/program/join.sh"},
    Threat{"helper-address", "a wrong address for a witness or beacon", needs_sockets,
           "authority_test"},
    Threat{"caller-strange", "requests from unauthorised callers", needs_sockets, "authority_test"},
    Threat{"key-login-replayed", "a replayed key login or decline",
           "simulated parties do not log in with their keys", "authority_test"},
    Threat{"channel-read", "eavesdropping on traffic to the authority", needs_sockets, "net_test"},
    Threat{"caller-floods", "flooding by a caller", needs_sockets, "authority_test"},
    Threat{"tpm-quote-foreign", "another TPM's quote or counter", needs_tpm, "evidence_test"},
    Threat{"evidence-swapped", "swapped evidence attached to an attestation", needs_reports,
           "evidence_test"},
    Threat{"host-quote-foreign", "another host's quote", needs_tpm, "evidence_test"},
    Threat{"tpm-shown", "another machine's TPM at enrolment", needs_tpm, "tpm_test"},
    Threat{"reference-wrapped", "reference values wrapped around others", needs_reports,
           "evidence_test"},
    Threat{"revocation-old", "an outdated or unrelated revocation response", needs_reports,
           "evidence_test"},
    Threat{"reference-foreign", "reference values for other firmware", needs_reports,
           "evidence_test"},
    Threat{"level-claimed", "a falsely claimed level", needs_reports, "evidence_test"},
    Threat{"bytes-malformed", "malformed input",
           "is covered by fuzzers, which try more inputs than a simulation could", "fuzz/"},
    Threat{"power-cut", "power cuts", "", ""}};

}  // namespace

std::span<const Threat> threat_list() {
  return threat_rows;
}

}  // namespace daymark::threats
