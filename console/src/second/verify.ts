// The second verifier of bundles. It shares no code and no library with the core, and judges every
// part but a device's report and certificates.
import { type Bytes, toHex } from '../base/bytes';
import { must, parse } from '../base/shape';
import { type Charter, readCharter } from './charter';
import { openSign1 } from './cose';
import { chipId } from './crypto';
import * as grammar from './grammar';
import { History } from './history';
import { leafHash, rootByPath, trees } from './merkle';
import { proveOrder } from './order';
import { type Part, type PartKind, readParts } from './parts';

export type SecondVerdict =
  | { verdict: 'verified' | 'consistent'; charter: string; hasDevice: boolean }
  | { verdict: 'refused'; part: string; why: string };

class Verification {
  /** The part that is being judged. */
  current = 'list of parts';
  private parts: Part[] = [];
  private readonly charters = new Map<string, Charter>();
  private readonly history = new History();

  run(bundle: Bytes, trust?: string): SecondVerdict {
    this.parts = readParts(bundle, (name) => (this.current = name));
    const first = readCharter(this.only('charter'));
    this.charters.set(first.hash, first);
    this.replayOrders();
    this.checkLeaf(this.checkAttestation().licence);
    this.checkReceipts();
    this.checkRangings();
    const hasDevice = this.has('device report');
    this.current = hasDevice ? 'device chain' : 'device report';
    must(hasDevice === this.has('device chain'), 'the part is missing');
    this.current = 'charter';
    must(trust === undefined || trust === first.hash, 'this is not the charter that you trust');
    return { verdict: trust ? 'verified' : 'consistent', charter: first.hash, hasDevice };
  }

  private *each(kind: PartKind): Generator<Bytes, undefined> {
    for (const part of this.parts.filter((one) => one.kind === kind)) {
      this.current = part.name;
      yield part.content;
    }
  }

  private has(kind: PartKind): boolean {
    return this.parts.some((part) => part.kind === kind);
  }

  private only(kind: PartKind): Bytes {
    this.current = kind;
    const [content] = this.each(kind);
    must(content, 'the part is missing');
    return content;
  }

  private byChip(message: Bytes, purpose: string): Bytes {
    return openSign1(message, purpose, [this.history.chipKey]).payload;
  }

  private replayOrders() {
    for (const part of this.each('order')) {
      const proven = proveOrder(part, this.charters);
      this.history.take(proven);
      if (proven.nextCharter) this.charters.set(proven.nextCharter.hash, proven.nextCharter);
    }
  }

  private checkAttestation(): grammar.Attestation {
    const payload = this.byChip(this.only('attestation'), 'daymark attestation v1');
    const claims = parse(grammar.attestation, payload);
    must(claims.ueid === `01${this.history.chipKey}`, 'it belongs to a different GPU');
    this.history.checkAttested(claims, this.charters.get(claims.charter));
    return claims;
  }

  private checkLeaf(attested: number) {
    if (attested === 0 && !this.has('batch') && !this.has('leaf')) return;
    const { order } = proveOrder(this.only('batch'), this.charters);
    const file = parse(grammar.leafFile, this.only('leaf'));
    const root = rootByPath(trees.batch, leafHash(trees.batch, file.leaf), file);
    must(root === order.batchRoot && file.size === order.count, 'it is not in the batch');
    const leaf = parse(grammar.leaf, file.leaf);
    must(
      leaf.kind === 'denial' ? leaf.denial : !leaf.denial && leaf.notBefore < leaf.notAfter,
      'it is neither a licence nor a denial',
    );
    must(leaf.chip === chipId(this.history.chipKey), 'it belongs to a different GPU');
    must(leaf.id === attested, 'it is not the leaf that the GPU attests');
  }

  private checkReceipts() {
    let before = -1;
    for (const part of this.each('receipt')) {
      const receipt = parse(grammar.receipt, this.byChip(part, 'daymark order receipt v1'));
      must(receipt.chip === chipId(this.history.chipKey), 'it belongs to a different GPU');
      must(
        receipt.edition === 1 || this.history.passedThrough(receipt.taken),
        'it belongs to a different order history',
      );
      const place = this.history.orders.indexOf(receipt.order);
      must(place > before, 'it matches no order in the bundle, or is out of sequence');
      before = place;
    }
  }

  private checkRangings() {
    const beacons = [...this.charters.values()].flatMap((charter) => charter.beacons);
    let before = '';
    for (const part of this.each('ranging')) {
      const { leaf, index, path, root } = parse(grammar.ranging, part);
      const signed = openSign1(
        root,
        'daymark receipt root v1',
        beacons.map(({ key }) => key),
      );
      const { hash, size, latitude, longitude, timeMillis } = parse(
        grammar.rangingRoot,
        signed.payload,
      );
      const beacon = beacons.find(({ key }) => key === signed.key);
      must(
        beacon?.latitude === latitude && beacon.longitude === longitude,
        "the beacon's location does not match the charter",
      );
      const inclusion = { index, size, path: toHex(path).match(/.{1,64}/g) ?? [] };
      must(
        rootByPath(trees.rangings, leafHash(trees.rangings, leaf), inclusion) === hash,
        'it is not in the batch',
      );
      must(
        parse(grammar.rangingLeaf, leaf).chip === this.history.chipKey,
        'it belongs to a different GPU',
      );
      const place = String(timeMillis).padStart(20, '0') + toHex(leaf);
      must(place > before, 'it is duplicated or out of sequence');
      before = place;
    }
  }
}

/** `trust` is a charter's fingerprint. Never throws: what can't be read is refused. */
export function verifyBundle(bundle: Bytes, trust?: string): SecondVerdict {
  const verification = new Verification();
  try {
    return verification.run(bundle, trust);
  } catch (error) {
    return { verdict: 'refused', part: verification.current, why: (error as Error).message };
  }
}
