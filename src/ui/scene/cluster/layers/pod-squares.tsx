/** A node's Pods from afar: a square for each. A failing Pod keeps a glyph at full size. */
import { groupBy } from '../../../../base/collections/group-by.ts';
import { bottomOf, type Rect, rectAround, point, rightOf } from '../../../diagram/geometry.ts';
import { useText } from '../../../kit/i18n.ts';
import { isHighlighted } from '../../../session/highlight.ts';
import { useSessionState } from '../../../session/hooks.ts';
import { useAppColours } from '../../../widgets/objects/app-colour.ts';
import { Glyph, mix } from '../../shapes/basics.tsx';
import type { PodView } from '../model/pod-view.ts';
import { isFailing, squaresOf } from '../model/tiles.ts';
import { Target } from './target.tsx';

interface PodSquaresProps {
  readonly area: Rect;
  readonly pods: readonly PodView[];
  readonly textSize: number;
}

export function PodSquares({ area, pods, textSize }: PodSquaresProps) {
  const t = useText();
  const colours = useAppColours();
  // Colours cannot tell many apps apart, so selecting a workload dims the other Pods.
  const picked = useSessionState((state) =>
    state.selectedPods.length === 0 && state.selection?.kind !== 'pod'
      ? undefined
      : pods
          .flatMap(({ key }) => (isHighlighted(state, key) || key === state.selection?.id ? [key] : []))
          .join(' '),
  );
  const boxes = squaresOf(area, pods.length);
  const paints = groupBy(pods.entries(), ([, pod]) => {
    const colour = mix(
      colours(pod.app),
      'var(--s2)',
      picked === undefined || picked.split(' ').includes(pod.key) ? 0 : 0.8,
    );
    return `${pod.status === 'ready' ? 'fill' : 'stroke'}:${colour}`;
  });
  const failing = pods.find(isFailing);
  const size = textSize * 1.5;
  const at = point(rightOf(area) - size / 2, bottomOf(area) - size / 2);
  return (
    <>
      {[...paints].map(([paint, members]) => {
        const [property = '', colour] = paint.split(':');
        const d = members
          .map(([i]) => boxes[i] as Rect)
          .map(({ x, y, width }) => `M${x} ${y}h${width}v${width}h${-width}Z`);
        return <path key={paint} d={d.join('')} {...{ [property]: colour }} strokeWidth={3} />;
      })}
      {failing && (
        <Target
          box={rectAround(at, size, size)}
          label={t('canvas.label.pod', { name: failing.name, status: failing.word })}
          selection={{ kind: 'pod', id: failing.key }}
        >
          <circle cx={at.x} cy={at.y} r={size * 0.62} fill="var(--bg)" />
          <Glyph status={failing.status} {...at} size={size} />
        </Target>
      )}
    </>
  );
}
