/** What the scheduler knows about a node: free resources, the labels that matter, and a cached image. */
import type { ResourceAmounts } from '../../../protocol/view-state.ts';
import { point, rect, rightOf } from '../../diagram/geometry.ts';
import { fitText, textWidth } from '../../diagram/text-width.ts';
import { milliCpuToCores } from '../../narration/decision/captions.ts';
import type { DecidedNode } from '../../narration/decision/checks.ts';
import type { Frame, PlacedNode } from '../frame.ts';
import { partsYOf, trackOf } from '../layout.ts';
import { labelKeysOf, podFactsOf, shortLabelKey } from '../model/constraints.ts';
import { type Rejection, rejectionOf } from '../model/rejection.ts';
import { rawScoreOf } from '../model/scores.ts';
import { Box, Fade, Label } from '../shapes/basics.tsx';
import { ImageLayers } from '../shapes/image-layers.tsx';
import { ThinTrack } from '../shapes/thin-track.tsx';

interface EvidenceProps {
  readonly frame: Frame;
  readonly node: PlacedNode;
}

/** In the narrow form, the thin tracks move up to leave a row for the verdict. */
const rowYOf = ({ frame, node }: EvidenceProps): number => partsYOf(node.box) - (frame.isNarrow ? 15 : 0);

/** Whether a thin track shows the resource that the node lacks. */
export const isInThinTrack = ({ showsCpu }: Frame, { resource }: Rejection): boolean =>
  resource === 'memory' || (resource === 'cpu' && !showsCpu);

/** True if the node passed VolumeBinding, and another did not. */
function hasTheVolume({ deciding }: Frame, decided: DecidedNode | undefined): boolean {
  const verdictOn = (node: DecidedNode | undefined) =>
    node?.filters.find(({ plugin }) => plugin === 'VolumeBinding')?.fits;
  return (
    verdictOn(decided) === true &&
    (deciding?.decision.nodes ?? []).some((other) => verdictOn(other) === false)
  );
}

function labelsText({ frame, node }: EvidenceProps, decided: DecidedNode | undefined): string {
  const { subject, t } = frame;
  const { labels = {} } = node.object.metadata;
  const texts = labelKeysOf(subject.object).map((key) =>
    labels[key] === undefined
      ? t('scene.noLabel', { key: shortLabelKey(key) })
      : `${shortLabelKey(key)}=${labels[key]}`,
  );
  return [
    ...(rawScoreOf(decided, 'TaintToleration') > 0 ? ['PreferNoSchedule'] : []),
    ...(hasTheVolume(frame, decided) ? [t('scene.hasVolume')] : []),
    ...texts,
    ...podFactsOf(subject, node.pods),
  ].join(', ');
}

interface ResourceProps extends EvidenceProps {
  readonly resource: keyof ResourceAmounts;
  readonly x: number;
  readonly width: number;
}

function Resource({ frame, node, resource, x, width }: ResourceProps) {
  const { deciding, largest, colours, colour, subject, nodes, t } = frame;
  const name = t(resource === 'milliCpu' ? 'scene.cpu' : 'scene.memory');
  const y = rowYOf({ frame, node });
  const scale = width / largest[resource];
  const used = node.pods
    .filter(({ key, requests }) => key !== subject.key && requests[resource] > 0)
    .map(({ app, requests }) => ({ width: requests[resource] * scale, colour: colours(app) }));
  const opacity = deciding?.judged(nodes.indexOf(node), nodes.length) ?? 0;
  return (
    <>
      <Label x={x - 9} y={y} size={16} anchor="end" fill="var(--t3)">
        {name}
      </Label>
      <ThinTrack
        at={point(x, y)}
        capacity={node.allocatable[resource] * scale}
        used={used}
        asked={{ width: (deciding?.decision.asks[resource] ?? 0) * scale, colour, opacity }}
      />
    </>
  );
}

/** Thin tracks for the resources that the wide one does not show. Left out if no Pod requests anything. */
function Resources(props: EvidenceProps) {
  const { showsCpu, hasRequests } = props.frame;
  const { x } = props.node.box;
  if (showsCpu) return <Resource {...props} resource="memoryInBytes" x={x + 94} width={190} />;
  if (!hasRequests) return null;
  return (
    <>
      <Resource {...props} resource="milliCpu" x={x + 64} width={88} />
      <Resource {...props} resource="memoryInBytes" x={x + 236} width={88} />
    </>
  );
}

/** In the narrow form, a reason that the thin tracks do not show takes their place, and so do a preemption's victims. */
function replacedOf({ frame, node }: EvidenceProps, decided: DecidedNode | undefined): number {
  const { deciding, isNarrow, nodes, subject, t } = frame;
  const rejection = isNarrow && decided ? rejectionOf(t, decided, subject.object) : undefined;
  if (rejection === undefined || deciding === undefined) return 0;
  if (!isInThinTrack(frame, rejection)) return deciding.judged(nodes.indexOf(node), nodes.length);
  return deciding.decision.preemption?.chosen?.node === node.name ? deciding.preempted : 0;
}

function CachedImage({ frame: { isNarrow, colour, t }, node: { box } }: EvidenceProps) {
  const label = isNarrow ? point(rightOf(box) - 6, box.y + 114) : point(rightOf(box) - 20, partsYOf(box));
  const image = isNarrow ? point(rightOf(trackOf(box)) + 9, box.y + 74) : point(label.x - 86, label.y);
  return (
    <>
      <ImageLayers {...image} width={30} filled={1} colour={colour} />
      <Label {...label} size={16} anchor="end" fill="var(--t2)">
        {t('scene.image')}
      </Label>
    </>
  );
}

export function NodeEvidence({ nameWidth, ...props }: EvidenceProps & { readonly nameWidth: number }) {
  const { frame, node } = props;
  const { deciding, showsCpu, t } = frame;
  const decided = deciding?.decision.nodes.find(({ name }) => name === node.name);
  const { box } = node;
  const right = rightOf(box) - 20;
  const cpu = milliCpuToCores(Math.max(0, decided?.freeMilliCpu ?? 0));
  // What if has its switches in the header.
  const hasHeader = deciding?.whatIf === 0;
  const isFreed = deciding?.decision.preemption?.chosen?.node === node.name && deciding.preempted > 0.5;
  const free = hasHeader && showsCpu && decided !== undefined && !isFreed ? t('scene.cpusFree', { cpu }) : '';
  const chipX = box.x + 56 + nameWidth;
  const chip = fitText(labelsText(props, decided), right - textWidth(free, 18) - chipX - 24, 17);
  return (
    <>
      <Label x={right} y={box.y + 25} size={18} anchor="end" fill="var(--t2)">
        {free}
      </Label>
      {chip !== '' && hasHeader && (
        <>
          <Box
            box={rect(chipX, box.y + 11, textWidth(chip, 17) + 16, 28)}
            radius={14}
            fill="var(--s3)"
            stroke="var(--line3)"
          />
          <Label x={chipX + 8 + textWidth(chip, 17) / 2} y={box.y + 25} size={17} anchor="middle">
            {chip}
          </Label>
        </>
      )}
      <Fade opacity={1 - replacedOf(props, decided)}>
        <Resources {...props} />
      </Fade>
      {rawScoreOf(decided, 'ImageLocality') > 0 && <CachedImage {...props} />}
    </>
  );
}
