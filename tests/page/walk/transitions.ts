/** Lists the chart's transitions from its definition, and recognizes them by their effects on a running page. */
import type { AnyStateNode } from 'xstate';
import { placesChart } from '../../../src/ui/session/places/places.chart.ts';
import type { Session } from '../../../src/ui/session/session.ts';
import type { SessionState } from '../../../src/ui/session/state.ts';

function transitionsOf(node: AnyStateNode): readonly string[] {
  const own = [...[...node.transitions.values()].flat(), ...(node.always ?? [])].map(
    ({ eventType }) => `${node.path.join('.')}: ${eventType.replace(/^xstate\.(\w+).*/, '$1') || 'always'}`,
  );
  // A second transition for the same event gets a name that no move has.
  const named = own.map((name, i) => (own.indexOf(name) === i ? name : `${name} (${i})`));
  return [...named, ...Object.values(node.states).flatMap(transitionsOf)];
}

/** Such as `place: open.learn` and `place.lesson.loading: error`. */
export const TRANSITIONS: readonly string[] = transitionsOf(placesChart.root);

/** Every place has the same three states, but two places use only two of them. Taking one of these fails the test. */
export const UNREACHABLE: readonly string[] = [
  // It is part of the first download, and starts its own engine once it is ready.
  'place.first-page.loading: error',
  'place.first-page.failed: retry',
  // It always leads on to another place.
  'place.start.loading: done',
];

function placeTransition(now: SessionState, before: SessionState): string | undefined {
  const [{ kind }, from, to] = [now.place, before.placeStatus.kind, now.placeStatus.kind];
  if (now.place !== before.place && now.placeStatus !== before.placeStatus) {
    const inner = `place.${before.place.kind}.${from}: open.${kind}`;
    return TRANSITIONS.includes(inner) ? inner : `place: open.${kind}`;
  }
  if (from === to || from === 'ready') return undefined;
  return `place.${kind}.${from}: ${{ ready: 'done', failed: 'error', loading: 'retry' }[to]}`;
}

function displayTransition(now: SessionState, before: SessionState): string | undefined {
  if ((now.presenting === null) === (before.presenting === null)) return undefined;
  if (now.presenting !== null) return 'display.normal: present';
  return `display.present: ${now.placeStatus.kind === 'ready' ? 'end-present' : 'always'}`;
}

/** Call it before the page subscribes to the session, so that it sees every state in order. */
export function watchTransitions(session: Session, taken: Set<string>): void {
  const take = (name = '') => {
    if (TRANSITIONS.includes(name)) taken.add(name);
  };
  session.onRestored(() => take(`place.${session.state.place.kind}: restored`));
  session.store.subscribe((now, before) => {
    take(placeTransition(now, before));
    take(displayTransition(now, before));
    if ((now.replay === null) === (before.replay === null) || now.placeStatus.kind !== 'ready') return;
    const name = `place.${now.place.kind}.ready.${now.replay === null ? 'replay: end-replay' : 'cluster: replay'}`;
    // Leaving the place ends a replay too, by another transition.
    queueMicrotask(() => session.state.placeStatus === now.placeStatus && take(name));
  });
}
