/** The suggestions as a row or behind one button, for layouts without a sidebar. */
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Menu } from '../../kit/menu.tsx';
import { useSession } from '../../session/hooks.ts';
import type { StoryStep } from '../../narration/story-step.ts';
import css from './ending.module.css';
import { SuggestionCommands } from './suggestion-commands.tsx';
import { runSuggestion } from './run-suggestion.ts';
import type { Suggestion } from './suggestions.ts';
import { useSuggestions } from './use-suggestions.ts';

function SuggestionMenu({ tries }: { readonly tries: readonly Suggestion[] }) {
  const t = useText();
  const session = useSession();
  return (
    <Menu
      label={t('story.tryNext')}
      align="end"
      side="top"
      lines={tries.map((entry) => ({
        kind: 'item',
        id: entry.id,
        label: t.say(entry.title),
        onSelect: () => void runSuggestion(session, entry),
      }))}
    >
      <Button>{t('story.tryNext')}</Button>
    </Menu>
  );
}

/** For the Playground, whose player has room for one button. */
export function SuggestionButton({ step }: { readonly step: StoryStep }) {
  const tries = useSuggestions(step);
  return tries.length === 0 ? null : <SuggestionMenu tries={tries} />;
}

/** Three things to try: side by side, or behind one button where the row is short. */
export function SuggestionRow({ step }: { readonly step: StoryStep }) {
  const t = useText();
  const session = useSession();
  const tries = useSuggestions(step);
  if (tries.length === 0) return null;
  return (
    <div className={css.row}>
      <div className={css.sideBySide} role="group" aria-label={t('story.tryNext')}>
        <span aria-hidden>{t('story.tryNext')}</span>
        {tries.map((entry) => (
          <Button
            key={entry.id}
            size="small"
            title={t.say(entry.hint)}
            onClick={() => void runSuggestion(session, entry)}
          >
            {t.say(entry.title)}
          </Button>
        ))}
      </div>
      <div className={css.folded}>
        <SuggestionMenu tries={tries} />
      </div>
      <SuggestionCommands size="small" tries={tries} />
    </div>
  );
}
