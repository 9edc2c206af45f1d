import assert from 'node:assert/strict';
import { test } from 'node:test';
import { day, hour, minute } from '../base/time';
import type { Order, Standing } from '../core/questions';
import { countGates, periodSince, reportedUse, suspendedBy } from './enforcement';
import type { Chip, GateState } from './fleet';
import { outlookOf } from './outlook';

const now = 100 * day;
const order = { hash: 'a', binds: now - day } as Order;

function gpu({
  gate = undefined as GateState | undefined,
  time = now,
  standing = 'licensed' as Standing,
  orders = [order],
}) {
  const statement = { standing, time, licence: 0, rangings: [] };
  const chip = { enrolment: {}, statement, gate, faults: {} } as unknown as Chip;
  const suspensions = orders.map((one) => ({ order: one, ends: Infinity }));
  return outlookOf(chip, now, { suspensions, notice: 0 });
}

/** Each hour has its start, and the milliseconds that were busy and that were measured. */
function useSince(from: number, ...hours: [start: number, busy: number, known: number][]) {
  const intervals = hours.map(([start, busy_ms, known_ms]) => ({
    start,
    busy_ms,
    known_ms,
    gpu_ms: hour,
    joules: 0,
  }));
  return reportedUse({ intervals, step: hour, until: now }, { from, now, gpuCount: 2 });
}

test('an order makes a GPU suspended whatever it reports, unless it is released', () => {
  const gpus = [
    gpu({}),
    gpu({ standing: 'lapsed' }),
    gpu({ orders: [{ ...order, hash: 'b', binds: now + 1 }] }),
    gpu({ standing: 'released' }),
  ];
  assert.deepEqual(
    gpus.map(({ concern }) => concern),
    ['suspended', 'suspended', 'suspending', 'working'],
  );
  assert.deepEqual(suspendedBy(order, gpus), gpus.slice(0, 2));
});

test('a gate is unknown if its host has not reported it or is out of contact', () => {
  const gpus = [
    gpu({ gate: 'closed' }),
    gpu({ gate: 'closed', time: now - 7 * hour }),
    gpu({}),
    gpu({ gate: 'none' }),
  ];
  assert.deepEqual(countGates(gpus, now), [
    ['none', 1],
    ['unknown', 2],
    ['closed', 1],
  ]);
});

test('use counts from the first whole hour, as far back as the authority answers', () => {
  assert.deepEqual(periodSince(now - 90 * minute, now), { from: now - hour, days: 3 });
  assert.deepEqual(periodSince(now - hour, now), { from: now - hour, days: 3 });
  assert.deepEqual(periodSince(0, now), { from: now - 30 * day, days: 32 });
});

test('no measurement is not the same as no use, and a little use is not rounded away', () => {
  const from = now - 2 * hour;
  assert.equal(useSince(from, [from - hour, hour, hour], [from, 0, 0]), undefined);
  assert.deepEqual(useSince(from, [from - hour, hour, hour], [from, 0, hour]), {
    busyHours: 0,
    coveredPercent: 25,
  });
  assert.deepEqual(useSince(from, [from, 1, 2 * hour], [from + hour, 0, 2 * hour - 1]), {
    busyHours: 0.01,
    coveredPercent: 99,
  });
});
