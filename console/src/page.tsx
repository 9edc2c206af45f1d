// The frame around every screen: where to go, what is in doubt, what the marks mean.
import type { FunctionComponent } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { isSaved, readAccess } from './model/access';
import { Legend } from './parts/basis';
import { download } from './parts/files';
import { useSession, useSnapshot } from './parts/hooks';
import type { currentRoute } from './parts/route';
import { ZoneChoice } from './parts/zone';
import { AccessScreen, SignIn } from './screens/access';
import { ChipScreen } from './screens/chip';
import { DossierScreen } from './screens/dossier';
import { DraftScreen } from './screens/draft';
import { EvidenceScreen } from './screens/evidence';
import { FleetScreen } from './screens/fleet';
import { HomeScreen } from './screens/home';
import { InboxScreen, waitingCount } from './screens/inbox';
import { KeyHint, KeyScreen } from './screens/key';
import { LogScreen } from './screens/log';
import { OrderScreen } from './screens/order';
import { OrdersScreen } from './screens/orders';
import { ProofScreen } from './screens/proof';
import { StocktakeScreen } from './screens/stocktake';
import { SubmitScreen } from './screens/submit';
import { UsageScreen } from './screens/usage';
import { chooseLanguage, language, languageNames, say } from './words/language';

type ScreenName =
  | 'home'
  | 'inbox'
  | 'key'
  | 'fleet'
  | 'chip'
  | 'usage'
  | 'orders'
  | 'order'
  | 'draft'
  | 'submit'
  | 'log'
  | 'proof'
  | 'evidence'
  | 'stocktake'
  | 'dossier'
  | 'access';

interface Screen {
  name: ScreenName;
  View: FunctionComponent<{ subject: string }>;
  needs?: 'address' | 'credential';
  /** For screens that are not in the menu themselves. */
  under?: ScreenName;
}

const fleet: Screen = { name: 'fleet', View: FleetScreen, needs: 'credential' };
const home: Screen = { name: 'home', View: HomeScreen };
const screens: Screen[] = [
  fleet,
  { name: 'chip', View: ChipScreen, needs: 'credential', under: 'fleet' },
  { name: 'usage', View: UsageScreen, needs: 'credential' },
  { name: 'inbox', View: InboxScreen, needs: 'credential' },
  { name: 'key', View: KeyScreen, under: 'inbox' },
  { name: 'orders', View: OrdersScreen, needs: 'credential' },
  { name: 'order', View: OrderScreen, needs: 'credential', under: 'orders' },
  { name: 'draft', View: DraftScreen, needs: 'credential', under: 'orders' },
  { name: 'submit', View: SubmitScreen, needs: 'credential', under: 'orders' },
  { name: 'log', View: LogScreen, needs: 'address' },
  { name: 'proof', View: ProofScreen },
  { name: 'evidence', View: EvidenceScreen },
  { name: 'stocktake', View: StocktakeScreen },
  { name: 'dossier', View: DossierScreen },
  { name: 'access', View: AccessScreen },
];

function Header({ current, onSkip }: { current: ScreenName; onSkip: () => void }) {
  const session = useSession();
  const waiting = waitingCount(session);
  return (
    <header>
      <button class="skip" onClick={onSkip}>
        {say('skip')}
      </button>
      <a class="brand" href="#/">
        Daymark
      </a>
      <nav>
        {screens
          .filter(({ under }) => !under)
          .map(({ name }) => (
            <a key={name} href={`#/${name}`} aria-current={name === current && 'page'}>
              {say(`screen.${name}`)}
              {name === 'inbox' && waiting > 0 && <span class="counter">{waiting}</span>}
            </a>
          ))}
      </nav>
      <div class="settings">
        {isSaved && (
          <a class="button" href="#/key">
            {session.key ? say('key.menu', session.key.publicKey.name) : say('screen.key')}
          </a>
        )}
        <ZoneChoice />
        <select
          aria-label={say('language')}
          value={language}
          onChange={(event) => chooseLanguage(event.currentTarget.value)}
        >
          {Object.entries(languageNames).map(([tag, name]) => (
            <option key={tag} value={tag} lang={tag}>
              {name}
            </option>
          ))}
        </select>
      </div>
    </header>
  );
}

function Doubts() {
  const {
    doubts,
    watch: {
      access,
      log: { split },
    },
  } = useSnapshot();
  const saveHeads = () =>
    split?.forEach(({ note }, i) => download(`checkpoint-${i + 1}.txt`, note));
  return (
    <div role="alert">
      {split && (
        <p class="notice bad">
          {say('splitFound', split[0].size, split[1].size)}{' '}
          <button onClick={saveHeads}>{say('saveBothHeads')}</button>
        </p>
      )}
      {doubts.map((doubt) => (
        <p key={doubt} class="notice warn">
          {doubt}
        </p>
      ))}
      {!access.trust && (
        <p class="notice warn">
          {say('noTrust')} <a href="#/access">{say('nameCharter')}</a>
        </p>
      )}
    </div>
  );
}

function CharterLine() {
  const {
    watch: { law },
    now,
  } = useSnapshot();
  if (law.charters.length === 0) return null;
  const { name, hash, trial, meteringOnly } = law.inForce(now);
  return (
    <p class="quiet">
      {say('charterInForce')} <bdi>{name}</bdi> · <code title={hash}>{hash.slice(0, 12)}</code>
      {trial && ` · ${say('trial')}`}
      {meteringOnly && ` · ${say('meteringOnly')}`}
    </p>
  );
}

function SignedOut({ screen }: { screen: ScreenName }) {
  // An address without a credential is left from signing in with a key.
  if (isSaved && (screen === 'inbox' || readAccess().address)) return <KeyScreen />;
  return (
    <div class="narrow">
      {isSaved && <KeyHint />}
      <SignIn />
    </div>
  );
}

/** `notice` tells of a link that did not sign the tab in. */
export function Page({
  route,
  notice,
}: {
  route: ReturnType<typeof currentRoute>;
  notice: string;
}) {
  const { access } = useSnapshot().watch;
  const { name, View, needs, under } =
    screens.find((one) => one.name === route.screen) ?? (isSaved ? home : fleet);
  const title = useRef<HTMLHeadingElement>(null);
  const shown = useRef(route.path);
  useEffect(() => {
    document.title = `${say(`screen.${name}`)} · Daymark`;
    if (shown.current === route.path) return;
    shown.current = route.path;
    title.current?.focus();
    scrollTo(0, 0);
  }, [route.path]);
  const isOpen = !needs || access[needs] !== '';
  return (
    <>
      <Header current={under ?? name} onSkip={() => title.current?.focus()} />
      <main>
        <div class="title">
          <h1 ref={title} tabIndex={-1}>
            {say(`screen.${name}`)}
          </h1>
          {needs && <CharterLine />}
        </div>
        {notice && (
          <p class="notice warn" role="alert">
            {notice}
          </p>
        )}
        {needs && isOpen && <Doubts />}
        {isOpen ? <View key={route.path} subject={route.subject} /> : <SignedOut screen={name} />}
      </main>
      <footer>
        {!['evidence', 'stocktake', 'dossier'].includes(name) && <Legend />}
        <p>{say(isSaved ? 'savedForm' : 'servedForm')}</p>
      </footer>
    </>
  );
}
