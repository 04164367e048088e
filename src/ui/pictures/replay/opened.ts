/** In a close-up, the scheduler or a node can open and take the place of the nodes. */
import { countWord } from '../../shapes/count.ts';
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import type { Size } from '../../diagram/geometry.ts';
import { MOVED_AT } from '../../diagram/tween.ts';
import type { RuntimeView, TrackedNode } from '../../shapes/poses/close-up-pose.ts';
import { LARGE, MEDIUM, SMALL } from '../../shapes/basics.ts';
import { type CloseUpStyle, targetOf, titleBox } from '../../shapes/component.ts';
import { openNodeBox, registryBox } from '../../shapes/nodes/open-node.ts';
import { enlarged, recordBox } from '../../shapes/records/record.ts';
import { schedulerViewBox } from '../../shapes/scheduling/scheduler-view.ts';
import { trackedNodeBox } from '../../shapes/nodes/tracked-node.ts';
import { etcdShape } from '../../shapes/things/etcd.ts';

interface Opened {
  readonly nodes: Box;
  readonly registry?: Box | undefined;
}

/** The Pod has its node, so the others need not keep a tile free for it. */
function withoutFreeTile(node: TrackedNode): TrackedNode {
  const { unit, request, blocks } = node.track;
  const wider = blocks.map((block) => ({ ...block, share: block.share / (1 - request) }));
  return unit > 0 ? node : { ...node, track: { ...node.track, blocks: wider } };
}

function aroundOpenNode(style: CloseUpStyle, node: TrackedNode, view: RuntimeView, room: Size): Opened {
  const {
    pose,
    closeUp: { nodes, pod },
    isRoomy,
    isStacked,
    fold,
  } = style;
  const scale = fold === 0 && isRoomy ? enlarged(style.scale) : fold === 0 ? LARGE : style.scale;
  const registry = registryBox(view.image?.registry ?? '', scale, view.action === 'pull');
  const reserved = row(isStacked ? { height: registry.height + 10 } : { width: scale.subject * 4.4 });
  const others = nodes.filter((one) => one !== node);
  const width = room.width - reserved.width;
  const lineStyle = { scale: style.scale, cellSize: 0, cue: MOVED_AT, width: (width - 50) / 2 };
  const neighbours =
    isRoomy &&
    fold < 2 &&
    row(
      { gap: 6 },
      ...others.slice(0, 2).map((one) => trackedNodeBox(withoutFreeTile(one), 'line', 'muted', lineStyle)),
      others.length > 2 && countWord('+', others.slice(2), SMALL.label),
    );
  const [record] = pose.records;
  const stored =
    !isRoomy &&
    fold < 2 &&
    record &&
    row(
      { ...etcdShape({ emphasis: 'muted' }), padding: [4, 9], gap: 6, target: targetOf(pose.etcd) },
      titleBox('etcd', pose.etcd.name, false, MEDIUM),
      SPACER,
      recordBox({ ...record, role: 'source' }, 'fields', SMALL, MOVED_AT),
    );
  return {
    registry: view.image?.registry ? registry : undefined,
    nodes: (isStacked ? column : row)(
      { grow: 1, align: 'stretch' },
      column(
        { id: 'nodes', grow: 1, gap: 10 },
        stored,
        neighbours,
        openNodeBox(node, view, pod, scale, isStacked),
      ),
      reserved,
    ),
  };
}

export function openedOf(style: CloseUpStyle, room: Size): Opened | undefined {
  const { decision, runtime, nodes, pod } = style.closeUp;
  if (decision)
    return { nodes: schedulerViewBox(style.pose.scheduler, { ...style, view: decision, pod, room }) };
  const node = nodes.find(({ isSubject }) => isSubject);
  return runtime && node && aroundOpenNode(style, node, runtime, room);
}
