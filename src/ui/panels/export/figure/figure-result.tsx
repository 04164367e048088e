/** The preview of a figure, its Markdown, and the buttons that save and copy them. */
import { Check, Copy, Download } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { Button } from '../../../kit/button.tsx';
import { copyToClipboard } from '../../../kit/copy-button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { saveFile } from '../../../kit/save-file.ts';
import { useSessionState } from '../../../session/hooks.ts';
import { isLocalhost } from '../../../widgets/qr-code/is-localhost.ts';
import { loadSvgImage, svgToPng } from '../image-files.ts';
import { type Choice, draw, type Drawing, markdownOf } from './draw.ts';
import css from './figure-dialog.module.css';
import type { Format } from './offers.ts';
import type { FigureLink } from './use-link.ts';
import { messageOf } from '../../../widgets/use-result.ts';

type Extension = 'svg' | 'png';

const PNG_SCALE = 2;
const EXTENSIONS: Readonly<Record<Format, readonly Extension[]>> = {
  step: ['svg', 'png'],
  path: ['svg', 'png'],
  animation: ['svg'],
  mermaid: [],
};

async function pngOf(choice: Choice): Promise<Blob> {
  const { content } = await draw(choice, new AbortController().signal);
  const { naturalWidth: width, naturalHeight: height } = await loadSvgImage(content);
  return svgToPng(content, { width, height, scale: PNG_SCALE });
}

function Preview({
  drawing,
  hasFailed,
}: {
  readonly drawing: Drawing | undefined;
  readonly hasFailed: boolean;
}) {
  const t = useText();
  return (
    <div className={css.preview}>
      {drawing ? (
        <img alt={drawing.alt} src={`data:image/svg+xml,${encodeURIComponent(drawing.content)}`} />
      ) : (
        !hasFailed && t('takeHome.figure.drawing')
      )}
    </div>
  );
}

function Warnings({ problem, link }: { readonly problem: string; readonly link: FigureLink }) {
  const t = useText();
  const texts = [problem, link.address === '' && t('takeHome.figure.noLink')].filter(Boolean);
  return (
    texts.length > 0 && (
      <p className={css.warning} role="alert">
        {texts.join(' ')}
      </p>
    )
  );
}

function LocalLinkNote({ link }: { readonly link: FigureLink }) {
  const t = useText();
  if (!isLocalhost() || link.address === '') return null;
  return <p className={css.note}>{t('share.local', { host: location.hostname })}</p>;
}

interface FigureResultProps {
  readonly format: Format;
  readonly drawing: Drawing | undefined;
  readonly error: string | undefined;
  readonly link: FigureLink;
  /** What the export holds. */
  readonly contents: ReactNode;
  /** The first button of the footer. */
  readonly children: ReactNode;
}

export function FigureResult({ format, drawing, error, link, contents, children }: FigureResultProps) {
  const t = useText();
  const pageTheme = useSessionState((state) => state.theme);
  const [saved, setSaved] = useState<Extension>('svg');
  const [copied, setCopied] = useState<string>();
  const [failed, setFailed] = useState<{ readonly drawing: Drawing | undefined; readonly text: string }>();
  const { address } = link;
  const [isText, extensions] = [format === 'mermaid', EXTENSIONS[format]];
  // The Markdown names the file that was saved last.
  const extension = extensions.includes(saved) ? saved : 'svg';
  const markdown =
    drawing && address !== undefined ? markdownOf(drawing, extension, address || undefined) : '';
  const save = async ({ choice, content, name }: Drawing, kind: Extension): Promise<void> => {
    // A PNG cannot follow the reader's theme.
    const theme = choice.theme === 'auto' ? pageTheme : choice.theme;
    try {
      saveFile(
        `${name}.${kind}`,
        kind === 'svg' ? content : await pngOf({ ...choice, theme }),
        'image/svg+xml',
      );
      setSaved(kind);
    } catch (cause) {
      setFailed({ drawing, text: t('takeHome.failed', { reason: messageOf(cause) }) });
    }
  };
  const copy = async (): Promise<void> => {
    if (await copyToClipboard(markdown)) setCopied(markdown);
    else setFailed({ drawing, text: t('takeHome.figure.notCopied') });
  };
  const failure = error === undefined ? '' : t('takeHome.failed', { reason: error });
  return (
    <>
      <div className={css.result} aria-busy={error === undefined && (markdown === '' || link.isPending)}>
        {!isText && <Preview drawing={drawing} hasFailed={error !== undefined} />}
        <Warnings problem={failed && failed.drawing === drawing ? failed.text : failure} link={link} />
        <textarea
          className={css.markdown}
          data-alone={isText}
          readOnly
          value={markdown}
          aria-label="Markdown"
        />
        <LocalLinkNote link={link} />
      </div>
      <div className={css.contents}>{contents}</div>
      <div className={css.footer}>
        {children}
        <p className={css.hint}>
          <span>{t(isText ? 'takeHome.figure.drawnBy' : 'takeHome.figure.saveBeside')}</span>{' '}
          <span>{t('takeHome.figure.reuse')}</span>
        </p>
        {extensions.map((kind) => (
          <Button
            key={kind}
            icon={Download}
            disabled={!drawing}
            aria-label={t('takeHome.figure.download', { format: kind.toUpperCase() })}
            onClick={() => drawing && void save(drawing, kind)}
          >
            {kind.toUpperCase()}
          </Button>
        ))}
        <Button
          look="primary"
          className={css.copy}
          icon={copied === markdown ? Check : Copy}
          disabled={markdown === ''}
          onClick={() => void copy()}
        >
          <span aria-live="polite">{t(copied === markdown ? 'share.copied' : 'takeHome.figure.copy')}</span>
        </Button>
      </div>
    </>
  );
}
