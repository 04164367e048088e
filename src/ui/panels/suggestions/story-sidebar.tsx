/** The column beside the story's map: the steps so far and, at the end, suggestions for what to try next. */
import { ArrowRight, LayoutGrid, Terminal } from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { switchMode } from '../../lesson-state/switch-mode.ts';
import { useSession } from '../../session/hooks.ts';
import { type CaptionState, useCaptionState } from '../../widgets/caption/caption-state.ts';
import css from './ending.module.css';
import { StoryHistory } from './story-history.tsx';
import { SuggestionCommands } from './suggestion-commands.tsx';
import { SuggestionIcon } from './suggestion-icon.tsx';
import { runSuggestion } from './run-suggestion.ts';
import { useSuggestions } from './use-suggestions.ts';

/** Beside the map of the story: what was told so far, and at the end what to try next. */
export function StorySidebar() {
  const caption = useCaptionState();
  return caption.storyStep?.ending === undefined ? (
    <StoryHistory caption={caption} />
  ) : (
    <Ending key={caption.storyStep.atUs} caption={caption} />
  );
}

function Ending({ caption }: { readonly caption: CaptionState }) {
  const t = useText();
  const session = useSession();
  const tries = useSuggestions(caption);
  return (
    <>
      <div className={css.head}>
        <h2 className={css.title}>{t('story.tryNext')}</h2>
        <SuggestionCommands tries={tries} />
      </div>
      <ul className={css.tries}>
        {tries.map((entry) => (
          <li key={entry.id}>
            <button type="button" className={css.try} onClick={() => void runSuggestion(session, entry)}>
              <SuggestionIcon kind={entry.picture} />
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
        icon={Terminal}
        onClick={() => void switchMode(session, 'playground')}
      >
        {t('shell.playground.continue')}
      </Button>
      <Button
        look="quiet"
        className={css.more}
        icon={LayoutGrid}
        onClick={() => session.set({ isOnLearnHome: true })}
      >
        {t('story.allDemos')}
      </Button>
    </>
  );
}
