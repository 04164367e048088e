/** An opened node: its Pods with their addresses, their veth pairs and bridge, and kube-proxy. */
import { Network, Server, ShieldCheck, Zap } from 'lucide-react';
import { centreOf, lerp, rect, rightOf } from '../../../../diagram/geometry.ts';
import { monoWidth } from '../../../../diagram/text-width.ts';
import { useText } from '../../../../kit/i18n.ts';
import { useAppColours } from '../../../../widgets/objects/app-colour.ts';
import { NODE } from '../../../layout.ts';
import { Box, Fade, Icon, Label, mix, Place } from '../../../shapes/basics.tsx';
import { FAILED, WELL } from '../../../shapes/block.tsx';
import { opacityOf } from '../../../shapes/component.tsx';
import { usePartFault } from '../../input/use-part.ts';
import { tileNameOf } from '../../model/pod-names.ts';
import type { BridgedPod } from '../model/node-pods.ts';
import type { OpenNode } from '../model/picture.ts';
import { AT, podBoxOf, PROXY_BOX, TEXT, WIDTH } from '../model/stage.ts';
import { INK } from './shapes.tsx';

const NAME_LETTERS = 11;

function PodBlock({
  pod,
  slot,
  light,
}: {
  readonly pod: BridgedPod;
  readonly slot: number;
  readonly light: number;
}) {
  const t = useText();
  const colour = useAppColours()(pod.view.app);
  const isServing = pod.isReady && !pod.isTerminating;
  const box = podBoxOf(slot);
  const { x, y } = centreOf(box);
  const ink = light > 0.5 && isServing ? INK : mix(colour, 'var(--t1)', 0.25);
  const [name, suffix] = tileNameOf([pod.view], NAME_LETTERS - 1);
  const label = suffix === '' ? name : `${name}-${suffix}`;
  const sizeOf = (text: string) => Math.min(TEXT, (box.width - 9) / monoWidth(text, 1));
  return (
    <g data-subject={light > 0.5 ? pod.view.key : undefined}>
      <Fade opacity={Number(pod.address !== '')}>
        <path d={`M${x} ${AT.podsY + AT.podHeight}V${AT.laneY}`} stroke="var(--line3)" strokeWidth={2} />
        <circle cx={x} cy={AT.laneY} r={4.5} fill="var(--s2)" stroke="var(--line3)" strokeWidth={1.5} />
      </Fade>
      {!isServing ? (
        <Box box={box} fill="var(--s2)" stroke={colour} strokeDasharray="5 4" />
      ) : (
        <Box box={box} fill={mix('var(--s2)', colour, lerp(0.22, 1, light))} />
      )}
      <Label x={x} y={y - 12 * light} size={sizeOf(label)} weight={700} anchor="middle" fill={ink} isMono>
        {label}
      </Label>
      <Fade opacity={light * 2 - 1}>
        <Label x={x} y={y + 13} size={sizeOf(pod.address)} weight={600} anchor="middle" fill={ink} isMono>
          {pod.address || t('packet.noAddress')}
        </Label>
        {!pod.isReady && !pod.isTerminating && pod.address !== '' && (
          <Label x={x + 9} y={AT.laneY - 24} size={TEXT} weight={600} fill="var(--st-warning)">
            {t('packet.notReady')}
          </Label>
        )}
      </Fade>
    </g>
  );
}

/** The program that writes the kernel's rules. It is never on a packet's path. */
function Writer({ row, writer, writerLight: light }: Pick<OpenNodeProps, 'row' | 'writer' | 'writerLight'>) {
  const part = `${writer}/${row.node}`;
  const t = useText();
  const isDown = usePartFault(part) !== null;
  if (!row.rules && !isDown && light === 0) return null;
  const isProxy = part.startsWith('kube-proxy/');
  const { y } = centreOf(PROXY_BOX);
  const colour = isDown ? FAILED : 'var(--t1)';
  return (
    <g opacity={isDown ? 1 : opacityOf(light)} data-subject={isDown || light > 0.5 ? part : undefined}>
      <Box
        box={PROXY_BOX}
        fill={isDown ? WELL : 'var(--s3)'}
        stroke={isDown ? FAILED : mix('var(--s3)', 'var(--t2)', light)}
        strokeWidth={1.5}
        strokeDasharray={isDown ? '5 4' : undefined}
      />
      <Icon
        icon={isDown ? Zap : isProxy ? Network : ShieldCheck}
        x={PROXY_BOX.x + 19}
        y={y}
        size={19}
        colour={colour}
      />
      <Label x={PROXY_BOX.x + 36} y={y} size={TEXT} fill={colour}>
        {isProxy ? 'kube-proxy' : t('packet.agent')}
      </Label>
      {isDown && (
        <Label x={PROXY_BOX.x - 9} y={y} size={TEXT} weight={600} anchor="end" fill={FAILED}>
          {t('packet.down')}
        </Label>
      )}
    </g>
  );
}

interface OpenNodeProps {
  readonly row: OpenNode;
  /** 0 to 1. */
  readonly light: number;
  readonly podLight: (pod: BridgedPod) => number;
  readonly writer: string;
  readonly writerLight: number;
}

export function OpenNodeCard({ row, light, podLight, writer, writerLight }: OpenNodeProps) {
  const isOff = usePartFault(`kernel/${row.node}`) === 'power-off';
  const box = rect(0, 0, WIDTH, NODE.height);
  const kernel = rect(AT.kernelX, 6, rightOf(box) - AT.kernelX - 6, NODE.height - 12);
  return (
    <Place at={row}>
      <g data-subject={light > 0.5 ? `nodes/${row.node} kernel/${row.node}` : undefined}>
        <Box
          box={box}
          radius={14}
          fill={mix('var(--s1)', 'var(--s2)', light)}
          stroke={isOff ? FAILED : mix('var(--line)', 'var(--line2)', light)}
        />
        <Box box={kernel} radius={9} fill={WELL} />
      </g>
      <g opacity={opacityOf(light)}>
        <Icon icon={Server} x={27} y={22} size={21} />
        <Label x={46} y={22} size={TEXT + 1} weight={600}>
          {row.hiddenCount > 0 ? `${row.node} +${row.hiddenCount}` : row.node}
        </Label>
        <path d={`M22 ${AT.laneY}H${AT.kernelX - 16}`} stroke="var(--line2)" strokeWidth={9} />
        <path d={`M${AT.kernelX - 12} ${AT.laneY}H${box.width}`} stroke="var(--line3)" strokeWidth={1.5} />
      </g>
      <Writer {...{ row, writer, writerLight }} />
      {row.shown.map((pod, slot) => (
        <PodBlock key={pod.view.key} pod={pod} slot={slot} light={podLight(pod)} />
      ))}
    </Place>
  );
}
