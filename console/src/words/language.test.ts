import assert from 'node:assert/strict';
import { test } from 'node:test';
import { languageOf, phrases, say } from './language';

test('every phrase has the same values in all three languages', () => {
  const places = (pattern: string) => pattern.match(/\{\d\}/g)?.sort();
  for (const [english, ...chinese] of Object.values(phrases)) {
    for (const pattern of chinese) {
      assert.deepEqual(places(pattern), places(english), english);
      assert.match(pattern, /\p{Script=Han}/u);
    }
  }
});

test('words follow their number, and values are no patterns', () => {
  assert.deepEqual([say('chipCount', 1), say('chipCount', 1200)], ['1 GPU', '1,200 GPUs']);
  assert.equal(say('denied', '{0} $&'), 'not renewed: {0} $&');
});

test('the script counts before the region', () => {
  assert.deepEqual(['zh', 'zh-TW', 'zh-Hans-HK', 'de'].map(languageOf), [
    'zh-Hans',
    'zh-Hant',
    'zh-Hans',
    'en',
  ]);
});
