// A signed record of a machine's outbound traffic, as written by `daymark audit egress`.
//
//   file   = ["daymark-egress-record-v1", bstr record]
//   record = COSE_Sign1 by the recorder's key, "daymark egress record v1"
//
// The record is self-reported by the host, so its assurance level is L1 at most. It lists the
// recorder's blind spots and the reasons for any gaps as error numbers, whose texts are in the
// error table. The format is specified in docs/spec/usage.md.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/crypto/ports.h"
#include "daymark/crypto/signer.h"

namespace daymark::egress {

/// The maximum numbers of flows, periods and interfaces in a record.
inline constexpr std::size_t flows_max = 65'536;
inline constexpr std::size_t periods_max = 4'096;
inline constexpr std::size_t interfaces_max = 1'024;
/// The maximum size of a record file.
inline constexpr std::size_t record_size_max = 64UL << 20;

// The maximum lengths of names, in bytes.
inline constexpr std::size_t process_size_max = 15;
inline constexpr std::size_t program_size_max = 64;
inline constexpr std::size_t unit_size_max = 256;

/// How the traffic was counted.
enum class CountingMethod : std::uint8_t {
  programs = 1,  ///< eBPF programs counted every IP packet, including its headers.
  tables = 2,    ///< TCP sockets were polled for the payload bytes that the peer acknowledged.
};

/// An interval during which the recorder was running.
struct Period {
  UnixMillis from;
  UnixMillis until;  ///< The time of the last sample.
  CountingMethod way = CountingMethod::programs;
  Errc ending{};  ///< Why it ended: errc::egress_over or one of the codes that follow it.
};

struct Sum {
  std::uint64_t bytes = 0;
  std::uint64_t packets = 0;

  Sum& operator+=(const Sum& more);
  friend bool operator==(const Sum&, const Sum&) = default;
};

/// An IP address. IPv4 uses the first four bytes.
struct Address {
  ByteArray<16> bytes{};
  bool is_v6 = false;

  friend auto operator<=>(const Address&, const Address&) = default;
};

/// Formats an address as "192.0.2.1" or "2001:db8::1".
[[nodiscard]] std::string to_text(const Address& address);

/// The sender and destination of a flow.
struct FlowKey {
  std::string process;  ///< The process name; empty if unknown.
  std::string program;  ///< The file name of its executable; empty if not recorded.
  std::string unit;     ///< Its cgroup, such as "/system.slice/ssh.service".
  Address address;
  std::uint16_t port = 0;     ///< The remote port, or the local one if `served`; 0 if none.
  std::uint8_t protocol = 0;  ///< The IANA protocol number.
  bool served = false;        ///< True if the peer opened the connection.

  friend auto operator<=>(const FlowKey&, const FlowKey&) = default;
};

struct Flow {
  FlowKey key;
  Sum sum;
  /// `first` and `last` are the times of the first and last samples with traffic.
  UnixMillis first;
  UnixMillis last;
};

/// The total that a network interface sent according to its own counter, independent of the flows.
struct Interface {
  std::string name;  ///< Such as "eth0", or "mlx5_0/1" for an InfiniBand port.
  std::uint64_t bytes = 0;
};

struct Record {
  std::string host;
  std::string group;            ///< The recorded cgroup; empty for the whole machine.
  Millis asked;                 ///< The requested duration.
  std::vector<Period> periods;  ///< At least one, in ascending order and without overlap.
  std::vector<Flow> flows;      ///< Sorted by size, largest first.
  Sum loopback;                 ///< Traffic that stayed within a network namespace.
  Sum unheld;                   ///< Outbound traffic that did not fit in the kernel's table.
  Sum small;                    ///< The total of the flows dropped to make room for larger ones.
  std::vector<Interface> interfaces;
  std::vector<Errc> unseen;  ///< Blind spots: errc::egress_unseen_root and the codes after it.
};

/// An interval within the requested duration that the record does not cover.
struct Gap {
  UnixMillis from;
  UnixMillis until;
  Errc reason{};
};

[[nodiscard]] std::vector<Gap> gaps_of(const Record& record);

/// Returns all outbound traffic, including what is not listed as a flow.
[[nodiscard]] Sum total_of(const Record& record);

/// A record with a valid signature.
struct SignedRecord {
  Record record;
  crypto::PublicKey key;  ///< The caller must check that this key belongs to the expected signer.
};

/// Parses a record file and verifies its signature. Errors: errc::egress_record with the field and
/// offset, errc::cose_signature, errc::cbor_*.
[[nodiscard]] Result<SignedRecord> verify_record(ByteView file);

/// Errors: those of the signer.
[[nodiscard]] Outcome<std::vector<Byte>> sign_record(const Record& record, crypto::Signer& signer);

/// Returns true if the file starts like an egress record.
[[nodiscard]] bool is_record_file(ByteView file);

}  // namespace daymark::egress
