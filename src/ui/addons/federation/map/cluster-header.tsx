/** A cluster's name and buttons. They are HTML, so that they keep their size and their tab order. */
import { Globe, Layers, type LucideIcon, Power, Scissors, ZoomIn } from 'lucide-react';
import type { KeyboardEvent } from 'react';
import { IconButton } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { useSession, useSessionState } from '../../../session/hooks.ts';
import { type ClusterView, clusterFaultIds, type Outage, outageFaultsFor } from './cluster-view.ts';
import css from './federation.module.css';

interface HeaderProps {
  readonly view: ClusterView;
}

export function KarmadaHeader({ view }: HeaderProps) {
  const t = useText();
  return (
    <>
      <ClusterName cluster={view.name} title="Karmada" icon={Layers} />
      <span className={css.note}>{t('canvas.clusters.noPods')}</span>
    </>
  );
}

export function MemberHeader({ view }: HeaderProps) {
  const t = useText();
  const session = useSession();
  const { name, outage, isUp } = view;
  return (
    <>
      <ClusterName cluster={name} title={name} icon={Globe} />
      {outage !== null && <StatusGlyph status="unknown" word={t(`canvas.clusters.${outage}Seen`)} />}
      {outage === null && (
        <StatusGlyph status={isUp ? 'ready' : 'failed'} word={isUp ? null : t('canvas.clusters.apiDown')} />
      )}
      <span className={css.buttons}>
        <OutageButton outage="cut" view={view} />
        <OutageButton outage="off" view={view} />
        <IconButton
          icon={ZoomIn}
          size="small"
          label={t('canvas.clusters.lookInto', { name })}
          keyName="Enter"
          onClick={() => session.lookInto(name)}
        />
      </span>
    </>
  );
}

/** Isolates a whole cluster or powers it off. A second click undoes that. */
function OutageButton({
  outage,
  view: { name, outage: current },
}: HeaderProps & { readonly outage: Outage }) {
  const t = useText();
  const session = useSession();
  const isOn = current === outage;
  const change = () => {
    const { trace, world } = session.clusters;
    const heal = clusterFaultIds(trace, session.playhead.us, world, name);
    const begin = isOn ? [] : outageFaultsFor(outage, world, name);
    // Karmada is what reacts to the outage, so the captions follow it.
    session.lookInto(session.state.clusters[0] ?? '', { fromAfar: true });
    void session.actAsIs({ kind: 'faults', begin, heal });
  };
  return (
    <IconButton
      icon={outage === 'cut' ? Scissors : Power}
      size="small"
      label={t(isOn ? `canvas.clusters.${outage}.end` : `canvas.clusters.${outage}`, { name })}
      pressed={isOn}
      onClick={change}
    />
  );
}

interface ClusterNameProps {
  readonly cluster: string;
  readonly title: string;
  readonly icon: LucideIcon;
}

/** A click selects the cluster, and a double click or Enter opens it. Left and right go to its neighbors. */
function ClusterName({ cluster, title, icon: Icon }: ClusterNameProps) {
  const session = useSession();
  const isSelected = useSessionState((state) => state.cluster === cluster);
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
      aria-pressed={isSelected}
      onClick={() => session.lookInto(cluster, { fromAfar: true })}
      onDoubleClick={() => session.lookInto(cluster)}
      onKeyDown={onKeyDown}
    >
      <Icon size="0.9em" strokeWidth={1.75} aria-hidden />
      {title}
    </button>
  );
}

function neighbour(own: HTMLElement, step: 1 | -1): HTMLElement | undefined {
  const all = [...document.querySelectorAll<HTMLElement>('button[data-cluster]')];
  return all[(all.indexOf(own) + step + all.length) % all.length];
}
