import { ChevronDown, ChevronsDownUp, ChevronsUpDown, FastForward } from 'lucide-react';
import { useEffect } from 'react';
import { isPanelInFront } from '../../session/citation.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Menu } from '../../kit/menu.tsx';
import { storyStepAt } from '../../narration/story-step.ts';
import { formatSpeed } from '../../playback/speed.ts';
import { endReplay } from '../../session/end-replay.ts';
import {
  useAtPlayhead,
  useSession,
  useSessionState,
  useStoryStep,
  useStorySteps,
} from '../../session/hooks.ts';
import { ReplayStory } from '../../session/replay-story.ts';
import type { Session } from '../../session/session.ts';
import type { Replay } from '../../session/state.ts';
import { Progress, type ProgressMark, ProgressRow } from '../../widgets/caption/progress.tsx';
import css from './transport.module.css';

const SPEEDS = [0.5, 1, 2, 4];
/** At Wire depth, a replay has hundreds of steps. */
const MARKS_MAX = 24;

const focusTransport = (): void =>
  document.querySelector<HTMLElement>('#transport')?.focus({ preventScroll: true });

/** The way back to now, the replay's chapters and its speed. Each is where Live has its counterpart. */
export function ReplayControls({ replay: { story, isFirstRun, returnView } }: { readonly replay: Replay }) {
  const t = useText();
  const session = useSession();
  useEffect(() => listenForEscape(session), [session]);
  // The panels are hidden now, and with them the button that has started the replay.
  useEffect(focusTransport, []);
  return (
    <>
      {isFirstRun ? (
        <Button icon={FastForward} className={css.skip} title="Esc" onClick={() => endReplay(session)}>
          {t('transport.replay.skip')}
        </Button>
      ) : (
        <Button look="quiet" className={css.live} title="Esc" onClick={() => endReplay(session)}>
          <i aria-hidden />
          {t(returnView === undefined ? 'transport.backToLive' : 'transport.replay.exit')}
        </Button>
      )}
      <div className={css.chapters}>
        <Chapters />
      </div>
      {story instanceof ReplayStory && <DetailButtons story={story} />}
      <SpeedMenu />
    </>
  );
}

function DetailButtons({ story }: { readonly story: ReplayStory }) {
  const t = useText();
  const step = useStoryStep();
  const canExpand = step?.kind === 'replay' && step.details !== undefined;
  const isExpanded = useAtPlayhead(() => story.isExpanded);
  const button = (name: 'expand' | 'collapse', isEnabled: boolean) => (
    <Button
      look="quiet"
      className={css.detail}
      icon={name === 'expand' ? ChevronsUpDown : ChevronsDownUp}
      disabled={!isEnabled}
      title={t(`transport.replay.${name}.hint`)}
      onClick={() => {
        story[name]();
        // The button may be gone or disabled afterwards.
        focusTransport();
      }}
    >
      {t(`transport.replay.${name}`)}
    </Button>
  );
  return (
    <>
      {isExpanded && button('collapse', true)}
      {(canExpand || !isExpanded) && button('expand', canExpand)}
    </>
  );
}

/** One segment for each step. */
function Chapters() {
  const t = useText();
  const { playhead } = useSession();
  const steps = useStorySteps().slice(0, -1);
  const marked = steps.filter((_, i) => i % Math.ceil(steps.length / MARKS_MAX) === 0);
  const currentUs = storyStepAt(marked, useStoryStep()?.atUs ?? 0)?.atUs ?? 0;
  const groups: { readonly name: string; readonly marks: ProgressMark[] }[] = [];
  for (const step of marked) {
    const { what, atUs, standUs } = step;
    const name = step.kind === 'replay' ? t.say(step.title) : t('transport.replay.details');
    if (groups.at(-1)?.name !== name) groups.push({ name, marks: [] });
    groups.at(-1)?.marks.push({
      label: t.say(what),
      state: atUs === currentUs ? 'now' : atUs < currentUs ? 'past' : 'later',
      go: () => {
        playhead.pause();
        playhead.seek(standUs);
      },
    });
  }
  return (
    <ProgressRow>
      <Progress label={t('transport.replay.position')} groups={groups} />
    </ProgressRow>
  );
}

function SpeedMenu() {
  const label = useText()('transport.replay.speed');
  const { playhead } = useSession();
  const speed = useSessionState((state) => state.speed);
  const lines = SPEEDS.map((each) => ({
    kind: 'item' as const,
    id: String(each),
    label: `${each}×`,
    checked: each === speed,
    onSelect: () => playhead.setPace({ speed: each }),
  }));
  return (
    <Menu label={label} lines={lines} side="top" align="end">
      <Button
        look="quiet"
        className={css.speed}
        aria-label={`${label}: ${formatSpeed(speed)}×`}
        title={label}
      >
        {formatSpeed(speed)}×
        <ChevronDown size={14} aria-hidden />
      </Button>
    </Menu>
  );
}

/** Listens in the capture phase, because the terminal and the editor keep Esc for themselves. */
function listenForEscape(session: Session): () => void {
  const listen = (event: KeyboardEvent) => {
    if (event.key !== 'Escape' || event.isComposing || event.defaultPrevented) return;
    const { overlay, faultMenu } = session.state;
    const isInPopup =
      document.activeElement?.closest('[role="dialog"], [role="menu"], [data-actions-menu]') instanceof
      Element;
    if (overlay !== null || faultMenu !== null || isInPopup) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    if (isPanelInFront(session)) session.select(null);
    else endReplay(session);
  };
  window.addEventListener('keydown', listen, true);
  return () => window.removeEventListener('keydown', listen, true);
}
