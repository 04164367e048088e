/** The runtime calls the CNI plugin for a new Pod, and the plugin connects it and gives it an address. */
import { glide, ramp } from '../../../../diagram/easing.ts';
import { point } from '../../../../diagram/geometry.ts';
import { useText } from '../../../../kit/i18n.ts';
import { Fade, Label, Place } from '../../../shapes/basics.tsx';
import { Trail } from '../../../shapes/component.tsx';
import { routeOf } from '../model/paths.ts';
import { type OpenNode, vethOf } from '../model/picture.ts';
import { AT, TEXT, within } from '../model/stage.ts';
import { BridgeLabels } from './request.tsx';
import { INK, PACKET, Pill } from './shapes.tsx';

const PLUGIN = { x: 640, y: 104, width: 170 } as const;
const RUNTIME_X = 905;

interface CniProps {
  readonly row: OpenNode;
  readonly pod: string;
  readonly progress: number;
}

export function Cni({ row, pod, progress }: CniProps) {
  const t = useText();
  const address = row.shown.find(({ view }) => view.key === pod)?.address ?? '';
  const { x, y, width } = PLUGIN;
  const call = routeOf([point(RUNTIME_X - 75, y), point(x + width / 2, y)]);
  const result = routeOf([within(row, x, y), within(row, x, AT.laneY), ...vethOf(row, pod).toReversed()]);
  return (
    <>
      {address !== '' && (
        <Fade opacity={ramp(progress, 0.9, 1)}>
          <Trail route={result} share={1} colour={PACKET} width={3.5} />
          <Pill at={within(row, 245, AT.laneY)} text={`IP ${address}`} fill={PACKET} ink={INK} isMono />
          <BridgeLabels row={row} pod={pod} />
        </Fade>
      )}
      <Place at={row}>
        <Trail route={call} share={address === '' ? glide(progress, 0.3, 0.8) : 1} colour="var(--t1)" />
        <Label x={x + width / 2 + 58} y={y - 22} size={TEXT} weight={600} anchor="middle">
          ADD
        </Label>
        <Pill
          at={point(RUNTIME_X, y)}
          text={t('packet.runtime')}
          width={150}
          height={38}
          stroke="var(--t2)"
        />
        <Pill at={point(x, y)} text={t('packet.plugin')} width={width} height={38} fill={PACKET} ink={INK} />
      </Place>
    </>
  );
}
