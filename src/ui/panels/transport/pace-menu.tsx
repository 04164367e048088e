import { ChevronDown, ChevronLeft, ChevronRight, CirclePause, SkipBack } from 'lucide-react';
import { Button, IconButton } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Popover } from '../../kit/popover.tsx';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { permits } from '../../session/permissions.ts';
import { PAUSE_CONDITIONS } from '../../playback/pause-conditions.ts';
import { BranchMenu } from './branch-menu.tsx';
import { DepthControl } from './depth-control.tsx';
import { PaceControl } from './pace-control.tsx';
import css from './pace-menu.module.css';
import {
  formatSpeed,
  SLIDER_MAX,
  sliderPositionOf,
  SPEED_MAX,
  SPEED_MIN,
  speedAtSliderPosition,
} from '../../playback/speed.ts';

const HOP_SECONDS = [0.25, 0.5, 1, 2, 4];
const MODES = ['human', 'ratio'] as const;

/** The pace, the level of detail and the pause conditions. It opens away from the buttons to its right. */
export function PaceMenu() {
  const t = useText();
  const mode = useSessionState((state) => state.paceMode);
  const hopInSeconds = useSessionState((state) => state.hopInSeconds);
  const speed = useSessionState((state) => state.speed);
  const pauses = useSessionState((state) => state.pauseWhen.length);
  // The name includes what the button shows, for users who speak its label.
  const name = [
    `${formatSpeed(speed)}×${pauses === 0 ? '' : ` ${pauses} (${t('transport.when')})`}`,
    ...(mode === 'human' ? [t('transport.pace.hop', { seconds: formatSpeed(hopInSeconds / speed) })] : []),
  ].join(', ');
  return (
    <Popover
      label={t('transport.pace')}
      align="end"
      side="top"
      className={css.popover}
      trigger={
        <Button
          look="quiet"
          className={css.trigger}
          aria-label={`${t('transport.pace.settings')}: ${name}`}
          title={`${t('transport.pace.settings')}: ${name}`}
        >
          {formatSpeed(speed)}×{' '}
          {pauses > 0 && (
            <span className={css.pausing}>
              <CirclePause size={14} strokeWidth={1.75} aria-hidden />
              {pauses}
            </span>
          )}
          <ChevronDown className={css.chevron} size={14} aria-hidden />
        </Button>
      }
    >
      <div className={css.whole}>
        <PaceControl />
        <Depth />
        <Mode />
        <Speed />
        {mode === 'human' && <HopLength />}
        <Jumps />
      </div>
      <Pauses />
    </Popover>
  );
}

/** Learn has this control on the canvas. */
function Depth() {
  const t = useText();
  const isShown = useSessionState((state) => permits(state, 'allViews') && !permits(state, 'story'));
  return (
    isShown && (
      <div>
        <div className={css.label}>{t('shell.depth')}</div>
        <DepthControl />
      </div>
    )
  );
}

function Jumps() {
  const t = useText();
  const session = useSession();
  // With a second branch, the menu is beside the timeline.
  const hasOneBranch = useSessionState((state) => state.branches.length < 2);
  const { playhead } = session;
  return (
    <div className={css.row}>
      <IconButton
        icon={SkipBack}
        label={t('transport.toStart')}
        keyName="Home"
        onClick={() => playhead.home()}
      />
      <IconButton
        icon={ChevronLeft}
        label={t('transport.messageBack')}
        keyName="←"
        onClick={() => playhead.step(-1, 'hop')}
      />
      <IconButton
        icon={ChevronRight}
        label={t('transport.messageForward')}
        keyName="→"
        onClick={() => playhead.step(1, 'hop')}
      />
      {hasOneBranch && <BranchMenu />}
    </div>
  );
}

function Mode() {
  const t = useText();
  const { playhead } = useSession();
  const mode = useSessionState((state) => state.paceMode);
  return (
    <div>
      <SegmentedControl
        small
        label={t('transport.pace.timing')}
        value={mode}
        options={MODES.map((id) => ({ id, label: t(`transport.pace.mode.${id}`) }))}
        onChange={(id) => playhead.setPace({ mode: id })}
      />
      <p className={css.hint}>{t(`transport.pace.mode.${mode}.hint`)}</p>
    </div>
  );
}

function Speed() {
  const t = useText();
  const { playhead } = useSession();
  const speed = useSessionState((state) => state.speed);
  return (
    <div className={css.speed}>
      <div className={css.row}>
        <span>{t('transport.pace.speed', { speed: formatSpeed(speed) })}</span>
        <span className={css.hint}>[ ]</span>
      </div>
      <input
        type="range"
        min={-SLIDER_MAX}
        max={SLIDER_MAX}
        step={1}
        value={sliderPositionOf(speed)}
        aria-label={t('transport.pace.slider')}
        aria-valuetext={t('transport.pace.ratio', { speed: formatSpeed(speed) })}
        onChange={(event) =>
          playhead.setPace({ speed: speedAtSliderPosition(Number(event.currentTarget.value)) })
        }
      />
      <div className={css.ends} aria-hidden>
        <span>× {formatSpeed(SPEED_MIN)}</span>
        <span>× 1</span>
        <span>× {SPEED_MAX}</span>
      </div>
    </div>
  );
}

function HopLength() {
  const t = useText();
  const { playhead } = useSession();
  const hopInSeconds = useSessionState((state) => state.hopInSeconds);
  return (
    <div>
      <div className={css.label}>{t('transport.pace.human')}</div>
      <SegmentedControl
        small
        label={t('transport.pace.human')}
        value={String(hopInSeconds)}
        options={HOP_SECONDS.map((seconds) => ({
          id: String(seconds),
          label: t('transport.pace.seconds', { seconds }),
        }))}
        onChange={(id) => playhead.setPace({ hopInSeconds: Number(id) })}
      />
    </div>
  );
}

function Pauses() {
  const t = useText();
  const session = useSession();
  const on = useSessionState((state) => state.pauseWhen);
  return (
    <fieldset className={css.pauses}>
      <legend className={css.label}>{t('transport.when')}</legend>
      {PAUSE_CONDITIONS.map((id) => (
        <label key={id}>
          <input
            type="checkbox"
            checked={on.includes(id)}
            onChange={(event) =>
              session.set({
                pauseWhen: event.currentTarget.checked ? [...on, id] : on.filter((known) => known !== id),
              })
            }
          />
          {t(`transport.when.${id}`)}
        </label>
      ))}
    </fieldset>
  );
}
