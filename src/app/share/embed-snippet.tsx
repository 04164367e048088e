import { Check, Code } from 'lucide-react';
import { useRef, useState } from 'react';
import { Button } from '../../ui/kit/button.tsx';
import { useText } from '../../ui/kit/i18n.ts';
import { useStoryStep } from '../../ui/session/hooks.ts';
import '../embed/texts.ts';
import { copyText } from '../../ui/kit/copy-text.ts';
import { iframeHtml } from './iframe-html.ts';
import css from './share.module.css';

/** The shared moment as a line of HTML, for pages of one's own. */
export function EmbedSnippet({ address }: { readonly address: string }) {
  const t = useText();
  const storyStep = useStoryStep();
  const field = useRef<HTMLTextAreaElement>(null);
  const [isCopied, setIsCopied] = useState(false);
  const title = storyStep === undefined ? t('shell.title') : `${t('shell.title')}: ${t.say(storyStep.what)}`;
  const copy = async () => setIsCopied(field.current !== null && (await copyText(field.current)));
  const Icon = isCopied ? Check : Code;
  return (
    <details className={css.embed}>
      <summary>{t('embed.snippet')}</summary>
      <p className={css.hint}>{t('embed.snippet.what')}</p>
      <textarea
        ref={field}
        className={css.log}
        readOnly
        rows={4}
        value={iframeHtml(address, title)}
        aria-label={t('embed.snippet.label')}
        onFocus={(event) => event.currentTarget.select()}
      />
      <p className={css.hint}>{t('embed.snippet.header')}</p>
      <Button onClick={() => void copy()}>
        <Icon size={16} strokeWidth={1.75} aria-hidden />
        <span aria-live="polite">{t(isCopied ? 'share.copied' : 'embed.snippet.copy')}</span>
      </Button>
    </details>
  );
}
