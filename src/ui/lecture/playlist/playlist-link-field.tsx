/** Shows a playlist's link, ready to copy. */
import { useEffect, useState } from 'react';
import { CopyButton } from '../../kit/copy-button.tsx';
import { useText } from '../../kit/i18n.ts';
import { customLessons } from '../../lesson-state/custom-lessons.ts';
import { isLocalhost } from '../../widgets/qr-code/is-localhost.ts';
import { BUILT_IN_FILES, type LibraryEntry } from './library.ts';
import { encodePlaylistHash } from './playlist-link.ts';
import css from './playlist-sheet.module.css';

export function PlaylistLinkField({ id, playlist }: LibraryEntry) {
  const t = useText();
  const [hash, setHash] = useState<string | null>('');
  useEffect(() => {
    let isWanted = true;
    void encodePlaylistHash(playlist).then((encoded) => isWanted && setHash(encoded));
    return () => {
      isWanted = false;
    };
  }, [playlist]);
  const suffix = BUILT_IN_FILES.has(id) ? `?playlist=${id}` : hash;
  if (suffix === '') return null;
  if (suffix === null)
    return (
      <p className={css.problem} role="alert">
        {t('playlist.link.long')}
      </p>
    );
  const link = location.origin + location.pathname + suffix;
  const needsFile = customLessons().some(({ card }) =>
    playlist.items.some((item) => item.kind === 'lesson' && item.lesson === card.id),
  );
  return (
    <div className={css.link}>
      <input
        readOnly
        value={link}
        aria-label={t('playlist.link.field')}
        onFocus={(event) => event.currentTarget.select()}
      />
      <CopyButton text={link} label={t('share.copy')} />
      <span className={css.hint}>{t('playlist.link.hint')}</span>
      {isLocalhost() && suffix === hash && (
        <span className={css.hint}>{t('share.local', { host: location.hostname })}</span>
      )}
      {needsFile && <span className={css.hint}>{t('playlist.link.needsFile')}</span>}
    </div>
  );
}
