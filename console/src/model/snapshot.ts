// What the screens show of a watch at one moment.
import { say } from '../words/language';
import { denialOf } from './denials';
import { lawfulness, type LogEntry } from './log';
import { concerns, type Outlook, outlookOf } from './outlook';
import { Suspensions } from './suspensions';
import type { Watch } from './watch';

export interface Snapshot {
  watch: Watch;
  now: number;
  suspensions: Suspensions;
  /** The most urgent first, and then by name. */
  outlooks: Outlook[];
  /** Why the page may not know all that there is, in sentences. */
  doubts: string[];
  /** Whether the whole log is verified under a charter that the user trusts, and no doubt is left. */
  isSure: boolean;
}

function doubtsOf({ troubles, log, book, hiddenChips, chipsAhead }: Watch): string[] {
  const unjudged = log.entries.filter((entry) => lawfulness(entry) === 'unjudged').length;
  const doubts = [
    ...[...troubles.values()].map(({ message }) => message),
    log.head?.cosigned === false && log.head.size > 0 && say('headUncosigned'),
    unjudged > 0 && say('entriesUnjudged', unjudged),
    book.unproven.size > 0 && say('ordersUnproven', book.unproven.size),
    chipsAhead > 0 && say('chipsAhead', chipsAhead),
    hiddenChips > 0 && say('chipsHidden', hiddenChips),
  ];
  return [...new Set(doubts.filter((doubt) => doubt !== false))];
}

const knownFirstBatches = new WeakMap<LogEntry[], Map<string, LogEntry>>();

/** The first batch of licences after each enrolment, by the enrolment's hash. */
function firstBatchesOf(entries: LogEntry[]): Map<string, LogEntry> {
  const known = knownFirstBatches.get(entries);
  if (known) return known;
  const batches = new Map<string, LogEntry>();
  let next: LogEntry | undefined;
  for (const entry of entries.filter(({ refused }) => !refused).reverse()) {
    if (entry.kind === 'license') next = entry;
    if (entry.kind === 'enrol' && next) batches.set(entry.order, next);
  }
  knownFirstBatches.set(entries, batches);
  return batches;
}

export function snapshotOf(watch: Watch): Snapshot {
  const { now, access, book, law, log, fleet } = watch;
  const suspensions = new Suspensions(
    { orders: [...book.proven.values()], appeals: book.appeals, charters: law.charters },
    now,
  );
  const firstBatches = firstBatchesOf(log.entries);
  const charter = law.charters.length > 0 ? law.inForce(now) : undefined;
  const all = fleet.sorted.map((chip) =>
    outlookOf(chip, now, {
      suspensions: suspensions.of(chip.id),
      denial: chip.denial && denialOf(chip, suspensions.ordersFor(chip.id), law.charters),
      charter,
      notice: chip.leaf ? law.inForce(chip.leaf.logged).notice : 0,
      firstBatch: firstBatches.get(chip.enrolment?.order ?? ''),
    }),
  );
  const outlooks = concerns.flatMap((concern) => all.filter((one) => one.concern === concern));
  const doubts = doubtsOf(watch);
  const isRead = log.head !== undefined && (!access.credential || book.seen === log.head.size);
  const isSure =
    access.trust !== '' && isRead && watch.isCompared && !log.split && doubts.length === 0;
  return { watch, now, suspensions, outlooks, doubts, isSure };
}
