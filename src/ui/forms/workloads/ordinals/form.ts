/** A StatefulSet's ordinals side by side. Each has one claim, one volume and at most one Pod. */
import type { Pod } from '../../../../kube/types/pod.ts';
import type { StatefulSet } from '../../../../kube/types/workload.ts';
import { createdAtUs, latestEvidence } from '../../parts/sources.ts';
import { allOf, stored } from '../../../../protocol/evidence.ts';
import { type Box, column, row, SPACER, wrapped } from '../../../diagram/box.ts';
import { bottomOf, centreOf, clamp, point, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import {
  bold,
  centred,
  code,
  FLOOR,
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
import { closedPod, podId, podInk, podTarget } from '../../../shapes/things/pod.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { plain } from '../../../story/poses/fields.ts';
import { podStateOf } from '../../../story/poses/nodes.ts';
import { defineForm } from '../../declare.ts';
import { arrow } from '../../parts/connect.ts';
import { statusBox } from '../../parts/marks.ts';
import { panel } from '../../parts/panels.ts';
import { emptyBlock, foldPods, formPodOf, morePods, podBlock } from '../../parts/pods.ts';
import { paper, stackedField, stampedIf, widePaper } from '../../parts/records.ts';
import { drawStrip, stripRoom } from '../../parts/strip.ts';
import { earlierOf, recordOf } from '../history.ts';
import { declaration, type Reading } from './declaration.ts';
import { containerBlock } from '../../parts/containers.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { diskOf } from '../../node/storage/form.ts';
import { outageOf, type Slot, slotsOf } from './ordinal-slot.ts';

const SLOTS_MAX = 3;
const OTHERS_MAX = 12;

interface Look {
  readonly colour: string;
  /** Pods and disks take the height that a time strip leaves free. */
  readonly stretch: number;
}

const isReady = ({ pod }: Slot): boolean => pod !== undefined && podStateOf(pod) === 'ready';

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
        {
          name: elide(name, 9),
          colour,
          state: 'off',
          note: uidOf(former),
          evidence: latestEvidence(reading, key, former),
        },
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
  const disk = volume && diskOf(reading, volume, false, pod);
  const content = disk?.files[0]?.[1].trim().split('\n')[0];
  return centred(
    {
      id: `disk:${key}`,
      evidence: disk?.evidence,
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
        evidence: cluster.evidenceOf(claimKey),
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

/** The ordinals that have no column, as small blocks. */
function othersBox(reading: Reading, slots: readonly Slot[], colour: string, { scale, area }: Sketch): Box {
  const [shown, folded] = foldPods(
    slots.map((slot) => ({ ...slot, isSubject: false, state: slot.pod ? podStateOf(slot.pod) : 'off' })),
    OTHERS_MAX,
  );
  const blocks = shown.map(({ key, ordinal, state, pod, evidence }) =>
    closedPod(
      key,
      { state, colour, evidence },
      {
        width: scale.subject * 1.6,
        height: scale.subject * 1.4,
        padding: [0, 3],
        ...(pod && { target: podTarget(key) }),
      },
      code(`${ordinal}${state === 'failing' ? '!' : ''}`, scale.label, podInk({ state, colour })),
    ),
  );
  const more = morePods(
    folded.filter(({ pod }) => pod),
    scale,
    reading.t,
  );
  return column(
    {},
    word(reading.t('form.ordinals.others'), scale.label, 'var(--t2)'),
    wrapped(area.width * 0.55, 3, more ? [...blocks, more] : blocks),
  );
}

function drawLinks(
  sketch: Sketch,
  { cluster }: Reading,
  { key, pod, volume, claimKey, former, fault, evidence }: Slot,
  colour: string,
): void {
  if (volume === undefined) return;
  const bound = allOf(
    cluster.evidenceOf(claimKey ?? ''),
    stored(`persistentvolumes/${volume.metadata.name}`, volume),
  );
  const [claim, disk, block] = [
    sketch.rectOf(recordId(claimKey ?? '')),
    sketch.rectOf(`disk:${key}`),
    sketch.rectOf(podId(key)),
  ];
  const { x } = centreOf(disk);
  const y = clamp(centreOf(block).y, disk.y + disk.height * 0.25, disk.y + disk.height * 0.78);
  if (!sketch.isNarrow)
    arrow(sketch, `bound:${key}`, [point(x, bottomOf(claim)), point(x, disk.y)], {
      colour: 'var(--t2)',
      width: 2.5,
      evidence: bound,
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
      evidence: allOf(evidence, bound),
      isHeadless: true,
      span: former ? [0.6, 0.85] : [0.8, 0.9],
    },
  );
}

function claimsLabelOf(templates: NonNullable<StatefulSet['spec']['volumeClaimTemplates']>): string {
  return `${templates[0]?.metadata.name}${templates.length > 1 ? ` +${templates.length - 1}` : ''}`;
}

export const ordinalsForm = defineForm(declaration, (reading) => {
  const { key, cluster, t, sinceUs } = reading;
  const set = cluster.index.get<StatefulSet>(key);
  if (set?.kind !== 'StatefulSet') return undefined;
  const { replicas = 1, ordinals: { start = 0 } = {}, volumeClaimTemplates: templates = [] } = set.spec;
  const colour = cluster.colourOf(set);
  const all = slotsOf(reading, set);
  // Of many ordinals, those up to the one that matters most.
  const focus =
    all.find((slot) => reading.subjects.includes(slot.key)) ??
    all.find(({ fault }) => fault) ??
    all.find((slot) => !isReady(slot)) ??
    all.findLast((slot) => createdAtUs(reading, slot.key) > sinceUs);
  const first = Math.max(0, (focus?.ordinal ?? start) - start - SLOTS_MAX + 1);
  const slots = all.slice(first, first + SLOTS_MAX);
  const lost = slots.find(({ fault }) => fault);
  const strip = lost && outageOf(reading, lost);
  const readyBefore = earlierOf<StatefulSet>(reading, key)?.status?.readyReplicas;
  const claims = claimsLabelOf(templates);
  const created = slots.filter((slot) => slot.pod && createdAtUs(reading, slot.key) > sinceUs);

  return (sketch) => {
    const { scale, area, isNarrow } = sketch;
    const count = stampedIf(
      readyBefore !== set.status?.readyReplicas,
      plain(t('form.ordinals.ready'), `${all.filter(isReady).length}/${replicas}`),
    );
    const next = start + replicas;
    sketch.fill(
      column(
        { gap: scale.gap * 2 },
        widePaper(
          recordOf(key, set, colour),
          scale,
          area.width,
          stackedField(count, colour, scale),
          templates.length > 0 && stackedField(plain('volumeClaimTemplates', claims), colour, scale),
          all.length > slots.length && othersBox(reading, all.toSpliced(first, SLOTS_MAX), colour, sketch),
        ),
        row(
          { gap: isNarrow ? 3 : scale.gap, grow: 1, align: 'stretch' },
          ...slots.map((slot) => ({
            ...slotBox(reading, slot, { colour, stretch: strip ? 1 : 1.5 }, sketch),
            ...(created.includes(slot) && { cue: 0.35 + (0.4 * created.indexOf(slot)) / created.length }),
          })),
          slots.length === 0 && emptyBlock('none', t('form.owners.none'), scale, { grow: 1 }),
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
      drawLinks(sketch, reading, slot, colour);
    }
    if (lost && strip)
      drawStrip(sketch, strip, allOf(cluster.evidenceOf(`nodes/${lost.node}`), lost.evidence));
  };
});
