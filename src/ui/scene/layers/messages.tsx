/** What travels after the Pod is stored: watch copies, the Binding, the status and the deletion. */
import { ease, glide } from '../../diagram/easing.ts';
import { lerp, lerpPoint, type Point, point, rightOf } from '../../diagram/geometry.ts';
import { type Route, routeThrough } from '../../diagram/route.ts';
import type { Frame, PlacedNode } from '../frame.ts';
import {
  COLUMN_NODES_MAX,
  ENTRANCE,
  HUB,
  PLACES,
  pointsToNode,
  RECORD_IN_ETCD,
  RECORD_IN_QUEUE,
  ROUTES,
} from '../layout.ts';
import { Fade, Glyph, Label } from '../shapes/basics.tsx';
import { Badge, Trail } from '../shapes/component.tsx';
import { foldedWidthOf, PodPaper, Tag } from '../shapes/record.tsx';
import { hasProblem } from '../story/motion.ts';
import { winnerTagOf } from './funnel.tsx';
import { colourOfStatus, NODE_FIELD, STAMPED_AT, STATUS_FIELD } from './write-path.tsx';

/** The share of a route that a message has covered. It pauses in kube-apiserver, which sends it on. */
function viaHub(route: Route, t: number, from: number, to: number): number {
  const hub = route.shareNear(HUB);
  const pause = lerp(from, to, lerp(0.5, hub, 0.6));
  return hub * glide(t, from, pause - 0.02) + (1 - hub) * glide(t, pause + 0.02, to);
}

function HubStop({
  route,
  share,
  colour,
}: {
  readonly route: Route;
  readonly share: number;
  readonly colour: string;
}) {
  return share > route.shareNear(HUB) ? (
    <circle cx={HUB.x} cy={HUB.y} r={6.5} fill="var(--s2)" stroke={colour} strokeWidth={2.5} />
  ) : null;
}

const TERMINATING = 'var(--st-terminating)';
const QUEUED_SCALE = 0.82;
const TAG_IN_QUEUE = point(670, 523);

function ToScheduler({ frame: { timeline, subject, colour, deciding } }: { readonly frame: Frame }) {
  const cue = timeline.latest('enqueue');
  if (cue === undefined) return null;
  const { name = '' } = subject.object.metadata;
  const share = viaHub(ROUTES.enqueue, cue.t, 0.12, 0.78);
  const queued = point(PLACES.scheduler.x + 20 + (foldedWidthOf(name) * QUEUED_SCALE) / 2, RECORD_IN_QUEUE.y);
  const at = lerpPoint(
    lerpPoint(RECORD_IN_ETCD, ROUTES.enqueue.at(share), ease(cue.t, 0.02, 0.2)),
    queued,
    ease(cue.t, 0.76, 0.98),
  );
  const isQueued = timeline.lasting(cue, [
    'filter',
    'score',
    'choose',
    'preempt',
    'unschedulable',
    'retry',
    'bind',
    'stall',
    'fault',
    'heal',
  ]);
  const isWaiting = isQueued * (1 - ease(timeline.t('bind'), 0.3, 0.5));
  return (
    <>
      <Fade opacity={timeline.lasting(cue)}>
        <Trail route={ROUTES.enqueue} share={share} colour={colour} isWatch />
        <HubStop route={ROUTES.enqueue} share={share} colour={colour} />
        <Badge
          at={point(HUB.x, 420)}
          number={3}
          text={cue.motion.isLate ? '' : 'watch'}
          shown={ease(cue.t, 0.82, 0.96)}
        />
      </Fade>
      <Fade opacity={Math.max(ease(cue.t, 0.02, 0.1) * isWaiting, deciding?.whatIf ?? 0)}>
        <PodPaper at={at} name={name} colour={colour} scale={lerp(1, QUEUED_SCALE, share)} isCopy />
      </Fade>
    </>
  );
}

