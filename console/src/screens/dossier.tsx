// An officer writes a dossier (docs/spec/reports.md), and its recipient verifies it. Both work offline.
import { isSaved } from '../model/access';
import { say } from '../words/language';
import { VerifyDossier } from './dossier-verify';
import { WriteDossier } from './dossier-write';

export function DossierScreen({ subject }: { subject: string }) {
  const current = subject === 'verify' ? 'dossier/verify' : 'dossier';
  return (
    <>
      <nav class="dossier-jobs" aria-label={say('screen.dossier')}>
        {(['dossier', 'dossier/verify'] as const).map((path) => (
          <a key={path} href={`#/${path}`} aria-current={path === current && 'page'}>
            {say(`home.${path}`)}
          </a>
        ))}
      </nav>
      {!isSaved && <p class="notice warn">{say('servedForm')}</p>}
      {current === 'dossier' ? <WriteDossier /> : <VerifyDossier />}
    </>
  );
}
