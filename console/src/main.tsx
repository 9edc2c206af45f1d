// Starts the page, and draws it again when the address changes or the watch has news.
import { render } from 'preact';
import { typingPause } from './base/typing';
import { acceptLink, isSaved } from './model/access';
import { isDenied } from './model/api';
import { Session } from './model/session';
import { snapshotOf } from './model/snapshot';
import { Page } from './page';
import { SessionContext, SnapshotContext } from './parts/hooks';
import { currentRoute, filterOf, setFilters } from './parts/route';
import './style/base.css';
import './style/parts.css';
import './style/fleet.css';
import './style/stocktake.css';
import './style/dossier.css';
import './style/usage.css';
import { language, say } from './words/language';

/** The least number of milliseconds between two drawings of news. */
const gatherFor = 150;

/** A saved page takes its trust from the user's hand alone. */
const hasLink = () => !isSaved && filterOf('trust') !== '';

/** What went wrong, or nothing. */
async function followLink(): Promise<string> {
  const [trust, token, usage] = [filterOf('trust'), filterOf('token'), filterOf('usage')];
  setFilters({ trust: '', token: '', usage: '' });
  try {
    await acceptLink(trust, token, usage);
    return '';
  } catch (error) {
    return isDenied(error) ? say('linkSpent') : (error as Error).message;
  }
}

async function start() {
  const notice = hasLink() ? await followLink() : '';
  let timer: number | undefined;
  let refreshedAt = 0;
  const session = new Session(() => {
    timer ??= window.setTimeout(
      () => void typingPause().then(refresh),
      refreshedAt + gatherFor - performance.now(),
    );
  });
  let snapshot = snapshotOf(session.watch);

  function draw() {
    if (snapshot.watch !== session.watch) snapshot = snapshotOf(session.watch);
    render(
      <SnapshotContext.Provider value={snapshot}>
        <SessionContext.Provider value={session}>
          <Page route={currentRoute()} notice={notice} />
        </SessionContext.Provider>
      </SnapshotContext.Provider>,
      document.body,
    );
  }

  function refresh() {
    timer = undefined;
    snapshot = snapshotOf(session.watch);
    draw();
    refreshedAt = performance.now();
  }

  addEventListener('hashchange', () => (hasLink() ? location.reload() : draw()));
  draw();
  session.start();
}

document.documentElement.lang = language;
// A file that misses its field must not take the page's place.
for (const type of ['dragover', 'drop'] as const) {
  addEventListener(
    type,
    (event) => event.dataTransfer?.types.includes('Files') && event.preventDefault(),
  );
}
start().catch((error: unknown) => document.body.append(String(error)));
