/** A StatefulSet's ordinals side by side. Each has one claim, one volume and at most one Pod. */
import { isPodReady } from '../../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { StatefulSet } from '../../../../kube/types/workload.ts';
import { type Box, column, row, SPACER } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  icon,
  inkOf,
  LINE,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { nodeTitle } from '../../../shapes/things/node.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { plain } from '../../../story/poses/fields.ts';
import { defineForm } from '../../declare.ts';
import { arrow } from '../../parts/connect.ts';
import { statusBox } from '../../parts/marks.ts';
import { FLOOR, panel } from '../../parts/panels.ts';
import { emptyBlock, formPodOf, podBlock } from '../../parts/pods.ts';
import { paper, stackedField, stampedIf, widePaper } from '../../parts/records.ts';
import { drawStrip, stripRoom } from '../../parts/strip.ts';
import { createdAtUs } from '../history.ts';
import { declaration, type Reading } from './declaration.ts';
import { containerBlock } from '../../parts/containers.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { diskOf } from '../../node/storage/form.ts';
import { outageOf, type Slot, slotOf } from './ordinal-slot.ts';

const SLOTS_MAX = 3;

interface Look {
  readonly colour: string;
  /** Pods and disks take the height that a time strip leaves free. */
  readonly stretch: number;
}

const uidOf = ({ metadata }: Pod): string => `UID ${metadata.uid?.slice(0, 4)}`;

/** A terminating Pod keeps its replacement from being created. */
function podsColumn(
  reading: Reading,
  { key, name, pod, former, fault }: Slot,
  { colour, stretch }: Look,
  scale: Scale,
): Box {
  const { t } = reading;
  const size = {
    padding: [0, 4],
    width: scale.subject * 5.4,
    height: scale.subject * 2.4 * stretch,
  } as const;
  const block = (own: Pod) => ({ ...formPodOf(own, reading), name, colour });
  const isLeaving = pod?.metadata.deletionTimestamp !== undefined;
  const isOff = fault?.icon === 'fault' && !isLeaving;
  const blocked = centred(
    {
      ...size,
      id: `blocked:${key}`,
      cue: 0.6,
      paint: surface(GROUND, { radius: 9, stroke: TONES.bad, strokeWidth: 2, isDashed: true }),
    },
    icon('barrier', scale.subject, TONES.bad),
    bold(t('form.ordinals.blocked'), scale.label, inkOf(TONES.bad)),
  );
  return column(
    { gap: 5 * stretch, justify: 'centre', height: size.height * 2 + 5 * stretch },
    former &&
      containerBlock(
        { name: elide(name, 9), colour, state: 'off', note: uidOf(former) },
        scale,
        { ...size, id: `former:${key}`, gap: 0 },
        statusBox({ text: t('stage.gone'), tone: 'bad' }, { ...scale, label: Math.max(13, scale.label - 2) }),
      ),
    pod
      ? podBlock(
          { ...block(pod), ...(isOff && { state: 'off' }) },
          scale,
          isLeaving ? 'Terminating' : uidOf(pod),
          size,
        )
      : emptyBlock(`none:${key}`, elide(name, 9), scale, size),
    isLeaving &&
      !former &&
      (reading.has('hide:replacement') ? emptyBlock(`next:${key}`, '?', scale, size) : blocked),
  );
}

function diskBox(
  reading: Reading,
  { key, volume, pod, former }: Slot,
  { colour, stretch }: Look,
  scale: Scale,
): Box {
  const content = volume && diskOf(reading, volume, false, pod)?.files[0]?.[1].trim().split('\n')[0];
  return centred(
    {
      id: `disk:${key}`,
      width: scale.subject * 5,
      padding: [0, 4],
      height: scale.subject * 4.4 * stretch,
      paint: {
        kind: 'disk',
        fill: volume ? tint(colour, 0.16) : 'none',
        stroke: volume ? 'var(--t2)' : LINE,
        strokeWidth: 2,
        isDashed: !volume,
      },
    },
    row({ height: scale.subject }),
    volume &&
      word(
        reading.t(former ? 'form.ordinals.sameVolume' : 'form.ordinals.volume'),
        Math.max(13, scale.label - 2),
        'var(--t2)',
      ),
    volume && code(elide(content ?? volume.metadata.name?.slice(-5) ?? '', 8), scale.subject, inkOf(colour)),
  );
}

const ordinalBox = (ordinal: number, stroke: string, { subject }: Scale): Box =>
  centred(
    {
      id: `ordinal:${ordinal}`,
      width: subject * 2.2,
      height: subject * 2.2,
      paint: surface(GROUND, { radius: subject * 2, stroke, strokeWidth: 2.5 }),
    },
    bold(String(ordinal), subject * 1.3, inkOf(stroke)),
  );

