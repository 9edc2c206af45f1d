// What an amendment changes. The common fields have plain names; docs/spec/charter.md has the rest.
import type { ProposedOrder } from '../core/signing';
import { partyText, say } from '../words/language';

const named = [
  'revision',
  'bounds.notice',
  'bounds.grace',
  'bounds.suspension_longest',
  'bounds.suspension_budget',
  'bounds.appeal',
  'bounds.licence_longest',
] as const;

function fieldText(member: string): string {
  const [, party, key] = /^parties\.(.+)\.(key|spare|seal)$/.exec(member) ?? [];
  if (party) return say(`change.${key as 'key' | 'spare' | 'seal'}`, partyText(party));
  const known = named.find((one) => one === member);
  return known ? say(`change.${known}`) : member;
}

function valueText(member: string, value: string): string {
  if (member.startsWith('bounds.') && /^\d+d$/.test(value))
    return say('span.days', parseInt(value));
  return value || say('none');
}

export function CharterChanges({ changes }: Pick<ProposedOrder, 'changes'>) {
  return changes.map(({ member, before, after }) => (
    <p key={member}>
      <b>
        <bdi>{fieldText(member)}</bdi>
      </b>
      <br />
      <del>
        <bdi>{valueText(member, before)}</bdi>
      </del>{' '}
      → <bdi>{valueText(member, after)}</bdi>
    </p>
  ));
}
