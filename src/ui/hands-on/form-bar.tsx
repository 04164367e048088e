/** Below an open form: the way back, and the actions of what it shows. */
import { ChevronLeft } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { Button } from '../kit/button.tsx';
import { useText } from '../kit/i18n.ts';
import { closeOnCanvas } from '../session/change-canvas.ts';
import { useSession } from '../session/hooks.ts';
import { ActionsButton } from './menus/actions-menu.tsx';
import { hasActions } from '../canvas/input/open-menu.ts';
import css from './submit/scene-controls.module.css';

export function FormBar({ subject }: { readonly subject: string }) {
  const t = useText();
  const session = useSession();
  const bar = useRef<HTMLDivElement>(null);
  // The menu that had the focus has closed.
  useEffect(() => bar.current?.querySelector('button')?.focus(), []);
  return (
    <div ref={bar} className={css.bar}>
      <Button icon={ChevronLeft} look="fill" onClick={() => closeOnCanvas(session, 'form')}>
        {t('hands.back')}
      </Button>
      {hasActions(subject) && <ActionsButton subject={subject} size="medium" />}
    </div>
  );
}
