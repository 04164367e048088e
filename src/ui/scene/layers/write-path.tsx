/** The Pod's record on its way from the client through the gates into etcd, and its fields there. */
import { ease, glide, ramp } from '../../diagram/easing.ts';
import {
  bottomOf,
  centreOf,
  inflate,
  lerp,
  lerpPoint,
  type Point,
  point,
  rect,
  rectAround,
  rightOf,
} from '../../diagram/geometry.ts';
import { routeThrough } from '../../diagram/route.ts';
import { textWidth } from '../../diagram/text-width.ts';
import { milliCpuToCores } from '../../narration/decision/captions.ts';
import type { Frame } from '../frame.ts';
import { ENTRANCE, GATE_XS, HUB, PLACES, RECORD_IN_ETCD, ROUTES, TRACK_WIDTH, trackOf } from '../layout.ts';
import { Box, Fade, Glyph, Label, mix } from '../shapes/basics.tsx';
import { Ghost, WELL } from '../shapes/block.tsx';
import { Badge, opacityOf, Trail } from '../shapes/component.tsx';
import { foldedWidthOf, PodPaper, Tag } from '../shapes/record.tsx';
import { lightAt, senderOf } from '../shots.ts';
import { hasProblem, type PodRecord } from '../story/motion.ts';
import { gateTurnOf } from './control-plane.tsx';

import { CREATED_AT, newPodPlaceOf } from './reconcile.tsx';

const RECORD_SIZE = { width: 212, height: 104 } as const;
/** Where tags land on the record in etcd. */
export const NODE_FIELD = point(RECORD_IN_ETCD.x + 42, RECORD_IN_ETCD.y + 1);
export const STATUS_FIELD = point(RECORD_IN_ETCD.x + 42, RECORD_IN_ETCD.y + 33);
/** The share of a motion at which its tag is stamped onto the record. */
export const STAMPED_AT = 0.88;

const SENDERS = {
  client: {
    start: point(centreOf(PLACES.client).x, HUB.y + 6),
    port: [point(rightOf(PLACES.client), HUB.y)],
    badge: point(210, HUB.y),
    size: { width: 144, height: 80 },
  },
  controllers: {
    start: point(centreOf(PLACES.controllers).x, PLACES.controllers.y + 77),
    port: [point(ENTRANCE.x, PLACES.controllers.y), ENTRANCE],
    badge: point(ENTRANCE.x, bottomOf(PLACES.apiserver) + 24),
    size: undefined,
  },
} as const;

export const senderPlacesOf = ({ timeline }: Frame) => SENDERS[senderOf(timeline.motions)];

function Ring({ at, t, colour }: { readonly at: Point; readonly t: number; readonly colour: string }) {
  const spread = ramp(t, STAMPED_AT, 1);
  return (
    <Fade opacity={spread > 0 ? 1 - spread : 0}>
      <Box
        box={inflate(rectAround(at, 96, 30), spread * 12)}
        radius={6 + spread * 10}
        stroke={colour}
        strokeWidth={2}
      />
    </Fade>
  );
}

export const colourOfStatus = ({ glyph }: PodRecord): string =>
  `var(--st-${glyph === 'stopped' ? 'failed' : glyph})`;

function StatusField({ frame: { t }, record }: { readonly frame: Frame; readonly record: PodRecord }) {
  if (record.glyph === 'terminating')
    return (
      <>
        <Label x={-95} y={33} size={14} fill="var(--t2)" isMono>
          deletionTimestamp
        </Label>
        <Tag at={point(77, 33)} text={t('scene.isSet')} colour={colourOfStatus(record)} scale={0.85} />
      </>
    );
  const isUnready = record.status === 'Running' && record.glyph === 'pending';
  const isWide = isUnready || hasProblem(record);
  const text = isUnready ? t('scene.notReady') : record.status;
  const x = isWide ? -88 : 4;
  const size = Math.min(17, (17 * (88 - x)) / textWidth(text, 17));
  return (
    <>
      {!isWide && (
        <Label x={-95} y={33} size={15.3} fill="var(--t2)" isMono>
          phase
        </Label>
      )}
      <Glyph status={record.glyph} x={x} y={33} size={15} />
      <Label x={x + 13} y={33} size={size} weight={600} fill={colourOfStatus(record)}>
        {text}
      </Label>
    </>
  );
}

