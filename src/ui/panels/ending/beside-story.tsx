import { ArrowRight, LayoutGrid } from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import { type Telling, useTelling } from '../caption/telling.ts';
import css from './ending.module.css';
import { SoFar } from './so-far.tsx';
import { TryCommands } from './try-commands.tsx';
import { TryPicture } from './try-picture.tsx';
import { tryOut } from './try-out.ts';
import { useTries } from './use-tries.ts';

/** Beside the map of the story: what was told so far, and at the end what to try next. */
export function BesideStory() {
  const telling = useTelling();
  return telling.beat?.ending === undefined ? (
    <SoFar telling={telling} />
  ) : (
    <Ending key={telling.beat.atUs} telling={telling} />
  );
}

function Ending({ telling }: { readonly telling: Telling }) {
  const t = useText();
  const session = useSession();
  const tries = useTries(telling);
  return (
    <>
      <div className={css.head}>
        <h2 className={css.title}>{t('story.tryNext')}</h2>
        <TryCommands tries={tries} />
      </div>
      <ul className={css.tries}>
        {tries.map((entry) => (
          <li key={entry.id}>
            <button type="button" className={css.try} onClick={() => void tryOut(session, entry)}>
              <TryPicture kind={entry.picture} />
              <span className={css.words}>
                <strong>{t.say(entry.title)}</strong>
                <span>{t.say(entry.hint)}</span>
              </span>
              <span className={css.go}>
                <ArrowRight size={18} strokeWidth={1.75} aria-hidden />
              </span>
            </button>
          </li>
        ))}
      </ul>
      <Button
        look="quiet"
        className={css.more}
        icon={LayoutGrid}
        onClick={() => session.set({ overlay: 'lessons' })}
      >
        {t('story.allDemos')}
      </Button>
    </>
  );
}
