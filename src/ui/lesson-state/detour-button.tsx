/** Leads to What if, and back to the step that it was asked at. */
import { Split, Undo2 } from 'lucide-react';
import { Button } from '../kit/button.tsx';
import { type TextCode, useText } from '../kit/i18n.ts';
import { useSession, useSessionState } from '../session/hooks.ts';
import type { PlaceOf } from '../session/place.ts';
import { endDetour, startDetour } from './detour.ts';
import { useLeftLesson } from './lesson-branches.ts';
import { resumeLesson } from './lesson-lifecycle.ts';

function labelOf({ returnTo }: PlaceOf<'what-if'>): TextCode {
  if (returnTo.kind === 'lesson') return 'lessons.back';
  return returnTo.tour === undefined ? 'place.backToMap' : 'place.backToTour';
}

interface DetourButtonProps {
  readonly canStart?: boolean;
  readonly isIconOnly?: boolean;
}

/** With `canStart`, a lesson has the way there, and the Playground the way back to a lesson. It is one element for all, so that it keeps the focus. */
export function DetourButton({ canStart = false, isIconOnly = false }: DetourButtonProps) {
  const t = useText();
  const session = useSession();
  const place = useSessionState((state) => state.place);
  const left = useLeftLesson();
  if (canStart && place.kind === 'lesson')
    return (
      <Button icon={Split} title={t('terminal.line.whatIf.hint')} onClick={() => void startDetour(session)}>
        {t('terminal.line.whatIf')}
      </Button>
    );
  if (canStart && place.kind === 'playground' && left !== undefined)
    return (
      <Button icon={Undo2} title={left.title[t.locale]} onClick={() => void resumeLesson(session, left.id)}>
        {t('lessons.back')}
      </Button>
    );
  if (place.kind !== 'what-if') return null;
  const label = t(labelOf(place));
  return (
    <Button look="primary" icon={Undo2} aria-label={label} onClick={() => void endDetour(session)}>
      {!isIconOnly && label}
    </Button>
  );
}