/** The chosen node's name goes to the scheduler, and from there to the record. */
function Binding({ frame, node }: { readonly frame: Frame; readonly node: PlacedNode }) {
  const { timeline, nodes } = frame;
  const choose = timeline.latest('choose');
  if (choose === undefined) return null;
  const bind = timeline.after(choose, 'bind');
  const t = bind?.t ?? 0;
  const share = viaHub(ROUTES.bind, t, 0.3, 0.76);
  const origin =
    nodes.length > COLUMN_NODES_MAX ? winnerTagOf(frame) : point(node.box.x + 82, node.box.y + 25);
  const picked = lerpPoint(origin, TAG_IN_QUEUE, glide(choose.t, 0.45, 0.98));
  const at = lerpPoint(
    lerpPoint(picked, ROUTES.bind.at(share), ease(t, 0.14, 0.3)),
    NODE_FIELD,
    ease(t, 0.74, STAMPED_AT),
  );
  return (
    <>
      <Fade opacity={timeline.lasting(bind)}>
        <Trail route={ROUTES.bind} share={share} colour="var(--now)" />
        <HubStop route={ROUTES.bind} share={share} colour="var(--now)" />
        <Badge at={point(HUB.x, 422)} number={5} text="Binding" shown={ease(t, 0.48, 0.58)} />
      </Fade>
      <Fade
        opacity={
          t < STAMPED_AT ? ease(choose.t, 0.3, 0.45) * timeline.lasting(choose, ['bind', 'fault', 'heal']) : 0
        }
      >
        <Tag
          at={at}
          text={choose.motion.decision.chosen}
          scale={1 + 0.3 * ease(t, 0.14, 0.3) * (1 - ease(t, 0.74, STAMPED_AT))}
          widthMax={116}
        />
      </Fade>
    </>
  );
}

function ToKubelet({
  frame: { timeline, subject, colour },
  node,
  kind,
}: {
  readonly frame: Frame;
  readonly node: PlacedNode;
  readonly kind: 'deliver' | 'terminate';
}) {
  const cue = timeline.latest(kind);
  if (cue === undefined) return null;
  const { name = '' } = subject.object.metadata;
  const route = routeThrough(pointsToNode(node));
  const share = viaHub(route, cue.t, 0.22, 0.95);
  const onRoute = route.at(share);
  const restX = node.box.x - 6 - (foldedWidthOf(name) * 0.86) / 2;
  const at = lerpPoint(RECORD_IN_ETCD, point(Math.min(onRoute.x, restX), onRoute.y), ease(cue.t, 0.1, 0.26));
  return (
    <Fade opacity={timeline.lasting(cue, [], 0.3)}>
      <Trail route={route} share={share} colour={colour} isWatch />
      <HubStop route={route} share={share} colour={colour} />
      <Badge
        at={point(HUB.x, 238)}
        number={kind === 'deliver' ? 6 : 2}
        text={cue.motion.isLate ? '' : 'watch'}
        shown={ease(cue.t, 0.5, 0.6)}
        side="left"
      />
      <Fade opacity={ease(cue.t, 0.08, 0.16)}>
        <PodPaper at={at} name={name} colour={colour} scale={0.86} isCopy />
        {kind === 'deliver' ? (
          <Tag at={point(at.x, at.y + 38)} text={node.name} scale={0.85} widthMax={116} />
        ) : (
          <Tag
            at={point(at.x + (foldedWidthOf(name) * 0.86) / 2 - 82, at.y + 38)}
            text="deletionTimestamp"
            colour={TERMINATING}
            scale={0.8}
          />
        )}
      </Fade>
    </Fade>
  );
}

function Status({ frame: { timeline, t }, node }: { readonly frame: Frame; readonly node: PlacedNode }) {
  const cue = timeline.latest('status');
  if (cue === undefined) return null;
  const { record } = cue.motion;
  const colour = colourOfStatus(record);
  const earlier = timeline.cues.filter((one) => one.motion.kind === 'status' && one !== cue);
  const isRestart = timeline.latest('stop') !== undefined && !hasProblem(record);
  const isNowReady = earlier.length > 0 && record.glyph === 'ready';
  const route = routeThrough(pointsToNode(node).toReversed());
  const share = viaHub(route, cue.t, 0.3, 0.8);
  return (
    <Fade opacity={timeline.lasting(cue)}>
      <Trail route={route} share={share} colour={colour} />
      <HubStop route={route} share={share} colour={colour} />
      <Badge
        at={point(HUB.x, 238)}
        number={8 + earlier.length}
        text={t(isRestart ? 'scene.trail.restarted' : 'scene.trail.status')}
        shown={ease(cue.t, 0.85, 0.95)}
      />
      <Fade opacity={cue.t < STAMPED_AT ? ease(cue.t, 0.24, 0.32) : 0}>
        <Tag
          at={lerpPoint(route.at(share), STATUS_FIELD, ease(cue.t, 0.78, STAMPED_AT))}
          text={isRestart ? 'restartCount' : isNowReady ? 'Ready' : record.status}
          colour={colour}
          scale={1.1}
        />
      </Fade>
    </Fade>
  );
}

