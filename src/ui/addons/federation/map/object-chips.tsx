import { useCallback } from 'react';
import { useText } from '../../../kit/i18n.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { subjectEnds } from '../../../widgets/subjects/subject-keys.ts';
import { useSubjects } from '../../../widgets/subjects/use-subjects.ts';
import css from './federation.module.css';
import type { subjectObjectsOf } from './object-summaries.ts';
import { useAllClusters } from './use-all-clusters.ts';

interface ObjectChipsProps {
  readonly cluster: string;
  readonly read: typeof subjectObjectsOf;
}

/** A row of API objects that are stored in one cluster. */
export function ObjectChips({ cluster, read }: ObjectChipsProps) {
  const t = useText();
  const subjects = useSubjects();
  const objects = useAllClusters(
    useCallback(
      (trace: TraceWindow, us: number) => read(trace, us, cluster, subjectEnds(subjects)),
      [read, cluster, subjects],
    ),
    'sometimes',
  );
  if (objects.length === 0) return null;
  return (
    <ul className={css.objects}>
      {objects.map(({ key, kind, name, replicas, placement }) => (
        <li key={key} data-subject={key}>
          <span>
            {kind} <b>{name}</b>
          </span>
          {replicas !== undefined && <span>{t('canvas.clusters.replicas', { n: replicas })}</span>}
          {placement !== undefined && <span>{t(`canvas.clusters.policy.${placement}`)}</span>}
        </li>
      ))}
    </ul>
  );
}
