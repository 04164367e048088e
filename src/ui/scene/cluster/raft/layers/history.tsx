/** The history that etcd v3 keeps and that v2 would keep, on one revision axis, and where a watch must resume. */
import { Check, X } from 'lucide-react';
import { glide, ramp } from '../../../../diagram/easing.ts';
import { lerp, point, rect } from '../../../../diagram/geometry.ts';
import { textWidth } from '../../../../diagram/text-width.ts';
import { useText } from '../../../../kit/i18n.ts';
import { Box, Fade, Icon, Label, mix } from '../../../shapes/basics.tsx';
import { FAILED } from '../../../shapes/block.tsx';
import { type History, V2_HISTORY_SIZE } from '../model/history.ts';
import { Arrow, GOOD, WELL } from './shapes.tsx';

const AXIS = { left: 236, right: 1124 } as const;
const BAR_HEIGHT = 62;
const KEPT = 'var(--w-etcd)';
/** The axis has room for v2's whole history, also before it is full. */
const lengthOf = ({ revision }: History): number => Math.max(revision, V2_HISTORY_SIZE) * 1.02;

interface HistoryProps {
  /** At the start and the end of the step. */
  readonly history: readonly [History, History];
  readonly progress: number;
  readonly axisEnd?: number | undefined;
}

function axisOf({ history: [from, to], progress, axisEnd = AXIS.right }: HistoryProps) {
  const share = glide(progress, 0, 0.8);
  const blend = (valueOf: (one: History) => number) => lerp(valueOf(from), valueOf(to), share);
  const length = lerp(lengthOf(from), lengthOf(to), glide(progress, 0, 0.4));
  const revision = blend((one) => one.revision);
  return {
    revision,
    discarded: { v2: Math.max(0, revision - V2_HISTORY_SIZE), v3: blend((one) => one.discarded.v3) },
    axisEnd,
    blockSize: 25 * Math.ceil(lengthOf(to) / (axisEnd < AXIS.right ? 600 : 1500)),
    xOf: (value: number) => lerp(AXIS.left, axisEnd, value / length),
  };
}

function Store({ store, y, ...props }: HistoryProps & { readonly store: 'v2' | 'v3'; readonly y: number }) {
  const t = useText();
  const { revision, blockSize, xOf, axisEnd, ...axis } = axisOf(props);
  const discarded = axis.discarded[store];
  const [from, { watch }] = props.history;
  const span = (first: number, last: number, inset: number) =>
    rect(xOf(first) + inset, y - BAR_HEIGHT / 2, xOf(last) - xOf(first) - 2 * inset, BAR_HEIGHT);
  const isLost = watch !== undefined && watch.revision < discarded;
  const replayed = !watch?.isBack ? 0 : from.watch?.isBack ? 1 : glide(props.progress, 0.1, 0.9);
  const noteY = y + BAR_HEIGHT / 2 + 24;
  const noteX = axisEnd < AXIS.right ? 16 : xOf(watch?.revision ?? 0);
  return (
    <g data-subject={`raft:${store}`}>
      <Label x={28} y={y - 14} size={26} weight={600}>
        etcd {store}
      </Label>
      <Label x={28} y={y + 17} size={20} fill="var(--t2)">
        {t(`raft.keeps.${store}`)}
      </Label>
      <Box box={rect(AXIS.left - 6, y - 37, axisEnd - AXIS.left + 12, 74)} fill={WELL} />
      {Array.from({ length: Math.ceil(revision / blockSize) }, (_, i) => {
        const [first, last] = [i * blockSize, Math.min(revision, (i + 1) * blockSize)];
        const isMissed = watch !== undefined && !watch.isBack && first + blockSize / 2 > watch.revision;
        const isKept = first + blockSize / 2 > discarded;
        const colour =
          isMissed || (isLost && first + blockSize / 2 > watch.revision) ? 'var(--st-warning)' : KEPT;
        const lost = colour === KEPT ? 'var(--line3)' : FAILED;
        return (
          <Box
            key={i}
            box={span(first, last, 2)}
            radius={3}
            fill={isKept ? mix(WELL, colour, 0.45) : 'none'}
            stroke={isKept ? colour : lost}
            strokeWidth={1.5}
            strokeDasharray={isKept ? undefined : '2 5'}
          />
        );
      })}
      {store === 'v2' && (
        <Box
          box={{ ...span(discarded, discarded + V2_HISTORY_SIZE, -1), y: y - 37, height: 74 }}
          stroke="var(--t1)"
          strokeWidth={2.5}
        />
      )}
      {watch && isLost && (
        <Fade opacity={ramp(discarded - watch.revision, 0, 20)}>
          <Arrow
            points={[point(xOf(watch.revision), y), point(xOf(watch.revision) + 70, y)]}
            share={replayed}
            colour={FAILED}
          />
          <Icon icon={X} x={noteX + 24} y={noteY} size={26} colour={FAILED} />
          <Label x={noteX + 44} y={noteY} size={22} weight={600} fill={FAILED}>
            {t(replayed > 0.5 ? `raft.rejects.${store}` : 'raft.lost', {
              count: Math.round(discarded - watch.revision),
            })}
          </Label>
        </Fade>
      )}
      {watch && !isLost && (
        <Fade opacity={ramp(replayed, 0, 0.2)}>
          <Arrow
            points={[
              point(xOf(watch.revision), y),
              point(Math.max(xOf(revision), xOf(watch.revision) + 16), y),
            ]}
            share={replayed}
            colour="var(--t1)"
          />
          <Icon icon={Check} x={noteX + 24} y={noteY} size={26} colour={GOOD} />
          <Label x={noteX + 44} y={noteY} size={22} weight={600} fill={GOOD}>
            {t('raft.resumes')}
          </Label>
        </Fade>
      )}
    </g>
  );
}

export function HistoryBars({ hasV2, ...props }: HistoryProps & { readonly hasV2: boolean }) {
  const t = useText();
  const { revision, xOf, axisEnd } = axisOf(props);
  const { watch } = props.history[1];
  const tag = t('raft.watch', { revision: watch?.revision ?? 0 });
  const now = t('raft.revision', { revision: Math.round(revision) });
  const x = xOf(watch?.revision ?? 0);
  const tagX = Math.min(x, axisEnd + 12 - textWidth(tag, 20));
  return (
    <>
      {hasV2 && <Store store="v2" y={142} {...props} />}
      <Store store="v3" y={hasV2 ? 276 : 196} {...props} />
      <Label x={Math.min(xOf(revision) + 12, axisEnd - textWidth(now, 20))} y={76} size={20} weight={600}>
        {now}
      </Label>
      <path d={`M${xOf(revision)} 90V${hasV2 ? 104 : 158}`} stroke="var(--t2)" strokeWidth={2} />
      {watch && (
        <g data-subject="raft:watch">
          <path d={`M${x} 30V${hasV2 ? 346 : 268}`} stroke="var(--now)" strokeWidth={3.5} />
          <Box box={rect(tagX - 1.75, 17, textWidth(tag, 20) + 8, 30)} radius={5} fill="var(--now)" />
          <Label x={tagX + 10} y={32} size={20} weight={600} fill="var(--nowink)">
            {tag}
          </Label>
        </g>
      )}
    </>
  );
}
