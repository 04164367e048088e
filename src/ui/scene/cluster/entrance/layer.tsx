/** The entrance at the playhead: it opens, changes from step to step, and closes. */
import { type ReactNode, useMemo } from 'react';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { appOf } from '../../../../kube/relations/app.ts';
import { ease, glide } from '../../../diagram/easing.ts';
import { centreOf, lerp, point, rect, rightOf } from '../../../diagram/geometry.ts';
import { movedAt } from '../../../diagram/tween.ts';
import { subjectAttribute } from '../../../kit/subject.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import { useObjects, useSession } from '../../../session/hooks.ts';
import { useAppColours } from '../../../widgets/objects/app-colour.ts';
import { subjectEnds } from '../../../widgets/subjects/subject-keys.ts';
import { Fade, Place } from '../../shapes/basics.tsx';
import { FAILED } from '../../shapes/block.tsx';
import { Trail } from '../../shapes/component.tsx';
import { droppedPacketAt } from '../model/dropped-packets.ts';
import { nodeOf } from '../model/pod-view.ts';
import type { TopicProps } from '../model/topic.ts';
import type { Topology } from '../model/topology.ts';
import { OpenController } from './controller.tsx';
import { isRoute } from './entrance.ts';
import { Balancer, BalancerLines, Clients, Kernels, NodePorts, ServiceOutline } from './fixtures.tsx';
import {
  approachTo,
  controllerBoxOf,
  type Geometry,
  geometryOf,
  type Ground,
  legsOf,
  pathPastBalancer,
  pathToPort,
  type PodTile,
  type Widths,
} from './geometry.ts';
import { Envelope, Letter, shareAt, stagesOf } from './one-request.tsx';
import type { TracedRequest } from './outcomes.ts';
import { PileRows } from './pile-rows.tsx';
import { type Plan, planOf } from './plan.ts';
import { Retransmissions } from './retransmissions.tsx';
import {
  Addresses,
  levelOf,
  NodePortWays,
  PodAddresses,
  TypeLabels,
  TypeOutlines,
  type TypesProps,
} from './service-types.tsx';
import { openingOf } from './shot.ts';
import { Dots, Failures, PACKET, Ribbons, routeOf } from './stream.tsx';
import './texts.ts';

interface Opened extends Plan {
  readonly widths: Widths;
  readonly subjects: readonly string[];
}

function useOpened(step: StoryStep | undefined, topology: Topology): Opened | undefined {
  const session = useSession();
  return useMemo(() => {
    const { trace, storySteps } = session;
    const opening = step && openingOf(step, { trace, topology, isNarrow: false });
    if (step === undefined || opening === undefined) return undefined;
    const holdsUs = storySteps.map(({ standUs }) => standUs).filter((us) => us <= step.standUs);
    const { subjects = [] } = step;
    return { ...planOf(trace, subjectEnds(subjects), holdsUs), widths: opening.widths, subjects };
  }, [session, step, topology]);
}

interface PartProps {
  readonly plan: Opened;
  readonly before: Opened | undefined;
  readonly ground: Ground;
  readonly tiles: readonly PodTile[];
  readonly progress: number;
  readonly colourOf: (request: TracedRequest) => string;
}

/** The parts that stay where they are while requests pass. */
function Fixtures({ children, ...props }: PartProps & { readonly children: ReactNode }) {
  const { plan, before, ground, progress } = props;
  const colours = useAppColours();
  const { service, controller, nodePort, balancer } = plan.entrance;
  const colour = service && (controller ? 'var(--t2)' : colours(service.app));
  const isTypes = plan.form === 'types';
  const level = isTypes
    ? lerp(levelOf((before ?? plan).entrance.service), levelOf(service), glide(progress, 0.3, 0.95))
    : 3;
  const own = service && { service, colour: colours(service.app), level, geometry: ground };
  const address = isTypes ? (service?.balancers[0] ?? '') : balancer;
  const balancerShown = address === '' ? 0 : ease(level, 2.6, 3);
  return (
    <>
      <Kernels geometry={ground} />
      {own && (isTypes ? <TypeOutlines {...own} /> : !controller && <ServiceOutline {...own} />)}
      <Fade opacity={balancerShown}>
        <BalancerLines geometry={ground} />
      </Fade>
      {children}
      {isTypes && <Types own={own} {...props} />}
      <Fade opacity={Math.sign(nodePort) * ease(level, 1.5, 2)}>
        <g data-subject={service && subjectAttribute('service', service.key)}>
          <NodePorts geometry={ground} port={nodePort} colour={colour} />
        </g>
      </Fade>
      <Controller {...props} />
      <Fade opacity={balancerShown}>
        <Balancer box={ground.balancer} address={address} />
      </Fade>
      <Clients box={ground.clients} />
    </>
  );
}

function Types({
  own,
  plan: { subjects },
  ground,
  tiles,
  progress,
}: PartProps & { readonly own: TypesProps | undefined }) {
  if (own === undefined) return <PodAddresses tiles={tiles.filter(({ pod }) => subjects.includes(pod))} />;
  const hasWays = subjects.includes('entrance:addresses');
  const caller = tiles.find(({ pod }) => own.service.endpoints.every((one) => one.pod !== pod));
  return (
    <>
      {hasWays && levelOf(own.service) === 2 && (
        <NodePortWays service={own.service} {...{ ground, progress }} />
      )}
      <TypeLabels {...own} />
      {hasWays && levelOf(own.service) === 3 && <Addresses {...{ caller, ground, progress }} />}
    </>
  );
}

