/** What a link shows instead of its replay: its progress, its failure or its mistake. */
import { CircleAlert, RotateCw, Square } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Text } from '../../protocol/text.ts';
import { Button } from '../../ui/kit/button.tsx';
import { useText } from '../../ui/kit/i18n.ts';
import cover from '../../ui/widgets/place-cover.module.css';
import { CommandList } from './command-list.tsx';
import type { LinkRun, RunStatus } from './link-run.ts';
import css from './run-link.module.css';

function Card({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <main id="map" className={`${cover.cover} ${css.cover}`} tabIndex={-1} aria-label={title} data-run>
      <div className={`${cover.card} ${css.card}`}>
        <h2>{title}</h2>
        {children}
      </div>
    </main>
  );
}

function Problem({ text }: { readonly text: Text }) {
  const t = useText();
  return (
    <p className={cover.problem} role="alert">
      <CircleAlert size={20} aria-hidden />
      {t.say(text)}
    </p>
  );
}

/** `children` are the ways on. */
export function MistakeCover({ text, children }: { readonly text: Text; readonly children?: ReactNode }) {
  const t = useText();
  return (
    <Card title={t('runLink.invalid')}>
      <Problem text={text} />
      {children && <div className={cover.buttons}>{children}</div>}
    </Card>
  );
}

interface RunCoverProps {
  readonly run: LinkRun;
  readonly status: Exclude<RunStatus, { readonly kind: 'ready' }>;
  /** The ways on. */
  readonly children?: ReactNode;
}

const TITLES = { running: 'place.run', stopped: 'runLink.stopped', failed: 'runLink.failed' } as const;

export function RunCover({ run, status, children }: RunCoverProps) {
  const t = useText();
  const { commands, files } = run.link;
  const { kind, begun } = status;
  const progress =
    begun === 0 ? t('place.stage.cluster') : t('runLink.running', { n: begun, count: commands.length });
  return (
    <Card title={t(TITLES[kind])}>
      {status.kind === 'failed' && <Problem text={status.text} />}
      {status.kind === 'failed' && status.output.length > 0 && (
        <pre className={css.output} data-theme="dark">
          {status.output.join('\n')}
        </pre>
      )}
      {kind === 'running' && (
        <>
          <progress max={commands.length + 1} value={begun} aria-label={progress} />
          <output className={css.progress}>{progress}</output>
        </>
      )}
      <div className={css.terminal} data-theme="dark" data-status={kind}>
        <CommandList commands={commands} files={files} current={begun - 1} />
      </div>
      <p className={cover.note}>{t('runLink.separate')}</p>
      <div className={cover.buttons}>
        {kind === 'running' ? (
          <Button icon={Square} onClick={() => run.stop()}>
            {t('runLink.stop')}
          </Button>
        ) : (
          <Button icon={RotateCw} onClick={() => run.start()}>
            {t('runLink.again')}
          </Button>
        )}
        {children}
      </div>
    </Card>
  );
}
