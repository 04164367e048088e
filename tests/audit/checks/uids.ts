/** A name may be used again. The arrows of a card are about the object that has the card's UID. */
import type { TraceEvent } from '../../../src/protocol/trace.ts';
import { append, type History, isApiServer, objectsIn } from './history.ts';
import type { Problem } from './input.ts';
import { playedIn } from './order.ts';
import { type Check, isCard } from './picture.ts';

/** A watch event may leave before the server that the trace follows has recorded the write. */
const RECORDED_WITHIN_IN_US = 50_000;

/** The UIDs that a message may be about. A kubelet may still stop a Pod whose name has been taken over. */
function uidsOf(
  event: TraceEvent,
  history: History,
): readonly (readonly [key: string, uid: string | undefined])[] {
  if (event.kind !== 'hop' || event.subject === '') return [];
  const written = event.role === 'request' && isApiServer(event.to) ? history.writesOf(event) : [];
  if (written.length > 0) return written.map(({ key, object }) => [key, object.metadata.uid]);
  const versions = history
    .versionsOf(event.subject)
    .filter(({ fromUs }) => fromUs <= event.atUs + RECORDED_WITHIN_IN_US);
  const uids = [...new Set(versions.map(({ object }) => object.metadata.uid))];
  const isLate = /^(?:Stop|Remove|DELETED)/.test(event.verb);
  const isRecent = (uid: string | undefined) =>
    (history.lifeOf(uid).at(-1)?.toUs ?? 0) > event.atUs - RECORDED_WITHIN_IN_US;
  return uids
    .filter((uid) => uid === uids.at(-1) || (isLate ? uid === uids.at(-2) : isRecent(uid)))
    .map((uid) => [event.subject, uid]);
}

export const checkUids: Check = (picture) => {
  const cards = new Map<string, string[]>();
  for (const { evidence } of picture.cited.filter(isCard))
    for (const { key, uid } of objectsIn(evidence)) append(cards, key, uid);
  return playedIn(picture).flatMap(({ id, events }): readonly Problem[] => {
    const about = events.flatMap((event) => uidsOf(event, picture.history)).filter(([key]) => cards.has(key));
    const [wrong] =
      about.find(
        ([key]) => !about.some(([same, uid]) => same === key && cards.get(key)?.includes(uid ?? '')),
      ) ?? [];
    return wrong === undefined ? [] : [[id, `it is about another ${wrong} than the card`]];
  });
};
