import { Check, Copy, Download, LockKeyhole, Maximize2 } from 'lucide-react';
import { lazy, Suspense, useDeferredValue, useEffect, useRef, useState } from 'react';
import { Button } from '../../ui/kit/button.tsx';
import { useText } from '../../ui/kit/i18n.ts';
import { saveFile } from '../../ui/kit/save-file.ts';
import { Sheet } from '../../ui/kit/sheet.tsx';
import { useSession, useSessionState } from '../../ui/session/hooks.ts';
import { showLinkError, linkErrorOf } from '../../ui/session/open-moment.ts';
import { copyText } from '../../ui/kit/copy-text.ts';
import { OpenFileButton } from './open-file-button.tsx';
import { OpenField } from './open-field.tsx';
import qrCss from '../../ui/widgets/qr-code/qr-code.module.css';
import { ExportContents } from '../../ui/widgets/export-contents/export-contents.tsx';
import { savePrivateCopy } from './save-private-copy.ts';
import css from './share.module.css';
import './texts.ts';
import { isLocalhost } from '../../ui/widgets/qr-code/is-localhost.ts';
import { ShortCode } from './short-code.tsx';
import { ExportButton } from './export-button.tsx';
import { MomentLoadErrorView } from './moment-load-error.tsx';
import { useBranchExport } from './use-branch-export.ts';
import { type ShareData, useSharedMoment } from './use-shared-moment.ts';

const QrCode = lazy(async () => ({ default: (await import('../../ui/widgets/qr-code/qr-code.tsx')).QrCode }));
const EmbedSnippet = lazy(async () => ({ default: (await import('./embed-snippet.tsx')).EmbedSnippet }));

const FILE_NAME = 'kube-orrery-moment.json';
/** Longer addresses are cut by some chat programs (Discord's messages end here). */
const SENT_MAX = 2_000;
/** A code with more in it is too fine for a phone that looks at a projector. */
const SCANNED_MAX = 900;

/** The address of this moment, to copy; or why the one that was to be opened does not open. */
export function ShareSheet() {
  const t = useText();
  const session = useSession();
  const [problem, setProblem] = useState(() => linkErrorOf(session));
  useEffect(() => () => showLinkError(session, null), [session]);
  const look = () => setProblem(linkErrorOf(session));
  return (
    <Sheet
      open
      title={t(problem === null ? 'share.title' : 'share.bad.title')}
      onOpenChange={(open) => !open && session.set({ overlay: null })}
    >
      {problem === null ? (
        <ThisMoment onProblem={look} />
      ) : (
        <MomentLoadErrorView problem={problem} onProblem={look} />
      )}
      <OpenField />
    </Sheet>
  );
}

function ThisMoment({ onProblem }: { readonly onProblem: () => void }) {
  const t = useText();
  const session = useSession();
  const [by, setBy] = useState('');
  const state = useBranchExport();
  const shared = useSharedMoment(state.exported, useDeferredValue(by.trim()));
  const privateCopy = (
    <div className={css.private}>
      <Button look="quiet" icon={LockKeyhole} onClick={() => void savePrivateCopy(session)}>
        {t('share.savePrivate')}
      </Button>
      <span>{t('share.savePrivate.hint')}</span>
    </div>
  );
  if (shared === null)
    return (
      <div className={css.main}>
        {state.error === undefined ? (
          <p className={css.hint}>{t('share.wait')}</p>
        ) : (
          <ExportContents {...state} />
        )}
        {privateCopy}
      </div>
    );
  const { address, text, isOutdated } = shared;
  const isScanned = address !== '' && address.length <= SCANNED_MAX && !isLocalhost();
  return (
    <div className={css.share}>
      <div className={css.main}>
        {text === null ? <What shared={shared} /> : <p className={css.what}>{t.say(text)}</p>}
        {address !== '' && <ShareLink key={address} address={address} isOutdated={isOutdated} />}
        <Hints shared={shared} />
        <ExportContents {...state} />
        <ShortCode shared={shared} />
        <label className={css.name}>
          <span>{t('state.name')}</span>
          <input value={by} maxLength={60} onChange={(event) => setBy(event.currentTarget.value)} />
        </label>
        <div className={css.files}>
          {shared.file !== '' && (
            <Button
              look="quiet"
              disabled={isOutdated}
              onClick={() => saveFile(FILE_NAME, shared.file, 'application/json')}
            >
              <Download size={16} strokeWidth={1.75} aria-hidden />
              {t('share.save')}
            </Button>
          )}
          <OpenFileButton onProblem={onProblem} />
          <Button look="quiet" icon={Maximize2} onClick={() => session.set({ overlay: 'code' })}>
            {t('state.large')}
          </Button>
          <ExportButton />
          {address !== '' && <span>{t('share.length', { length: address.length })}</span>}
        </div>
        {shared.file !== '' && privateCopy}
        <Suspense fallback={null}>{address !== '' && <EmbedSnippet address={address} />}</Suspense>
      </div>
      {isScanned && (
        <figure className={css.scan}>
          <Suspense fallback={<div className={qrCss.qr} />}>
            <QrCode text={address} label={t('share.scan')} />
          </Suspense>
          <figcaption>{t('share.scan')}</figcaption>
        </figure>
      )}
    </div>
  );
}

/** Everything that the address holds, in one sentence. */
function What({ shared: { atUs, acts } }: { readonly shared: ShareData }) {
  const t = useText();
  const branch = useSessionState((state) => state.branches.find(({ id }) => id === state.branch)?.name ?? '');
  // In a sentence, the clock's group of microseconds reads like a second number.
  const clock = (Math.floor(atUs / 1_000) / 1_000).toFixed(3);
  return <p className={css.what}>{t('share.what', { clock, acts, branch })}</p>;
}

function ShareLink({ address, isOutdated }: Pick<ShareData, 'address' | 'isOutdated'>) {
  const t = useText();
  const field = useRef<HTMLInputElement>(null);
  const [isCopied, setIsCopied] = useState(false);
  const copy = async () => setIsCopied(field.current !== null && (await copyText(field.current)));
  const Icon = isCopied ? Check : Copy;
  return (
    <div className={css.address}>
      <input
        ref={field}
        readOnly
        value={address}
        aria-label={t('share.address')}
        onFocus={(event) => event.currentTarget.select()}
      />
      <Button look="primary" size="large" disabled={isOutdated} onClick={() => void copy()}>
        <Icon size={18} strokeWidth={2} aria-hidden />
        <span aria-live="polite">{t(isCopied ? 'share.copied' : 'share.copy')}</span>
      </Button>
    </div>
  );
}

function Hints({ shared: { address, needsFile } }: { readonly shared: ShareData }) {
  const t = useText();
  const { length } = address;
  return (
    <>
      {needsFile && <p className={`${css.hint} ${css.warn}`}>{t('share.needsFile')}</p>}
      {length > SENT_MAX && <p className={`${css.hint} ${css.warn}`}>{t('share.long', { length })}</p>}
      {length > 0 && (
        <p className={css.hint}>
          {t(needsFile ? 'share.private.cluster' : 'share.private')}{' '}
          {isLocalhost() && t('share.local', { host: location.hostname })}
        </p>
      )}
    </>
  );
}
