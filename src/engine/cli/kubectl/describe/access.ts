/** Models `kubectl describe` of Roles and RoleBindings, and the rules table that `kubectl auth can-i --list` prints. */
import { goText } from '../../../../kube/json/go-json.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { listAt, row, textAt } from './fields.ts';
import { annotationLines, labelLines } from './sections.ts';

export interface PolicyRule {
  readonly verbs?: readonly string[];
  readonly apiGroups?: readonly string[];
  readonly resources?: readonly string[];
  readonly resourceNames?: readonly string[];
  readonly nonResourceURLs?: readonly string[];
}

/** What is allowed in one place: a resource of a group, perhaps by name, or a path. */
interface Grant {
  readonly group: string;
  /** With its subresource: `pods/log`. */
  readonly resource: string;
  readonly url: string;
  readonly name: string;
  readonly verbs: string[];
}

const bracketed = (text: string) => goText(text === '' ? [] : [text]);

/** `deployments.apps/scale`. */
function resourceText({ group, resource }: Grant): string {
  const slash = resource.indexOf('/');
  const [plain, sub] = slash < 0 ? [resource, ''] : [resource.slice(0, slash), resource.slice(slash)];
  return `${plain}${group === '' ? '' : `.${group}`}${sub}`;
}

/** Every resource and path by itself. Verbs of one resource are joined, those of a path are not. */
function grantsOf(rules: readonly PolicyRule[]): readonly Grant[] {
  const grants = new Map<string, Grant>();
  const add = (place: Omit<Grant, 'verbs'>, verb: string) => {
    const { group, resource, name, url } = place;
    const key = url === '' ? `${group}\n${resource}\n${name}` : `${url}\n${verb}\n${grants.size}`;
    const known = grants.get(key);
    if (!known) grants.set(key, { ...place, verbs: [verb] });
    else if (!known.verbs.includes(verb)) known.verbs.push(verb);
  };
  for (const {
    verbs = [],
    apiGroups = [],
    resources = [],
    resourceNames = [],
    nonResourceURLs = [],
  } of rules)
    for (const verb of verbs) {
      for (const group of apiGroups)
        for (const resource of resources)
          for (const name of resourceNames.length === 0 ? [''] : resourceNames)
            add({ group, resource, name, url: '' }, verb);
      for (const url of nonResourceURLs) add({ group: '', resource: '', name: '', url }, verb);
    }
  return [...grants.values()];
}

/** Upstream sorts rules by their text, in which the verbs come first. */
const orderOf = ({ verbs, group, resource, name, url }: Grant) => {
  const groups = url === '' ? `[${group}]` : '[]';
  return `${goText(verbs)},APIGroups:${groups},Resources:${bracketed(resource)},ResourceNames:${bracketed(name)},NonResourceURLs:${bracketed(url)}`;
};

/** Rules as rows of four cells: resource, path, name, verbs. */
export function ruleRows(rules: readonly PolicyRule[]): readonly (readonly string[])[] {
  return [...grantsOf(rules)]
    .sort((a, b) => (orderOf(a) < orderOf(b) ? -1 : 1))
    .map((grant) => [resourceText(grant), bracketed(grant.url), bracketed(grant.name), goText(grant.verbs)]);
}

const metaLines = ({ metadata }: KubeObject) =>
  row('Name', metadata.name ?? '') +
  labelLines('Labels', metadata.labels) +
  annotationLines('Annotations', metadata.annotations);

export function roleBody(object: KubeObject): string {
  const rows = ruleRows(listAt<PolicyRule>(object, 'rules')).map((cells) => `  ${cells.join('\t')}\n`);
  return `${metaLines(object)}PolicyRule:\n  Resources\tNon-Resource URLs\tResource Names\tVerbs\n  ---------\t-----------------\t--------------\t-----\n${rows.join('')}`;
}

export function bindingBody(object: KubeObject): string {
  const subjects = listAt<object>(object, 'subjects').map(
    (subject) => `  ${['kind', 'name', 'namespace'].map((field) => textAt(subject, field)).join('\t')}\n`,
  );
  return [
    metaLines(object),
    `Role:\n${row('Kind', textAt(object, 'roleRef.kind'), '  ')}${row('Name', textAt(object, 'roleRef.name'), '  ')}`,
    `Subjects:\n  Kind\tName\tNamespace\n  ----\t----\t---------\n${subjects.join('')}`,
  ].join('');
}
