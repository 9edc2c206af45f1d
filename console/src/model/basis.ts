// What a value rests on, and as of when (docs/reference/verdicts.md).
// Only the log's proofs and, in a stocktake, a GPU's own signature earn a check mark.
import type { Appeal, Enrolment, Head, Leaf, Order } from '../core/questions';

declare const fromLog: unique symbol;

/** `asOf` is 0 where no time belongs to it. */
export type Basis =
  | { by: 'verified'; asOf: number; [fromLog]: true }
  | { by: 'signed' | 'server' | 'file' | 'gpu' | 'host' | 'simulation'; asOf: number };

function provedIf(isProved: boolean, asOf: number): Basis {
  return (isProved ? { by: 'verified', asOf } : { by: 'signed', asOf }) as Basis;
}

/** For what the core has proved. An order that was handed out before it was logged is only signed. */
export function basisInLog({ logged }: Order | Appeal | Leaf | Enrolment): Basis {
  return provedIf(logged !== 0, logged);
}

export function basisOfHead({ cosigned, time }: Head): Basis {
  return provedIf(cosigned, time);
}
