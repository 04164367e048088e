/** The actions of a Pod and of the app that it belongs to. */
import {
  Bug,
  CircleArrowUp,
  Network,
  Route,
  Square,
  Trash2,
  Undo2,
  UsersRound,
  type LucideIcon,
} from 'lucide-react';
import { useState } from 'react';
import { controllerOf } from '../../../kube/api/owner-references.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { appOf } from '../../../kube/relations/app.ts';
import { useText } from '../../kit/i18n.ts';
import { useObject, useSession, useThrottledAtPlayhead } from '../../session/hooks.ts';
import { followPod } from '../../session/open-decision.ts';
import { useHasPath } from '../../widgets/use-has-path.ts';
import { useAppColours } from '../../widgets/objects/app-colour.ts';
import { appStyle } from '../controls/box-view.tsx';
import { appGesturesAt, deleteGesture, replicasOf, workloadKeyOf, type AppAction } from './app-gestures.ts';
import { GestureItem, PlainItem, type ActionsProps } from './items.tsx';
import css from './menus.module.css';
import { Replicas } from './replicas.tsx';

const ICONS: Readonly<Record<AppAction, LucideIcon>> = {
  newVersion: CircleArrowUp,
  brokenVersion: Bug,
  rollBack: Undo2,
  expose: Network,
  sendTraffic: UsersRound,
  stopTraffic: Square,
};

export function AppActions({ subject, onDone, children }: ActionsProps) {
  const t = useText();
  const session = useSession();
  /* Scaling down may remove the Pod that was clicked. */
  const [key] = useState(() => workloadKeyOf(session.trace, session.playhead.us, subject));
  const workload = useObject(key)?.object as KubeObject | undefined;
  const own = useObject(subject)?.object as KubeObject | undefined;
  const gestures = useThrottledAtPlayhead((trace, us) =>
    workload ? appGesturesAt(trace, us, workload, t) : {},
  );
  const colours = useAppColours();
  const hasPath = useHasPath(subject);
  const follow = () => {
    onDone();
    followPod(session, subject);
  };
  if (workload === undefined) return <p className={css.note}>{t('hands.gone')}</p>;
  const [replicas, colour] = [replicasOf(workload), colours(appOf(workload))];
  return (
    <div className={css.actions} style={appStyle(colour)} data-app>
      <h2>
        {workload.kind} <code>{workload.metadata.name}</code>
      </h2>
      {replicas !== undefined && (
        <Replicas workload={workload} stored={replicas} colour={colour} onRun={onDone} />
      )}
      {workload.kind === 'Pod' && !controllerOf(workload) && <p className={css.note}>{t('hands.barePod')}</p>}
      {(Object.keys(gestures) as AppAction[]).map((id) => (
        <GestureItem
          key={id}
          icon={ICONS[id]}
          label={t(`hands.${id}`)}
          gesture={gestures[id]}
          onRun={onDone}
        />
      ))}
      {hasPath && <PlainItem icon={Route} label={t('decision.follow')} onClick={follow} />}
      {children}
      <hr />
      {own?.kind === 'Pod' && (
        <GestureItem
          icon={Trash2}
          label={t('hands.deletePod')}
          gesture={deleteGesture(own)}
          onRun={onDone}
          isDestructive
        />
      )}
      {workload.kind !== 'Pod' && (
        <GestureItem
          icon={Trash2}
          label={t('hands.deleteApp')}
          gesture={deleteGesture(workload)}
          onRun={onDone}
          isDestructive
        />
      )}
    </div>
  );
}
