import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Menu } from '../../kit/menu.tsx';
import { useSession } from '../../session/hooks.ts';
import type { Telling } from '../caption/telling.ts';
import css from './ending.module.css';
import { TryCommands } from './try-commands.tsx';
import { tryOut } from './try-out.ts';
import { useTries } from './use-tries.ts';

/** The same three things where there is no column for them: side by side, or behind one button where the row is short. */
export function TryRow({ telling }: { readonly telling: Telling }) {
  const t = useText();
  const session = useSession();
  const tries = useTries(telling);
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
            onClick={() => void tryOut(session, entry)}
          >
            {t.say(entry.title)}
          </Button>
        ))}
      </div>
      <div className={css.folded}>
        <Menu
          label={t('story.tryNext')}
          align="end"
          side="top"
          lines={tries.map((entry) => ({
            kind: 'item',
            id: entry.id,
            label: t.say(entry.title),
            onSelect: () => void tryOut(session, entry),
          }))}
        >
          <Button>{t('story.tryNext')}</Button>
        </Menu>
      </div>
      <TryCommands size="small" tries={tries} />
    </div>
  );
}
