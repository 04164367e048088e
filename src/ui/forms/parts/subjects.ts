/** The objects that a step names beside its form. */
import { appOf } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { stored } from '../../../protocol/evidence.ts';
import { type Box, column } from '../../diagram/box.ts';
import type { Scale } from '../../shapes/basics.ts';
import { nodeTitle } from '../../shapes/things/node.ts';
import { plain, statusTextOf, usualFields } from '../../story/poses/fields.ts';
import type { FormReading } from '../form.ts';
import { panel } from './panels.ts';
import { foldPods, formPodOf, morePods, podBlock } from './pods.ts';
import { fieldRow, paper } from './records.ts';

const PODS_MAX = 4;

/** The first record and the first few Pods among the step's subjects. */
export function subjectsBox(reading: FormReading, scale: Scale): Box | false {
  const { cluster, subjects, t } = reading;
  const objects = subjects.flatMap((key) =>
    cluster.get(key) ? { key, object: cluster.get(key) as Pod } : [],
  );
  const [pods, folded] = foldPods(
    objects.flatMap(({ key, object }) =>
      key.startsWith('pods/') ? { ...formPodOf(object, reading), object, isSubject: false } : [],
    ),
    PODS_MAX,
  );
  const records = objects.filter(({ key }) => !/^(?:pods|nodes)\//.test(key)).slice(0, 1);
  const small = { ...scale, subject: Math.min(scale.subject, 20) };
  return (
    pods.length + records.length > 0 &&
    column(
      { id: 'results', gap: scale.gap, justify: 'centre' },
      ...records.map(({ key, object }) => {
        const [colour, { name = '', namespace }] = [cluster.colourOf(object), object.metadata];
        const fields = [
          ...(namespace ? [plain('namespace', namespace)] : []),
          ...usualFields(object, cluster, t).slice(0, 1),
        ];
        return {
          ...paper(
            { key, evidence: stored(key, object), kind: object.kind ?? '', name, colour },
            small,
            ...fields.map((field) => fieldRow(field, colour, small)),
          ),
          cue: 0.6,
        };
      }),
      pods.length > 0 &&
        panel(
          { id: 'results:nodes' },
          small,
          nodeTitle(t('form.nodes'), scale.label),
          ...pods.map(({ object, ...pod }) =>
            podBlock(
              { ...pod, name: appOf(object).name },
              small,
              [pod.app && pod.name, statusTextOf(object)].filter(Boolean).join(' · '),
              { padding: [0, scale.gap] },
            ),
          ),
          morePods(folded, small, t),
        ),
    )
  );
}

/** The Pods among a step's subjects. */
export const subjectPodsOf = ({ cluster, subjects }: FormReading): readonly Pod[] =>
  subjects.flatMap((key) => (key.startsWith('pods/') ? (cluster.index.get<Pod>(key) ?? []) : []));
