// How screens reach the snapshot, and wait for work.
import { createContext } from 'preact';
import { useContext, useEffect, useRef, useState } from 'preact/hooks';
import { must } from '../base/shape';
import type { Session } from '../model/session';
import type { Snapshot } from '../model/snapshot';

export const SnapshotContext = createContext<Snapshot | undefined>(undefined);

export function useSnapshot(): Snapshot {
  const snapshot = useContext(SnapshotContext);
  must(snapshot, 'a screen was rendered outside the page');
  return snapshot;
}

export const SessionContext = createContext<Session | undefined>(undefined);

export function useSession(): Session {
  useSnapshot(); // The session changes in place, and each change makes a new snapshot.
  const session = useContext(SessionContext);
  must(session, 'a screen was rendered outside the page');
  return session;
}

export interface Outcome<T> {
  value?: T;
  error?: Error;
  busy?: boolean;
}

const kept = new WeakMap<object, unknown>();
const newestSetters = new WeakMap<object, (value: never) => void>();

/**
 * State that is still there when the user returns to the screen, even if it was set after they
 * left. It lives as long as `key`.
 */
export function useKept<T>(key: object, initial: T) {
  const [value, show] = useState((kept.get(key) as T | undefined) ?? initial);
  kept.set(key, value);
  newestSetters.set(key, show);
  const setValue: typeof show = (change) => {
    const before = kept.get(key) as T;
    const next = typeof change === 'function' ? (change as (before: T) => T)(before) : change;
    kept.set(key, next);
    (newestSetters.get(key) as typeof show)(next);
  };
  return [value, setValue] as const;
}

/** Work that the user starts. Of two that overlap the later one counts. `key` is as for useKept. */
export function useTask<T>(key = {}) {
  const [outcome, setOutcome] = useState((kept.get(key) ?? {}) as Outcome<T>);
  kept.set(key, outcome.busy ? {} : outcome);
  const latest = useRef(0);

  /** `meanwhile` is shown until the work is done. */
  function run(work: () => Promise<T | undefined> | T | undefined, meanwhile?: T) {
    const turn = ++latest.current;
    const settle = (next: Outcome<T>) => {
      if (turn === latest.current) setOutcome(next);
    };
    settle({ busy: meanwhile === undefined, value: meanwhile });
    Promise.resolve()
      .then(work)
      .then(
        (value) => settle({ value }),
        (error: unknown) => settle({ error: error as Error }),
      );
  }

  return { ...outcome, run, clear: () => run(() => undefined) };
}

/** Work about one subject, done again when `inputs` change; its last value stays meanwhile. */
export function useLoaded<T>(work: () => Promise<T> | undefined, inputs: unknown[]): Outcome<T> {
  const task = useTask<T>();
  useEffect(() => task.run(work, task.value), inputs);
  return task;
}
