// The result of a stocktake (docs/spec/inventory.md), with links to the fleet's GPUs.
import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import type { Basis } from '../model/basis';
import { findings, type Judgement, normalSerial, withFieldNames } from '../model/stocktake';
import { BasisLine } from '../parts/basis';
import { Badge, Card, Headline, IdLink } from '../parts/blocks';
import { useSnapshot } from '../parts/hooks';
import { type Column, List } from '../parts/list';
import { numberText, say } from '../words/language';

type Row = Judgement['accelerators'][number] & { basis?: Basis };

/** A GPU that was not shown has no mark, because nobody vouches for it. */
function basisOf({ checked, rehearsal, as_of }: Judgement, index: number): Basis | undefined {
  if (!checked) return { by: 'file', asOf: Date.parse(as_of) };
  const strength = checked.strengths[index];
  if (strength === 'proved') return { by: rehearsal ? 'simulation' : 'gpu', asOf: 0 };
  return strength === 'not_shown' ? undefined : { by: 'host', asOf: 0 };
}

function standingLabel(standing: Row['standing'], of: Judgement): string {
  if (of.image_audit && standing === 'unsigned') return say('audit.byImage');
  return say(of.rehearsal && standing === 'present' ? 'audit.simulated' : `found.${standing}`);
}

function columnsOf(
  label: (standing: Row['standing']) => string,
  hasRegions: boolean,
): Column<Row>[] {
  const toneOf = ({ standing, basis }: Row) => {
    if (basis?.by === 'gpu') return 'good';
    return ['present', 'vouched', 'unsigned'].includes(standing) ? 'plain' : 'warn';
  };
  const reasonOf = ({ reason, about, extra }: Row) =>
    withFieldNames(reason.text) +
    (about ? ` (${about})` : '') +
    (extra ? ` ${say('audit.extra')}` : '');
  const region: Column<Row> = {
    title: say('audit.region'),
    text: (row) => row.region ?? '',
    view: (row) => <span class="prose">{row.region}</span>,
  };
  return [
    { title: say('serial'), text: ({ serial }) => serial },
    {
      title: say('standing'),
      text: ({ standing }) => label(standing),
      basis: ({ basis }) => basis,
      view: (row) => <Badge tone={toneOf(row)}>{label(row.standing)}</Badge>,
    },
    { title: say('level'), text: ({ level }) => level },
    { title: say('model'), text: ({ model }) => model },
    { title: say('host'), text: ({ hall, host }) => `${hall} ${host}`.trim() },
    ...(hasRegions ? [region] : []),
    {
      title: say('reason'),
      text: reasonOf,
      view: (row) => <span class="prose">{reasonOf(row)}</span>,
    },
  ];
}

function Gpus({ rows, of }: { rows: Row[]; of: Judgement }) {
  const { outlooks } = useSnapshot();
  const ids = useMemo(
    () => new Map(outlooks.map(({ serial, chip }) => [normalSerial(serial), chip.id])),
    [outlooks],
  );
  const chipOf = ({ serial }: Row) => ids.get(normalSerial(serial)) ?? '';
  const label = (standing: Row['standing']) => standingLabel(standing, of);
  const columns = columnsOf(
    label,
    rows.some(({ region }) => region),
  );
  const chip: Column<Row> = {
    title: say('chip'),
    text: chipOf,
    view: (row) => chipOf(row) && <IdLink to="chip" id={chipOf(row)} />,
  };
  const withChip = [...columns.slice(0, -1), chip, ...columns.slice(-1)];
  return (
    <List
      name="stocktake"
      title={say('chips')}
      rows={rows}
      columns={ids.size > 0 ? withChip : columns}
      csvColumns={withChip}
      facets={[
        {
          name: 'found',
          title: say('standing'),
          options: findings.map((one) => [one, label(one)]),
          of: ({ standing }) => standing,
        },
      ]}
      searched={columns.flatMap(({ text }) => text ?? [])}
      normalForm={normalSerial}
      chipsOf={ids.size > 0 ? (shown) => shown.map(chipOf).filter(Boolean) : undefined}
    />
  );
}

export function StocktakeResult({ of, children }: { of: Judgement; children: ComponentChildren }) {
  const rows = useMemo(
    () => of.accelerators.map((row, i) => ({ ...row, basis: basisOf(of, i) })),
    [of],
  );
  const marks = new Map(rows.map(({ basis }) => [basis?.by, basis]));
  const toneIfComplete = rows.every(({ basis }) => basis?.by === 'gpu') ? 'good' : 'plain';
  return (
    <>
      <Headline
        tone={(of.passes ?? of.complete) && of.summary ? toneIfComplete : 'warn'}
        text={of.summary ?? say('outdatedReport')}
      >
        <p>
          <bdi>{of.title}</bdi> {of.rehearsal && say('rehearsal')}
        </p>
        <p class="audit-counts">
          {findings.map((standing) => {
            const found = rows.filter((row) => row.standing === standing);
            const extras = found.filter(({ extra }) => extra).length;
            return (
              found.length > 0 && (
                <span key={standing}>
                  <b>{numberText(found.length - extras)}</b> {standingLabel(standing, of)}
                  {extras > 0 && ` ${say('audit.extras', extras)}`}
                </span>
              )
            );
          })}
        </p>
        {of.image_audit?.paragraphs.map((paragraph, i) => (
          <p key={i}>{withFieldNames(paragraph)}</p>
        ))}
        {of.cloud_answers?.map(({ files, verdict, reason }, i) => (
          <p key={i}>
            <bdi>{files.join(', ')}</bdi> · {say(`evidence.${verdict}`)} · {reason.text}
          </p>
        ))}
        {[...marks].map(([by, basis]) => basis && <BasisLine key={by} {...basis} />)}
      </Headline>
      {children}
      <Gpus rows={rows} of={of} />
      <Card title={say('audit.limits')}>
        <ul class="quiet">
          {of.limits.map((limit) => (
            <li key={limit}>{withFieldNames(limit)}</li>
          ))}
        </ul>
      </Card>
    </>
  );
}
