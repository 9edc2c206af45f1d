// Shares the fleet's usage among the screens, and reads it again while one of them shows it.
import { useEffect } from 'preact/hooks';
import { second } from '../base/time';
import { fetchHours, fetchUsage, type Series, type Usage } from '../model/usage';
import type { Watch } from '../model/watch';
import { type Outcome, useSnapshot } from './hooks';

interface Source<T> {
  name: string;
  load: () => Promise<T>;
  /** The seconds between two loads, which grow with their cost. */
  pause: number;
}

type Entry = Outcome<unknown> & { dueAt: number };

const latest = new WeakMap<Watch, Map<string, Entry>>();

const outcomeOf = <T>(watch: Watch, name: string) =>
  (latest.get(watch)?.get(name) ?? {}) as Outcome<T>;

export const usageOf = (watch: Watch) => outcomeOf<Usage>(watch, 'usage');

async function refresh(watch: Watch, { name, load, pause }: Source<unknown>) {
  const entries = latest.get(watch) ?? new Map<string, Entry>();
  latest.set(watch, entries);
  const { dueAt = 0, ...known } = entries.get(name) ?? {};
  if (!watch.fleet.isListed || Date.now() < dueAt) return;
  entries.set(name, { ...known, dueAt: Infinity });
  const outcome = await load().then(
    (value) => ({ value }),
    (error: unknown) => ({ ...known, error: error as Error }),
  );
  entries.set(name, { ...outcome, dueAt: Date.now() + Math.max(5, pause) * second });
  dispatchEvent(new Event('hashchange'));
}

/** After an error, the last value stays. */
function useSource<T>(source: Source<T>): Outcome<T> {
  const snapshot = useSnapshot();
  useEffect(() => void refresh(snapshot.watch, source), [snapshot, source.name]);
  return outcomeOf(snapshot.watch, source.name);
}

export function useUsage(): Outcome<Usage> {
  const { api, fleet } = useSnapshot().watch;
  return useSource({ name: 'usage', load: () => fetchUsage(api), pause: fleet.chips.size / 200 });
}

/** The arguments are those of fetchHours. */
export function useHours(days: number, chips?: string[]): Outcome<Series> {
  const { api, fleet } = useSnapshot().watch;
  return useSource({
    name: JSON.stringify([days, chips]),
    load: () => fetchHours(api, days, chips),
    pause: ((chips?.length ?? fleet.chips.size) * days) / 40,
  });
}
