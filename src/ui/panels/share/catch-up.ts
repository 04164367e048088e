import { Unreadable } from '../../session/link/unreadable.ts';
import type { Session } from '../../session/session.ts';
import { bringTo } from '../demos/bring-to.ts';
import { beginDemo } from '../demos/open-demo.ts';
import { openLesson, ownId } from '../lesson-maker/own-lessons.ts';
import { type LessonPlace, numberOfLast, stepsUpTo } from './step-text.ts';
import './texts.ts';

/** Brings a late-comer to the step that the class is at, in a fresh cluster. What came before can be stepped back to; what was done here stays on its own branch. */
export async function catchUp(session: Session, place: LessonPlace): Promise<void> {
  const lesson = (await openLesson(place.lesson)) ?? (await openLesson(ownId(place.lesson)));
  if (lesson === undefined)
    throw new Unreadable({ code: 'state.bad.lesson', params: { lesson: place.lesson } });
  const most = numberOfLast(lesson.steps);
  if (place.step < 1 || place.step > most)
    throw new Unreadable({ code: 'state.bad.step', params: { lesson: place.lesson, most } });
  session.set({ overlay: null });
  const banner = {
    id: 'moment',
    tone: 'note',
    text: { code: 'state.catching', params: { step: place.step } },
  };
  session.say(banner as Parameters<Session['say']>[0]);
  await beginDemo(session, lesson.id);
  await bringTo(session, lesson, stepsUpTo(lesson, place.step));
  session.unsay('moment');
}
