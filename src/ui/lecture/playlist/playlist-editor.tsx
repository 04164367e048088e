/** Edits one playlist: its title, the list of items, and the selected item. */
import { ArrowDown, ArrowUp, Play, Plus, Trash2 } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import { Button, IconButton } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import { TextAreaField } from '../../learn/editor/text-area-field.tsx';
import { ItemFields } from './item-fields.tsx';
import { ItemRow } from './item-row.tsx';
import { newItem } from './new-item.ts';
import css from './playlist-sheet.module.css';
import { ITEM_KINDS, type Playlist, type PlaylistItem, textIn, withText } from './playlist.ts';
import { findItemNotices, type ItemNotice } from './references.ts';
import { presentPlaylist } from './run.ts';

interface Props {
  readonly playlist: Playlist;
  readonly onChange: (playlist: Playlist) => void;
  readonly onDeleteItem: (index: number) => void;
  /** The actions on the whole playlist. */
  readonly children: ReactNode;
}

function useItemNotices(playlist: Playlist): readonly (ItemNotice | null)[] {
  const [notices, setNotices] = useState<readonly (ItemNotice | null)[]>([]);
  useEffect(() => {
    let isWanted = true;
    void findItemNotices(playlist).then((found) => isWanted && setNotices(found));
    return () => {
      isWanted = false;
    };
  }, [playlist]);
  return notices;
}

export function PlaylistEditor({ playlist, onChange, onDeleteItem, children }: Props) {
  const t = useText();
  const session = useSession();
  const { title, items } = playlist;
  const [wanted, select] = useState(0);
  const index = Math.min(wanted, items.length - 1);
  const item = items[index];
  const notices = useItemNotices(playlist);
  const flagged = notices.flatMap((one, i) => (one === null ? [] : [i]));
  const { text: problem, replacement } = notices[index] ?? {};
  const setItems = (next: readonly PlaylistItem[], selected: number) => {
    onChange({ ...playlist, items: next });
    select(selected);
  };
  const move = (to: number) => item && setItems(items.toSpliced(index, 1).toSpliced(to, 0, item), to);
  return (
    <>
      <TextAreaField
        label={t('playlist.field.playlist')}
        value={textIn(title, t.locale)}
        onChange={(value) => onChange({ ...playlist, title: withText(title, t.locale, value) })}
      />
      {children}
      {flagged.length > 0 && (
        <div className={`${css.problem} ${css.row}`} role="status">
          {t('playlist.check')}
          {flagged.map((i) => (
            <Button key={i} size="small" onClick={() => select(i)}>
              {t('playlist.item', { at: i + 1 })}
            </Button>
          ))}
        </div>
      )}
      <div className={css.columns}>
        <section className={css.outline} aria-label={t('playlist.items')}>
          <ol>
            {items.map((one, i) => (
              // oxlint-disable-next-line react/no-array-index-key -- items have no identity, and rows no state
              <li key={i}>
                <ItemRow
                  playlist={playlist}
                  item={one}
                  index={i}
                  notice={notices[i]}
                  isSelected={i === index}
                  onSelect={() => select(i)}
                />
              </li>
            ))}
          </ol>
          {item === undefined && <p className={css.hint}>{t('playlist.empty')}</p>}
          <div className={css.row}>
            {ITEM_KINDS.map((kind) => (
              <Button
                key={kind}
                icon={Plus}
                aria-label={t('playlist.add', { kind: t(`playlist.kind.${kind}`) })}
                onClick={() => setItems(items.toSpliced(index + 1, 0, newItem(kind, session, t)), index + 1)}
              >
                {t(`playlist.kind.${kind}`)}
              </Button>
            ))}
          </div>
        </section>
        {item !== undefined && (
          <section className={css.item} aria-label={t('playlist.item', { at: index + 1 })}>
            <div className={css.row}>
              <h3>{t('playlist.item', { at: index + 1 })}</h3>
              <Button icon={Play} onClick={() => void presentPlaylist(session, playlist, index)}>
                {t('playlist.present.here')}
              </Button>
              <IconButton
                icon={ArrowUp}
                label={t('playlist.up')}
                disabled={index === 0}
                onClick={() => move(index - 1)}
              />
              <IconButton
                icon={ArrowDown}
                label={t('playlist.down')}
                disabled={index === items.length - 1}
                onClick={() => move(index + 1)}
              />
              <IconButton icon={Trash2} label={t('playlist.remove')} onClick={() => onDeleteItem(index)} />
            </div>
            {problem && (
              <div className={`${css.problem} ${css.row}`}>
                <p>{t.say(problem)}</p>
                {replacement && (
                  <Button size="small" onClick={() => setItems(items.with(index, replacement), index)}>
                    {t('playlist.changed.accept')}
                  </Button>
                )}
              </div>
            )}
            <ItemFields item={item} onChange={(next) => setItems(items.with(index, next), index)} />
          </section>
        )}
      </div>
    </>
  );
}