function slotBox(reading: Reading, slot: Slot, look: Look, { scale, isNarrow }: Sketch): Box {
  const { t, cluster } = reading;
  const { colour } = look;
  const { ordinal, claimKey, node, fault } = slot;
  const line = isNarrow ? column : row;
  const claim =
    claimKey !== undefined &&
    paper(
      {
        key: claimKey,
        kind: t('form.storage.claim'),
        name: claimKey.split('/').at(-1) ?? '',
        colour,
        isAbsent: !cluster.get(claimKey),
      },
      scale,
    );
  return column(
    { id: `slot:${ordinal}`, grow: 1, gap: scale.label * 1.2, padding: scale.gap, paint: FLOOR },
    line(
      { gap: scale.gap, align: 'centre', padding: [0, isNarrow ? 0 : scale.padding * 2] },
      ordinalBox(ordinal, colour, scale),
      SPACER,
      claim,
    ),
    panel(
      {
        id: `host:${ordinal}:${node ?? ''}`,
        grow: 1,
        isBroken: fault !== undefined,
        padding: scale.gap,
        gap: 4,
      },
      scale,
      line(
        { gap: scale.gap },
        nodeTitle(node ?? t('stage.noNode'), scale.label, { lettersMax: 12 }),
        fault && statusBox(fault, { ...scale, label: Math.max(13, scale.label - 2) }),
      ),
      line(
        { grow: 1, align: 'centre', gap: scale.gap * 2 },
        podsColumn(reading, slot, look, scale),
        SPACER,
        claim && diskBox(reading, slot, look, scale),
      ),
    ),
  );
}

function drawLinks(
  sketch: Sketch,
  { key, pod, volume, claimKey, former, fault }: Slot,
  colour: string,
): void {
  if (volume === undefined) return;
  const [claim, disk, block] = [
    sketch.rectOf(recordId(claimKey ?? '')),
    sketch.rectOf(`disk:${key}`),
    sketch.rectOf(podId(key)),
  ];
  const { x, y } = {
    x: centreOf(disk).x,
    y: Math.min(Math.max(centreOf(block).y, disk.y + disk.height * 0.25), disk.y + disk.height * 0.78),
  };
  if (!sketch.isNarrow)
    arrow(sketch, `bound:${key}`, [point(x, bottomOf(claim)), point(x, disk.y)], {
      colour: 'var(--t2)',
      width: 2.5,
    });
  if (!pod?.spec.nodeName || (sketch.isNarrow && pod.metadata.deletionTimestamp)) return;
  sketch.wire(
    `mount:${pod.metadata.uid}`,
    sketch.isNarrow
      ? [point(x, bottomOf(block)), point(x, disk.y)]
      : [point(rightOf(block), y), point(disk.x, y)],
    {
      colour: tint(colour, 0.55),
      // Nobody knows whether a Pod on an unreachable node still writes.
      width: sketch.scale.subject * (fault ? 0.2 : 0.6),
      isDashed: fault !== undefined,
      span: former ? [0.6, 0.85] : [0.8, 0.9],
    },
  );
}

export const ordinalsForm = defineForm(declaration, (reading) => {
  const { key, cluster, t, trace, sinceUs } = reading;
  const set = cluster.index.get<StatefulSet>(key);
  if (set?.kind !== 'StatefulSet') return undefined;
  const { replicas = 1, ordinals: { start = 0 } = {}, volumeClaimTemplates: [template] = [] } = set.spec;
  const colour = cluster.colourOf(set);
  // Of many ordinals, those around the first one that is not ready.
  const ready = new Set(
    cluster
      .podsOf(set)
      .flatMap((pod) => (isPodReady(pod) && !pod.metadata.deletionTimestamp ? [pod.metadata.name] : [])),
  );
  let unready = 0;
  while (ready.has(`${set.metadata.name}-${start + unready}`)) unready += 1;
  const first = start + (unready < replicas ? Math.max(0, unready - SLOTS_MAX + 1) : 0);
  const slots = Array.from({ length: Math.min(replicas, SLOTS_MAX) }, (_, i) =>
    slotOf(reading, set, first + i),
  );
  const lost = slots.find(({ fault }) => fault);
  const strip = lost && outageOf(reading, lost);
  const readyBefore = (trace.objectAt(key, sinceUs)?.object as StatefulSet | undefined)?.status
    ?.readyReplicas;
  const created = slots.filter((slot) => slot.pod && createdAtUs(reading, slot.key) > sinceUs);

  return (sketch) => {
    const { scale, area, isNarrow } = sketch;
    const count = stampedIf(
      readyBefore !== set.status?.readyReplicas,
      plain(t('form.ordinals.ready'), `${ready.size}/${replicas}`),
    );
    const next = start + replicas;
    sketch.fill(
      column(
        { gap: scale.gap * 2 },
        widePaper(
          { key, kind: 'StatefulSet', name: set.metadata.name ?? '', colour },
          scale,
          area.width,
          stackedField(count, colour, scale),
          template &&
            stackedField(plain('volumeClaimTemplates', template.metadata.name ?? ''), colour, scale),
        ),
        row(
          { gap: isNarrow ? 3 : scale.gap, grow: 1, align: 'stretch' },
          ...slots.map((slot) => ({
            ...slotBox(reading, slot, { colour, stretch: strip ? 1 : 1.5 }, sketch),
            ...(created.includes(slot) && { cue: 0.35 + (0.4 * created.indexOf(slot)) / created.length }),
          })),
          reading.has('with:next') &&
            !isNarrow &&
            centred(
              { id: 'next', gap: scale.subject },
              ordinalBox(next, QUIET, scale),
              emptyBlock('next:pod', elide(`${set.metadata.name}-${next}?`, 9), scale),
            ),
        ),
        strip && stripRoom(sketch, strip, 0),
      ),
    );
    for (const slot of slots) {
      const { x, y } = centreOf(sketch.rectOf(`ordinal:${slot.ordinal}`));
      sketch.wire(
        `slot:${slot.ordinal}`,
        [point(x, bottomOf(sketch.rectOf(recordId(key)))), point(x, y - scale.subject * 1.1)],
        { colour, width: 3 },
      );
      drawLinks(sketch, slot, colour);
    }
    if (strip) drawStrip(sketch, strip);
  };
});
