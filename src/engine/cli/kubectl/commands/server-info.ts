/**
 * kubectl version, api-resources, api-versions and cluster-info. Models kubectl pkg/cmd/version, apiresources
 * and clusterinfo.
 */
import { discoveryErrorOf } from '../../../../kube/api/discovery.ts';
import { type Resource, resources } from '../../../../kube/kinds/kinds.ts';
import { DPKG_STATUS, INITIAL_VERSION, installedVersion } from '../../../../kube/kubeadm/packages.ts';
import { alignColumns } from '../../../../kube/printers/print-table.ts';
import { printJson, printYaml } from '../../../../kube/printers/yaml-json.ts';
import { apiVersionOf, type KubeList } from '../../../../kube/json/value.ts';
import { isOn, listOfFlag, valueOfFlag, type CommandLine } from '../command-line.ts';
import { ask, askWhatIsServed, discover, fail, JSON_OR_ANY, print, isDown, learnKinds } from '../script.ts';
import { serverOf } from '../kubeconfig.ts';
import { readLocalFile } from '../local-files.ts';
import { report } from '../results.ts';
import { bodyOf, failureOf } from '../status-text.ts';
import type { Script, Shell } from '../types.ts';

const CLIENT = { major: '1', minor: '36', gitVersion: INITIAL_VERSION, platform: 'linux/amd64' };
const KUSTOMIZE = 'v5.8.1';

/** kubectl version. */
export function* version(line: CommandLine, shell: Shell): Script {
  const client = { ...CLIENT, gitVersion: installedVersion(readLocalFile(shell, DPKG_STATUS), 'kubectl') };
  const output = valueOfFlag(line, 'output');
  if (!['', 'json', 'yaml'].includes(output)) return yield* fail("error: --output must be 'yaml' or 'json'");
  const told: Record<string, unknown> = { clientVersion: client, kustomizeVersion: KUSTOMIZE };
  const lines = [`Client Version: ${client.gitVersion}`, `Kustomize Version: ${KUSTOMIZE}`];
  let failure: string | undefined;
  let serverVersion: string | undefined;
  if (!isOn(line, 'client')) {
    const answer = yield* ask({
      method: 'GET',
      path: '/version',
      query: [['timeout', '32s']],
      accept: JSON_OR_ANY,
    });
    failure = failureOf(answer);
    const server = bodyOf<{ readonly gitVersion?: string } | null>(answer);
    if (failure === undefined) {
      told['serverVersion'] = server;
      serverVersion = server?.gitVersion;
      lines.push(`Server Version: ${serverVersion ?? ''}`);
    }
  }
  yield* report({
    kind: 'version',
    client: client.gitVersion,
    ...(serverVersion && { server: serverVersion }),
  });
  yield* print(output === 'json' ? printJson(told) : output === 'yaml' ? printYaml(told) : lines.join('\n'));
  return failure === undefined ? 0 : yield* fail(failure);
}

/** Of a resource that a group serves in two versions the newer counts. */
function isPreferred({ group, plural, version: own }: Resource, all: readonly Resource[]): boolean {
  return !all.some((r) => r.group === group && r.plural === plural && r.version > own);
}

/** By group and name, or by what `--sort-by` names. */
function orderBy(key: string): (a: Resource, b: Resource) => number {
  const textOf = (r: Resource) =>
    key === 'name' ? r.plural : key === 'kind' ? r.kind : `${r.group}\n${r.plural}`;
  return (a, b) => (textOf(a) < textOf(b) ? -1 : textOf(a) > textOf(b) ? 1 : 0);
}

function apiResourcesError(line: CommandLine): string | undefined {
  const output = valueOfFlag(line, 'output');
  if (!['', 'name', 'kind'].includes(valueOfFlag(line, 'sort-by')))
    return 'error: --sort-by accepts only name or kind';
  if (output === 'json' || output === 'yaml')
    return `kube-orrery: -o ${output} of "kubectl api-resources" is not simulated yet. Try: kubectl get --raw /api/v1`;
  return ['', 'name', 'wide'].includes(output)
    ? undefined
    : `error: unable to match a printer suitable for the output format "${output}", allowed formats are: json,name,wide,yaml`;
}

