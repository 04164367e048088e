/** Opens a release's link, and compares the run with what that release showed. */
import { expect, onTestFinished } from 'vitest';
import { openMoment } from '../../../src/app/share/open-moment.ts';
import { openSession } from '../../../src/host/testing/whole-session.ts';
import type { Pod } from '../../../src/kube/types/pod.ts';
import { openLesson } from '../../../src/lessons/catalog.ts';
import { hasStepId } from '../../../src/lessons/format/step-ids.ts';
import { lessonMomentAt, lessonNarrationOf } from '../../../src/ui/lesson-state/lesson-narration.ts';
import { lessonOf } from '../../../src/ui/session/place.ts';
import type { Session } from '../../../src/ui/session/session.ts';
import { memoryJournal } from '../../../src/ui/storage/journal.ts';
import { decodeMomentHash } from '../../../src/ui/storage/link/url-hash.ts';
import type { SharedMoment } from '../../../src/ui/storage/shared-moment.ts';
import { settled, transcriptOf } from './open-session.ts';

export interface Outcome {
  readonly world: string;
  readonly playheadUs: number;
  readonly transcript: readonly string[];
  /** The nodes and the objects of the default namespace. A Pod also has its phase and its node. */
  readonly objects: readonly string[];
}

export interface Run {
  readonly link: string;
  readonly outcome: Outcome;
}

function describeObject({ key, object }: { readonly key: string; readonly object: unknown }): string {
  if (!key.startsWith('pods/')) return key;
  const { status, spec } = object as Pod;
  return [key, status?.phase, spec.nodeName].filter(Boolean).join(' ');
}

export function expectOutcome(session: Session, outcome: Outcome): void {
  const objects = session.trace
    .objectsAt(session.playhead.us)
    .filter(
      ({ key }) => key.startsWith('nodes/') || (key.includes('/default/') && !key.startsWith('events')),
    );
  expect({
    world: session.state.world,
    playheadUs: Math.floor(session.playhead.us),
    transcript: transcriptOf(session),
    objects: objects.map(describeObject).sort(),
  }).toEqual(outcome);
  // A run that differs from the recorded one gets a banner. Those for a switch are no warnings.
  expect(session.state.banners.filter(({ id }) => id !== 'branch' && id !== 'world')).toEqual([]);
}

export const momentOf = ({ link }: Run) => decodeMomentHash(link.slice(link.indexOf('#')));

export async function open(moment: SharedMoment | null): Promise<Session> {
  if (moment === null) throw new Error('not a share link');
  const session = await openSession(memoryJournal(), moment);
  onTestFinished(() => session.leave());
  expect(await openMoment(session, moment)).toBe(true);
  await settled(session);
  return session;
}

export async function openLink(run: Run): Promise<Session> {
  const session = await open(await momentOf(run));
  expectOutcome(session, run.outcome);
  return session;
}

export async function expectLessonStep({ state, wholeTrace, playhead }: Session, id: string): Promise<void> {
  const lesson = await openLesson(lessonOf(state) ?? '');
  const moments = lesson ? lessonNarrationOf(lesson).progress(wholeTrace).moments : [];
  const { step } = lessonMomentAt(moments, playhead.us) ?? {};
  expect(step && hasStepId(step, id), `it is at "${step?.text}"`).toBe(true);
}
