/** The topic `gate`: kube-apiserver opens, and the user's latest request is followed through it. */
import './texts.ts';
import { useMemo } from 'react';
import { ease } from '../../../diagram/easing.ts';
import { boundsOf } from '../../../diagram/geometry.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import { useAtPlayhead, useSession } from '../../../session/hooks.ts';
import type { Story } from '../input/use-story.ts';
import type { Places } from '../model/anchors.ts';
import type { ShotOf } from '../model/topic.ts';
import { APISERVER, BROWSER, ETCD, KUBECTL } from '../model/topology.ts';
import { AREA } from './geometry.ts';
import { OpenApiserver } from './open-apiserver.tsx';
import { GATES, isAboutGates, passageOf } from './passage.ts';

const OPENING = 0.22;

const shotOf: ShotOf = (step, { trace, layout }) => {
  const passage = passageOf(trace, step);
  if (passage === undefined) return undefined;
  if (layout.arrangement !== 'wide') {
    const cards = [passage.click ? BROWSER : KUBECTL, APISERVER, ETCD];
    return { cards, area: boundsOf(cards.flatMap((card) => layout.cards.get(card) ?? [])) };
  }
  // The topic draws the Dashboard's client itself.
  const covered = [...layout.cards.keys()].filter(
    (card) => card !== ETCD && (card !== KUBECTL || passage.click),
  );
  return { cards: [KUBECTL, ...(passage.passed > GATES.length ? [ETCD] : [])], covered, area: AREA };
};

function usePassage(step: StoryStep | undefined) {
  const { trace } = useSession();
  return useMemo(() => step && passageOf(trace, step), [trace, step]);
}

function Layer({ story, places }: { readonly story: Story; readonly places: Places }) {
  const frame = useAtPlayhead(() => {
    const now = story();
    return [now?.current, now?.previous].some((one) => one && isAboutGates(one.step)) ? now : undefined;
  });
  const [passage, before] = [usePassage(frame?.current.step), usePassage(frame?.previous?.step)];
  if (frame === undefined || places.layout.arrangement !== 'wide') return null;
  const opening = ease(frame.progress, 0, OPENING);
  if (passage === undefined)
    return (
      before &&
      opening < 1 && <OpenApiserver passage={before} passedBefore={0} progress={1} openness={1 - opening} />
    );
  const goesOn = before?.model.request === passage.model.request && before.passed <= passage.passed;
  return (
    <OpenApiserver
      passage={passage}
      passedBefore={goesOn ? before.passed : undefined}
      progress={frame.progress}
      openness={before ? 1 : opening}
    />
  );
}

export const GATES_TOPIC = { shotOf, Layer };
