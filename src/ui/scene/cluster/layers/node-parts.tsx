/** A node's kubelet, runtime and kube-proxy: ports on its edge, or chips when it is open. */
import type { PartId } from '../../../../protocol/ids.ts';
import { centreOf, point, type Rect, rectAround, rightOf } from '../../../diagram/geometry.ts';
import { useText } from '../../../kit/i18n.ts';
import { iconOf } from '../../../kit/part-icon.tsx';
import { Icon } from '../../shapes/basics.tsx';
import { FAILED } from '../../shapes/block.tsx';
import { usePartFault } from '../input/use-part.ts';
import { kubeletPortOf } from '../layout.ts';
import { type NodePart, nodePartBoxOf, showsParts } from '../model/anchors.ts';
import type { Detail } from '../model/detail.ts';
import type { Machine } from '../model/topology.ts';
import { Chip } from './card.tsx';
import { PartTarget } from './target.tsx';
import { LinkWire } from './wires.tsx';

const PARTS = ['kubelet', 'runtime', 'proxy'] as const;
const ICON_KINDS = { kubelet: 'kubelet', runtime: 'runtime', proxy: 'kube-proxy' } as const;
const PORT = { radius: 14, pitch: 31 } as const;

const programOf = (part: PartId): string => part.split('/')[0] ?? part;

interface NodePartsProps {
  readonly machine: Machine;
  readonly box: Rect;
  readonly detail: Detail;
}

function Part({
  part,
  role,
  box,
  detail,
}: Omit<NodePartsProps, 'machine'> & { readonly part: PartId; readonly role: NodePart }) {
  const t = useText();
  const fault = usePartFault(part);
  const name = programOf(part);
  const label = fault
    ? t('canvas.label.partFault', { name, part, word: t(`canvas.fault.${fault}`) })
    : t('canvas.label.part', { name, part });
  if (showsParts(box, detail)) {
    const chip = nodePartBoxOf(box, role);
    return (
      <PartTarget part={part} box={chip} label={label}>
        <Chip
          box={chip}
          kind={ICON_KINDS[role]}
          text={name}
          isLarge={detail.nameSize !== undefined}
          isBroken={fault !== null}
        />
      </PartTarget>
    );
  }
  if (role !== 'kubelet' && !detail.isOpen && (fault === null || fault === 'power-off')) return null;
  const at = point(box.x, kubeletPortOf(box).y - PARTS.indexOf(role) * PORT.pitch);
  return (
    <PartTarget
      part={part}
      box={rectAround(at, 2 * PORT.radius, 2 * PORT.radius)}
      radius={PORT.radius}
      label={label}
    >
      <circle
        cx={at.x}
        cy={at.y}
        r={PORT.radius}
        fill="var(--s3)"
        stroke={fault ? FAILED : 'var(--line3)'}
        strokeWidth={1.25}
      />
      <Icon icon={iconOf(ICON_KINDS[role])} {...at} size={17} colour={fault ? FAILED : 'var(--t2)'} />
    </PartTarget>
  );
}

export function NodeParts({ machine, box, detail }: NodePartsProps) {
  const [kubelet, runtime] = [nodePartBoxOf(box, 'kubelet'), nodePartBoxOf(box, 'runtime')];
  const { y } = centreOf(kubelet);
  const port = kubeletPortOf(box);
  return (
    <>
      {showsParts(box, detail) && (
        <>
          <path d={`M${port.x} ${port.y}H${kubelet.x}`} stroke="var(--line2)" strokeWidth={1.5} />
          {machine.runtime && (
            <LinkWire
              wire="cri"
              pairs={[[machine.kubelet, machine.runtime]]}
              points={[point(rightOf(kubelet), y), point(runtime.x, y)]}
            />
          )}
        </>
      )}
      {PARTS.map((role) => {
        const part = machine[role];
        return part && <Part key={role} part={part} role={role} box={box} detail={detail} />;
      })}
    </>
  );
}
