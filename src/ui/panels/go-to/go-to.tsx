import { Command } from 'cmdk';
import { Bookmark, Clock, Database, Footprints, Search } from 'lucide-react';
import { useMemo, useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { type Translate, useText } from '../../kit/i18n.ts';
import { Sheet } from '../../kit/sheet.tsx';
import { formatClock } from '../../kit/template.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { userBookmarksOnBranch } from '../../storage/user-bookmark-list.ts';
import { describeEvent } from '../../narration/event-text.ts';
import { partNames } from '../../narration/part-names.ts';
import { moveCaretToEnd, useTypedAhead } from '../../widgets/type-ahead.ts';
import css from './go-to.module.css';
import { type GoToResult, findGoToResults } from './search.ts';

const ICONS = {
  time: Clock,
  message: Footprints,
  revision: Database,
  version: Database,
  mark: Bookmark,
  event: Search,
} as const;

/** One line that finds a message, a time, a revision, a bookmark or a word; the arrows choose, Enter goes there. */
export function GoTo() {
  const t = useText();
  const session = useSession();
  const roster = useSessionState((state) => state.roster);
  const frontierUs = Math.max(
    useSessionState((state) => state.frontierUs),
    Math.floor(session.playhead.playedToUs),
  );
  const [line, setLine] = useState(useTypedAhead());
  const names = useMemo(() => partNames(roster), [roster]);
  const found = findGoToResults(line, {
    trace: session.trace,
    us: session.playhead.us,
    playedToUs: session.playhead.playedToUs,
    etcd: roster.filter((entry) => entry.kind === 'etcd').map((entry) => entry.id),
    marks: userBookmarksOnBranch(session.state),
  });
  const go = (place: GoToResult) => {
    session.set({ overlay: null });
    session.playhead.pause();
    if (place.atUs <= session.playhead.playedToUs) session.playhead.seek(place.atUs);
    else void session.waitForFrontier(place.atUs).then(() => session.playhead.seek(place.atUs));
    if ('event' in place)
      session.select({ kind: place.event.kind === 'hop' ? 'hop' : 'event', id: String(place.event.id) });
  };
  const { trace } = session;
  const isPartial = trace.startUs > 0 || trace.frontierUs < frontierUs;
  const clock = formatClock(frontierUs);
  const sentence = (place: GoToResult) =>
    'event' in place ? t.say(describeEvent(place.event, { ...names, has: t.has })) : '';
  return (
    <Sheet bare open title={t('transport.goto.title')} onOpenChange={() => session.set({ overlay: null })}>
      <Command label={t('transport.goto.title')} shouldFilter={false} loop>
        <Command.Input
          className={css.input}
          placeholder={t('transport.goto.hint')}
          value={line}
          onValueChange={setLine}
          onFocus={moveCaretToEnd}
        />
        <Command.List className={css.list}>
          {found.length === 0 && line.trim() === '' && <p className={css.help}>{t('transport.goto.help')}</p>}
          {found.length === 0 && line.trim() !== '' && (
            <div className={css.help}>
              <p>{t('transport.goto.none', { clock })}</p>
              <Button onClick={() => go({ kind: 'time', atUs: frontierUs })}>{t('transport.toEnd')}</Button>
            </div>
          )}
          {isPartial && (
            <p className={css.help}>
              {t('transport.goto.window', {
                from: Math.round(trace.startUs / 1e6),
                to: Math.round(trace.frontierUs / 1e6),
              })}
            </p>
          )}
          {found.map((place, i) => {
            const Icon = ICONS[place.kind];
            return (
              <Command.Item
                key={`${place.kind} ${place.atUs} ${i}`}
                value={`${place.kind} ${place.atUs} ${i}`}
                className={css.item}
                onSelect={() => go(place)}
              >
                <Icon size={14} strokeWidth={1.75} aria-hidden />
                <span className={css.words}>
                  {titleOf(t, place)}
                  <span>{sentence(place)}</span>
                </span>
                <time>{formatClock(place.atUs)} s</time>
              </Command.Item>
            );
          })}
        </Command.List>
      </Command>
    </Sheet>
  );
}

/** What was found; an event speaks for itself. */
function titleOf(t: Translate, place: GoToResult): string {
  switch (place.kind) {
    case 'time':
      return t('transport.goto.time', { clock: formatClock(place.atUs) });
    case 'message':
      return t('transport.goto.message', { n: place.n });
    case 'revision':
      return t('transport.goto.revision', { n: place.n, member: place.member });
    case 'version':
      return t('transport.goto.version', { n: place.n });
    case 'mark':
      return place.name;
    case 'event':
      return '';
  }
}
