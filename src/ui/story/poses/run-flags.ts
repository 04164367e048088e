/** What the flags of `kubectl run` have put into its Pod. */
import { shellWord } from '../../../base/encoding/shell-word.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { shortened } from '../../shapes/records/record.ts';
import { plain } from './fields.ts';

const VALUE_LETTERS_MAX = 26;

/** Empty unless `kubectl run` sent the write. */
export function runFlagFields({ request, object }: Write): readonly Field[] {
  const manager = new URLSearchParams(request.label.split('?')[1]).get('fieldManager');
  if (manager !== 'kubectl-run' || object.kind !== 'Pod') return [];
  const { metadata, spec } = object as Pod;
  const { env = [], ports = [], command = [], args = [] } = spec.containers[0] ?? {};
  // Without --labels, kubectl adds this one.
  const labels = Object.entries(metadata.labels ?? {}).filter(
    ([key, value]) => key !== 'run' || value !== metadata.name,
  );
  const fields: readonly Field[] = [
    { name: 'labels', value: labels.map((pair) => pair.join('=')).join(), look: 'label' },
    plain('env', env.map(({ name, value = '' }) => `${name}=${value}`).join()),
    plain('containerPort', ports.map(({ containerPort }) => containerPort).join()),
    plain('command', command.map(shellWord).join(' ')),
    plain('args', args.map(shellWord).join(' ')),
  ];
  return fields
    .filter(({ value }) => value !== '')
    .map((field) => ({ ...field, value: shortened(field.value, VALUE_LETTERS_MAX) }));
}
