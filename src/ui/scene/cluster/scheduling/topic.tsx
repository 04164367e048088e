/** The topic `scheduling`: the scheduler's view from a Pod's story, played by a lesson's steps. */
import '../../texts.ts';
import { useMemo } from 'react';
import { ease } from '../../../diagram/easing.ts';
import { bottomOf, centreOf, inflate, lerp, point, rect, rightOf } from '../../../diagram/geometry.ts';
import { useText } from '../../../kit/i18n.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import { useAtPlayhead, useSession } from '../../../session/hooks.ts';
import { useAppColours } from '../../../widgets/objects/app-colour.ts';
import { frameOf } from '../../frame.ts';
import { NodeCard } from '../../layers/node-card.tsx';
import { Deciding } from '../../layers/deciding.tsx';
import { SchedulerOutline } from '../../layers/scheduler-view.tsx';
import { COLUMN_NODES_MAX, PLACES, SCHEDULER_VIEW } from '../../layout.ts';
import { nodesAt } from '../../model/cluster.ts';
import { Box, Fade } from '../../shapes/basics.tsx';
import { OverflowPattern } from '../../shapes/block.tsx';
import { Panel } from '../../shapes/component.tsx';
import { PodPaper, Tag } from '../../shapes/record.tsx';
import { Timeline } from '../../timeline.ts';
import { NODE_WIRES } from '../gates/geometry.ts';
import type { Story } from '../input/use-story.ts';
import { isNodeCard } from '../layout.ts';
import type { Places } from '../model/anchors.ts';
import type { ShotOf } from '../model/topic.ts';
import { SCHEDULER } from '../model/topology.ts';
import { isAboutScheduling, motionsOf, type PlayedDecision, playedDecisionOf, subjectOf } from './stages.ts';

const { scheduler } = PLACES;
/** The camera adds its own margin. */
const AREA = inflate(
  rect(scheduler.x, SCHEDULER_VIEW.y, rightOf(SCHEDULER_VIEW) - scheduler.x, SCHEDULER_VIEW.height),
  -14,
);
const WIDE_CANVAS = { width: 1280, height: 720 };
const CLOSING = 0.22;
/** Where in the first stage the view has opened, and the Pod starts to be tried. */
const OPEN_AT = 0.26;

const shotOf: ShotOf = (step, { trace, layout }) =>
  layout.arrangement === 'wide' && playedDecisionOf(trace, step)
    ? { cards: [SCHEDULER], covered: [SCHEDULER, ...[...layout.cards.keys()].filter(isNodeCard)], area: AREA }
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
      <Box box={NODE_WIRES} fill="var(--bg)" />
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

function Layer({ story, places }: { readonly story: Story; readonly places: Places }) {
  const frame = useAtPlayhead(() => {
    const now = story();
    return [now?.current, now?.previous].some((one) => one && isAboutScheduling(one.step)) ? now : undefined;
  });
  const [played, before] = [usePlayed(frame?.current.step), usePlayed(frame?.previous?.step)];
  if (frame === undefined || places.layout.arrangement !== 'wide') return null;
  const opening = ease(frame.progress, 0, CLOSING);
  if (played === undefined)
    return (
      <Fade opacity={1 - opening}>
        {before && <SchedulerView played={before} at={before.stages.length} />}
      </Fade>
    );
  const goesOn = before?.decision.startedAtUs === played.decision.startedAtUs;
  const from = goesOn ? Math.min(before.stages.length, played.stages.length) : before ? OPEN_AT : 0;
  return (
    <Fade opacity={before ? 1 : opening}>
      <SchedulerView played={played} at={lerp(from, played.stages.length, frame.progress)} />
    </Fade>
  );
}

export const SCHEDULING_TOPIC = { shotOf, Layer };
