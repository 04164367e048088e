import '../../ui/search/texts.ts';
import { Command } from 'cmdk';
import { useMemo, useRef, useState } from 'react';
import { Button } from '../../ui/kit/button.tsx';
import { useText } from '../../ui/kit/i18n.ts';
import { Sheet } from '../../ui/kit/sheet.tsx';
import { useSession, useSessionState } from '../../ui/session/hooks.ts';
import { CommandFold } from '../../ui/widgets/kubectl/command-button.tsx';
import { useFirstPodCommand } from '../../ui/widgets/kubectl/first-pod-button.tsx';
import { moveCaretToEnd, useTypedAhead } from '../../ui/widgets/type-ahead.ts';
import { type Entry, entryKey } from './entry.ts';
import { EntryRow } from './entry-row.tsx';
import { problemEntry } from './object-search.ts';
import css from './palette.module.css';
import { searchPalette } from './search-palette.ts';
import { type EntryGroup, useCommandGroups, usePaletteSources } from './use-palette-sources.ts';

const MAX_PROBLEMS = 3;

/** The search that Ctrl K opens. */
export function Palette() {
  const t = useText();
  const session = useSession();
  const open = useSessionState((state) => state.overlay === 'palette');
  return (
    <Sheet
      bare
      open={open}
      title={t('search.title')}
      onOpenChange={(now) => session.set({ overlay: now ? 'palette' : null })}
    >
      <PaletteBody />
    </Sheet>
  );
}

function PaletteBody() {
  const t = useText();
  const [text, setText] = useState(useTypedAhead());
  const [chosenKey, setChosenKey] = useState('');
  const input = useRef<HTMLInputElement>(null);
  const query = text.trim();
  const commandGroups = useCommandGroups();
  const sources = usePaletteSources(commandGroups);
  const results = useMemo(() => (query === '' ? null : searchPalette(query, sources)), [query, sources]);
  const groups: readonly EntryGroup[] =
    results === null
      ? [
          {
            heading: 'search.group.problems',
            entries: sources.chains.slice(0, MAX_PROBLEMS).map(problemEntry),
          },
          ...commandGroups,
        ]
      : [
          { heading: 'search.group.answers', entries: results.answers },
          { heading: 'search.group.related', entries: results.related },
        ];
  const shown = groups.flatMap(({ entries }) => entries);
  // An object or a problem can disappear while it is chosen.
  const chosen = shown.find((entry) => entryKey(entry) === chosenKey) ?? shown[0];
  const type = (next: string) => {
    setText(next);
    setChosenKey('');
  };
  const clear = () => {
    type('');
    input.current?.focus();
  };
  return (
    <>
      <Command
        label={t('search.title')}
        loop
        shouldFilter={false}
        value={chosen === undefined ? '' : entryKey(chosen)}
        onValueChange={setChosenKey}
      >
        <Command.Input
          ref={input}
          className={css.input}
          placeholder={t('search.hint')}
          value={text}
          onValueChange={type}
          onFocus={moveCaretToEnd}
        />
        <div role="status">
          {results?.answers.length === 0 && (
            <p className={css.none}>
              {t(shown.length === 0 ? 'search.none' : 'search.onlyRelated', { text: query })}
            </p>
          )}
        </div>
        <Command.List className={css.list} hidden={shown.length === 0}>
          {groups
            .filter(({ entries }) => entries.length > 0)
            .map(({ heading, entries }) => (
              <Command.Group key={heading} heading={t(heading)}>
                {entries.map((entry) => (
                  <EntryRow key={entryKey(entry)} entry={entry} />
                ))}
              </Command.Group>
            ))}
        </Command.List>
      </Command>
      {chosen === undefined ? (
        <div className={css.footer}>
          <Button onClick={clear}>{t('search.all')}</Button>
        </div>
      ) : (
        <CommandPreview entry={chosen} />
      )}
    </>
  );
}

/** The kubectl command of the chosen entry, with its API calls. It is outside the list, where Enter would run it. */
function CommandPreview({ entry }: { readonly entry: Entry }) {
  const firstPod = useFirstPodCommand();
  if (entry.type !== 'kubectl' && entryKey(entry) !== 'command:first-pod') return null;
  return (
    <div className={css.footer}>
      <CommandFold commands={[{ line: entry.type === 'kubectl' ? entry.id : firstPod }]} />
    </div>
  );
}
