// The formats of docs/spec as shapes. Times and spans are seconds, unless their name says more.
import { toHex, utf8 } from '../base/bytes';
import {
  bytes,
  flag,
  hex,
  integer,
  item,
  list,
  must,
  numbered,
  optional,
  type Shape,
  text,
  tuple,
  unsigned,
} from '../base/shape';

const digest = hex(32);
const key = hex(32);
const id = hex(16);
const version = integer(1, 1);
/** Only charters have a version 3. The other documents of the third edition keep version 2. */
const edition = integer(1, 2);
const time = integer(0, 253402300799);
const span = integer(1, 3155760000);
const statement = bytes(1, 512);
const latitude = integer(-90e7, 90e7);
const longitude = integer(-180e7, 180e7);

function plainText(most: number): Shape<string> {
  return (value) => {
    const encoded = bytes(1, most)(utf8(text(value)));
    must(
      encoded.every((byte) => byte >= 0x20 && byte !== 0x7f),
      'the text contains a control character',
    );
    return text(value);
  };
}

/** An item that may be left out at the end of an array, but cannot be null. */
function trailing<T>(shape: Shape<T>): Shape<T | undefined> {
  return (value) => (value === undefined ? undefined : shape(value));
}

const joinedDigests: Shape<string[]> = (value) => {
  const joined = bytes(0, 8 * 32)(value);
  must(joined.length % 32 === 0, 'a list of hashes has the wrong length');
  return toHex(joined).match(/.{64}/g) ?? [];
};

const kind = numbered(
  ['enrol', 'license', 'policy', 'firmware', 'suspend', 'resume', 'transfer', 'amend', 'release'],
  1,
);
export type Kind = ReturnType<typeof kind>;

export const partKinds = [
  'charter',
  'order',
  'batch',
  'leaf',
  'receipt',
  'attestation',
  'ranging',
  'device report',
  'device chain',
] as const;

export const bundle = tuple({
  magic: text,
  entries: list(tuple({ kind: integer(1, partKinds.length), name: text, hash: digest }), 16384),
  contents: list(bytes(1, 65536)),
});

const role = numbered(['owner', 'maker', 'regulator', 'authority', 'auditor'], 1);
const name = plainText(32);

export const charter = tuple(
  {
    edition: integer(1, 3),
    fleet: id,
    name: plainText(64),
    revision: unsigned,
    parties: list(tuple({ name, role, key, spare: key, seal: key, reads: unsigned }), 16),
    quorums: list(tuple({ kind, policy: text }), 9),
    logPolicy: text,
    mirrorPolicy: text,
    beacons: list(tuple({ name, operator: name, key, latitude, longitude }), 8),
    faults: integer(0, 8),
    bounds: tuple({
      notice: span,
      grace: span,
      suspensionLongest: span,
      suspensionBudget: span,
      appeal: span,
      licenceLongest: span,
      renewal: span,
      timeAge: span,
      fenceAge: span,
      driftPpm: integer(0, 100000),
    }),
    silence: tuple({ action: integer(0, 2), lapsedLongest: span, sunset: time }),
    emergencyHours: integer(0, 876600),
    trial: trailing(flag),
    ends: trailing(joinedDigests),
  },
  2,
);

export const message = tuple({
  envelope: bytes(1, 4096),
  proof: text,
  salt: bytes(32, 32),
  content: bytes(0, 3072),
});

export const order = tuple({
  version,
  kind,
  fleet: id,
  charter: digest,
  seq: unsigned,
  prev: optional(digest),
  issued: time,
  expires: time,
  notBefore: time,
  until: time,
  count: unsigned,
  commitment: digest,
  batchRoot: optional(digest),
  box: bytes(72, 3144),
  sealedKeys: list(bytes(80, 80), 16),
});
export type Order = ReturnType<typeof order>;

const target = tuple({ chip: id, seq: unsigned, prev: digest });
export type Target = ReturnType<typeof target>;

