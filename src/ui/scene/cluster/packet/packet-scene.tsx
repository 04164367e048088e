/** One packet step: the opened nodes, and the step's motion on them. */
import { useMemo } from 'react';
import { ease, ramp } from '../../../diagram/easing.ts';
import { lerp, type Point } from '../../../diagram/geometry.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import { useAtPlayhead, useObjects, useSession } from '../../../session/hooks.ts';
import { useAppColours } from '../../../widgets/objects/app-colour.ts';
import { Fade, Place } from '../../shapes/basics.tsx';
import type { Topology } from '../model/topology.ts';
import { Cni } from './layers/cni.tsx';
import { Dns } from './layers/dns.tsx';
import { POLICY, RuleTracks } from './layers/kernel.tsx';
import { Kernels } from './layers/kernels.tsx';
import { Modes } from './layers/modes.tsx';
import type { MotionProps } from './layers/motion.ts';
import { Network } from './layers/network.tsx';
import { NodeFacts } from './layers/node-facts.tsx';
import { OpenNodeCard } from './layers/open-node.tsx';
import { BridgeLabels, Counts, Namespaces, Request } from './layers/request.tsx';
import { SourceRewrite } from './layers/source-rewrite.tsx';
import { Sync } from './layers/sync.tsx';
import { isNodeLit, isPodLit, kernelViewOf } from './model/lights.ts';
import { isMode, type PacketStep } from './model/packet-step.ts';
import { type Legs, legsOf, phasesAt, rowOf } from './model/paths.ts';
import { type PacketPicture, pictureOf, rulesBefore } from './model/picture.ts';
import { requestCountsOf } from './model/request-counts.ts';
import { stageOf, WATCH_SOURCE } from './model/stage.ts';

/** The share of a step in which the nodes open or close, and the lights change. */
const OPENING = 0.25;
const NO_LEGS: Legs = new Map();

interface PacketSceneProps {
  readonly storyStep: StoryStep;
  readonly step: PacketStep;
  readonly previous: PacketStep | undefined;
  readonly topology: Topology;
  readonly isNarrow: boolean;
  readonly progress: number;
}

type PictureProps = PacketSceneProps & { readonly picture: PacketPicture };

const writerOf = ({ part }: PacketStep): string => (part === 'policy' ? 'network-agent' : 'kube-proxy');

function Nodes({ picture, previous, progress }: PictureProps) {
  const { step } = picture;
  const lightOf = (isLit: (one: PacketStep) => boolean) =>
    lerp(Number(isLit(previous ?? step)), Number(isLit(step)), ease(progress, 0, OPENING));
  return picture.rows.map((row) => {
    const view = kernelViewOf(step, row);
    const writer = writerOf(step);
    return (
      <g key={row.node}>
        <OpenNodeCard
          {...{ row, writer }}
          light={lightOf((one) => isNodeLit(one, row.node))}
          podLight={(pod) => lightOf((one) => isPodLit(one, row, pod))}
          writerLight={lightOf(
            ({ part, subjects }) =>
              part === 'rules' || part === 'policy' || subjects.includes(`${writer}/${row.node}`),
          )}
        />
        {row.rules && view.endsWith('rules') && (step.part !== 'rules' || progress > 0.88) && (
          <Place at={row}>
            <RuleTracks rules={row.rules} light={Number(view === 'rules')} />
          </Place>
        )}
      </g>
    );
  });
}

/** A step that lets a stream of requests run counts them on the Pods among its subjects. */
function StreamCounts({
  picture,
  storyStep,
}: {
  readonly picture: PacketPicture;
  readonly storyStep: StoryStep;
}) {
  const { trace } = useSession();
  const us = useAtPlayhead((_, now) => Math.min(now, storyStep.standUs));
  const pods = picture.step.subjects.filter((key) => key.startsWith('pods/'));
  const counts = requestCountsOf(trace, pods, storyStep.atUs, us);
  return [...counts.values()].some((count) => count > 0) && <Counts rows={picture.rows} counts={counts} />;
}

