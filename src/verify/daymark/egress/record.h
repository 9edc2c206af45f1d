// What left a machine, as its recorder (`daymark audit egress`) counted and signed it.
//
//   file   = ["daymark-egress-record-v1", bstr record]
//   record = COSE_Sign1 by the recorder's key, "daymark egress record v1"
//
// It is the host's own word: a level of L1 at most. What the recorder can't see, and when it saw
// nothing, stands in the record as numbers of errors, whose sentences are those of the table of
// errors. docs/spec/usage.md.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/crypto/ports.h"
#include "daymark/crypto/signer.h"

namespace daymark::egress {

/// Most of each in one record.
inline constexpr std::size_t flows_max = 65'536;
inline constexpr std::size_t periods_max = 4'096;
inline constexpr std::size_t interfaces_max = 1'024;
/// Largest file.
inline constexpr std::size_t record_size_max = 64UL << 20;

// Longest names, in bytes.
inline constexpr std::size_t process_size_max = 15;
inline constexpr std::size_t program_size_max = 64;
inline constexpr std::size_t unit_size_max = 256;

/// How bytes were counted.
enum class CountingMethod : std::uint8_t {
  programs = 1,  ///< in the kernel, packet by packet: bytes of IP packets with their headers
  tables = 2,    ///< by looking at the kernel's sockets: bytes of content that were received
};

/// A span in which the recorder worked.
struct Period {
  UnixMillis from;
  UnixMillis until;  ///< of the last look
  CountingMethod way = CountingMethod::programs;
  Errc ending{};  ///< errc::egress_over and those behind it
};

struct Sum {
  std::uint64_t bytes = 0;
  std::uint64_t packets = 0;

  Sum& operator+=(const Sum& more);
  friend bool operator==(const Sum&, const Sum&) = default;
};

/// An IPv4 address has the first four bytes.
struct Address {
  ByteArray<16> bytes{};
  bool is_v6 = false;

  friend auto operator<=>(const Address&, const Address&) = default;
};

/// "192.0.2.1", "2001:db8::1"
[[nodiscard]] std::string to_text(const Address& address);

/// Who sent, and where to.
struct FlowKey {
  std::string process;  ///< as it calls itself; empty where nobody is known
  std::string program;  ///< name of the file that it runs; empty where it was not seen
  std::string unit;     ///< its control group: "/system.slice/ssh.service"
  Address address;
  std::uint16_t port = 0;     ///< there; the own one where `served`; 0 where the protocol has none
  std::uint8_t protocol = 0;  ///< IANA's number
  bool served = false;        ///< the other side asked for the connection

  friend auto operator<=>(const FlowKey&, const FlowKey&) = default;
};

struct Flow {
  FlowKey key;
  Sum sum;
  UnixMillis first;  ///< when a look first and last found something new
  UnixMillis last;
};

/// What an interface sent, whoever it was for and whatever the recorder saw of it.
struct Interface {
  std::string name;  ///< "eth0"; "mlx5_0/1" for a port of InfiniBand
  std::uint64_t bytes = 0;
};

struct Record {
  std::string host;
  std::string group;            ///< the control group that was watched; empty for the whole machine
  Millis asked;                 ///< how long it was to be
  std::vector<Period> periods;  ///< at least one; ascending, without overlap
  std::vector<Flow> flows;      ///< the largest first
  Sum loopback;                 ///< stayed within a network namespace
  Sum unheld;                   ///< left, and had no place in a table
  Sum small;                    ///< flows that were dropped for larger ones, together
  std::vector<Interface> interfaces;
  std::vector<Errc> unseen;  ///< errc::egress_unseen_root and those behind it
};

/// A span within the time that was asked for, of which the record says nothing.
struct Gap {
  UnixMillis from;
  UnixMillis until;
  Errc reason{};
};

[[nodiscard]] std::vector<Gap> gaps_of(const Record& record);

/// What left: flows and all that had no place among them.
[[nodiscard]] Sum total_of(const Record& record);

/// A record whose signature holds.
struct SignedRecord {
  Record record;
  crypto::PublicKey key;  ///< whose it is the reader has to know
};

/// Errors: errc::egress_record with field and byte; errc::cose_signature; errc::cbor_*.
[[nodiscard]] Result<SignedRecord> verify_record(ByteView file);

/// Errors: those of the signer.
[[nodiscard]] Outcome<std::vector<Byte>> sign_record(const Record& record, crypto::Signer& signer);

/// Whether a file begins as a record.
[[nodiscard]] bool is_record_file(ByteView file);

}  // namespace daymark::egress
