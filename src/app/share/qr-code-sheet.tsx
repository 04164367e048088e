/** Shows the QR code across the whole window, with the text that opens the same state. */
import { Dialog } from 'radix-ui';
import { Button } from '../../ui/kit/button.tsx';
import { useText } from '../../ui/kit/i18n.ts';
import { useSession } from '../../ui/session/hooks.ts';
import css from './qr-code-sheet.module.css';
import { QrCode } from '../../ui/widgets/qr-code/qr-code.tsx';
import { meaningOfCode, SHORT_CODE_MAX } from './short-code.tsx';
import { useBranchExport } from './use-branch-export.ts';
import { type ShareData, useSharedMoment } from './use-shared-moment.ts';
import './texts.ts';
import { isLocalhost } from '../../ui/widgets/qr-code/is-localhost.ts';

/** More than that no camera reads from a projector, however large it is. */
const SCANNED_MAX = 2_000;

/** The code over the whole window, for the last row; below it what opens the same by hand. */
export function QrCodeSheet() {
  const t = useText();
  const session = useSession();
  const shared = useSharedMoment(useBranchExport().exported);
  const close = () => session.set({ overlay: null });
  return (
    <Dialog.Root open onOpenChange={close}>
      <Dialog.Portal>
        <Dialog.Content className={css.sheet} aria-describedby={undefined} data-theme="light">
          <Dialog.Title className="unseen">{t('share.large')}</Dialog.Title>
          {shared === null ? <p>{t('share.wait')}</p> : <Large shared={shared} />}
          <Button className={css.close} onClick={close} keyName="Esc">
            {t('state.large.close')}
          </Button>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}

/** Where the text to type is short, the code holds only that: it is coarser, and can be scanned from further away. */
function Large({ shared }: { readonly shared: ShareData }) {
  const { address: whole, typed, step, needsFile } = shared;
  const t = useText();
  const isTyped = typed !== '' && (step > 0 || typed.length <= SHORT_CODE_MAX);
  const address = isTyped ? `${whole.replace(/#.*$/s, '')}#${typed}` : whole;
  const isLocal = isLocalhost();
  const isScanned = address !== '' && address.length <= SCANNED_MAX && !isLocal;
  if (!isScanned && !isTyped) return <WithoutCode hasLink={whole !== ''} />;
  return (
    <>
      {isScanned && (
        <div className={css.code}>
          <QrCode text={address} label={t('share.scan')} />
        </div>
      )}
      {isLocal ? (
        <p className={css.reason}>{t('state.large.local', { host: location.hostname })}</p>
      ) : (
        <p className={css.host}>{location.host + location.pathname}</p>
      )}
      {isTyped && <output className={css.letters}>{isLocal ? `#${typed}` : typed}</output>}
      {isTyped && <p>{isScanned && !needsFile ? t('state.large.how') : meaningOfCode(shared, t)}</p>}
    </>
  );
}

/** Neither kind of code fits, so it leads to the link, or to the file if a link is too long as well. */
function WithoutCode({ hasLink }: { readonly hasLink: boolean }) {
  const t = useText();
  const session = useSession();
  const reason = isLocalhost() ? 'state.large.local.long' : 'state.large.none';
  const instead = t(hasLink ? 'state.large.link' : 'state.large.file');
  return (
    <>
      <p className={css.reason}>{t(reason, { host: location.hostname, instead })}</p>
      <Button look="primary" size="large" onClick={() => session.set({ overlay: 'share' })}>
        {t(hasLink ? 'state.large.getLink' : 'story.share')}
      </Button>
    </>
  );
}
