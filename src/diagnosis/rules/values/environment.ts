/** A container's environment variables, and the places where their values are written. */
import { decodeBase64 } from '../../../base/encoding/base64.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Container, EnvVar, Pod } from '../../../kube/types/pod.ts';
import type { RootCause } from '../../chain.ts';
import { namespaceOf, titleOf } from '../../objects.ts';
import { podSourceOf } from '../../pod-source.ts';
import type { Snapshot } from '../../snapshot.ts';
import { causeOf, type Mistake, type Place, strayCharacterIn, unexpandedVariableIn } from './mistakes.ts';

export interface Setting extends Place {
  /** It may be a Secret's, so no text may quote it. */
  readonly value: string;
  /** Set if the value still has a reference to another variable. */
  readonly unexpanded?: Mistake | undefined;
}

export type Environment = ReadonlyMap<string, Setting>;

type Source = { readonly name?: string } | undefined;

function dataOf(secret: Source, configMap: Source, namespace: string, { objects }: Snapshot): Environment {
  const subject = `${secret ? 'secrets' : 'configmaps'}/${namespace}/${(secret ?? configMap)?.name}`;
  const source = objects.get(subject);
  if (source === undefined) return new Map();
  return new Map(
    Object.entries((source['data'] ?? {}) as Readonly<Record<string, string>>).map(([key, stored]) => {
      const value = secret ? (decodeBase64(stored) ?? '') : stored;
      return [key, { subject, object: titleOf(source), field: `data.${key}`, value }];
    }),
  );
}

function referencedBy(
  { valueFrom = {} }: EnvVar,
  namespace: string,
  snapshot: Snapshot,
): Setting | undefined {
  const { secretKeyRef, configMapKeyRef } = valueFrom;
  const key = (secretKeyRef ?? configMapKeyRef)?.key;
  return key === undefined ? undefined : dataOf(secretKeyRef, configMapKeyRef, namespace, snapshot).get(key);
}

export function environmentOf(pod: KeyedObject<Pod>, container: Container, snapshot: Snapshot): Environment {
  const { env = [], envFrom = [] } = container;
  const namespace = namespaceOf(pod);
  const settings = new Map<string, Setting>();
  for (const { prefix = '', secretRef, configMapRef } of envFrom)
    for (const [key, setting] of dataOf(secretRef, configMapRef, namespace, snapshot))
      settings.set(prefix + key, setting);
  const defined = [...settings.keys(), ...env.map(({ name }) => name)];
  const { key: subject, title: object, specPath } = podSourceOf(pod, snapshot);
  const { containers, initContainers = [] } = pod.object.spec;
  const path = containers.includes(container)
    ? `containers[${containers.indexOf(container)}]`
    : `initContainers[${initContainers.indexOf(container)}]`;
  for (const [i, variable] of env.entries()) {
    const { name, value = '' } = variable;
    const written = {
      subject,
      object,
      field: `${specPath}.${path}.env[${i}].value`,
      value: value.replace(/\$\((\w+)\)/g, (whole, other: string) => settings.get(other)?.value ?? whole),
      unexpanded: unexpandedVariableIn(value, { defined, expanded: [...settings.keys()] }),
    };
    settings.set(name, referencedBy(variable, namespace, snapshot) ?? written);
  }
  return settings;
}

/** The cause, if a variable of the Pod has a stray character and is the value that `isAtFault` recognizes. */
export function explainStrayCharacter(
  pod: KeyedObject<Pod>,
  isAtFault: (value: string) => boolean,
  snapshot: Snapshot,
): RootCause | undefined {
  const { containers, initContainers = [] } = pod.object.spec;
  for (const container of [...initContainers, ...containers])
    for (const setting of environmentOf(pod, container, snapshot).values()) {
      const mistake = strayCharacterIn(setting.value);
      if (mistake !== undefined && isAtFault(setting.value.trim())) return causeOf(mistake, setting);
    }
  return undefined;
}