/** A step without a request: rules are written, or the network is only shown. */
function AtRest({ hub, colour, ...motion }: MotionProps & { readonly hub: Point; readonly colour: string }) {
  const { step, rows } = motion.picture;
  if (step.part === 'rules' || step.part === 'policy')
    return (
      <Sync {...motion} hub={hub} writer={writerOf(step)} colour={step.part === 'policy' ? POLICY : colour} />
    );
  const named = rows.flatMap((row) =>
    row.shown.filter((pod) => isPodLit(step, row, pod)).map(({ view }) => ({ row, pod: view.key })),
  );
  const created = named.find(({ pod }) => pod === step.subjects[0]);
  return (
    <g data-subject={`packet:${step.part}`}>
      {motion.children}
      {step.part === 'cni' && created && <Cni {...created} progress={motion.progress} />}
      {step.part === 'cidr' ? named[0] && <BridgeLabels {...named[0]} /> : <Namespaces pods={named} />}
    </g>
  );
}

/** The motion begins once the nodes are open. A question about the request on screen does not play it again. */
function progressOf({ step: { part, connection }, previous, progress }: PacketSceneProps): number {
  if (connection && previous?.part === part && previous.connection?.first.id === connection.first.id)
    return 1;
  return ramp(progress, previous && !isMode(part) ? 0.08 : OPENING, 0.98);
}

/** The comparison of the modes grows out of the kernel, and takes the nodes' place. */
function modesOpennessOf({ step, previous, progress }: PacketSceneProps): number {
  if (!isMode(step.part) || !step.connection) return 0;
  return isMode(previous?.part) ? 1 : ease(progress, 0, OPENING + 0.1);
}

function Motion(props: PictureProps) {
  const { picture, step, storyStep, previous } = props;
  const { trace } = useSession();
  const { part, connection, service } = step;
  const colour = useAppColours()({ id: service?.key.replace('services/', '') ?? '' });
  const before = useMemo(
    () => (step.part === 'rules' ? rulesBefore(trace, picture, storyStep.atUs) : undefined),
    [trace, picture, step, storyStep],
  );
  const progress = progressOf(props);
  const row = connection && rowOf(picture, connection.node);
  const legs = row ? legsOf(picture, row, connection) : NO_LEGS;
  const at = phasesAt(legs, step, previous, progress);
  const motion = { picture, progress, children: <Kernels {...{ picture, progress, at, colour, before }} /> };
  if (!row) return <AtRest {...motion} hub={WATCH_SOURCE} colour={colour} />;
  const request = { ...motion, row, connection };
  if (isMode(part))
    return (
      <Modes
        {...request}
        colour={colour}
        openness={modesOpennessOf(props)}
        subjects={storyStep.subjects ?? []}
        mode={part}
      />
    );
  if (part === 'dns') return <Dns {...request} />;
  if (part === 'reply' || part === 'snat') return <SourceRewrite {...request} />;
  return (
    <>
      <Request {...request} legs={legs} at={at} />
      {connection.client === '' && <StreamCounts picture={picture} storyStep={storyStep} />}
    </>
  );
}

export function PacketScene(props: PacketSceneProps) {
  const { step, topology, isNarrow } = props;
  const { trace } = useSession();
  const pods = useObjects('pods/');
  const picture = useMemo(
    () => pictureOf(trace, step, stageOf(step, topology, isNarrow), pods),
    [trace, step, topology, isNarrow, pods],
  );
  return (
    <g pointerEvents="none" data-topic="packet">
      <Fade opacity={1 - modesOpennessOf(props)}>
        <Network picture={picture} storyStep={props.storyStep} progress={props.progress} />
        <Nodes {...props} picture={picture} />
        <NodeFacts picture={picture} subjects={props.storyStep.subjects ?? []} />
      </Fade>
      <Motion {...props} picture={picture} />
    </g>
  );
}
