import { latestPromptAt } from '../../ui/session/player/chapters.ts';
import { FirstPodCommand } from '../../ui/widgets/kubectl/first-pod-button.tsx';
import { ArrowUpRight, Play } from 'lucide-react';
import { useRef, useState } from 'react';
import { Button } from '../../ui/kit/button.tsx';
import { type TranslatableText, useText } from '../../ui/kit/i18n.ts';
import { StepButtons } from '../../ui/panels/player/step-buttons.tsx';
import { useNextLabel } from '../../ui/panels/transport/use-next-label.ts';
import {
  useAtPlayhead,
  useSession,
  useSessionState,
  useStoryStep,
  useTimeAttribute,
} from '../../ui/session/hooks.ts';
import { UnreadableLinkError } from '../../ui/storage/link/unreadable-link-error.ts';
import type { Session } from '../../ui/session/session.ts';
import { Announcer } from '../../ui/widgets/caption/announcer.tsx';
import { useCaptionText } from '../../ui/widgets/caption/use-caption-text.ts';
import { useFitText } from '../../ui/widgets/caption/use-fit-text.ts';
import { ReplayProgressBar } from '../../ui/widgets/replay-progress.tsx';
import { fullPageUrl } from './full-page-url.ts';
import css from './embed-bar.module.css';
import { goToStep } from '../steps/go-to-step.ts';
import { playFirstPod } from './first-pod.ts';

interface EmbedBarProps {
  readonly isLoading: boolean;
  /** The address of a `#run=` link in the full page. Its commands are shown elsewhere. */
  readonly runUrl?: string;
}

/** What stands below the map of an embedded page: the sentence, play, step, and the way to the full page. */
export function EmbedBar({ isLoading, runUrl }: EmbedBarProps) {
  const t = useText();
  const box = useRef<HTMLElement>(null);
  const text = useRef<HTMLDivElement>(null);
  useTimeAttribute(box);
  const hasActed = useSessionState((state) => state.hasActed);
  const storyStep = useStoryStep();
  const caption = useCaptionText(storyStep);
  const { id, what, why } = isLoading ? { id: 'loading', what: t('place.stage.cluster'), why: '' } : caption;
  const banners = useSessionState((state) => state.banners);
  const isRunning = useSessionState((state) => state.engine === 'ready' || state.engine === 'busy');
  useFitText(text, `${what} ${why}`);
  return (
    <section ref={box} className={css.bar} aria-label={t('shell.caption')}>
      {!isLoading && runUrl === undefined && <Command />}
      <div ref={text} className={css.text}>
        <p className={css.what}>{what}</p>
        <p className={css.why}>{why}</p>
      </div>
      <Announcer id={id} text={`${what} ${why}`} />
      <div className={css.buttons}>
        {!isLoading && (hasActed ? <Steps isLast={storyStep?.ending === 'done'} /> : <FirstPod />)}
        {!isLoading && <FullPage url={runUrl} />}
      </div>
      <ReplayProgressBar className={css.progress} />
      {banners
        // Here nobody can close them: an engine that runs again needs no word.
        .filter(({ id, tone }) => tone === 'problem' && !(id === 'engine' && isRunning))
        .map(({ id, text: problem }) => (
          <p key={id} className={css.problem} role="alert">
            {t.say(problem)}
          </p>
        ))}
    </section>
  );
}

/** An embed has no terminal, so it shows the command that its scene is about. */
function Command() {
  const latest = useAtPlayhead(latestPromptAt);
  const prompt = useSessionState((state) => state.replay?.prompt ?? (state.isLive ? latest : undefined));
  return (
    prompt?.kind === 'log' && (
      <p className={css.command} title={prompt.text} data-theme="dark">
        <span aria-hidden>$ </span>
        {prompt.text}
      </p>
    )
  );
}

function FirstPod() {
  const t = useText();
  const session = useSession();
  return (
    <>
      <Button key="first" look="primary" size="large" icon={Play} onClick={() => void playFirstPod(session)}>
        {t('shell.runFirstPod')}
      </Button>
      <FirstPodCommand />
    </>
  );
}

function Steps({ isLast }: { readonly isLast: boolean }) {
  const t = useText();
  const session = useSession();
  const { playhead } = session;
  const playAgain = () => void goToStep(session, 1).then(() => playhead.play());
  const move = useNextLabel()?.move;
  const isOver = move === undefined ? isLast : move === 'end';
  return (
    <StepButtons
      instead={isOver ? { look: 'fill', onClick: playAgain, children: t('shell.playAgain') } : undefined}
    />
  );
}

/** A frame with `sandbox` may not open pages unless it is told so: then the address is shown instead. */
function FullPage({ url }: { readonly url: string | undefined }) {
  const t = useText();
  const session = useSession();
  const [address, setAddress] = useState('');
  const open = async () => {
    session.playhead.pause();
    const wanted = url ?? (await urlOrError(session));
    if (typeof wanted !== 'string') return session.say({ id: 'full', tone: 'problem', text: wanted });
    const page = window.open(wanted, '_blank');
    if (page === null) setAddress(wanted);
    else page.opener = null;
  };
  return (
    <>
      <Button look="quiet" size="large" className={css.full} onClick={() => void open()}>
        {t('embed.full')}
        <ArrowUpRight size={16} strokeWidth={1.75} aria-hidden />
      </Button>
      {address !== '' && (
        <label className={css.address}>
          {t('embed.blocked')}
          <input readOnly value={address} onFocus={(event) => event.currentTarget.select()} />
        </label>
      )}
    </>
  );
}

async function urlOrError(session: Session): Promise<string | TranslatableText> {
  try {
    return await fullPageUrl(session);
  } catch (error) {
    if (error instanceof UnreadableLinkError) return error.text;
    throw error;
  }
}
