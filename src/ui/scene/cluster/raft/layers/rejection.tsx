/** The error with which etcd answered a client's write. */
import { ramp } from '../../../../diagram/easing.ts';
import { point } from '../../../../diagram/geometry.ts';
import { Fade, Label } from '../../../shapes/basics.tsx';
import { FAILED } from '../../../shapes/block.tsx';
import { PORT_X, rowsOf, WIRE_LENGTH } from '../layout.ts';
import type { Pose } from '../model/motion.ts';
import { Arrow } from './shapes.tsx';

export function Rejection({ pose }: { readonly pose: Pose }) {
  const error = pose.motion.rounds.flat().find(({ verb }) => verb === 'error');
  const [share, { height }] = [pose.shareOf(error), rowsOf(pose.members.length)];
  return (
    <Fade opacity={ramp(share, 0, 0.5)}>
      <Arrow
        points={[point(PORT_X, height - 12), point(PORT_X, height + WIRE_LENGTH)]}
        share={share}
        colour={FAILED}
      />
      <Label x={PORT_X - 16} y={height + 19} size={22} weight={700} anchor="end" fill={FAILED} isMono>
        {error?.label}
      </Label>
    </Fade>
  );
}
