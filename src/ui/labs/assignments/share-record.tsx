/** An assignment or a hand-in, as a link to copy and as a file to save. */
import { Download } from 'lucide-react';
import { useEffect, useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { CopyButton } from '../../kit/copy-button.tsx';
import { useText } from '../../kit/i18n.ts';
import { isLocalhost } from '../../widgets/qr-code/is-localhost.ts';
import { QrCode } from '../../widgets/qr-code/qr-code.tsx';
import css from './assignments.module.css';
import { encodeFragment, type Envelope } from './envelope.ts';

/** Some chat apps cut a longer link. */
const SENT_LENGTH_MAX = 2_000;
const SCANNED_LENGTH_MAX = 600;

interface ShareRecordProps {
  readonly envelope: Envelope;
  readonly label: string;
  readonly onSave: () => void;
}

export function ShareRecord({ envelope, label, onSave }: ShareRecordProps) {
  const t = useText();
  const [encoded, setEncoded] = useState<{ envelope: Envelope; fragment: string | null }>();
  useEffect(() => {
    let isWanted = true;
    void encodeFragment(envelope).then((fragment) => isWanted && setEncoded({ envelope, fragment }));
    return () => {
      isWanted = false;
    };
  }, [envelope]);
  // Encoding is asynchronous, and the link of an earlier version must not be copied meanwhile.
  const fragment = encoded?.envelope === envelope ? encoded.fragment : '';
  const link = fragment ? `${location.href.replace(/[?#].*/s, '')}${fragment}` : '';
  const isForClass = envelope.kind === 'assignment' && fragment !== null;
  return (
    <div className={css.share}>
      <div className={css.row}>
        <Button look="primary" icon={Download} onClick={onSave}>
          {t('share.save')}
        </Button>
        {fragment !== null && (
          <div className={css.link}>
            <input
              readOnly
              value={link}
              aria-label={label}
              onFocus={(event) => event.currentTarget.select()}
            />
            <CopyButton text={link} label={t('share.copy')} />
          </div>
        )}
      </div>
      {fragment === null && <p className={css.warning}>{t('assignment.link.tooLong')}</p>}
      {link.length > SENT_LENGTH_MAX && (
        <p className={css.warning}>{t('share.long', { length: link.length })}</p>
      )}
      {isForClass && isLocalhost() && <p className={css.hint}>{t('assignment.link.local')}</p>}
      {isForClass && !isLocalhost() && link !== '' && link.length <= SCANNED_LENGTH_MAX && (
        <QrCode text={link} label={t('assignment.scan')} />
      )}
    </div>
  );
}
