/** Returns from What if to the step that it was asked at. */
import { Undo2 } from 'lucide-react';
import { Button } from '../kit/button.tsx';
import { type TextCode, useText } from '../kit/i18n.ts';
import { useSession, useSessionState } from '../session/hooks.ts';
import type { PlaceOf } from '../session/place.ts';
import { endDetour } from './detour.ts';

function labelOf({ returnTo }: PlaceOf<'what-if'>): TextCode {
  if (returnTo.kind === 'lesson') return 'lessons.back';
  return returnTo.tour === undefined ? 'place.backToMap' : 'place.backToTour';
}

export function DetourBackButton() {
  const t = useText();
  const session = useSession();
  const place = useSessionState((state) => state.place);
  if (place.kind !== 'what-if') return null;
  return (
    <Button look="primary" icon={Undo2} onClick={() => void endDetour(session)}>
      {t(labelOf(place))}
    </Button>
  );
}
