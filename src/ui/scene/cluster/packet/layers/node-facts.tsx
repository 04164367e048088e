/** What a step can add beside the names of its nodes: their addresses, or what Kubernetes reports as ready. */
import type { Node } from '../../../../../kube/types/node.ts';
import { rightOf } from '../../../../diagram/geometry.ts';
import { useSession } from '../../../../session/hooks.ts';
import { nodeEntryPointsAt } from '../../../../trace/traffic/services.ts';
import { Label, Place } from '../../../shapes/basics.tsx';
import { isNodeLit } from '../model/lights.ts';
import type { OpenNode, PacketPicture } from '../model/picture.ts';
import { AT, podBoxOf, TEXT } from '../model/stage.ts';
import { INK, Pill } from './shapes.tsx';

const Ready = ({ x, y }: { readonly x: number; readonly y: number }) => (
  <Pill at={{ x: x + 55, y }} text="✓ Ready" width={110} fill="var(--st-ready)" ink={INK} />
);

function Readiness({ row, us }: { readonly row: OpenNode; readonly us: number }) {
  const node = useSession().trace.objectAt(`nodes/${row.node}`, us)?.object as Node | undefined;
  const isReady = node?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True');
  const arePodsReady = row.shown.length > 0 && row.shown.every((pod) => pod.isReady);
  return (
    <g data-subject="packet:ready">
      {isReady && <Ready x={140} y={22} />}
      {arePodsReady && (
        <Ready x={rightOf(podBoxOf(row.shown.length - 1)) + 10} y={AT.podsY + AT.podHeight / 2} />
      )}
    </g>
  );
}

interface NodeFactsProps {
  readonly picture: PacketPicture;
  readonly subjects: readonly string[];
}

export function NodeFacts({ picture: { rows, step }, subjects }: NodeFactsProps) {
  const addresses = nodeEntryPointsAt(useSession().trace, step.us);
  return rows
    .filter(({ node }) => isNodeLit(step, node))
    .map((row) => (
      <Place key={row.node} at={row}>
        {subjects.includes('packet:ready') ? (
          <Readiness row={row} us={step.us} />
        ) : (
          subjects.includes('packet:node-ip') && (
            <g data-subject="packet:node-ip">
              <Label x={136} y={22} size={TEXT} fill="var(--t2)" isMono>
                {addresses.find(({ node }) => node === row.node)?.address}
              </Label>
            </g>
          )
        )}
      </Place>
    ));
}
