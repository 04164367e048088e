/** Numeric fields of one object over time, one row per field. */
import { objectsMatching } from '../../../lessons/format/condition.ts';
import { fieldAtPath } from '../../../lessons/format/pattern.ts';
import { type Exhibit, exhibitSubject } from '../../../protocol/step-view.ts';
import { formatDuration } from '../../kit/template.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import css from './exhibits.module.css';

interface Sample {
  readonly atUs: number;
  readonly value: number;
}

const SIZE = 100;

/** A step line: a field keeps its value until the next write. */
function linePath(samples: readonly Sample[], fromUs: number, toUs: number): string {
  const top = Math.max(1, ...samples.map(({ value }) => value));
  const x = (us: number) => ((us - fromUs) / Math.max(1, toUs - fromUs)) * SIZE;
  const steps = samples.map(({ atUs, value }) => `H${x(atUs)}V${SIZE - (value / top) * SIZE}`);
  return `M0 ${SIZE}${steps.join('')}H${SIZE}`;
}

export function FieldGraph({ exhibit, index }: { readonly exhibit: Exhibit; readonly index: number }) {
  const { trace } = useSession();
  const us = useSessionState((state) => state.playheadUs);
  const key = objectsMatching(trace, us, exhibit.of)[0]?.key ?? exhibit.of;
  const history = trace.objectHistory(key).filter(({ atUs }) => atUs <= us);
  const fromUs = history[0]?.atUs ?? us;
  // The margin shows a change that has only just happened as a step.
  const toUs = us + (us - fromUs) * 0.05;
  return (
    <figure className={`${css.panel} ${css.graph}`}>
      <figcaption>{key.replace(/\.[^/]*/, '').replace('/default/', '/')}</figcaption>
      {exhibit.marks.map((path, i) => {
        // The API omits a counter that is zero.
        const samples = history.map(({ atUs, object }) => ({
          atUs,
          value: Number(fieldAtPath(object, path)) || 0,
        }));
        const line = linePath(samples, fromUs, toUs);
        return (
          <div
            key={path}
            className={css.series}
            data-subject={history.length > 0 ? exhibitSubject(index, i) : undefined}
          >
            <p>
              <span>{path.replace(/\..*\./, '…')}</span>
              <b>{samples.at(-1)?.value ?? 0}</b>
            </p>
            <small>{Math.max(1, ...samples.map(({ value }) => value))}</small>
            <svg viewBox={`0 0 ${SIZE} ${SIZE}`} preserveAspectRatio="none" aria-hidden>
              <path d={`${line}V${SIZE}Z`} className={css.area} />
              <path d={line} className={css.line} />
            </svg>
          </div>
        );
      })}
      <p className={css.axis}>
        <span>0</span>
        <span>{formatDuration(Math.round((us - fromUs) / 1_000_000) * 1_000_000)}</span>
      </p>
    </figure>
  );
}
