/** The page on which playlists are chosen, edited, shared and started. */
import { Download, Link, Play, Plus, Printer, Trash2, Undo2 } from 'lucide-react';
import { useState } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../kit/button.tsx';
import { FileButton } from '../../kit/file-button.tsx';
import { useText } from '../../kit/i18n.ts';
import { fileNameOf, saveFile } from '../../kit/save-file.ts';
import { Sheet } from '../../kit/sheet.tsx';
import { useSession } from '../../session/hooks.ts';
import { StorageNote } from '../../widgets/storage-notice/storage-note.tsx';
import { itemTitle } from './item-title.ts';
import {
  BUILT_IN_FILES,
  deleteItem,
  deletePlaylist,
  library,
  type LibraryEntry,
  savePlaylist,
  undoDelete,
} from './library.ts';
import { openPlaylistFile } from './open-playlist.ts';
import { PlaylistEditor } from './playlist-editor.tsx';
import { writePlaylist } from './playlist-file.ts';
import { PlaylistLinkField } from './playlist-link-field.tsx';
import css from './playlist-sheet.module.css';
import { plannedMinutes, textIn } from './playlist.ts';
import { endPlaylist, presentPlaylist, useRun } from './run.ts';
import { Slides } from './slides.tsx';
import './texts.ts';

const PROBLEMS_MAX = 8;

export function PlaylistSheet() {
  const t = useText();
  const session = useSession();
  const { entries, selected, problems, isUnsaved, undoable } = useStore(library);
  const entry = entries.find(({ id }) => id === selected);
  const [isPrinting, setPrinting] = useState(false);
  if (isPrinting && entry !== undefined)
    return <Slides playlist={entry.playlist} onClose={() => setPrinting(false)} />;
  const close = () => {
    library.setState({ problems: [] });
    session.set({ overlay: null });
  };
  return (
    <Sheet place="page" open title={t('lessons.playlists')} onOpenChange={close}>
      <div className={css.sheet}>
        <nav className={css.library} aria-label={t('lessons.playlists')}>
          <Entries entries={entries} selected={selected} />
          <Button
            look="quiet"
            icon={Plus}
            onClick={() => savePlaylist({ title: t('playlist.untitled'), items: [] })}
          >
            {t('playlist.new')}
          </Button>
          <FileButton
            label={t('playlist.open')}
            accept=".yaml,.yml"
            onFile={(file) => void openPlaylistFile(session, file)}
          />
          {undoable.length > 0 && (
            <Button icon={Undo2} onClick={undoDelete}>
              {t('playlist.undo')}
            </Button>
          )}
          <PausedRun />
        </nav>
        <div className={css.playlist}>
          {problems.length > 0 && (
            <div className={css.problem} role="alert">
              <strong>{t('playlist.refused')}</strong>
              {problems.slice(0, PROBLEMS_MAX).map(({ place, text }) => (
                <p key={place + t.say(text)}>
                  <code>{place}</code> {t.say(text)}
                </p>
              ))}
            </div>
          )}
          {isUnsaved && (
            <p className={css.problem} role="alert">
              {t('playlist.unsaved')}
            </p>
          )}
          {entry !== undefined && (
            <PlaylistEditor
              playlist={entry.playlist}
              onChange={(playlist) => savePlaylist(playlist, entry.id)}
              onDeleteItem={(index) => deleteItem(entry, index)}
            >
              <Actions entry={entry} onPrint={() => setPrinting(true)} />
              {!isUnsaved && !BUILT_IN_FILES.has(entry.id) && <StorageNote />}
            </PlaylistEditor>
          )}
        </div>
      </div>
    </Sheet>
  );
}

function Entries({
  entries,
  selected,
}: {
  readonly entries: readonly LibraryEntry[];
  readonly selected: string;
}) {
  const t = useText();
  return entries.map(({ id, playlist }) => (
    <button
      key={id}
      type="button"
      className={css.entry}
      aria-current={id === selected}
      onClick={() => library.setState({ selected: id, problems: [] })}
    >
      <strong>{textIn(playlist.title, t.locale) || t('playlist.untitled')}</strong>
      <span>
        {t(BUILT_IN_FILES.has(id) ? 'playlist.builtIn' : 'playlist.own')}
        {' · '}
        {t('playlist.minutes', { minutes: plannedMinutes(playlist) })}
      </span>
    </button>
  ));
}

function PausedRun() {
  const t = useText();
  const session = useSession();
  const run = useRun();
  if (run === null) return null;
  return (
    <div className={css.paused}>
      <p>{t('playlist.paused', { at: run.index + 1, title: itemTitle(run.item, t) })}</p>
      <Button icon={Play} onClick={() => void presentPlaylist(session, run.playlist, run.index, run.sinceMs)}>
        {t('playlist.resume')}
      </Button>
      <Button look="quiet" onClick={endPlaylist}>
        {t('playlist.end')}
      </Button>
    </div>
  );
}

interface ActionsProps {
  readonly entry: LibraryEntry;
  readonly onPrint: () => void;
}

function Actions({ entry: { id, playlist }, onPrint }: ActionsProps) {
  const t = useText();
  const session = useSession();
  const [hasLink, setHasLink] = useState(false);
  const isEmpty = playlist.items.length === 0;
  const name = fileNameOf(textIn(playlist.title, t.locale), 'playlist.yaml');
  return (
    <>
      <div className={css.row}>
        <Button
          look="primary"
          icon={Play}
          disabled={isEmpty}
          onClick={() => void presentPlaylist(session, playlist, 0)}
        >
          {t('playlist.present')}
        </Button>
        <Button icon={Printer} disabled={isEmpty} onClick={onPrint}>
          {t('playlist.print')}
        </Button>
        <Button icon={Link} aria-expanded={hasLink} onClick={() => setHasLink(!hasLink)}>
          {t('playlist.link')}
        </Button>
        <Button icon={Download} onClick={() => saveFile(name, writePlaylist(playlist), 'application/yaml')}>
          {t('share.save')}
        </Button>
        {BUILT_IN_FILES.has(id) ? (
          <span className={css.hint}>{t('playlist.builtIn.hint')}</span>
        ) : (
          <Button look="quiet" icon={Trash2} onClick={() => deletePlaylist({ id, playlist })}>
            {t('playlist.delete')}
          </Button>
        )}
      </div>
      {hasLink && <PlaylistLinkField id={id} playlist={playlist} />}
    </>
  );
}
