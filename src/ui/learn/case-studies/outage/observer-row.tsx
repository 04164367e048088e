/**
 * The layout of one observer of an outage (Kubernetes, Prometheus or the logs): its name, timeline and
 * current state.
 */
import type { LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import css from './outage.module.css';

interface ObserverRowProps {
  readonly icon: LucideIcon;
  readonly name: string;
  /** The value of `data-subject`. */
  readonly subject: string;
  /** What this one sees. */
  readonly hint: string;
  readonly left: ReactNode;
  /** What it knows at the playhead. */
  readonly right: ReactNode;
  /** What lies on the axis. */
  readonly children: ReactNode;
}

/** One who looks at the cluster: its name and what it shows, the axis, and what it knows now. */
export function ObserverRow({ icon: Icon, name, subject, hint, left, right, children }: ObserverRowProps) {
  return (
    <section className={css.eye} data-subject={subject} aria-label={`${name}: ${hint}`}>
      <div className={css.left}>
        <h3>
          <Icon size={16} strokeWidth={1.75} aria-hidden />
          {name} <small>{hint}</small>
        </h3>
        {left}
      </div>
      <div className={css.plot}>{children}</div>
      <div className={css.right}>{right}</div>
    </section>
  );
}
