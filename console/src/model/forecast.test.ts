import assert from 'node:assert/strict';
import { test } from 'node:test';
import { day, hour } from '../base/time';
import type { Standing } from '../core/questions';
import type { Chip } from './fleet';
import { prospectOf } from './forecast';
import { outlookOf } from './outlook';

/** The concern of a GPU with a licence for one day, and its prospect for the day after. */
function judge(hours: number, standing: Standing, denied = false): string {
  const time = hours * hour;
  const leaf = { logged: 0, notBefore: 0, notAfter: day, denied };
  const statement = { standing, time, licence: 1, rangings: [] };
  const outlook = outlookOf(
    { enrolment: {}, statement, leaf, faults: {} } as unknown as Chip,
    time,
    { suspensions: [], notice: 0 },
  );
  return `${outlook.concern} ${prospectOf(outlook, day, 2 * day)}`;
}

test('a licence is expected to expire only in its last quarter or after a denial', () => {
  assert.equal(judge(18, 'licensed'), 'working clear');
  assert.equal(judge(19, 'licensed'), 'lapsing unlicensed');
  assert.equal(judge(1, 'licensed', true), 'lapsing unlicensed');
  assert.equal(judge(19, 'released', true), 'working clear');
});

test('a restricted GPU is never expected to run without a known reason', () => {
  assert.equal(judge(1, 'suspended'), 'suspended suspended');
  assert.equal(judge(1, 'lapsed'), 'lapsed unlicensed');
});
