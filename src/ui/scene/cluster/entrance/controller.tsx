/** The Ingress controller's Pod, opened: the rule that applies, and its backends with their weights. */
import { bottomOf, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import { fitText } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import { subjectAttribute } from '../../../kit/subject.ts';
import { useAppColours } from '../../../widgets/objects/app-colour.ts';
import { Box, Label, mix } from '../../shapes/basics.tsx';
import { FAILED } from '../../shapes/block.tsx';
import type { Controller } from './entrance.ts';
import { TEXT_SIZE } from './geometry.ts';

const ROWS_MAX = 2;
const ROW = { top: 78, height: 34, pitch: 40 } as const;

interface ControllerProps {
  readonly controller: Controller;
  readonly box: Rect;
  /** The last tile on its node. If that is its own, a cone joins the two. */
  readonly tile: { readonly pod: string; readonly box: Rect } | undefined;
  /** The keys of the Ingresses and routes that it stands for. */
  readonly sources: readonly string[];
}

export function OpenController({ controller: { pod, rule, backends }, box, tile, sources }: ControllerProps) {
  const t = useText();
  const colours = useAppColours();
  const [x, width] = [box.x + 12, box.width - 24];
  const lines = rule
    ? [`${rule.host}${rule.path}`, ...rule.conditions].slice(0, backends.length > 1 ? 1 : 2)
    : [];
  const top = box.y + ROW.top + Math.max(0, lines.length - 1) * 28;
  return (
    <g data-subject={subjectAttribute('ingress', ...sources, ...backends.map(({ key }) => key))}>
      {tile?.pod === pod && (
        <path
          d={`M${rightOf(tile.box)} ${tile.box.y + 4}L${box.x + 8} ${box.y}V${bottomOf(box)}L${rightOf(tile.box)} ${bottomOf(tile.box) - 4}Z`}
          fill="var(--t2)"
          opacity={0.16}
        />
      )}
      <Box box={box} radius={14} fill="var(--s3)" stroke="var(--t2)" strokeWidth={1.5} />
      <Label x={x} y={box.y + 25} size={TEXT_SIZE} weight={600}>
        {t('entrance.controller')}
      </Label>
      {rule === undefined && (
        <Label x={x} y={box.y + 62} size={TEXT_SIZE} weight={600} fill={FAILED}>
          {t('entrance.noRule')}
        </Label>
      )}
      {lines.map((line, i) => (
        <Label key={line} x={x} y={box.y + 56 + i * 28} size={TEXT_SIZE} isMono>
          {fitText(line, width + 8, TEXT_SIZE)}
        </Label>
      ))}
      {backends.slice(0, ROWS_MAX).map(({ key, name, app, share, endpoints }, i) => {
        const row = rect(x, top + i * ROW.pitch, width, ROW.height);
        const colour = endpoints.some(({ isReady }) => isReady) ? colours(app) : FAILED;
        const y = row.y + ROW.height / 2;
        return (
          <g key={key}>
            <Box box={row} fill="var(--bg)" />
            <Box box={{ ...row, width: width * share }} fill={mix('var(--bg)', colour, 0.26)} />
            <Box box={row} stroke={colour} strokeWidth={1.5} />
            <Label x={x + 10} y={y} size={TEXT_SIZE} weight={700} fill={mix(colour, 'var(--t1)', 0.2)} isMono>
              {fitText(name, width - (backends.length > 1 ? 76 : 20), TEXT_SIZE)}
            </Label>
            {backends.length > 1 && (
              <Label x={rightOf(row) - 8} y={y} size={TEXT_SIZE} weight={700} anchor="end">
                {`${Math.round(100 * share)}%`}
              </Label>
            )}
          </g>
        );
      })}
    </g>
  );
}