/** It keeps the previous step's rules until it has loaded the new ones. */
function Controller({ plan, before, ground, tiles }: PartProps) {
  const { us } = useSession().playhead;
  const controller = (us < plan.reloadedAtUs && before?.entrance.controller) || plan.entrance.controller;
  return (
    controller && (
      <OpenController
        controller={controller}
        box={controllerBoxOf(ground, controller.node)}
        tile={tiles.findLast(({ node }) => node === controller.node)}
        sources={plan.subjects.filter(isRoute)}
      />
    )
  );
}

function Stream(props: PartProps) {
  const { plan, before, ground, progress } = props;
  const { trace, playhead } = useSession();
  const dropped = plan.subjects.includes('dropped-packets') ? droppedPacketAt(trace, playhead.us) : null;
  // A question repeats the requests of the step before it, so their ribbons and piles stay.
  const isRepeated = before?.span.fromUs === plan.span.fromUs && before.form === plan.form;
  const arrival = isRepeated ? 1 : ease(progress, 0, 0.25);
  const own = isRepeated ? { ...props, progress: 1 } : props;
  return (
    <>
      <Fixtures {...props}>
        {before?.form === plan.form && (
          <Fade opacity={1 - arrival}>
            <Ribbons {...props} plan={before} progress={1} />
          </Fade>
        )}
        <Fade opacity={arrival}>
          <Ribbons {...own} />
        </Fade>
        {before?.form === plan.form && <Dots {...props} plan={before} progress={1 + progress} />}
        <Dots {...props} />
      </Fixtures>
      <Failures {...own} />
      {dropped ? (
        <Place at={ground.outside} scale={1.5}>
          <Retransmissions packet={dropped} card={rect(-16, 0, 290, 62)} size={15} />
        </Place>
      ) : (
        <Fade opacity={arrival}>
          <PileRows piles={plan.piles} flows={plan.flows} geometry={ground} us={playhead.us} />
        </Fade>
      )}
    </>
  );
}

function OneRequest({ request, ...props }: PartProps & { readonly request: TracedRequest }) {
  const { plan, ground, progress, colourOf } = props;
  const route = routeOf(legsOf(ground, request).flat());
  const share = glide(progress, 0.2, 1);
  const stages = stagesOf(plan, ground, request);
  const { controller } = plan.entrance;
  const box = controller && controllerBoxOf(ground, controller.node);
  const readAt = box ? shareAt(route, point(rightOf(box), centreOf(box).y + 53)) : 2;
  return (
    <>
      <Fixtures {...props}>
        <Trail route={route} share={share} colour={PACKET} width={4} />
      </Fixtures>
      <Envelope openColour={share > readAt ? colourOf(request) : undefined} {...{ route, share, stages }} />
      {plan.form === 'layer-7' && (
        <Fade opacity={ease(progress, 0.05, 0.25)}>
          <Letter
            entrance={plan.entrance}
            geometry={ground}
            lastStage={stages.length}
            read={ease(share, readAt - 0.15, readAt + 0.15)}
          />
        </Fade>
      )}
    </>
  );
}

const widthsBetween = (from: Widths, to: Widths, share: number): Widths => ({
  kernel: lerp(from.kernel, to.kernel, share),
  lane: lerp(from.lane, to.lane, share),
  outside: lerp(from.outside, to.outside, share),
});

function groundOf({ form, entrance }: Plan, geometry: Geometry, tiles: readonly PodTile[]): Ground {
  const { service, balancer, controller } = entrance;
  const isBalancerIdle = form === 'types' && balancer === '' && levelOf(service) === 3;
  return {
    ...geometry,
    controller: controller?.pod ?? '',
    pathIn: isBalancerIdle ? pathPastBalancer : pathToPort,
    approachOf: ({ node, pod }) =>
      approachTo(
        geometry.nodes.get(node) ?? geometry.column,
        tiles.find((one) => one.pod === pod)?.box,
        tiles.flatMap((one) => (one.node === node ? [one.box] : [])),
      ),
  };
}

export function EntranceView({ step, previous, progress, topology, boxOf }: TopicProps) {
  const { trace } = useSession();
  const colours = useAppColours();
  const [plan, before] = [useOpened(step, topology), useOpened(previous, topology)];
  const tiles = useObjects('pods/')
    .flatMap(({ key, object }) => {
      const box = nodeOf(object) === '' ? undefined : boxOf(key);
      return box ? [{ node: nodeOf(object), pod: key, box }] : [];
    })
    .sort((a, b) => a.box.y - b.box.y || a.box.x - b.box.x);
  if (plan === undefined) return null;
  const change = movedAt(progress);
  const geometry = geometryOf(topology, widthsBetween((before ?? plan).widths, plan.widths, change));
  const ground = groundOf(plan, geometry, tiles);
  const colourOf = ({ end, failedAt, atUs }: TracedRequest): string => {
    const pod = trace.objectAt(end.pod, atUs)?.object as KubeObject | undefined;
    return failedAt === end ? FAILED : pod ? colours(appOf(pod)) : PACKET;
  };
  const props = { plan, before, ground, tiles, colourOf, progress };
  // Its wires and its own subjects are the whole picture.
  const whole = plan.subjects.filter((key) => key.startsWith('entrance:') || key.includes('~'));
  return (
    <g data-subject={subjectAttribute(...whole)} data-entrance={plan.form}>
      {plan.followed ? <OneRequest request={plan.followed} {...props} /> : <Stream {...props} />}
    </g>
  );
}
