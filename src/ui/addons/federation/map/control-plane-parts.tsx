import { nameIn } from '../../../../protocol/cluster-id.ts';
import { useText } from '../../../kit/i18n.ts';
import { PartIcon } from '../../../kit/part-icon.tsx';
import { subjectAttribute } from '../../../kit/subject.ts';
import type { PartOfCluster } from './cluster-view.ts';
import css from './federation.module.css';

const TITLES: Readonly<Record<string, string>> = {
  'kube-scheduler': 'scheduler',
  'kube-controller-manager': 'controllers',
};

/** The components of one cluster's control plane. */
export function ControlPlaneParts({
  cluster,
  parts,
}: {
  readonly cluster: string;
  readonly parts: readonly PartOfCluster[];
}) {
  const t = useText();
  return (
    <ul
      className={css.parts}
      aria-label={t('canvas.controlPlane')}
      data-subject={nameIn(cluster, 'control-plane')}
    >
      {parts.map(({ kind, ids, isDown }) => (
        <li key={kind} data-down={isDown} data-subject={subjectAttribute(nameIn(cluster, kind), ...ids)}>
          <PartIcon kind={isDown ? 'fault' : kind} size={14} />
          <span>{TITLES[kind] ?? kind}</span>
          {isDown && <span className="unseen">{t('canvas.fault.stop')}</span>}
        </li>
      ))}
    </ul>
  );
}