export const scope = tuple(
  {
    targets: list(target, 32),
    reason: plainText(256),
    finding: optional(digest),
    appeal: optional(digest),
  },
  1,
);
const carriedKinds = [
  'policy',
  'fleet suspension',
  'GPU suspension',
  'fleet denial',
  'GPU denial',
] as const;
const carried = tuple({
  kind: numbered(carriedKinds),
  hash: digest,
  issued: time,
  from: time,
  until: time,
  detail: digest,
  appealDeadline: time,
  level: integer(0, 4),
});
export type Carried = ReturnType<typeof carried>;

export const enrol = tuple(
  {
    chip: key,
    owner: key,
    voucher: statement,
    consent: statement,
    nonce: digest,
    answer: statement,
    carried: trailing(list(carried, 8)),
  },
  1,
);
export const voucher = tuple({ chip: key, owner: key, model: text, serial: text });
export const consent = tuple({ chip: key, charter: digest, nonce: digest });
export const answer = tuple({ nonce: digest, charter: digest });
export const batch = tuple({ root: digest, leaves: integer(1) });
export const program = tuple({ name: plainText(48), digest });
export const policy = tuple({
  root: digest,
  programs: list(item, 24),
  level: integer(0, 4),
  reporting: unsigned,
});
export const firmware = tuple({
  image: bytes(32, 32),
  version: unsigned,
  commit: plainText(64),
  builds: list(statement, 2),
});
export const transfer = tuple({ target, fleet: id, charter: bytes(1), consent: statement });

export const leafFile = tuple({
  leaf: bytes(1, 2048),
  index: unsigned,
  size: unsigned,
  path: list(digest, 63),
});
export const leaf = tuple(
  {
    edition,
    kind: numbered(['licence', 'denial']),
    chip: id,
    id: unsigned,
    request: digest,
    fleetSeq: unsigned,
    fleetHead: digest,
    ownSeq: unsigned,
    ownHead: digest,
    notBefore: time,
    notAfter: time,
    allowance: unsigned,
    cluster: unsigned,
    link: unsigned,
    fence: item,
    programRoot: digest,
    level: integer(0, 4),
    jobClasses: unsigned,
    salt: id,
    denial: optional(tuple({ reason: plainText(256), finding: digest, appealUntil: time })),
    issueTimes: item,
  },
  1,
);

/** A place in a stream, or in the chain of what a chip took. */
export const link = tuple({ count: unsigned, hash: digest });
export type Link = ReturnType<typeof link>;

export const receipt = tuple(
  {
    edition,
    chip: id,
    order: digest,
    kind,
    outcome: integer(0, 2),
    standing: integer(0, 6),
    bindsMillis: unsigned,
    endsMillis: unsigned,
    fleet: link,
    own: link,
    clock: item,
    counter: unsigned,
    taken: optional(link),
    issueTimes: item,
  },
  2,
);

const profiles = [1, 2].map((n) => `tag:daymark.example,2026:governor-attestation-${n}`);

/** The claims that other parts of a bundle are held against. */
export function attestation(claims: unknown) {
  must(claims instanceof Map, 'claims are expected');
  return {
    ueid: hex(33)(claims.get(256)),
    edition: edition(profiles.indexOf(text(claims.get(265))) + 1),
    charter: tuple({ fleet: id, hash: digest })(claims.get(-70001)).hash,
    heads: tuple({ fleet: link, own: link })(claims.get(-70002)),
    licence: link(claims.get(-70003)).count,
    taken: optional(link)(claims.get(-70016)),
  };
}
export type Attestation = ReturnType<typeof attestation>;

export const ranging = tuple({
  leaf: bytes(1, 128),
  index: unsigned,
  path: bytes(0, 12 * 32),
  root: bytes(1, 160),
});
export const rangingLeaf = tuple({
  version,
  chip: key,
  chipNonce: digest,
  beaconNonce: digest,
  roundTripNanos: integer(1),
  exchanges: integer(1),
  quality: integer(0, 2),
});
export const rangingRoot = tuple({
  version,
  hash: digest,
  size: integer(1, 4096),
  latitude,
  longitude,
  timeMillis: unsigned,
  radiusMillis: unsigned,
});
