import { type ReactNode, useCallback } from 'react';
import { useText } from '../../kit/i18n.ts';
import { type Direction, showForm } from '../../narration/direction.ts';
import { insideAboutOf } from '../../session/canvas.ts';
import { useSessionState, useThrottledAtPlayhead } from '../../session/hooks.ts';
import type { SessionState } from '../../session/state.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { InScene } from '../frame/in-scene.tsx';
import { useXrayView, XrayControls, XrayViewSwitch } from '../frame/view-switch.tsx';
import { GenericXray } from '../generic/generic-xray.tsx';
import { ownPodsAt } from '../own-objects.ts';
import css from './kubelet-xray.module.css';
import { type PodPicture, podPictureAt } from './model/pod-picture.ts';
import { PodHeading, PodPicker, Stages } from './pod-heading.tsx';
import './texts.ts';
import { VolumesView } from './volumes-view.tsx';

const VIEWS = ['timeline', 'probes', 'volumes', 'network', 'memory', 'details'] as const;
type View = (typeof VIEWS)[number];

/** The kubelet from inside: how it runs one Pod. */
export function KubeletXray({ part }: { readonly part: string }): ReactNode {
  const t = useText();
  const view = useXrayView(VIEWS);
  return (
    <>
      <XrayViewSwitch
        views={VIEWS}
        labelOf={(id) => t(id === 'details' ? 'xray.frame.details' : `xray.kubelet.view.${id}`)}
      />
      {view === 'memory' ? (
        <InScene pictures={[showForm('memory', `nodes/${part.split('/')[1]}`)]} />
      ) : (
        <OnePod part={part} view={view} />
      )}
      {view === 'details' && <GenericXray part={part} />}
    </>
  );
}

function picturesOf(
  view: View,
  { key, claims, isPulling, ready, restarts }: PodPicture,
): readonly Direction[] {
  if (view === 'timeline') {
    // One container that has never restarted has no order or history to show.
    const isPlain = ready.endsWith('/1') && restarts === 0;
    return [showForm(isPulling ? 'pull' : isPlain ? 'processes' : 'pod', key)];
  }
  if (view === 'volumes')
    return [showForm('config', key), ...claims.map((claim) => showForm('storage', claim))];
  return view === 'details' ? [] : [showForm(view === 'network' ? 'processes' : view, key)];
}

function runtimeOf({ roster }: SessionState, kubelet: string): string {
  const node = roster.find(({ id }) => id === kubelet)?.machine;
  return roster.find(({ kind, machine }) => kind === 'runtime' && machine === node)?.id ?? '';
}

function OnePod({ part, view }: { readonly part: string; readonly view: View }) {
  const t = useText();
  const runtime = useSessionState((state) => runtimeOf(state, part));
  const about = useSessionState(insideAboutOf);
  const selected = useSessionState((state) => state.selection?.id ?? '');
  const read = useCallback(
    (trace: TraceWindow, us: number) =>
      podPictureAt(trace, { kubelet: part, runtime }, [about, selected, ...ownPodsAt(trace, us)], us),
    [part, runtime, about, selected],
  );
  const picture = useThrottledAtPlayhead(read);
  const isStopped = useThrottledAtPlayhead(
    useCallback(
      (trace: TraceWindow, us: number) => trace.viewStateAt(part, us)?.status === 'stopped',
      [part],
    ),
  );
  if (picture === null)
    return (
      <div className={css.whole}>
        <Stages />
        <p className={css.empty}>{t(isStopped ? 'xray.kubelet.stoppedEmpty' : 'xray.kubelet.empty')}</p>
      </div>
    );
  const notice = isStopped ? t('xray.kubelet.stopped') : picture.problem;
  return (
    <>
      <XrayControls>
        <PodPicker picture={picture} />
      </XrayControls>
      <InScene pictures={picturesOf(view, picture)}>
        <div className={css.whole}>
          <PodHeading picture={picture} />
          {view !== 'volumes' && <Stages stages={picture.stages} />}
          {(view === 'volumes' || picture.dataPaths.length > 0) && <VolumesView paths={picture.dataPaths} />}
          {notice !== '' && <p className={css.problem}>{notice}</p>}
        </div>
      </InScene>
    </>
  );
}
