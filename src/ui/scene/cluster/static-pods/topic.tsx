/** The topic `static-pods:NODE`: the node's manifest files, and the container that its kubelet runs from each. */
import { ease, glide } from '../../../diagram/easing.ts';
import { bottomOf, centreOf, inflate, point, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import { routeThrough } from '../../../diagram/route.ts';
import { monoWidth } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import { useAtPlayhead, useSession } from '../../../session/hooks.ts';
import { Box, Label, Place } from '../../shapes/basics.tsx';
import { FAILED } from '../../shapes/block.tsx';
import { opacityOf, Panel, Trail } from '../../shapes/component.tsx';
import { Paper, Tag } from '../../shapes/record.tsx';
import { pathsIn } from '../model/object-field.ts';
import { cardsOfKey } from '../model/subjects.ts';
import type { Topic, TopicProps } from '../model/topic.ts';
import { cardOfNode, isNodeCard } from '../model/topology.ts';
import { type StaticPodRow, staticPodsAt } from './rows.ts';
import '../texts.ts';

const PREFIX = 'static-pods:';
const CARD = rect(0, 0, 680, 518);
const FILES = rect(CARD.x + 20, CARD.y + 112, 290, CARD.height - 124);
const CONTAINERS = { ...FILES, x: rightOf(CARD) - 270, width: 250 };
const KUBELET_X = (rightOf(FILES) + CONTAINERS.x) / 2;
const ROW_PITCH_MAX = 100;

const planOf: Topic['planOf'] = ({ subjects = [], standUs }, context) => {
  const [name] = pathsIn(subjects, PREFIX);
  if (name === undefined || context.isNarrow) return undefined;
  const cards = subjects
    .flatMap((key) => cardsOfKey(context, key, standUs))
    .filter((card) => !isNodeCard(card));
  return {
    cards,
    area: inflate(CARD, 4),
    side: cards.length > 0 ? 'plane' : 'left',
    opens: { [cardOfNode(name)]: CARD },
  };
};

const sizeOf = (text: string, { width }: Rect): number => Math.min(27, (width - 22) / monoWidth(text, 1));

interface RowProps {
  readonly row: StaticPodRow;
  readonly y: number;
  readonly height: number;
  /** From 0 to 1, the kubelet reads the file and starts the container. */
  readonly read: number;
}

function Row({ row, y, height, read }: RowProps) {
  const t = useText();
  const [file, block] = [FILES, CONTAINERS].map((column) => ({ ...column, y, height })) as [Rect, Rect];
  const middle = centreOf(file).y;
  const ink = row.isRunning ? 'var(--pill-ink)' : FAILED;
  const state = [
    t(row.isRunning ? 'clusterScene.running' : 'clusterScene.notRunning'),
    ...(row.restarts > 0 ? [t('clusterScene.restarts', { n: row.restarts })] : []),
  ];
  return (
    <>
      <Place at={centreOf(file)}>
        <Paper
          width={file.width}
          height={height}
          fold={16}
          colour={row.isEdited ? 'var(--now)' : 'var(--t2)'}
        />
      </Place>
      <Label {...centreOf(file)} size={sizeOf(row.file, file)} weight={600} anchor="middle" isMono>
        {row.file}
      </Label>
      {row.isEdited && (
        <Tag at={point(rightOf(file) - 60, bottomOf(file) - 4)} text={t('clusterScene.edited')} />
      )}
      <Trail
        route={routeThrough([point(rightOf(file), middle), point(block.x - 2, middle)])}
        share={glide(read, 0.2, 0.8)}
        colour="var(--now)"
      />
      <Box
        box={block}
        fill={row.isRunning ? 'var(--st-ready)' : 'var(--bg)'}
        stroke={row.isRunning ? undefined : FAILED}
        strokeWidth={2}
        strokeDasharray="6 6"
      />
      <g transform={`translate(${centreOf(block).x} ${y})`}>
        <Label
          x={0}
          y={height * 0.32}
          size={sizeOf(row.container, block)}
          weight={700}
          anchor="middle"
          fill={ink}
          isMono
        >
          {row.container}
        </Label>
        <Label x={0} y={height * 0.72} size={21} weight={600} anchor="middle" fill={ink}>
          {state.join(' · ')}
        </Label>
      </g>
    </>
  );
}

function View({ step: { subjects = [] }, topology, previous, progress }: TopicProps) {
  const t = useText();
  const { trace } = useSession();
  const us = useAtPlayhead((_, now) => now);
  const machine = topology.machines.find(({ name }) => subjects.includes(PREFIX + name));
  if (machine === undefined) return null;
  const rows = staticPodsAt(trace, us, machine);
  const pods = subjects.filter((key) => key.startsWith('pods/'));
  const pitch = Math.min(ROW_PITCH_MAX, FILES.height / rows.length);
  const headingY = FILES.y - 30;
  return (
    <g data-subject={PREFIX + machine.name}>
      <Panel box={CARD} kind="node" title={machine.name} titleSize={27} light={1}>
        <Label x={FILES.x} y={headingY} size={21} fill="var(--t2)">
          {t('clusterScene.manifests')}
        </Label>
        <Label x={rightOf(CONTAINERS)} y={headingY} size={21} anchor="end" fill="var(--t2)">
          {t('clusterScene.containers')}
        </Label>
        <Box
          box={rect(KUBELET_X - 18, headingY + 18, 36, bottomOf(FILES) - headingY - 26)}
          fill="var(--s3)"
          stroke="var(--line2)"
        />
        <Label x={KUBELET_X} y={headingY} size={25} weight={600} anchor="middle">
          {machine.kubelet.split('/')[0]}
        </Label>
        {rows.map((row, i) => (
          <g
            key={row.key}
            data-subject={row.key}
            opacity={opacityOf(Number(pods.length === 0 || pods.includes(row.key)))}
          >
            <Row
              row={row}
              y={FILES.y + i * pitch}
              height={pitch - 16}
              read={ease(previous ? 1 : progress, 0, 1)}
            />
          </g>
        ))}
      </Panel>
    </g>
  );
}

export const STATIC_PODS_TOPIC: Topic = { planOf, View };
