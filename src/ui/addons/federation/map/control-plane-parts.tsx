import { nameIn } from '../../../../protocol/cluster-id.ts';
import { centreOf, type Rect } from '../../../diagram/geometry.ts';
import { fitText, textWidth } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import { iconOf } from '../../../kit/part-icon.tsx';
import { subjectAttribute } from '../../../kit/subject.ts';
import { Box, Icon, Label } from '../../../scene/shapes/basics.tsx';
import { FAILED } from '../../../scene/shapes/block.tsx';
import type { ClusterView, PartOfCluster } from './cluster-view.ts';
import { TEXT_SIZE } from './layout.ts';
import type { Frame } from './use-frame.ts';

const ICON_PITCH = 44;

interface ControlPlanePartsProps {
  readonly frame: Frame;
  readonly view: ClusterView;
  readonly row: Rect;
}

/** A cluster's components as icons. Those that the step is about have their names, or else the only one that is down. */
export function ControlPlaneParts({ frame, view: { name, parts }, row }: ControlPlanePartsProps) {
  const t = useText();
  const whole = nameIn(name, 'control-plane');
  const keysOf = ({ kind, ids }: PartOfCluster) => [nameIn(name, kind), ...ids];
  const subjects = parts.filter((part) => keysOf(part).some((key) => frame.subjects.includes(key)));
  const down = parts.filter(({ isDown }) => isDown);
  const named = subjects.length === 0 && down.length === 1 ? down : subjects;
  const widthOf = (part: PartOfCluster) =>
    ICON_PITCH + (named.includes(part) ? textWidth(part.kind, TEXT_SIZE) + 4 : 0);
  const sumOf = (some: readonly PartOfCluster[]) => some.reduce((sum, part) => sum + widthOf(part), 0);
  const shown = named.length > 0 && sumOf(parts) > row.width + 6 ? named : parts;
  const shrink = Math.min(1, (row.width + 6) / sumOf(shown));
  const { y } = centreOf(row);
  return (
    <g role="group" aria-label={t('canvas.controlPlane')} data-subject={whole}>
      {shown.map((part, i) => {
        const { kind, isDown } = part;
        const box = {
          ...row,
          x: row.x + sumOf(shown.slice(0, i)) * shrink,
          width: widthOf(part) * shrink - 6,
        };
        const colour = isDown ? FAILED : 'var(--t1)';
        return (
          <g
            key={kind}
            role="img"
            data-subject={subjectAttribute(...keysOf(part))}
            opacity={frame.opacity(name, whole, ...keysOf(part))}
          >
            <title>{isDown ? `${kind}, ${t('canvas.fault.stop')}` : kind}</title>
            <Box box={box} fill="var(--s3)" stroke={isDown ? FAILED : 'var(--line2)'} />
            <Icon icon={iconOf(isDown ? 'fault' : kind)} x={box.x + 19} y={y} size={20} colour={colour} />
            {named.includes(part) && (
              <Label x={box.x + 36} y={y} size={TEXT_SIZE} weight={600} fill={colour}>
                {fitText(shrink < 1 ? kind.replace(/^\w+-/, '') : kind, box.width - 32, TEXT_SIZE)}
              </Label>
            )}
          </g>
        );
      })}
    </g>
  );
}
