/** kube-controller-manager, with the loops that create Pods and endpoints. */
import { RefreshCw } from 'lucide-react';
import { memo } from 'react';
import { point } from '../../../diagram/geometry.ts';
import { useText } from '../../../kit/i18n.ts';
import { useAtPlayhead, useSessionState } from '../../../session/hooks.ts';
import { Icon, Label, Place } from '../../shapes/basics.tsx';
import { WELL } from '../../shapes/block.tsx';
import { usePartFault, useShownPart } from '../input/use-part.ts';
import { isClose } from '../model/detail.ts';
import { viewStateDetailOf } from '../model/view-state-detail.ts';
import { ComponentCard, type ComponentProps, Replicas, useShowsReplicas } from './component.tsx';

/** Each loop has kubectl's short name for its resource. */
const LOOPS = [
  ['deployment', 'deploy'],
  ['replicaset', 'rs'],
  ['statefulset', 'sts'],
  ['daemonset', 'ds'],
  ['job', 'job'],
] as const;

export const Controllers = memo(function Controllers(props: ComponentProps) {
  const { component, box, detail } = props;
  const t = useText();
  const part = useShownPart(component.parts);
  const fault = usePartFault(part);
  const showsReplicas = useShowsReplicas(props);
  const isLive = useSessionState((state) => state.pace === 'live');
  const working = useAtPlayhead((trace, us) => {
    const loops = isLive
      ? []
      : viewStateDetailOf(trace.viewStateAt(part, us), 'kube-controller-manager')?.controllers;
    const names = loops?.flatMap(({ name, working: key }) => (key === '' ? [] : [name])) ?? [];
    // The ReplicaSet controller acts while the Deployment controller still updates its status.
    return names.find((name) => name.startsWith('replicaset')) ?? names[0] ?? '';
  });
  const isOpen = (detail.isOpen || !isLive) && isClose(detail);
  const note = working
    ? { text: t('clusterScene.reconciling', { controller: working }), colour: 'var(--now)' }
    : undefined;
  return (
    <>
      <ComponentCard {...props} showsReplicas={showsReplicas} note={note}>
        {!showsReplicas &&
          !fault &&
          LOOPS.map(([name, short], i) => {
            const colour = working.replace(/-controller$/, '') === name ? 'var(--now)' : undefined;
            return (
              <Place key={name} at={point(box.x + 37 + i * 49.5, box.y + 77)}>
                <circle
                  cy={isOpen ? 1 : 0}
                  r={isOpen || working ? 15 : 22}
                  fill={WELL}
                  stroke={colour ?? 'var(--line)'}
                />
                <Icon
                  icon={RefreshCw}
                  x={0}
                  y={isOpen ? 1 : 0}
                  size={isOpen ? 16 : 19}
                  colour={colour ?? 'var(--line3)'}
                />
                {isOpen && (
                  <Label x={0} y={27} size={13.5} anchor="middle" fill={colour ?? 'var(--t2)'} isMono>
                    {short}
                  </Label>
                )}
              </Place>
            );
          })}
      </ComponentCard>
      {showsReplicas && <Replicas {...props} />}
    </>
  );
});
