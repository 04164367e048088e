/** The four sections of the top bar, and the names of places. */
import { DEFAULT_WORLD } from '../../../protocol/default-world.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Place } from '../place.ts';
import { togglePresenting } from '../presenting.ts';
import type { Session } from '../session.ts';
import { ensureCluster, goTo } from './navigator.ts';

export type Section = 'learn' | 'playground' | 'architecture' | 'labs';

export function sectionOf(place: Place): Section | null {
  switch (place.kind) {
    case 'first-page':
    case 'learn':
    case 'lesson':
    case 'counterexample':
    case 'lecture':
      return 'learn';
    case 'what-if':
      return sectionOf(place.returnTo);
    case 'playground':
    case 'architecture':
    case 'labs':
      return place.kind;
    case 'lab':
      return 'labs';
    default:
      return null;
  }
}

/** From a Playground that the user has worked in, Architecture draws that cluster. Otherwise it has its own. */
export function openSection(session: Session, section: Section): void {
  const { place, placeStatus, hasActed, world } = session.page.state;
  if (place.kind === section && placeStatus.kind !== 'failed') return;
  const isOwn = place.kind === 'playground' && (hasActed || !['', DEFAULT_WORLD.preset].includes(world));
  void goTo(
    session,
    section === 'architecture' ? { kind: section, cluster: isOwn ? 'own' : 'sample' } : { kind: section },
  );
}

/** The ID of the notice that says why Present has left lesson 1. */
export const LEFT_FIRST_PAGE = 'present-first-page';

/** Lesson 1 runs in a session of its own, which Present cannot show. */
function explainLeaving(session: Session, place: Place): void {
  const go = () => {
    session.unsay(LEFT_FIRST_PAGE);
    if (session.state.presenting !== null) togglePresenting(session);
    void goTo(session, place);
  };
  session.say({
    id: LEFT_FIRST_PAGE,
    tone: 'note',
    isForPresenter: true,
    text: { code: 'shell.present.firstPage' },
    back: { label: { code: 'shell.present.firstPage.back' }, go },
  });
}

/** Starts or ends Present, which needs a cluster to show. */
export function present(session: Session): void {
  const { presenting, place, placeStatus } = session.state;
  // A link that is still loading leads to its own cluster.
  const isOpeningLink = place.kind === 'start' && placeStatus.kind === 'loading';
  if (presenting === null && !isOpeningLink) ensureCluster(session);
  togglePresenting(session);
  session.unsay(LEFT_FIRST_PAGE);
  if (presenting === null && place.kind === 'first-page') explainLeaving(session, place);
}

export function placeTitleOf(place: Place, t: Translate): string {
  switch (place.kind) {
    case 'lesson':
      return place.title[t.locale];
    case 'counterexample':
    case 'what-if':
      return t('place.whatIf', { title: placeTitleOf(place.returnTo, t) });
    case 'lab':
      return place.title?.[t.locale] ?? t('shell.mode.labs');
    case 'learn':
    case 'playground':
    case 'labs':
      return t(`shell.mode.${place.kind}`);
    case 'architecture':
      return t('shell.view.architecture');
    case 'first-page':
      return t('shell.firstPage');
    case 'lecture':
    case 'snapshot':
    case 'run':
      return t(`place.${place.kind}`);
    default:
      return t('shell.title');
  }
}
