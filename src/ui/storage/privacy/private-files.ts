/** Tells which of the user's files are private as a whole, and what a command needs of each. */
import ignore from 'ignore';
import type { UserText } from './action-texts.ts';

export type PrivateReason = 'env' | 'key' | 'kubeconfig' | 'ignored';

const ENV_FILE = /(?:^|\/)\.env(?:rc|[._-][^/]*)?$|\.env$/i;
const KEY_FILE =
  /\.(?:key|pem|p12|pfx|jks|keystore|ppk|tfvars|tfstate)$|(?:^|\/)(?:id_(?:rsa|dsa|ecdsa|ed25519)|\.?credentials(?:\.json)?|\.(?:npmrc|netrc|pypirc|pgpass|git-credentials|htpasswd)|\.docker\/config\.json|\.(?:aws|azure|gnupg|ssh)\/.+)$/i;
const KUBECONFIG_FILE = /(?:^|\/)(?:\.kube\/[^/]+|[^/]*kubeconfig(?:\.ya?ml)?)$/i;
/** `helm dependency update` downloads these, so a repository ignores them although they are public. */
const CHART_DEPENDENCY = /(?:^|\/)charts\/[^/]+\.tgz$/;
const PARSED_FILE =
  /\.(?:ya?ml|json|tpl|sh|conf|ini|toml|properties)$|(?:Docker|Container)file[^/]*$|ignore$/i;

const isKubeconfig = (text: string): boolean =>
  /^users:|"users": *\[/m.test(text) && /^(?:clusters:|kind: *Config\b)|"current-context":/m.test(text);

export const isArchive = (path: string): boolean => /\.(?:tgz|tar\.gz)$/.test(path);

/** Whether a command may depend on the file's syntax, so that its placeholders have to keep that. */
export const isParsed = (path: string, text: string): boolean =>
  PARSED_FILE.test(path) || /^(?:#!|-----BEGIN )/m.test(text) || isKubeconfig(text);

/** Lines of `NAME=VALUE`, as `--from-env-file` and `source` read them. */
export const hasEnvSyntax = (text: string): boolean =>
  text.split('\n').every((line) => /^\s*(?:#|$|(?:export\s+)?[A-Za-z_][\w.-]*=.)/.test(line));

/** Whether one of the `.gitignore` files among `files` excludes a path. All paths are relative. */
export function ignoreRulesOf(files: readonly Pick<UserText, 'path' | 'text'>[]): (path: string) => boolean {
  const outermostFirst = files
    .flatMap(({ path = '', text }) => {
      const [, folder] = /^((?:.*\/)?)\.gitignore$/.exec(path) ?? [];
      return folder === undefined ? [] : [{ folder, rules: ignore().add(text) }];
    })
    .toSorted((a, b) => a.folder.length - b.folder.length);
  return (path) =>
    outermostFirst.reduce((isIgnored, { folder, rules }) => {
      const inner = path.slice(folder.length);
      if (!path.startsWith(folder) || !ignore.isPathValid(inner)) return isIgnored;
      const { ignored, unignored } = rules.test(inner);
      return ignored || (isIgnored && !unignored);
    }, false);
}

export function privateReasonOf(path: string, text: string, isIgnored: boolean): PrivateReason | undefined {
  if (ENV_FILE.test(path)) return 'env';
  if (KUBECONFIG_FILE.test(path) || isKubeconfig(text)) return 'kubeconfig';
  if (KEY_FILE.test(path)) return 'key';
  return isIgnored && !CHART_DEPENDENCY.test(path) ? 'ignored' : undefined;
}
