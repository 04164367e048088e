import type { Pod } from '../../../kube/types/pod.ts';
import type { FormReading } from '../form.ts';

/** The Pods among a step's subjects. */
export const subjectPodsOf = ({ cluster, subjects }: FormReading): readonly Pod[] =>
  subjects.flatMap((key) => (key.startsWith('pods/') ? (cluster.index.get<Pod>(key) ?? []) : []));
