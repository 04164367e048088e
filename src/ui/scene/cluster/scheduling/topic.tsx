/** The topic `scheduling`: the scheduler's view from a Pod's story, played by a lesson's steps. */
import { useMemo } from 'react';
import { bottomOf, boundsOf, rect, centreOf, lerp, point, rightOf } from '../../../diagram/geometry.ts';
import { useText } from '../../../kit/i18n.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import { useSession } from '../../../session/hooks.ts';
import { useAppColours } from '../../../widgets/objects/app-colour.ts';
import { frameOf } from '../../frame.ts';
import { Deciding } from '../../layers/deciding.tsx';
import { NodeCard } from '../../layers/node-card.tsx';
import { SchedulerOutline } from '../../layers/scheduler-view.tsx';
import { COLUMN_NODES_MAX, PLACES, SCHEDULER_VIEW } from '../../layout.ts';
import { nodesAt } from '../../model/cluster.ts';
import { Fade } from '../../shapes/basics.tsx';
import { OverflowPattern } from '../../shapes/block.tsx';
import { Panel } from '../../shapes/component.tsx';
import { PodPaper, Tag } from '../../shapes/record.tsx';
import { Timeline } from '../../timeline.ts';
import type { Topic, TopicProps } from '../model/topic.ts';
import { APISERVER, ETCD, SCHEDULER } from '../model/topology.ts';
import { motionsOf, type PlayedDecision, playedDecisionOf, subjectOf } from './stages.ts';
import '../../texts.ts';

const { scheduler } = PLACES;
const AREA = boundsOf([scheduler, SCHEDULER_VIEW]);

const CONTEXT = {
  [ETCD]: rect(scheduler.x, SCHEDULER_VIEW.y, 236, 240),
  [APISERVER]: rect(scheduler.x, 316, 236, 96),
};
const WIDE_CANVAS = { width: 1280, height: 720 };
/** Where in the first stage the view has opened, and the Pod starts to be tried. */
const OPEN_AT = 0.26;

const planOf: Topic['planOf'] = (step, { trace, isNarrow }) =>
  !isNarrow && playedDecisionOf(trace, step)
    ? { cards: [SCHEDULER], area: AREA, side: 'none', slots: CONTEXT, opens: { [SCHEDULER]: scheduler } }
    : undefined;

/** `at` is on the time axis of `motionsOf`. */
function SchedulerView({ played, at }: { readonly played: PlayedDecision; readonly at: number }) {
  const t = useText();
  const { trace } = useSession();
  const colours = useAppColours();
  const { decision, pod, stages } = played;
  const nodes = useMemo(() => nodesAt(trace, decision.startedAtUs, []), [trace, decision]);
  const timeline = new Timeline(motionsOf(played), at);
  const frame = frameOf({
    timeline,
    nodes,
    t,
    colours,
    canvas: WIDE_CANVAS,
    alternative: null,
    runtimeOf: () => '',
  });
  if (frame === undefined) return null;
  const { deciding, subject, colour } = frame;
  return (
    <g data-subject={stages.map(subjectOf).join(' ')}>
      <defs>
        <OverflowPattern />
      </defs>
      <path
        d={`M${centreOf(scheduler).x} ${bottomOf(CONTEXT[ETCD])}V${CONTEXT[APISERVER].y}m0 ${CONTEXT[APISERVER].height}V${scheduler.y}`}
        stroke="var(--line2)"
        strokeWidth={1.5}
      />
      {deciding && <SchedulerOutline frame={frame} deciding={deciding} />}
      <Panel
        box={scheduler}
        kind="kube-scheduler"
        title="scheduler"
        titleSize={22}
        light={2}
        frameOpacity={1 - (deciding?.openness ?? 0)}
      />
      <g data-subject={subject.key}>
        <PodPaper
          at={point(centreOf(scheduler).x, bottomOf(scheduler) - 39)}
          name={pod.metadata.name ?? ''}
          colour={colour}
          scale={1.23}
          isCopy
        />
      </g>
      {nodes.length <= COLUMN_NODES_MAX &&
        frame.nodes.map((node) => (
          <g key={node.name} data-subject={`nodes/${node.name}`}>
            <NodeCard frame={frame} node={node} />
          </g>
        ))}
      {deciding && <Deciding frame={frame} deciding={deciding} />}
      <Fade opacity={deciding?.chosen ?? 0}>
        <Tag
          at={point(rightOf(scheduler) + 26, bottomOf(scheduler) - 39)}
          text={decision.chosen}
          scale={1.2}
          widthMax={100}
        />
      </Fade>
    </g>
  );
}

function usePlayed(step: StoryStep | undefined): PlayedDecision | undefined {
  const { trace } = useSession();
  return useMemo(() => step && playedDecisionOf(trace, step), [trace, step]);
}

function View({ step, previous, progress }: TopicProps) {
  const [played, before] = [usePlayed(step), usePlayed(previous)];
  if (played === undefined) return null;
  const goesOn = before?.decision.startedAtUs === played.decision.startedAtUs;
  const from = goesOn ? Math.min(before.stages.length, played.stages.length) : before ? OPEN_AT : 0;
  return <SchedulerView played={played} at={lerp(from, played.stages.length, progress)} />;
}

export const SCHEDULING_TOPIC: Topic = { planOf, View };
