/** Helm's share of the fact about the user's computer: the repositories before and after the command. */
import { HELM_COMMANDS, resolveAlias } from '../../../../kube/cli/helm-grammar.ts';
import { type ChartRepository, type LocalFact, withoutLogin } from '../../../../protocol/local-fact.ts';
import type { DiskFiles, Shell } from '../types.ts';
import { commandWords, parseCommandLine } from './command-line.ts';
import { cachedIndex, isBuiltIn, type Repository, repositoriesOf } from './repositories/repositories.ts';

const REPOSITORIES_MAX = 12;
const CHARTS_MAX = 8;

/** The command has read the same files and flags, and reported what is wrong with them. */
function orElse<T>(fallback: T, read: () => T): T {
  try {
    return read();
  } catch {
    return fallback;
  }
}

function listOf(shell: Shell, isUsed: (one: Repository) => boolean): readonly ChartRepository[] {
  return orElse([], () => repositoriesOf({ shell }))
    .slice(-REPOSITORIES_MAX)
    .map((one) => {
      const index = isUsed(one) ? orElse([], () => cachedIndex({ shell, warn: () => {} }, one)) : [];
      const charts = [...new Set(index.map(({ name }) => name))].sort();
      const url = withoutLogin(one.url);
      return {
        name: one.name,
        url,
        charts: charts.slice(0, CHARTS_MAX),
        chartCount: charts.length,
        isBuiltIn: isBuiltIn(one.url),
      };
    });
}

export function factOfRun(shell: Shell, after: DiskFiles): Pick<LocalFact, 'repositories'> {
  const [first = '', second] = commandWords(shell.words).map(resolveAlias);
  const command = HELM_COMMANDS.find(({ name }) => name === first || name === `${first} ${second}`);
  if (command === undefined) return {};
  const { name, flags } = command;
  const args = orElse([], () => parseCommandLine(shell.words, flags, name.split(' ').length).args);
  const isUsed = (one: Repository) =>
    name === 'search repo' ||
    (name === 'repo update' && args.length === 0) ||
    args.some((arg) => arg.split('/')[0] === one.name);
  return {
    repositories: { before: listOf(shell, () => false), after: listOf({ ...shell, disk: after }, isUsed) },
  };
}
