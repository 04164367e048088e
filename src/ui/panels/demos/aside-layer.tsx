import { Undo2 } from 'lucide-react';
import { useEffect, useState } from 'react';
import { openCounterWorld } from '../../../lessons/counter-worlds.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import { type Aside, closeAside } from './aside.ts';
import css from './demos.module.css';
import { Plate } from './plate.tsx';
import { playLesson, type PlayedLesson } from './play-lesson.ts';

/** A counter-world beside the map: what it supposes, and the way back to the demo. */
export function AsideLayer({ aside }: { readonly aside: Aside }) {
  const t = useText();
  const session = useSession();
  const [played, setPlayed] = useState<PlayedLesson | null>(null);
  const { misconception } = aside;
  useEffect(() => {
    let isWanted = true;
    let playing: PlayedLesson | null = null;
    void openCounterWorld(misconception).then((scene) => {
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
    <Plate label={t('lesson-aids.aside')}>
      <strong className={css.arranged}>{t('lesson-aids.aside')}</strong>
      {played !== null && <p className={css.what}>{played.lesson.texts[t.locale].line}</p>}
      <Button size="large" icon={Undo2} onClick={() => void closeAside(session, aside)}>
        {t('lessons.back')}
      </Button>
    </Plate>
  );
}
