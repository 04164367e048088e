import { Box, History } from 'lucide-react';
import { useState } from 'react';
import type { LogLine } from '../../../../protocol/addons/logs.ts';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { formatClock } from '../../../kit/template.ts';
import { useSession } from '../../../session/hooks.ts';
import css from './logs.module.css';
import { type AddFilter, FilterButtons } from './filter-buttons.tsx';
import { Notice } from '../../../widgets/server-query/query-panel.tsx';

const SHOWN = 50;

interface LineListProps {
  readonly lines: readonly LogLine[];
  readonly total: number;
  readonly onNarrow: AddFilter;
}

/** The newest lines first; one that is opened shows its fields, and leads to its Pod and its instant. */
export function LogLineList({ lines, total, onNarrow }: LineListProps) {
  const t = useText();
  const [isLong, setLong] = useState(false);
  const shown = isLong ? lines : lines.slice(0, SHOWN);
  const more = lines.length - shown.length;
  return (
    <div className={css.lines}>
      {shown.map((line) => (
        <Line key={`${line.index}/${line.id}`} line={line} onNarrow={onNarrow} />
      ))}
      {more > 0 ? (
        <Button look="quiet" size="small" onClick={() => setLong(true)}>
          {t('discover.showMore', { n: more })}
        </Button>
      ) : (
        total > lines.length && <Notice>{t('query.more', { n: total - lines.length })}</Notice>
      )}
    </div>
  );
}

const valueOf = ({ fields }: LogLine, name: string) => fields.find(([field]) => field === name)?.[1] ?? '';

/** Key of the Pod that wrote a line, as whoever collects logs notes it; empty where nobody did. */
function podOf(line: LogLine): string {
  const name = valueOf(line, 'kubernetes.pod.name');
  const namespace =
    valueOf(line, 'kubernetes.namespace') || valueOf(line, 'kubernetes.pod.namespace') || 'default';
  return name === '' ? '' : `pods/${namespace}/${name}`;
}

/** `12.005`: logs know no more of their time. */
const millisecondsOf = (us: number) => formatClock(us).slice(0, -4);

function Line({ line, onNarrow }: { readonly line: LogLine; readonly onNarrow: AddFilter }) {
  const [isOpen, setOpen] = useState(false);
  const pod = podOf(line);
  return (
    <details className={css.line} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        <time>{millisecondsOf(line.atUs)}</time>
        {pod !== '' && <b>{pod.slice(pod.lastIndexOf('/') + 1)}</b>}
        <span>{line.message || line.fields.map(([name, value]) => `${name}: ${value}`).join('  ')}</span>
      </summary>
      {isOpen && <LineFields line={line} pod={pod} onNarrow={onNarrow} />}
    </details>
  );
}

interface LineFieldsProps {
  readonly line: LogLine;
  readonly pod: string;
  readonly onNarrow: AddFilter;
}

function LineFields({ line, pod, onNarrow }: LineFieldsProps) {
  const t = useText();
  const session = useSession();
  const goThere = () => {
    session.playhead.pause();
    session.playhead.seek(Math.max(0, line.atUs));
  };
  return (
    <>
      <p className={css.ways}>
        <Button size="small" icon={History} onClick={goThere}>
          {t('discover.moment')}
        </Button>
        {pod !== '' && (
          <Button
            size="small"
            icon={Box}
            onClick={() => {
              goThere();
              session.select({ kind: 'pod', id: pod });
            }}
          >
            {t('discover.pod')}
          </Button>
        )}
      </p>
      <table className={css.table}>
        <tbody>
          {[...line.fields, ['_index', line.index] as const].map(([name, value], i) => (
            <tr key={`${name}-${i}`}>
              <th scope="row">{name}</th>
              <td>{value}</td>
              <td>
                {!name.startsWith('_') && <FilterButtons name={name} value={value} onNarrow={onNarrow} />}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}
