// The page in English and both Chinese scripts.
import { day, hour, minute } from '../base/time';
import { consequences } from './consequences';
import { dossier } from './dossier';
import { evidence } from './evidence';
import { fleet } from './fleet';
import { labels } from './labels';
import { sentences } from './sentences';
import { signing } from './signing';
import { stocktake } from './stocktake';
import { terms } from './terms';
import { usage } from './usage';

export const languageNames = { en: 'English', 'zh-Hans': '简体中文', 'zh-Hant': '繁體中文' };
const columns = { en: 0, 'zh-Hans': 1, 'zh-Hant': 2 } as const;
const storageKey = 'daymark-language';

/** English, simplified, traditional. "{0}" is a value, "{0:chip|chips}" a word that follows its number. */
export const phrases = {
  ...terms,
  ...labels,
  ...sentences,
  ...fleet,
  ...signing,
  ...consequences,
  ...stocktake,
  ...dossier,
  ...evidence,
  ...usage,
};

export function languageOf(tag: string): keyof typeof columns {
  if (!/^zh\b/i.test(tag)) return 'en';
  return /^zh-(hant|tw|hk|mo)\b/i.test(tag) ? 'zh-Hant' : 'zh-Hans';
}

export const language = languageOf(
  typeof document === 'undefined' ? '' : (localStorage.getItem(storageKey) ?? navigator.language),
);

/** The core's sentences are asked for anew, so the page starts again. */
export function chooseLanguage(tag: string) {
  localStorage.setItem(storageKey, tag);
  location.reload();
}

const numbers = new Intl.NumberFormat(language, { maximumFractionDigits: 2 });

export function numberText(value: number): string {
  return numbers.format(value);
}

export function listText(items: string[], type: Intl.ListFormatType = 'conjunction'): string {
  return new Intl.ListFormat(language, { type }).format(items);
}

/** Translates the default names of a charter's parties. Any other name stays as it is. */
export function partyText(name: string): string {
  const known = (['owner', 'maker', 'regulator', 'authority'] as const).find((one) => one === name);
  return known ? say(`party.${known}`) : name;
}

export function say(phrase: keyof typeof phrases, ...values: (string | number)[]): string {
  const pattern = phrases[phrase][columns[language]];
  if (values.length === 0) return pattern;
  return pattern.replace(
    /\{(\d)(?::(.*?)\|(.*?))?\}/g,
    (_, place: string, one?: string, many?: string) => {
      const value = values[Number(place)] ?? '';
      return (value === 1 ? one : many) ?? (typeof value === 'number' ? numberText(value) : value);
    },
  );
}

/** Rounded down: nobody has less time than it says. */
export function spanText(span: number): string {
  const hours = Math.floor((span % day) / hour);
  const minutes = Math.floor((span % hour) / minute);
  if (span >= day && hours === 0) return say('span.days', Math.floor(span / day));
  if (span < day && hours > 0 && minutes === 0) return say('span.hours', hours);
  if (span >= day) return say('daysHours', Math.floor(span / day), hours);
  return say('hoursMinutes', hours, minutes);
}