/** kubectl api-resources: always asks, and fills the discovery cache. */
export function* apiResources(line: CommandLine): Script {
  const wrong = apiResourcesError(line);
  if (wrong !== undefined) return yield* fail(wrong);
  const known = yield* askWhatIsServed();
  if ('kind' in known) return yield* fail(failureOf(known) ?? '');
  yield* print(resourceTable(line, [...resources, ...known.custom]));
  return known.stale.length === 0 ? 0 : yield* fail(`error: ${discoveryErrorOf(known.stale)}`);
}

function resourceTable(line: CommandLine, all: readonly Resource[]): string {
  const group = valueOfFlag(line, 'api-group');
  const namespaced = valueOfFlag(line, 'namespaced');
  const [verbs, categories] = [listOfFlag(line, 'verbs'), listOfFlag(line, 'categories')];
  const shown = all
    .filter(
      (r) =>
        isPreferred(r, all) &&
        (!line.flags.has('api-group') || r.group === group) &&
        (namespaced === '' || String(r.namespaced) === namespaced) &&
        verbs.every((verb) => r.verbs.includes(verb)) &&
        categories.every((category) => r.categories?.includes(category)),
    )
    .sort(orderBy(valueOfFlag(line, 'sort-by')));
  if (valueOfFlag(line, 'output') === 'name')
    return shown.map((r) => (r.group === '' ? r.plural : `${r.plural}.${r.group}`)).join('\n');
  const wide = valueOfFlag(line, 'output') === 'wide';
  const header = [
    'NAME',
    'SHORTNAMES',
    'APIVERSION',
    'NAMESPACED',
    'KIND',
    ...(wide ? ['VERBS', 'CATEGORIES'] : []),
  ];
  const rows = shown.map((r) => [
    r.plural,
    (r.shortNames ?? []).join(','),
    apiVersionOf(r.group, r.version),
    String(r.namespaced),
    r.kind,
    ...(wide ? [r.verbs.join(','), (r.categories ?? []).join(',')] : []),
  ]);
  return alignColumns(isOn(line, 'no-headers') ? rows : [header, ...rows]);
}

/** kubectl api-versions. */
export function* apiVersions(_line: CommandLine, shell: Shell): Script {
  const known = yield* learnKinds({ ...shell, discovered: false });
  if (isDown(known)) return yield* fail(failureOf(known) ?? '');
  yield* print(
    [...new Set([...resources, ...known.custom].map((r) => apiVersionOf(r.group, r.version)))]
      .sort()
      .join('\n'),
  );
  return 0;
}

/** kubectl cluster-info. */
export function* clusterInfo(line: CommandLine, shell: Shell): Script {
  const down = yield* discover(shell.discovered);
  if (down) return yield* fail(failureOf(down) ?? '');
  const answer = yield* ask({
    method: 'GET',
    path: '/api/v1/namespaces/kube-system/services',
    query: [['labelSelector', 'kubernetes.io/cluster-service=true']],
    accept: JSON_OR_ANY,
  });
  const failure = failureOf(answer);
  if (failure !== undefined) return yield* fail(failure);
  const server = serverOf(shell.words, shell.environment.kubeconfig) ?? '';
  const services = bodyOf<KubeList>(answer).items.map(
    (item) =>
      `${item.metadata.labels?.['kubernetes.io/name'] ?? item.metadata.name} is running at https://${server}/api/v1/namespaces/kube-system/services/${item.metadata.name}/proxy`,
  );
  yield* print(
    [
      `Kubernetes control plane is running at https://${server}`,
      ...services,
      '',
      "To further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.",
    ].join('\n'),
  );
  return 0;
}
