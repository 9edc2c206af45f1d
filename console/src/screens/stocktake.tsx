// A stocktake's judgement (docs/spec/inventory.md), beside the fleet's chips.
import { useMemo } from 'preact/hooks';
import { flag, list, object, oneOf, optional, text } from '../base/shape';
import type { Basis } from '../model/basis';
import { BasisLine } from '../parts/basis';
import { Badge, Headline, IdLink } from '../parts/blocks';
import { useSnapshot } from '../parts/hooks';
import { type Column, List } from '../parts/list';
import { Report } from '../parts/report';
import { say } from '../words/language';

const findings = [
  'missing',
  'twice',
  'elsewhere',
  'refused',
  'unexpected',
  'moved',
  'unsigned',
  'vouched',
  'present',
] as const;
const accelerator = object({
  standing: oneOf(findings),
  level: text,
  serial: text,
  model: text,
  hall: text,
  host: text,
  reason: object({ text }),
});
const judgement = object({
  title: text,
  as_of: text,
  rehearsal: flag,
  complete: flag,
  summary: optional(text),
  limits: list(text),
  accelerators: list(accelerator),
});

type Accelerator = ReturnType<typeof accelerator>;

function columnsOf(basis: Basis, chipOf: (row: Accelerator) => string): Column<Accelerator>[] {
  return [
    { title: say('serial'), text: ({ serial }) => serial },
    {
      title: say('standing'),
      text: ({ standing }) => say(`found.${standing}`),
      basis: () => basis,
      view: ({ standing }) => (
        <Badge tone={standing === 'present' ? 'plain' : 'warn'}>{say(`found.${standing}`)}</Badge>
      ),
    },
    { title: say('level'), text: ({ level }) => level },
    { title: say('model'), text: ({ model }) => model },
    { title: say('host'), text: ({ hall, host }) => `${hall} ${host}`.trim() },
    {
      title: say('chip'),
      text: chipOf,
      view: (row) => chipOf(row) && <IdLink to="chip" id={chipOf(row)} />,
    },
    {
      title: say('reason'),
      text: ({ reason }) => reason.text,
      view: ({ reason }) => <span class="prose">{reason.text}</span>,
    },
  ];
}

function Judgement({
  title,
  as_of,
  rehearsal,
  complete,
  summary,
  limits,
  accelerators,
}: ReturnType<typeof judgement>) {
  const { outlooks } = useSnapshot();
  const ids = useMemo(
    () => new Map(outlooks.map(({ serial, chip }) => [serial.toLowerCase(), chip.id])),
    [outlooks],
  );
  const chipOf = ({ serial }: Accelerator) => ids.get(serial.toLowerCase()) ?? '';
  const basis: Basis = { by: 'file', asOf: Date.parse(as_of) };
  return (
    <>
      <Headline
        tone={complete && summary ? 'plain' : 'warn'}
        text={summary ?? say('outdatedReport')}
      >
        <p>
          <bdi>{title}</bdi> {rehearsal && say('rehearsal')}
        </p>
        <BasisLine {...basis} />
      </Headline>
      <List
        name="stocktake"
        title={say('chips')}
        rows={accelerators}
        columns={columnsOf(basis, chipOf)}
        facets={[
          {
            name: 'found',
            title: say('standing'),
            options: findings.map((one) => [one, say(`found.${one}`)]),
            of: ({ standing }) => standing,
          },
        ]}
        searched={({ serial, model, hall, host }) => `${serial} ${model} ${hall} ${host}`}
        chipsOf={(rows) => rows.map(chipOf).filter(Boolean)}
      />
      <ul class="quiet">
        {limits.map((limit) => (
          <li key={limit}>{limit}</li>
        ))}
      </ul>
    </>
  );
}

export function StocktakeScreen() {
  return (
    <Report
      question={say('stocktakeQuestion')}
      command="daymark stocktake judge hall.challenge *.answer --json > stocktake.json"
      shape={judgement}
      show={(report) => <Judgement {...report} />}
    />
  );
}
