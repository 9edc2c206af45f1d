// The parts of a charter that decide when restrictions start and end.
import type { Bytes } from '../base/bytes';
import { parse } from '../base/shape';
import { second } from '../base/time';
import * as grammar from '../second/grammar';

/** Times and spans are milliseconds. */
export interface CharterRules {
  hash: string;
  /** When the charter takes effect, or 0 for the fleet's first. */
  binds: number;
  edition: number;
  /** The hashes of the suspensions, policies and findings that end when it takes effect. */
  ends: string[];
  notice: number;
  suspensionLongest: number;
  lapsedLongest: number;
  /** Whether `on_silence` is `observe`. */
  waivesStops: boolean;
}

/** `encoded` is a charter that the core has accepted. */
export function rulesOf(encoded: Bytes, hash: string, binds: number): CharterRules {
  const { edition, ends = [], bounds, silence } = parse(grammar.charter, encoded);
  return {
    hash,
    binds,
    edition,
    ends,
    notice: bounds.notice * second,
    suspensionLongest: bounds.suspensionLongest * second,
    lapsedLongest: silence.lapsedLongest * second,
    waivesStops: silence.action === 0,
  };
}