/** The path of a client's request to etcd. */
export function pointsFrom(client: string, node: PlacedNode | undefined): readonly Point[] {
  const etcd = ROUTES.store.at(1);
  if (client.startsWith('kubelet/') && node !== undefined) return pointsToNode(node).toReversed();
  if (client.startsWith('kube-scheduler')) return [ROUTES.bind.at(0), HUB, etcd];
  return client.startsWith('kube-controller-manager')
    ? [point(ENTRANCE.x, PLACES.controllers.y), ENTRANCE, HUB, etcd]
    : [point(rightOf(PLACES.client), HUB.y), HUB, etcd];
}

/** The request that marks the record for deletion, and the one that removes it. */
const deletionsOf = ({ timeline, ownNode }: Frame) =>
  (['delete', 'remove'] as const).flatMap((kind) => {
    const cue = timeline.latest(kind);
    if (cue === undefined) return [];
    const route = routeThrough(pointsFrom(cue.motion.client, ownNode));
    return [{ kind, cue, route, share: viaHub(route, cue.t, 0.34, 0.8) }];
  });

/** A layer of their own, so that they pass under the gates. */
export function DeletionTrails({ frame }: { readonly frame: Frame }) {
  return deletionsOf(frame).map(({ kind, cue, route, share }) => (
    <Fade key={kind} opacity={frame.timeline.lasting(cue)}>
      <Trail route={route} share={share} colour={TERMINATING} />
    </Fade>
  ));
}

function Deletion({
  frame: { timeline, t },
  kind,
  cue,
  route,
  share,
}: { readonly frame: Frame } & ReturnType<typeof deletionsOf>[number]) {
  const { verb } = cue.motion;
  const steps = timeline.cues.filter(({ motion }) => ['delete', 'terminate', 'remove'].includes(motion.kind));
  return (
    <Fade opacity={timeline.lasting(cue)}>
      <HubStop route={route} share={share} colour={TERMINATING} />
      <Badge
        at={point(HUB.x, 238)}
        number={steps.indexOf(cue) + 1}
        text={verb}
        shown={ease(cue.t, 0.85, 0.95)}
      />
      <Fade opacity={cue.t < STAMPED_AT ? ease(cue.t, 0.26, 0.34) : 0}>
        <Tag
          at={lerpPoint(route.at(share), STATUS_FIELD, ease(cue.t, 0.78, STAMPED_AT))}
          text={verb}
          colour={TERMINATING}
          scale={1.1}
        />
      </Fade>
      <Fade opacity={kind === 'remove' ? ease(cue.t, 0.92, 1) : 0}>
        <Glyph status="terminating" x={RECORD_IN_ETCD.x - 46} y={RECORD_IN_ETCD.y} size={22} />
        <Label x={RECORD_IN_ETCD.x - 28} y={RECORD_IN_ETCD.y} size={20} weight={600} fill={TERMINATING}>
          {t('scene.removed')}
        </Label>
      </Fade>
    </Fade>
  );
}

export function Messages({ frame }: { readonly frame: Frame }) {
  const node = frame.ownNode;
  return (
    <>
      <ToScheduler frame={frame} />
      {deletionsOf(frame).map((deletion) => (
        <Deletion key={deletion.kind} frame={frame} {...deletion} />
      ))}
      {node !== undefined && (
        <>
          <Binding frame={frame} node={node} />
          <ToKubelet frame={frame} node={node} kind="deliver" />
          <ToKubelet frame={frame} node={node} kind="terminate" />
          <Status frame={frame} node={node} />
        </>
      )}
    </>
  );
}
