/** The overlay of a counterexample: what it assumes, and the button that returns to the lesson. */
import { Undo2 } from 'lucide-react';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { endDetour } from '../../lesson-state/detour.ts';
import { useSession } from '../../session/hooks.ts';
import css from './player.module.css';
import { Callout } from './callout.tsx';

export function WhatIfLayer({ scene }: { readonly scene: Lesson }) {
  const t = useText();
  const session = useSession();
  return (
    <Callout label={t('lesson-aids.aside')}>
      <strong className={css.arranged}>{t('lesson-aids.aside')}</strong>
      <p className={css.what}>{scene.texts[t.locale].line}</p>
      <Button size="large" icon={Undo2} onClick={() => void endDetour(session)}>
        {t('lessons.back')}
      </Button>
    </Callout>
  );
}