function Fields({ frame, record }: { readonly frame: Frame; readonly record: PodRecord }) {
  const { timeline, colour } = frame;
  const [nodeAt, statusAt] = [point(42, 1), point(42, 33)];
  const isNew = timeline.lasting(timeline.latest('bind'), ['deliver']);
  return (
    <>
      <Label x={-95} y={1} size={15.3} fill="var(--t2)" isMono>
        nodeName
      </Label>
      {record.node === '' ? (
        <Box
          box={rectAround(nodeAt, 100, 28)}
          radius={6}
          fill={WELL}
          stroke={mix('var(--line3)', 'var(--now)', timeline.during('store', 0.85, 1, ['enqueue']))}
          strokeWidth={1.5}
          strokeDasharray="4 4"
        />
      ) : (
        <Tag at={nodeAt} text={record.node} colour={mix(colour, 'var(--now)', isNew)} widthMax={116} />
      )}
      <StatusField frame={frame} record={record} />
      <Ring at={nodeAt} t={timeline.t('bind')} colour="var(--now)" />
      <Ring at={statusAt} t={timeline.t('status')} colour={colourOfStatus(record)} />
    </>
  );
}

/** A block as wide as the request, to compare with the nodes' tracks: below the client, or else above them. */
function RequestBlock({ frame }: { readonly frame: Frame }) {
  const { subject, largest, colour, timeline, nodes, isNarrow, t } = frame;
  const { x, width } = PLACES.client;
  const box = rect(
    x,
    bottomOf(PLACES.client) + 16,
    (subject.requests.milliCpu / largest.milliCpu) * TRACK_WIDTH - 6,
    48,
  );
  if (box.width > width + 36 || senderOf(timeline.motions) !== 'client') return null;
  const first = nodes[0]?.box;
  const above = isNarrow && first ? { ...box, x: trackOf(first).x + 3, y: first.y - 60 } : undefined;
  const label = above
    ? ({ x: rightOf(above) + 12, y: centreOf(above).y, size: 18 } as const)
    : ({ x: x + width / 2, y: bottomOf(box) + 20, size: 16, anchor: 'middle' } as const);
  return (
    <Fade opacity={1 - ease(timeline.t('request'), 0, 0.2)}>
      <Ghost
        box={above ?? { ...box, x: x + Math.max(0, (width - box.width) / 2) }}
        name={subject.app.name}
        colour={colour}
      />
      <Label {...label} fill="var(--t2)">
        {t('scene.itsRequest')}
      </Label>
    </Fade>
  );
}

/** How far the record has moved along the rail from the entrance. It waits in front of each gate. */
function distanceOnRail({ timeline, isNarrow }: Frame): number {
  // A close-up of the gates does not reach the hub, so there the record also waits behind the last one.
  const end = isNarrow ? lerp(GATE_XS[2] + 50, HUB.x, glide(timeline.t('store'), 0, 0.1)) : HUB.x;
  const stops = [ENTRANCE.x, ...GATE_XS.slice(1).map((x) => x - 50), end];
  const passed = (gate: number) => glide(timeline.t('admission'), ...gateTurnOf(gate));
  return GATE_XS.reduce((sum, _, i) => sum + passed(i) * ((stops[i + 1] ?? 0) - (stops[i] ?? 0)), 0);
}

const risenOf = ({ timeline }: Frame): number => glide(timeline.t('store'), 0.04, 0.5);

