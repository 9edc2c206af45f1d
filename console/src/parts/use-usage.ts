// Shares the fleet's usage among the screens, and reads it again while one of them shows it.
import { useEffect } from 'preact/hooks';
import { second } from '../base/time';
import { fetchUsage, type Usage } from '../model/usage';
import type { Watch } from '../model/watch';
import { type Outcome, useSnapshot } from './hooks';

const latest = new WeakMap<Watch, Outcome<Usage> & { dueAt: number }>();

export function usageOf(watch: Watch): Outcome<Usage> {
  return latest.get(watch) ?? {};
}

async function refresh(watch: Watch) {
  const { dueAt = 0, ...known } = latest.get(watch) ?? {};
  if (!watch.fleet.isListed || Date.now() < dueAt) return;
  latest.set(watch, { ...known, dueAt: Infinity });
  const outcome = await fetchUsage(watch.api).then(
    (value) => ({ value }),
    (error: unknown) => ({ ...known, error: error as Error }),
  );
  const pause = Math.max(5, watch.fleet.chips.size / 200) * second;
  latest.set(watch, { ...outcome, dueAt: Date.now() + pause });
  dispatchEvent(new Event('hashchange'));
}

/** After an error, the last value stays. */
export function useUsage(): Outcome<Usage> {
  const snapshot = useSnapshot();
  useEffect(() => void refresh(snapshot.watch), [snapshot]);
  return usageOf(snapshot.watch);
}
