/** Finds the one map element that the current caption refers to. */
import type { EventId } from '../../../protocol/ids.ts';
import { storyStepAt } from '../../narration/story-step.ts';
import type { Session } from '../../session/session.ts';
import type { SessionState } from '../../session/state.ts';
import { mapElementOf } from '../components/map-element.ts';

const HOP = 'hop:';

/**
 * What the caption of an instant speaks of, as the one thing that is lit: a part's id, an object's key, `a~b` for a wire, or `hop:12` while that
 * message is on its way; before it leaves and after it has arrived, who has it. It is the first of a beat's lights that the map shows; what follows
 * there is what else has to do with it. Empty before anything was done.
 */
export function captionFocusAt(session: Session, us: number): string {
  const { state, trace } = session;
  const last = known.get(session);
  if (last?.us === us && last.state === state && last.version === trace.version) return last.key;
  const key = findCaptionFocus(session, us);
  known.set(session, { us, state, version: trace.version, key });
  return key;
}

interface Known {
  readonly us: number;
  readonly state: SessionState;
  readonly version: number;
  readonly key: string;
}

/** Every card asks in every frame: it is looked up once. */
const known = new WeakMap<Session, Known>();

/** The Playground shows no caption in Live. */
export const hasCaption = (state: SessionState): boolean =>
  !state.isLive && (state.hasActed || state.place.kind === 'lesson');

function findCaptionFocus(session: Session, us: number): string {
  const { subjects } = session.state;
  for (const light of stepActorsAt(session, us)) {
    const shown = mapElementOf(light.startsWith(HOP) ? holderOf(session, us, light) : light);
    // A second highlight would compete with the step's subjects.
    if (subjects.length > 0 && !shown.startsWith(HOP) && !subjects.includes(shown)) continue;
    if (isOnMap(session, us, shown)) return shown;
  }
  return '';
}

function holderOf(session: Session, us: number, light: string): string {
  const hop = session.trace.hopById(Number(light.slice(HOP.length)));
  if (!hop) return '';
  // Raft stays inside etcd's card, and the runtime is not drawn.
  if (hop.wire === 'cri') return hop.role === 'request' ? hop.from : hop.to;
  if (us < hop.atUs || hop.wire === 'raft') return hop.from;
  return us >= hop.dueAtUs ? hop.to : light;
}

/** Of all that a cluster stores the map shows Pods and Nodes. */
function isOnMap(session: Session, us: number, key: string): boolean {
  if (key.startsWith(HOP) || key.includes('~')) return true;
  if (key.startsWith('pods/') || key.startsWith('nodes/'))
    return session.trace.objectAt(key, us) !== undefined;
  const { roster } = session.state;
  return roster.some(({ id, kind }) => id === key && kind !== 'runtime');
}

/** The message that is spoken of, or 0. */
export const captionFocusHop = (key: string): EventId =>
  key.startsWith(HOP) ? Number(key.slice(HOP.length)) : 0;

/** What takes part in the step that the caption describes. */
export const stepActorsAt = (session: Session, us: number): readonly string[] =>
  hasCaption(session.state) ? (storyStepAt(session.storySteps, us)?.lights ?? []) : [];
