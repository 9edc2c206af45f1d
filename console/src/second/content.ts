// The rules for the content of each kind of order.
import { type Bytes, equal } from '../base/bytes';
import { encode } from '../base/cbor';
import { must, parse } from '../base/shape';
import { type Charter, keysOf, partyOf, readNextCharter } from './charter';
import { openSign1 } from './cose';
import { chipId } from './crypto';
import * as grammar from './grammar';
import { leafHash, rootOf, trees } from './merkle';

interface Case {
  order: grammar.Order;
  charter: Charter;
  content: Bytes;
  /** The names of the parties that signed. */
  signers: string[];
  /** When it binds, if it restricts. */
  noticeEnd: number;
}

/** What a content names. */
export interface Named {
  /** As the public part of the order has to state it. */
  count: number;
  targets?: grammar.Target[];
  enrolledKey?: string;
  nextCharter?: Charter;
}

const day = 86400;

function ascend(values: string[]): boolean {
  return values.every((value, i) => (values[i - 1] ?? '') < value);
}

function checkConsent(message: Bytes, charter: Charter, chip: string, nonce: string) {
  const { payload } = openSign1(message, 'daymark consent v1', keysOf(charter.owner));
  const given = parse(grammar.consent, payload);
  const fits =
    chipId(given.chip) === chip && given.charter === charter.hash && given.nonce === nonce;
  must(fits, "the owner's consent does not match");
}

/** PROTOCOL §14.4: the restrictions that a GPU brings along from an earlier chip ID. */
function checkCarried({ order, charter, signers }: Case, carried: grammar.Carried[]) {
  must(charter.edition >= 3, 'only an enrolment of the third edition can carry restrictions');
  must(carried.length > 0, 'the list of carried restrictions is empty');
  must(signers.includes(charter.owner.name), 'the owner must sign for carried restrictions');
  const longest = {
    policy: 365 * day,
    'fleet suspension': charter.bounds.suspensionLongest,
    'GPU suspension': charter.bounds.suspensionLongest,
    'fleet denial': charter.silence.lapsedLongest,
    'GPU denial': charter.silence.lapsedLongest,
  };
  for (const { kind, issued, from, until } of carried) {
    must(
      issued <= order.issued + day && from <= order.issued + 365 * day,
      'a carried restriction is dated too far in the future',
    );
    must(
      until <= Math.max(from, order.issued) + longest[kind],
      'a carried restriction lasts too long',
    );
  }
}

function enrol(what: Case): Named {
  const { charter, content } = what;
  const { chip, owner, voucher, consent, nonce, answer, carried } = parse(grammar.enrol, content);
  if (carried) checkCarried(what, carried);
  const maker = charter.parties.findLast(({ role }) => role === 'maker');
  must(maker, 'the charter names no maker');
  const vouched = parse(
    grammar.voucher,
    openSign1(voucher, 'daymark voucher v1', [maker.key]).payload,
  );
  must(
    vouched.chip === chip && vouched.owner === owner,
    'the voucher is for a different GPU or owner',
  );
  must(keysOf(charter.owner).includes(owner), 'the GPU has a different owner');
  checkConsent(consent, charter, chipId(chip), nonce);
  const said = parse(grammar.answer, openSign1(answer, 'daymark enrol answer v1', [chip]).payload);
  must(
    said.nonce === nonce && said.charter === charter.hash,
    "the GPU's response does not match this enrolment",
  );
  return { count: 1, enrolledKey: chip };
}

function license({ order, content }: Case): Named {
  const { root, leaves } = parse(grammar.batch, content);
  must(root === order.batchRoot, 'the batch does not match the order');
  return { count: leaves };
}

function policy({ content }: Case): Named {
  const { root, programs } = parse(grammar.policy, content);
  must(
    ascend(programs.map((one) => grammar.program(one).digest)),
    'the programs are not in ascending order',
  );
  const leaves = programs.map((one) => leafHash(trees.programs, encode(one)));
  must(
    rootOf(trees.programs, leaves) === root,
    'the list of programs does not match its root hash',
  );
  return { count: 0 };
}

function firmware({ charter, content }: Case): Named {
  const { image, version, commit, builds } = parse(grammar.firmware, content);
  const builders = builds.map((build) => {
    const { payload, key } = openSign1(build, 'daymark build v1', charter.keys);
    must(
      equal(payload, encode([image, version, commit])),
      'the build statement is for a different image',
    );
    return partyOf(charter, key);
  });
  must(new Set(builders).size === 2, 'two different parties must build the image');
  return { count: 0 };
}

function scope({ order, content }: Case): Named {
  const { targets, appeal } = parse(grammar.scope, content);
  must(ascend(targets.map(({ chip }) => chip)), 'the targets are not in ascending order');
  must((targets.length === 0) === (order.prev !== undefined), 'the order has the wrong scope');
  const confirms = order.kind === 'suspend' && order.until === 0;
  must(confirms === (appeal !== undefined), 'only a confirmation names an appeal');
  return { count: targets.length && 10 ** Math.ceil(Math.log10(targets.length)), targets };
}

function transfer({ charter, content, noticeEnd }: Case): Named {
  const { target, fleet, consent, charter: encoded } = parse(grammar.transfer, content);
  const next = readNextCharter(encoded, noticeEnd);
  must(
    next.fleet === fleet && fleet !== charter.fleet,
    'a transfer must name a different fleet, the one in its new charter',
  );
  checkConsent(consent, next, target.chip, target.prev);
  return { count: 1, targets: [target], nextCharter: next };
}

function amend({ charter, content, noticeEnd }: Case): Named {
  const next = readNextCharter(content, noticeEnd);
  const follows = next.revision === charter.revision + 1 && next.edition >= charter.edition;
  must(next.fleet === charter.fleet && follows, 'the new charter does not follow the current one');
  return { count: 0, nextCharter: next };
}

const rules = {
  enrol,
  license,
  policy,
  firmware,
  suspend: scope,
  resume: scope,
  transfer,
  amend,
  release: scope,
};

export function checkContent(what: Case): Named {
  const named = rules[what.order.kind](what);
  must(named.count === what.order.count, 'the public count does not match the content');
  return named;
}
