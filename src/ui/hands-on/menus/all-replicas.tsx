/** Stops or heals all replicas of a control plane component as one action, and so as one chapter. */
import { HeartPulse, Square } from 'lucide-react';
import type { PartId } from '../../../protocol/ids.ts';
import { useText } from '../../kit/i18n.ts';
import { useFaults, useRoster } from '../../session/hooks.ts';
import { GestureItem } from './items.tsx';

const REPLICATED: ReadonlySet<string> = new Set([
  'etcd',
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
]);

export function AllReplicasItem({ part, onDone }: { readonly part: PartId; readonly onDone: () => void }) {
  const t = useText();
  const roster = useRoster();
  const faults = useFaults();
  const kind = roster.find(({ id }) => id === part)?.kind ?? '';
  const replicas = roster.filter((entry) => entry.kind === kind).map(({ id }) => id);
  if (!REPLICATED.has(kind) || replicas.length < 2) return null;
  const own = faults.filter(({ fault }) => 'part' in fault && replicas.includes(fault.part));
  const heal = own.map(({ id }) => id);
  if (heal.length > 1)
    return (
      <GestureItem
        icon={HeartPulse}
        label={t('fault.healAll')}
        gesture={{ action: { kind: 'faults', begin: [], heal }, trigger: 'click' }}
        onRun={onDone}
      />
    );
  if (heal.length > 0) return null;
  const begin = replicas.map((id) => ({ kind: 'stop', part: id }) as const);
  return (
    <GestureItem
      icon={Square}
      label={t('hands.stopReplicas', { n: replicas.length })}
      gesture={{ action: { kind: 'faults', begin, heal }, trigger: 'click' }}
      onRun={onDone}
      isDestructive
    />
  );
}
