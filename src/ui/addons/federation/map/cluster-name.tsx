import type { LucideIcon } from 'lucide-react';
import type { KeyboardEvent } from 'react';
import { useSession, useSessionState } from '../../../session/hooks.ts';
import css from './federation.module.css';

interface ClusterNameProps {
  readonly cluster: string;
  readonly title: string;
  readonly icon: LucideIcon;
}

/** A click has the page tell of the cluster, a double click or Enter looks into it; left and right go to its neighbours. */
export function ClusterName({ cluster, title, icon: Icon }: ClusterNameProps) {
  const session = useSession();
  const isTold = useSessionState((state) => state.cluster === cluster);
  const onKeyDown = (event: KeyboardEvent<HTMLButtonElement>) => {
    const step = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
    if (step === 0 && event.key !== 'Enter') return;
    event.preventDefault();
    event.stopPropagation();
    if (step === 0) session.lookInto(cluster);
    else neighbour(event.currentTarget, step)?.focus();
  };
  return (
    <button
      type="button"
      className={css.name}
      data-cluster={cluster}
      aria-pressed={isTold}
      onClick={() => session.lookInto(cluster, { fromAfar: true })}
      onDoubleClick={() => session.lookInto(cluster)}
      onKeyDown={onKeyDown}
    >
      <Icon size={16} strokeWidth={1.75} aria-hidden />
      {title}
    </button>
  );
}

function neighbour(own: HTMLElement, step: 1 | -1): HTMLElement | undefined {
  const all = [...document.querySelectorAll<HTMLElement>('button[data-cluster]')];
  return all[(all.indexOf(own) + step + all.length) % all.length];
}
