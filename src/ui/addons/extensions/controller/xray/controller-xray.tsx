/** The user's controller from inside. While it is open, the player steps through its API calls. */
import { useLayoutEffect } from 'react';
import type { KubeObject } from '../../../../../kube/json/value.ts';
import { extensionOf, EXTENSIONS_NAMESPACE } from '../../../../../protocol/addons/extensions.ts';
import { centreOf, rectAround } from '../../../../diagram/geometry.ts';
import { fitText } from '../../../../diagram/text-width.ts';
import { useText } from '../../../../kit/i18n.ts';
import { iconOf } from '../../../../kit/part-icon.tsx';
import { Box, Label, mix } from '../../../../scene/shapes/basics.tsx';
import { Hatch } from '../../../../scene/shapes/hatch.tsx';
import { useAtPlayhead, useObject, useSession, useSessionState } from '../../../../session/hooks.ts';
import { arePanelsOpen } from '../../../../session/open-terminal.ts';
import { shortName } from '../../../../widgets/objects/short-name.ts';
import { useInsideStep, XrayPicture } from '../../../../xray/frame/picture.tsx';
import { nameIn } from '../steps/captions.ts';
import { playedSteps } from '../steps/verdict.ts';
import { Backoff, Cache, Card, Note, Queue, Worker } from './cards.tsx';
import { type Frame, frameAt, lessonInstantOf, liveInstantOf, storedVersionIn } from './frame.ts';
import { Listing } from './listing.tsx';
import { Cargo, Wires } from './motion.tsx';
import { APISERVER, AREA, PROCESS } from './places.ts';
import '../view-texts.ts';
import css from './controller-xray.module.css';

function useFrame(name: string): Frame {
  const session = useSession();
  const { trace } = session;
  const hasOwnSteps = useSessionState(({ lesson, replay }) => lesson === null && replay === null);
  const isLive = useSessionState(({ pace }) => pace === 'live');
  const about = useSessionState(({ xrayAbout }) => xrayAbout);
  const inside = useInsideStep();
  const us = useAtPlayhead((_, now) => now);
  const isPlaying = useAtPlayhead(() => session.playhead.playing);
  const steps = useAtPlayhead(() => playedSteps(session, name));
  const isMoving = useSessionState(({ speed, reducedMotion }) => speed <= 2 && !reducedMotion);
  useLayoutEffect(() => {
    if (!hasOwnSteps || isLive) return undefined;
    session.narrateScene({ storySteps: () => playedSteps(session, name) });
    return () => session.narrateScene(null);
  }, [session, name, hasOwnSteps, isLive]);
  if (isLive) {
    const shownUs = isMoving && isPlaying ? liveInstantOf(steps, us) : undefined;
    return frameAt(trace, name, shownUs === undefined ? [] : steps, shownUs ?? us);
  }
  return frameAt(trace, name, steps, inside?.position ? lessonInstantOf(steps, inside, about, us) : us);
}

/** It names the stored version of the step's object, to compare with the cache's. */
function Apiserver({ frame }: { readonly frame: Frame }) {
  const t = useText();
  const { trace } = useSession();
  const { step } = frame;
  const key = step?.object?.key ?? '';
  const version = storedVersionIn(trace, frame);
  const text = version > 0 ? t('reconcile.stored', { name: shortName(nameIn(key), 11), version }) : '';
  const isActive = step?.kind === 'request';
  return (
    <Card
      subject="kube-apiserver"
      box={APISERVER}
      icon={iconOf('kube-apiserver')}
      title="kube-apiserver"
      isActive={isActive}
    >
      <Note x={APISERVER.x + 11} y={APISERVER.y + 48} text={fitText(text, APISERVER.width - 10, 12.5)} />
    </Card>
  );
}

function Stopped() {
  const t = useText();
  const centre = centreOf(PROCESS);
  return (
    <>
      <Box box={PROCESS} radius={18} fill="var(--bg)" opacity={0.55} />
      <Hatch box={PROCESS} />
      <Box
        box={rectAround(centre, 220, 48)}
        radius={12}
        fill="var(--bg)"
        stroke="var(--st-failed)"
        strokeWidth={2}
      />
      <Label {...centre} size={21} weight={600} anchor="middle" fill="var(--st-failed)">
        {t('reconcile.state.down')}
      </Label>
    </>
  );
}

export function ControllerXray({ part }: { readonly part: string }) {
  const t = useText();
  const name = part.split('/')[3] ?? '';
  const frame = useFrame(name);
  const configMap = useObject(`configmaps/${EXTENSIONS_NAMESPACE}/${name}`)?.object as KubeObject | undefined;
  const source = configMap && extensionOf(configMap)?.source;
  const isEditorShown = useSessionState(
    (state) => arePanelsOpen(state) && [state.bottomTab, state.splitTab].includes('code'),
  );
  return (
    <div className={css.view} data-controller-step={frame.step?.kind}>
      {source !== undefined && !isEditorShown && <Listing source={source} detail={frame.detail} />}
      <XrayPicture label={t('reconcile.picture', { name })} area={AREA}>
        {() => (
          <>
            <Box
              box={PROCESS}
              radius={18}
              fill={mix('var(--bg)', 'var(--own)', 0.04)}
              stroke="var(--own)"
              strokeWidth={1.5}
            />
            <Wires frame={frame} />
            <Cache frame={frame} />
            <Queue frame={frame} />
            <Backoff frame={frame} />
            <Worker frame={frame} />
            <Apiserver frame={frame} />
            {frame.detail === undefined ? <Stopped /> : <Cargo frame={frame} />}
          </>
        )}
      </XrayPicture>
    </div>
  );
}