export function WriteTrails({ frame }: { readonly frame: Frame }) {
  const { timeline, colour, t } = frame;
  const { port, badge, size } = senderPlacesOf(frame);
  const rail = routeThrough([...port, HUB]);
  const reached = 1 - (HUB.x - ENTRANCE.x - distanceOnRail(frame)) / rail.length;
  const risen = (risenOf(frame) * (HUB.y - RECORD_IN_ETCD.y)) / ROUTES.store.length;
  return (
    <Fade opacity={timeline.lasting(timeline.latest('request'), ['admission', 'store'])}>
      <Trail
        route={rail}
        share={ramp(timeline.t('request'), 0.6, 0.95) * reached}
        colour={colour}
        hasHead={false}
        width={2.5}
      />
      <Trail route={ROUTES.store} share={risen} colour={colour} width={2.5} />
      <Badge
        at={badge}
        number={1}
        text="POST"
        side={size ? 'above' : 'right'}
        shown={ease(timeline.t('request'), 0.8, 1)}
        scale={0.72}
      />
      <Badge
        at={point(HUB.x, 238)}
        number={2}
        text={t('scene.trail.store')}
        shown={ease(timeline.t('store'), 0.75, 0.95)}
        scale={0.62}
      />
    </Fade>
  );
}

/** The record with the last change that has been stamped onto it. */
function stampedRecordOf({ timeline }: Frame): PodRecord | undefined {
  const stamped = timeline.cues.flatMap(({ motion, t }) =>
    'record' in motion && (t >= STAMPED_AT || (motion.kind === 'store' && t > 0)) ? [motion.record] : [],
  );
  return stamped.at(-1);
}

/** The record begins at its sender, or appears in the slot that a controller has found empty. */
function originOf(frame: Frame): { readonly start: Point; readonly scale: number; readonly shown: number } {
  const { timeline, subject } = frame;
  const reconcile = timeline.motions.find((motion) => motion.kind === 'reconcile');
  if (reconcile === undefined) return { start: senderPlacesOf(frame).start, scale: 1, shown: 1 };
  const { at, width } = newPodPlaceOf(reconcile);
  const scale = width / foldedWidthOf(subject.object.metadata.name ?? '');
  return { start: at, scale, shown: ease(timeline.t('reconcile'), CREATED_AT, 0.95) };
}

/** `later` is the record as it is stored now, once the playhead is past the story. */
export function TravellingRecord({
  frame,
  later,
}: {
  readonly frame: Frame;
  readonly later: PodRecord | undefined;
}) {
  const { timeline, subject, colour, showsCpu, t } = frame;
  const { port, size } = senderPlacesOf(frame);
  const { start, scale, shown } = originOf(frame);

  const { name = '' } = subject.object.metadata;
  const request = timeline.t('request');
  const [folded, filed] = [ease(request, 0.15, 0.45), ease(timeline.t('store'), 0.5, 0.8)];
  const approach = routeThrough(size ? [start, ENTRANCE] : [start, point(port[0].x, start.y), ENTRANCE]);
  const { x, y } = approach.at(glide(request, 0.35, 0.95));
  const travelling = point(x + distanceOnRail(frame), lerp(y, RECORD_IN_ETCD.y, risenOf(frame)));
  const record = later ?? stampedRecordOf(frame);
  // A long name makes a wide record, which shrinks to pass between the gates.
  const small = Math.min(0.62, 60 / foldedWidthOf(name));
  const cpu = milliCpuToCores(subject.requests.milliCpu);
  const openAtSender = size !== undefined && cpu > 0 ? 1 - folded : 0;
  return (
    <>
      {showsCpu && <RequestBlock frame={frame} />}
      <Fade
        opacity={
          lerp(shown, opacityOf(lightAt(timeline, 'etcd')), filed) *
          (1 - ease(timeline.t('remove'), STAMPED_AT, 1))
        }
      >
        <PodPaper
          at={lerpPoint(travelling, RECORD_IN_ETCD, filed)}
          name={name}
          colour={colour}
          scale={lerp(lerp(scale, small, folded), 1, filed)}
          openness={record ? filed : openAtSender}
          openSize={record ? RECORD_SIZE : (size ?? RECORD_SIZE)}
        >
          {record ? (
            <Fields frame={frame} record={record} />
          ) : (
            <Label x={-61} y={20} size={19} weight={600}>
              {t('scene.cpus', { cpu })}
            </Label>
          )}
        </PodPaper>
      </Fade>
    </>
  );
}
