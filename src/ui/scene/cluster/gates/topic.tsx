/** The topic `gate`: kube-apiserver opens, and the user's latest request is followed through it. */
import { useMemo } from 'react';
import type { StoryStep } from '../../../narration/story-step.ts';
import { useSession } from '../../../session/hooks.ts';
import { PLACES } from '../../layout.ts';
import type { Topic, TopicProps } from '../model/topic.ts';
import { APISERVER, BROWSER, ETCD, KUBECTL } from '../model/topology.ts';
import { AREA, PANEL, WINDOW } from './geometry.ts';
import { OpenApiserver } from './open-apiserver.tsx';
import { GATES, passageOf } from './passage.ts';
import './texts.ts';

const planOf: Topic['planOf'] = (step, { trace, isNarrow }) => {
  const passage = isNarrow ? undefined : passageOf(trace, step);
  return (
    passage && {
      cards: [KUBECTL, ...(passage.passed > GATES.length ? [ETCD] : [])],
      area: AREA,
      side: 'right',
      // The topic draws the Dashboard's client itself.
      slots: { [ETCD]: PLACES.etcd, ...(!passage.click && { [KUBECTL]: PLACES.client }) },
      opens: { [APISERVER]: PANEL, ...(passage.click && { [BROWSER]: WINDOW }) },
    }
  );
};

function usePassage(step: StoryStep | undefined) {
  const { trace } = useSession();
  return useMemo(() => step && passageOf(trace, step), [trace, step]);
}

function View({ step, previous, progress }: TopicProps) {
  const [passage, before] = [usePassage(step), usePassage(previous)];
  if (passage === undefined) return null;
  const goesOn = before?.model.request === passage.model.request && before.passed <= passage.passed;
  return (
    <OpenApiserver passage={passage} passedBefore={goesOn ? before.passed : undefined} progress={progress} />
  );
}

export const GATES_TOPIC: Topic = { planOf, View };
