import { memo } from 'react';
import { groupBy } from '../../../base/collections/group-by.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { subjectAttribute } from '../../kit/subject.ts';
import { useAtPlayhead, useSessionState } from '../../session/hooks.ts';
import { subjectWires } from '../../widgets/subjects/subject-keys.ts';
import { useSubjects } from '../../widgets/subjects/use-subjects.ts';
import { partFaultOn } from '../../scene/cluster/model/part-fault.ts';
import { componentOf } from '../../scene/cluster/model/map-element.ts';
import { Card, FaultMark } from './card.tsx';
import type { CardProps } from './card-data.ts';
import { ControlPlaneRequests } from './control-plane-requests.tsx';
import css from './story-card.module.css';
import chips from './story-chips.module.css';
import { usePartFault, useShownPart } from '../../scene/cluster/input/use-part.ts';
import { useSubjectEnds } from './use-subject.ts';

const NAMES: ReadonlyMap<string, string> = new Map([
  ['kube-apiserver', 'kube-apiserver'],
  ['etcd', 'etcd'],
  ['kube-scheduler', 'scheduler'],
  ['kube-controller-manager', 'controller-manager'],
]);
const isInside = (key: string): boolean => NAMES.has(componentOf(key));

/** On the request path the control plane is one card. It names the components that a lesson step is about. */
export const FoldedControlPlane = memo(function FoldedControlPlane({ data }: CardProps) {
  const t = useText();
  const shown = useShownPart(data.node.parts);
  const fault = usePartFault(shown);
  const named = [...groupBy(useSubjectEnds().filter(isInside), componentOf)];
  const wires = subjectWires(useSubjects()).filter((wire) => wire.every(isInside));
  const title = t('canvas.controlPlane');
  const subjects = ['control-plane', ...wires.map((wire) => wire.join('~'))];
  const own = { parts: data.node.parts, shown, label: title, subjects };
  if (named.length > 0)
    return (
      <Card {...own} className={`${css.card} ${chips.listing}`}>
        <strong>{title}</strong>
        <span className={chips.row} data-roomy>
          {named.map(([component, keys]) => (
            <Component key={component} component={component} keys={keys} hasWord={named.length < 3} />
          ))}
        </span>
      </Card>
    );
  return (
    <Card {...own} className={css.card ?? ''}>
      <span className={css.tile} data-tile>
        <PartIcon kind="kube-apiserver" size={24} />
      </span>
      <span className={css.words}>
        <strong>{title}</strong>
        {fault ? <FaultMark fault={fault} /> : <ControlPlaneRequests isLarge />}
      </span>
    </Card>
  );
});

interface ComponentProps {
  readonly component: string;
  /** The subjects that it stands for. */
  readonly keys: readonly PartId[];
  /** There is room to name its fault. */
  readonly hasWord: boolean;
}

function Component({ component, keys, hasWord }: ComponentProps) {
  const t = useText();
  const roster = useSessionState((state) => state.roster);
  const parts = keys.includes(component)
    ? roster.filter(({ kind }) => kind === component).map(({ id }) => id)
    : keys;
  const fault = useAtPlayhead((trace, us) => {
    const faults = parts.map((part) => partFaultOn(trace, us, part));
    return faults.includes(null) ? null : (faults[0] ?? null);
  });
  const name = component === 'etcd' && keys.length === 1 ? keys[0] : NAMES.get(component);
  return (
    <span className={chips.chip} data-fault={fault !== null} data-subject={subjectAttribute(...keys)}>
      <PartIcon kind={fault ? 'fault' : component} size={15} />
      {name} {fault && hasWord && t(`canvas.fault.${fault}`)}
    </span>
  );
}
