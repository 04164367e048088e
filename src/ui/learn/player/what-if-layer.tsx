/** The overlay of a what-if run: what it assumes, and the button that returns to the lesson. */
import { Undo2 } from 'lucide-react';
import { useEffect, useState } from 'react';
import { openCounterexample } from '../../../lessons/counterexamples.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import { type WhatIfRun, closeWhatIfRun } from './what-if-run.ts';
import css from './player.module.css';
import { Callout } from './callout.tsx';
import { playLesson, type LessonPlayer } from './play-lesson.ts';

/** A counter-world beside the map: what it supposes, and the way back to the lesson. */
export function WhatIfLayer({ whatIf }: { readonly whatIf: WhatIfRun }) {
  const t = useText();
  const session = useSession();
  const [played, setPlayed] = useState<LessonPlayer | null>(null);
  const { misconception } = whatIf;
  useEffect(() => {
    let isWanted = true;
    let playing: LessonPlayer | null = null;
    void openCounterexample(misconception).then((scene) => {
      if (!isWanted || scene === undefined) return;
      playing = playLesson(session, scene);
      setPlayed(playing);
    });
    return () => {
      isWanted = false;
      playing?.close();
    };
  }, [session, misconception]);
  return (
    <Callout label={t('lesson-aids.aside')}>
      <strong className={css.arranged}>{t('lesson-aids.aside')}</strong>
      {played !== null && <p className={css.what}>{played.lesson.texts[t.locale].line}</p>}
      <Button size="large" icon={Undo2} onClick={() => void closeWhatIfRun(session, whatIf)}>
        {t('lessons.back')}
      </Button>
    </Callout>
  );
}
