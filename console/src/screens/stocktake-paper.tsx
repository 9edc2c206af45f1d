// Saves the record, and saves or prints the working paper that the program would write.
import { must } from '../base/shape';
import type { Verifier } from '../core/verifier';
import { takeFile } from '../model/core-files';
import { Card, Field, Progress } from '../parts/blocks';
import { EmbeddedPage } from '../parts/embedded-page';
import { download } from '../parts/files';
import { useLoaded, useTask } from '../parts/hooks';
import { say } from '../words/language';

export const blankPaper = { auditor: '', audited: '', confidence: '95', tolerance: '5' };
type Settings = typeof blankPaper;

async function renderPaper(verifier: Verifier, settings: Settings) {
  const hundredths = (name: keyof Settings, least: number, most: number) => {
    const percent = Number(settings[name]);
    must(
      percent >= least && percent <= most,
      say('audit.range', say(`audit.${name}`), least, most),
    );
    return Math.round(percent * 100);
  };
  const html = await verifier.ask(
    'workingPaper',
    settings.auditor,
    settings.audited,
    hundredths('confidence', 50, 99.99),
    hundredths('tolerance', 0.01, 50),
  );
  return { html, settings };
}

interface PaperProps {
  verifier: Verifier;
  stem: string;
  settings: Settings;
  onSettings: (settings: Settings) => void;
}

export function WorkingPaper({ verifier, stem, settings, onSettings }: PaperProps) {
  const paper = useLoaded(() => renderPaper(verifier, settings), [verifier, settings]);
  const html = paper.value?.settings === settings ? paper.value.html : '';
  const saving = useTask();
  const saveRecord = async () => download(`${stem}.record`, await takeFile(verifier, 'out/record'));
  return (
    <>
      <Card title={say('audit.paper')}>
        <p class="quiet">{say('audit.paperHint')}</p>
        <div class="audit-fields">
          {(['auditor', 'audited', 'confidence', 'tolerance'] as const).map((name) => (
            <Field key={name} label={say(`audit.${name}`)}>
              <input
                value={settings[name]}
                onInput={(event) => onSettings({ ...settings, [name]: event.currentTarget.value })}
              />
            </Field>
          ))}
        </div>
        <Progress of={paper.error ? paper : saving} />
        <div class="actions">
          <button class="primary" disabled={!html} onClick={() => print()}>
            {say('audit.print')}
          </button>
          <button disabled={!html} onClick={() => download(`${stem}.html`, html)}>
            {say('audit.savePaper')}
          </button>
          <button onClick={() => saving.run(saveRecord)}>{say('audit.saveRecord')}</button>
        </div>
      </Card>
      {html && <EmbeddedPage html={html} />}
    </>
  );
}
