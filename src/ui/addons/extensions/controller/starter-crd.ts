/** Writes a CRD and an object for the kind that a controller reconciles. Names and fields are guessed from its source. */
import { resources } from '../../../../kube/kinds/kinds.ts';
import type { ClusterFacts } from '../cluster-facts.ts';
import type { Trial } from '../extension-view.ts';

/** The group and the plural have to agree with the controller's RBAC rules. */
function resourceOf(source: string, singular: string): { readonly group: string; readonly plural: string } {
  const rules = source.match(/\{[^{}]*\bapiGroups\b[^{}]*\}/g) ?? [];
  const isPlural = (word: string) =>
    word.startsWith(singular.slice(0, -1)) &&
    word.length >= singular.length &&
    word.length <= singular.length + 2;
  const pluralIn = (text: string) => text.match(/(?<=['"])[a-z0-9]+(?=['"])/g)?.find(isPlural);
  const rule = rules.find((one) => pluralIn(one) !== undefined) ?? rules.join();
  const groups = rule.match(/(?<=['"])[a-z0-9-]+(?:\.[a-z0-9-]+)+(?=['"])/g) ?? [];
  return {
    group: groups.find((one) => !resources.some(({ group }) => group === one)) ?? 'example.com',
    plural:
      pluralIn(rule) ?? `${singular.replace(/(?<![aeiou])y$/, 'ie').replace(/(?:[sx]|[cs]h)$/, '$&e')}s`,
  };
}

function specOf(source: string, kind: string): string {
  const gets = [...source.matchAll(/\b(\w+)\s*=[\w\s.]*\.get\(\s*['"](\w+)['"]/g)];
  const variable = gets.find((match) => match[2] === kind)?.[1] ?? kind;
  const reads = [...source.matchAll(/\b(\w+)\??\.spec\??\.(\w+)/g)];
  const fields = new Set(reads.flatMap(([, name, field = '']) => (name === variable ? field : [])));
  const lines = [...fields].map((field) => {
    const text = /image/i.test(field) ? 'nginx:1.27' : 'example';
    return `\n  ${field}: ${/replicas|size|count/i.test(field) ? 2 : text}`;
  });
  return lines.join('') || ' {}';
}

/** Empty if the kind exists, so the user's own CRD is never replaced. */
export function starterCrdTrials(source: string, { crds }: ClusterFacts): readonly Trial[] {
  const kind = /\breconciles\s*=\s*['"`]([A-Z][A-Za-z0-9]*)['"`]/.exec(source)?.[1];
  if (kind === undefined || [...resources, ...crds].some((one) => one.kind === kind)) return [];
  const singular = kind.toLowerCase();
  const { group, plural } = resourceOf(source, singular);
  const crd = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ${plural}.${group}
spec:
  group: ${group}
  scope: Namespaced
  names: { kind: ${kind}, plural: ${plural} }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
`;
  const object = `apiVersion: ${group}/v1\nkind: ${kind}\nmetadata:\n  name: demo\nspec:${specOf(source, kind)}\n`;
  const [crdFile, objectFile] = [`demo-${singular}-crd.yaml`, `demo-${singular}.yaml`];
  return [
    {
      label: 'controllerApi.try.createCrd',
      kind,
      line: `kubectl apply -f ${crdFile} && kubectl wait crd/${plural}.${group} --for=condition=Established && kubectl apply -f ${objectFile}`,
      files: { [crdFile]: crd, [objectFile]: object },
    },
  ];
}
