import { Ellipsis, Pause, Play } from 'lucide-react';
import { type ReactNode, useRef } from 'react';
import { useText } from '../../kit/i18n.ts';
import { useInstantOf, useSessionState } from '../../session/hooks.ts';
import { Announcer } from '../caption/announcer.tsx';
import { type Telling, useTelling } from '../caption/telling.ts';
import { useFit } from '../caption/use-fit.ts';
import { type Desk, useDesk } from './desk.ts';
import { type DeskCommand, deskCommands, tools } from './desk-commands.ts';
import { useShownKey } from './desk-keys.ts';
import css from './presenter.module.css';
import { Steps } from './steps.tsx';

/** What is said at the playhead, in the reader's language. Before anything was done: what one can do. */
export function useSaid({ beat }: Telling): {
  readonly id: string;
  readonly what: string;
  readonly why: string;
} {
  const t = useText();
  const hasActed = useSessionState((state) => state.hasActed);
  // A lesson tells of all clusters.
  const cluster = useSessionState((state) => (state.lesson === null ? state.cluster : ''));
  if (!hasActed || beat === undefined) return { id: '', what: t('shell.first'), why: t('shell.first.why') };
  const what = t.say(beat.what);
  return {
    id: `${beat.atUs} ${beat.what.code}`,
    what: cluster === '' ? what : `${cluster} · ${what}`,
    why: t.say(beat.why),
  };
}

/** Below the map: one sentence what happens, one why, the steps; and the buttons that a finger needs. */
export function Said({ desk }: { readonly desk: Desk }) {
  const t = useText();
  const telling = useTelling();
  const { id, what, why } = useSaid(telling);
  const box = useRef<HTMLElement>(null);
  useInstantOf(box);
  const hasTools = useDesk(desk, (state) => state.hasTools);
  return (
    <section ref={box} className={css.said} aria-label={t('shell.caption')}>
      <div className={css.mark} />
      <Sentences what={what} why={why} />
      <Announcer id={id} text={`${what} ${why}`} />
      <Buttons desk={desk} />
      <Steps telling={telling} />
      {hasTools && <Tools desk={desk} />}
    </section>
  );
}

function Sentences({ what, why }: { readonly what: string; readonly why: string }) {
  const box = useRef<HTMLDivElement>(null);
  useFit(box, `${what} ${why}`);
  return (
    <div ref={box} className={css.sentences}>
      <p className={css.what}>{what}</p>
      <p className={css.why}>{why}</p>
    </div>
  );
}

function Buttons({ desk }: { readonly desk: Desk }) {
  const t = useText();
  const playing = useSessionState((state) => state.playing);
  const isFirst = useSessionState((state) => !state.hasActed && state.lesson === null);
  const hasTools = useDesk(desk, (state) => state.hasTools);
  const { back, play, next } = deskCommands;
  return (
    <div className={css.buttons}>
      {isFirst ? (
        <button type="button" className={css.first} onClick={() => next.run(desk)}>
          <Play aria-hidden />
          {t('shell.runFirstPod')}
        </button>
      ) : (
        <>
          <Round command={back} desk={desk} />
          <Round command={play} desk={desk} label={t(playing ? 'transport.pause' : 'transport.play')}>
            {playing ? <Pause aria-hidden /> : <Play aria-hidden />}
          </Round>
          <Round command={next} desk={desk} />
        </>
      )}
      <button
        type="button"
        aria-label={t('presenter.tools')}
        title={t('presenter.tools')}
        aria-expanded={hasTools}
        onClick={() => desk.store.setState({ hasTools: !hasTools })}
      >
        <Ellipsis aria-hidden />
      </button>
    </div>
  );
}

interface RoundProps {
  readonly command: DeskCommand;
  readonly desk: Desk;
  readonly label?: string;
  readonly children?: ReactNode;
}

function Round({ command, desk, label, children }: RoundProps) {
  const shownKey = useShownKey();
  const t = useText();
  const name = label ?? t(command.name);
  const Icon = command.icon;
  return (
    <button
      type="button"
      aria-label={name}
      title={`${name} (${shownKey(command)})`}
      onClick={() => command.run(desk)}
    >
      {children ?? <Icon aria-hidden />}
    </button>
  );
}

/** Everything that has a key, for fingers; it stays until it is closed. */
function Tools({ desk }: { readonly desk: Desk }) {
  const shownKey = useShownKey();
  const t = useText();
  const isPenOn = useDesk(desk, (state) => state.isPenOn);
  const isAgain = useDesk(desk, (state) => state.isAgain);
  const isBlocked = useDesk(desk, (state) => state.speaker === 'blocked');
  const pressed: Readonly<Record<string, boolean>> = { pen: isPenOn, again: isAgain };
  return (
    <div className={css.tools} role="toolbar" aria-label={t('presenter.tools')}>
      {isBlocked && <p role="alert">{t('presenter.window.blocked')}</p>}
      {tools.map((command) => {
        const Icon = command.icon;
        return (
          <button
            key={command.id}
            type="button"
            aria-pressed={pressed[command.id]}
            onClick={() => command.run(desk)}
          >
            <Icon aria-hidden />
            {t(command.name)}
            <kbd aria-hidden>{shownKey(command)}</kbd>
          </button>
        );
      })}
    </div>
  );
}
