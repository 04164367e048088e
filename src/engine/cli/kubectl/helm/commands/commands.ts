/** The implementation of each command in Helm's grammar. */
import { HELM_COMMANDS, type HelmCommand } from '../../../../../kube/cli/helm-grammar.ts';
import { completionScript } from '../../completion-script.ts';
import { report } from '../../results.ts';
import { print } from '../../script.ts';
import type { Step } from '../../types.ts';
import { BUILD_INFO, HELM_VERSION } from '../render/capabilities.ts';
import type { Run } from '../run.ts';
import { create, packageCharts, pull, show } from './chart-files.ts';
import { buildDependencies, listDependencies, updateDependencies } from './dependency.ts';
import { install } from './install.ts';
import { lint } from './lint.ts';
import { history, list } from './list.ts';
import {
  addRepository,
  listRepositories,
  removeRepositories,
  searchRepositories,
  updateRepositories,
} from './repo.ts';
import { rollback } from './rollback.ts';
import { runTests } from './run-tests.ts';
import { getAll, getHooks, getManifest, getMetadata, getNotes, getValues, status } from './status.ts';
import { template } from './template.ts';
import { uninstall } from './uninstall.ts';
import { upgrade } from './upgrade.ts';

export interface Command extends HelmCommand {
  readonly run: (run: Run) => Step<unknown>;
}

function* version({ line }: Run): Step<void> {
  const fields = Object.entries(BUILD_INFO).map(([name, value]) => `${name}:"${value}"`);
  yield* report({ kind: 'version', client: HELM_VERSION });
  yield* print(line.isOn('short') ? HELM_VERSION : `version.BuildInfo{${fields.join(', ')}}`);
}

const BY_NAME: Readonly<Record<Command['name'], Command['run']>> = {
  install,
  upgrade,
  rollback,
  uninstall,
  test: runTests,
  list,
  history,
  status,
  'get values': getValues,
  'get manifest': getManifest,
  'get hooks': getHooks,
  'get notes': getNotes,
  'get metadata': getMetadata,
  'get all': getAll,
  create,
  template,
  lint,
  package: packageCharts,
  'dependency list': listDependencies,
  'dependency update': updateDependencies,
  'dependency build': buildDependencies,
  'repo add': addRepository,
  'repo list': listRepositories,
  'repo update': updateRepositories,
  'repo remove': removeRepositories,
  'search repo': searchRepositories,
  'show chart': show(['chart']),
  'show values': show(['values']),
  'show readme': show(['readme']),
  'show crds': show([], true),
  'show all': show(['chart', 'values', 'readme'], true),
  pull,
  'completion bash': () => print(completionScript('helm', 'bash')),
  version,
};

export const COMMANDS: readonly Command[] = HELM_COMMANDS.map((command) => ({
  ...command,
  run: BY_NAME[command.name],
}));

export const NOT_SIMULATED = [
  'completion fish',
  'completion powershell',
  'completion zsh',
  'docs',
  'env',
  'plugin',
  'push',
  'registry',
  'verify',
  'repo index',
  'search hub',
];
