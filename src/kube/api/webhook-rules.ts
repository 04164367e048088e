/** Finds the mistakes in a webhook's rules that kube-apiserver accepts: resources that do not exist. */
import { findResource, resources } from '../kinds/kinds.ts';
import type { WebhookRule } from '../types/webhook.ts';

export interface UnknownResource {
  readonly name: string;
  /** The fields of the rule that was probably meant, or empty. */
  readonly suggestion: string;
}

export const listsOrWildcard = (list: readonly string[] | undefined, value: string): boolean =>
  list?.some((one) => one === '*' || one === value) ?? false;

/** `crdNames` are of the form `websites.example.com`. */
export function unknownResourcesIn(
  rules: readonly WebhookRule[],
  crdNames: readonly string[],
): readonly UnknownResource[] {
  const custom = crdNames.map((name) => {
    const [plural = '', ...group] = name.split('.');
    return { plural, group: group.join('.') };
  });
  const served = [...resources, ...custom];
  return rules.flatMap(({ apiGroups, resources: names = [] }) =>
    names.flatMap((name) => {
      const [word = ''] = name.split('/');
      if (
        served.some(
          ({ group, plural }) => listsOrWildcard([word], plural) && listsOrWildcard(apiGroups, group),
        )
      )
        return [];
      const meant = findResource(word) ?? custom.find(({ plural }) => plural.startsWith(word.toLowerCase()));
      const suggestion =
        meant && `apiGroups: ['${meant.group}'], resources: ['${meant.plural}${name.slice(word.length)}']`;
      return { name, suggestion: suggestion ?? '' };
    }),
  );
}
