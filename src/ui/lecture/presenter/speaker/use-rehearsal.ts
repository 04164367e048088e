import { useEffect, useState } from 'react';
import type { Lesson } from '../../../../lessons/format/lesson.ts';
import type { Session } from '../../../session/session.ts';
import type { PresenterController } from '../presenter-controller.ts';
import { type Rehearsal, rehearse } from './rehearse.ts';

const seedOf = (session: Session): Promise<number> =>
  new Promise((done) => {
    session.ask({ kind: 'record' }, (update) => {
      if (update.kind !== 'record') return false;
      done(update.record.seed);
      return true;
    });
  });

/** The class does not wait for a rehearsal: that goes on when the page's own engine answers again. */
function whenCalm({ store }: Session): Promise<void> {
  if (store.getState().engine !== 'busy') return Promise.resolve();
  return new Promise((done) => {
    const stop = store.subscribe(({ engine }) => {
      if (engine === 'busy') return;
      stop();
      done();
    });
  });
}

/** How the lesson will go, as soon as that is known; null before, and without a lesson. */
export function useRehearsal(
  { session, connect }: PresenterController,
  lesson: Lesson | null,
): Rehearsal | null {
  const [known, setKnown] = useState<{ readonly lesson: Lesson; readonly how: Rehearsal } | null>(null);
  useEffect(() => {
    if (lesson === null) return undefined;
    let isWanted = true;
    const learn = async () => {
      const seed = await seedOf(session);
      if (!isWanted) return;
      const how = await rehearse(lesson, {
        engine: connect(),
        seed,
        isWanted: () => isWanted,
        calm: () => whenCalm(session),
      });
      if (isWanted && how !== null) setKnown({ lesson, how });
    };
    void learn();
    return () => {
      isWanted = false;
    };
  }, [session, connect, lesson]);
  return known?.lesson === lesson ? known.how : null;
}
