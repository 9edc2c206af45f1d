// Whether an order is public and lawful (docs/spec/orders.md).
import type { Bytes } from '../base/bytes';
import { must, parse } from '../base/shape';
import { type Charter, partyOf } from './charter';
import { checkContent, type Named } from './content';
import { parseSign, signingKeys } from './cose';
import { taggedHash } from './crypto';
import * as grammar from './grammar';
import type { Kind, Order } from './grammar';
import { proveLogged } from './proof';

export interface ProvenOrder extends Named {
  order: Order;
  hash: string;
  charter: Charter;
}

const purpose = 'daymark order v1';
const day = 86400;
const restrictions: Kind[] = ['policy', 'firmware', 'suspend', 'transfer', 'amend'];
const alwaysFleet: Kind[] = ['policy', 'firmware', 'amend'];
const neverFleet: Kind[] = ['enrol', 'license', 'transfer', 'release'];

function bindsUnlogged({ kind }: Order, { edition }: Charter): boolean {
  return kind === 'resume' || (kind === 'release' && edition === 1);
}

function checkQuorum({ kind }: Order, charter: Charter, signers: string[]) {
  must(
    signers.length > 0 && new Set(signers).size === signers.length,
    'a party signed twice, or no party signed',
  );
  const quorum = charter.quorums.get(kind);
  must(quorum, 'the charter has no quorum for this type of order');
  must(quorum.isMetBy(signers), 'the quorum is not met');
  const alone = signers.some((signer) => quorum.isMetBy([signer]));
  must(!alone || !restrictions.includes(kind), 'a single party cannot impose a restriction');
  const final = kind === 'release' && charter.edition >= 2;
  if (final || kind === 'amend' || kind === 'transfer') {
    must(
      signers.includes(charter.owner.name) && signers.length > 1,
      'the owner and one other party must sign',
    );
  }
}

function checkIssue(order: Order, charter: Charter, logged: number) {
  const first = charter.edition === 1;
  const ahead = first ? 365 * day : charter.bounds.notice + 30 * day;
  must(
    order.issued <= logged + day && order.notBefore <= order.issued + ahead,
    'the order is dated too far in the future',
  );
  if (order.kind === 'resume') return;
  const life = order.expires - order.issued;
  must(life > 0 && life <= (first ? 365 : 14) * day, 'the expiry time is out of range');
  must(
    logged < order.expires || bindsUnlogged(order, charter),
    'the order was logged after it expired',
  );
}

function checkEnd({ kind, until, notBefore }: Order, charter: Charter, binds: number) {
  if (kind === 'suspend' && until === 0) {
    must(notBefore === 0, 'a confirmation cannot have a start time');
  } else if (kind === 'suspend' || (kind === 'policy' && charter.edition >= 2)) {
    const longest = kind === 'suspend' ? charter.bounds.suspensionLongest : 365 * day;
    must(until > binds && until - binds <= longest, 'the end time is out of range');
  } else {
    // Under the third edition, any other value makes a resume a restoration.
    const mayRestore = kind === 'resume' && charter.edition >= 3;
    must(until === 0 || mayRestore, 'this type of order cannot have an end time');
  }
}

export function readOrder(part: Bytes) {
  const message = parse(grammar.message, part);
  const signed = parseSign(message.envelope);
  return { ...message, signed, order: parse(grammar.order, signed.payload) };
}

function loggedTime({ order, envelope, proof }: ReturnType<typeof readOrder>, charter: Charter) {
  if (!proof && bindsUnlogged(order, charter)) return order.issued;
  const { logged, mirrored } = proveLogged(envelope, proof, charter);
  must(mirrored || order.kind === 'license', 'no mirror has cosigned the entry');
  return logged;
}

export function proveOrder(part: Bytes, charters: Map<string, Charter>): ProvenOrder {
  const read = readOrder(part);
  const { order, signed, salt, content } = read;
  const charter = charters.get(order.charter);
  must(charter?.fleet === order.fleet, 'the order was issued under a different charter');
  must(
    taggedHash('daymark content v1', salt, content) === order.commitment,
    "the content does not match the order's commitment",
  );
  must(
    (order.kind === 'license') === (order.batchRoot !== undefined),
    'only licences have batches',
  );
  must(
    !(order.prev ? neverFleet : alwaysFleet).includes(order.kind),
    'the order has the wrong scope',
  );
  const keys = signingKeys(signed, purpose, charter.keys);
  const signers = keys.map((key) => partyOf(charter, key));
  checkQuorum(order, charter, signers);
  const logged = loggedTime(read, charter);
  const noticeEnd = Math.max(
    order.notBefore,
    Math.max(logged, order.issued) + charter.bounds.notice,
  );
  checkIssue(order, charter, logged);
  checkEnd(order, charter, noticeEnd);
  const named = checkContent({ order, charter, content, signers, noticeEnd });
  return { ...named, order, charter, hash: taggedHash(purpose, signed.payload) };
}
