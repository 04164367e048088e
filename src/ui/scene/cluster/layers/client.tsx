/** kubectl with its latest command, or the browser that shows the Dashboard. */
import { memo } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { useViewState } from '../../../session/hooks.ts';
import { wrapText } from '../../../storage/export/wrap.ts';
import { Label } from '../../shapes/basics.tsx';
import { isNear } from '../model/detail.ts';
import { viewStateDetailOf } from '../model/view-state-detail.ts';
import { ComponentCard, type ComponentProps } from './component.tsx';

const COLUMNS = 16;
const LINES_MAX = 4;

const cut = (line: string): string => (line.length > COLUMNS ? `${line.slice(0, COLUMNS - 1)}…` : line);

export const Client = memo(function Client(props: ComponentProps) {
  const { component, box, detail } = props;
  const t = useText();
  const sessions = viewStateDetailOf(useViewState(component.parts[0] ?? ''), 'kubectl')?.sessions;
  const session = sessions?.findLast(({ running }) => running) ?? sessions?.at(-1);
  const line = session?.line.replace(/^kubectl /, '').slice(0, 2 * COLUMNS * LINES_MAX) ?? '';
  const lines = wrapText(`$ ${line}`, COLUMNS, (text) => text.length);
  const shown = [...lines.slice(0, LINES_MAX - 1), lines.slice(LINES_MAX - 1).join(' ')].map(cut);
  const state = sessions && t(session?.running ? 'canvas.kubectl.runs' : 'canvas.kubectl.ready');
  return (
    <ComponentCard {...props} description={[line, state].filter(Boolean).join(', ')}>
      {isNear(detail) &&
        shown.map((text, i) => (
          <Label
            key={i}
            x={box.x + 13}
            y={box.y + 58 + i * 22}
            size={15}
            fill={session?.running ? 'var(--t1)' : 'var(--t2)'}
            isMono
          >
            {text}
          </Label>
        ))}
    </ComponentCard>
  );
});
